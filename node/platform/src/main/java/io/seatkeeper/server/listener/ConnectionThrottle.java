package io.seatkeeper.server.listener;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.EventExecutor;
import io.seatkeeper.server.overload.AdmissionQueue;
import io.seatkeeper.server.pipeline.RequestPipeline;
import io.seatkeeper.server.requests.EventLoopMailbox;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Paces the new connections of one event loop, so that thousands of them do not get ahead of buyers
 * in the middle of a purchase. Confined to the event loop.
 *
 * <p>A connection's first request decides whether it waits. Behind a load balancer a booking or a
 * health check often arrives on a new connection, and must not queue behind the crowd.
 */
final class ConnectionThrottle {
  private static final long TURN_MILLIS = 10;
  private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(2 * TURN_MILLIS);
  private static final int MIN_PER_TURN = 2;
  private static final int MAX_PER_TURN = 256;

  /** The name of Vert.x's own channel handler. */
  private static final String VERTX_HANDLER = "handler";

  private final boolean pacesHoldTokens;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private int perTurn = 32;
  private int left = perTurn;
  private boolean turning;
  private long turnedNanos;

  /**
   * @param pacesHoldTokens false where admission control queues and rejects them itself
   */
  ConnectionThrottle(boolean pacesHoldTokens) {
    this.pacesHoldTokens = pacesHoldTokens;
  }

  /** Must be called before anything is read from the connection. */
  void onConnection(Channel channel) {
    channel.pipeline().addBefore(VERTX_HANDLER, "first-request", new FirstRequest());
  }

  /** Reads and joins of a waiting room are paced; so is HTTP/2, which is not decoded yet. */
  private boolean isPaced(Object message) {
    if (!(message instanceof HttpRequest request)) {
      return true;
    }
    String uri = request.uri();
    if (request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD)) {
      return !RequestPipeline.isMonitoringPath(uri);
    }
    return uri.endsWith("/line") || (pacesHoldTokens && AdmissionQueue.isFirstRequest(request));
  }

  private boolean tryAcquire(EventExecutor loop) {
    if (!turning) {
      turning = true;
      scheduleTurn(loop);
    }
    if (left == 0) {
      return false;
    }
    left--;
    return true;
  }

  private void scheduleTurn(EventExecutor loop) {
    turnedNanos = EventLoopMailbox.nanos();
    var _ = loop.schedule(() -> resumeWaiting(loop), TURN_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Resumes waiting connections: fewer than last time if the loop lagged, and otherwise more. */
  private void resumeWaiting(EventExecutor loop) {
    long lateNanos =
        EventLoopMailbox.nanos() - turnedNanos - TimeUnit.MILLISECONDS.toNanos(TURN_MILLIS);
    if (lateNanos > LATE_NANOS) {
      perTurn = Math.max(MIN_PER_TURN, perTurn / 2);
    } else {
      perTurn = Math.min(MAX_PER_TURN, perTurn + perTurn / 2);
    }
    left = perTurn;
    while (left > 0 && !waiting.isEmpty()) {
      left--;
      waiting.remove().run();
    }
    turning = left < perTurn;
    if (turning) {
      scheduleTurn(loop);
    }
  }

  /** Buffers what a connection has sent until its turn, then leaves the pipeline. */
  private final class FirstRequest extends ChannelInboundHandlerAdapter {
    private final Queue<Object> buffered = new ArrayDeque<>(2);

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (!buffered.isEmpty()) {
        buffered.add(message);
      } else if (isPaced(message) && !tryAcquire(context.executor())) {
        buffered.add(message);
        context.channel().config().setAutoRead(false);
        waiting.add(() -> resume(context));
      } else {
        context.pipeline().remove(this);
        context.fireChannelRead(message);
      }
    }

    private void resume(ChannelHandlerContext context) {
      if (buffered.isEmpty()) {
        return;
      }
      context.pipeline().remove(this);
      context.channel().config().setAutoRead(true);
      while (!buffered.isEmpty()) {
        context.fireChannelRead(buffered.remove());
      }
      context.fireChannelReadComplete();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      buffered.forEach(ReferenceCountUtil::release);
      buffered.clear();
      context.fireChannelInactive();
    }
  }
}
