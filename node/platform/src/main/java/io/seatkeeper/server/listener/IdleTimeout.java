package io.seatkeeper.server.listener;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.vertx.core.http.HttpServerRequest;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Closes a silent connection, unless its client is waiting for this process to begin a response. A
 * client that stops sending its request or reading its response is still closed.
 */
final class IdleTimeout extends IdleStateHandler {
  /** Any thread may end a response. */
  private final Queue<HttpServerRequest> requests = new ConcurrentLinkedQueue<>();

  IdleTimeout(int idleMillis) {
    super(0, 0, idleMillis, TimeUnit.MILLISECONDS);
  }

  void onRequest(HttpServerRequest request) {
    requests.removeIf(IdleTimeout::isOver);
    requests.add(request);
    // An idle connection must not retain its last request's body.
    request.response().bodyEndHandler(_ -> requests.remove(request));
  }

  private static boolean isOver(HttpServerRequest request) {
    return request.response().headWritten() || request.response().closed();
  }

  @Override
  protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) throws Exception {
    requests.removeIf(IdleTimeout::isOver);
    if (requests.stream().noneMatch(HttpServerRequest::isEnded)) {
      super.channelIdle(context, event);
    }
  }
}
