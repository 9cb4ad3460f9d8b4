package io.seatkeeper.server.mail.smtp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import org.jspecify.annotations.Nullable;

/**
 * Combines consecutive writes into one system call. The mail client writes an email line by line
 * and waits for each write, so a write completes here as soon as it is buffered. If it fails later,
 * the connection is closed; an email only counts as sent once the server has accepted it.
 */
final class WriteCoalescer extends ChannelOutboundHandlerAdapter {
  /** Passed on at this size, so that a slow server still holds the client back. */
  private static final int CHUNK_BYTES = 32 * 1024;

  private @Nullable ByteBuf gathered;
  private boolean flushScheduled;
  private boolean stillWriting;

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    stillWriting = true;
    // Copying a line costs less than its own buffer and promise in the channel's queue.
    ByteBuf line = (ByteBuf) message;
    if (gathered == null) {
      gathered = context.alloc().ioBuffer();
    }
    gathered.writeBytes(line);
    line.release();
    if (gathered.readableBytes() >= CHUNK_BYTES) {
      passOn(context);
    }
    promise.trySuccess();
  }

  private void passOn(ChannelHandlerContext context) {
    ByteBuf chunk = gathered;
    gathered = null;
    if (chunk != null) {
      var _ = context.write(chunk).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }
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
        .execute(() -> {
          if (stillWriting) {
            flushWhenQuiet(context);
          } else {
            flushScheduled = false;
            passOn(context);
            context.flush();
          }
        });
  }

  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    passOn(context);
    var _ = context.flush().close(promise);
  }
}
