package io.seatkeeper.server.mail;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

/**
 * Combines consecutive writes into one system call. The mail client writes an email line by line
 * and waits for each write, so a write completes here as soon as it is buffered. If it fails later,
 * the connection is closed; an email only counts as sent once the server has accepted it.
 */
final class WriteCoalescer extends ChannelOutboundHandlerAdapter {
  private boolean flushScheduled;
  private boolean stillWriting;

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    stillWriting = true;
    var _ = context.write(message).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    promise.trySuccess();
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    if (!flushScheduled) {
      flushScheduled = true;
      flushWhenQuiet(context);
    }
  }

  /** The writes end at the latest when the channel's buffer is full. */
  private void flushWhenQuiet(ChannelHandlerContext context) {
    stillWriting = false;
    context
        .executor()
        .execute(
            () -> {
              if (stillWriting) {
                flushWhenQuiet(context);
              } else {
                flushScheduled = false;
                context.flush();
              }
            });
  }

  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    var _ = context.flush().close(promise);
  }
}
