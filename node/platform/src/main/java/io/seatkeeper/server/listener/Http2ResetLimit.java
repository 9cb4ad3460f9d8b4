package io.seatkeeper.server.listener;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Stream;
import io.seatkeeper.server.requests.EventLoopMailbox;
import java.util.concurrent.TimeUnit;

/**
 * Closes an HTTP/2 connection that repeatedly resets requests before they get a response. Each one
 * wastes work on the node without counting towards the connection's limit of concurrent requests.
 * Resets during a response, as when people stop watching a map, cost nothing extra and are not
 * counted.
 */
final class Http2ResetLimit extends Http2ConnectionAdapter {
  /** More than a person who changes their mind, less than an attack needs. */
  static final int MAX_RESETS = 200;

  private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final Http2ConnectionHandler connection;
  private final ChannelHandlerContext here;
  private long sinceNanos = EventLoopMailbox.nanos();
  private int unanswered;

  private Http2ResetLimit(Http2ConnectionHandler connection, ChannelHandlerContext here) {
    this.connection = connection;
    this.here = here;
  }

  /** Begins to count, if the connection speaks HTTP/2. */
  static void install(Channel channel) {
    ChannelHandlerContext context = channel.pipeline().context(Http2ConnectionHandler.class);
    if (context != null && context.handler() instanceof Http2ConnectionHandler connection) {
      connection.connection().addListener(new Http2ResetLimit(connection, context));
    }
  }

  @Override
  public void onStreamClosed(Http2Stream stream) {
    if (stream.isHeadersSent()) {
      return;
    }
    long nowNanos = EventLoopMailbox.nanos();
    if (nowNanos - sinceNanos > WINDOW_NANOS) {
      sinceNanos = nowNanos;
      unanswered = 0;
    }
    unanswered++;
    if (unanswered == MAX_RESETS + 1) {
      sendGoAway();
    }
  }

  /** Requests after the last created stream are ignored. */
  private void sendGoAway() {
    int last = connection.connection().remote().lastStreamCreated();
    long reason = Http2Error.ENHANCE_YOUR_CALM.code();
    var _ = connection.goAway(here, last, reason, Unpooled.EMPTY_BUFFER, here.newPromise());
    here.flush();
  }
}
