package io.seatkeeper.server.listener;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.EventExecutor;
import io.seatkeeper.server.exchange.AdmissionQueue;
import io.seatkeeper.server.exchange.EventLoopMailbox;
import io.seatkeeper.server.exchange.RequestPipeline;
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
  private static final int FEWEST = 2;
  private static final int MOST = 256;

  /** The name of Vert.x's own channel handler. */
  private static final String NEXT = "handler";

  private final boolean pacesHoldTokens;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private int aTurn = 32;
  private int left = aTurn;
  private boolean turning;
  private long turnedNanos;

  /**
   * @param pacesHoldTokens false where admission control queues and rejects them itself
   */
  ConnectionThrottle(boolean pacesHoldTokens) {
    this.pacesHoldTokens = pacesHoldTokens;
  }

  /** Must be called before anything is read from the connection. */
  void came(Channel channel) {
    channel.pipeline().addBefore(NEXT, "first-request", new FirstRequest());
  }

  /** Reads and joins of a waiting room are paced; so is HTTP/2, which is not decoded yet. */
  private boolean isPaced(Object message) {
    if (!(message instanceof HttpRequest request)) {
      return true;
    }
    String uri = request.uri();
    if (request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD)) {
      return !RequestPipeline.isSupervision(uri);
    }
    return uri.endsWith("/line") || (pacesHoldTokens && uri.equals(AdmissionQueue.HOLD_TOKENS));
  }

  private boolean takeTurn(EventExecutor loop) {
    if (!turning) {
      turning = true;
      next(loop);
    }
    if (left == 0) {
      return false;
    }
    left--;
    return true;
  }

  private void next(EventExecutor loop) {
    turnedNanos = EventLoopMailbox.nanos();
    var _ = loop.schedule(() -> turn(loop), TURN_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Resumes waiting connections: fewer than last time if the loop lagged, and otherwise more. */
  private void turn(EventExecutor loop) {
    long lateNanos =
        EventLoopMailbox.nanos() - turnedNanos - TimeUnit.MILLISECONDS.toNanos(TURN_MILLIS);
    if (lateNanos > LATE_NANOS) {
      aTurn = Math.max(FEWEST, aTurn / 2);
    } else {
      aTurn = Math.min(MOST, aTurn + aTurn / 2);
    }
    left = aTurn;
    while (left > 0 && !waiting.isEmpty()) {
      left--;
      waiting.remove().run();
    }
    turning = left < aTurn;
    if (turning) {
      next(loop);
    }
  }

  /** Buffers what a connection has sent until its turn, then leaves the pipeline. */
  private final class FirstRequest extends ChannelInboundHandlerAdapter {
    private final Queue<Object> buffered = new ArrayDeque<>(2);

    @Override
    public void channelRead(ChannelHandlerContext here, Object message) {
      if (!buffered.isEmpty()) {
        buffered.add(message);
      } else if (isPaced(message) && !takeTurn(here.executor())) {
        buffered.add(message);
        here.channel().config().setAutoRead(false);
        waiting.add(() -> resume(here));
      } else {
        here.pipeline().remove(this);
        here.fireChannelRead(message);
      }
    }

    private void resume(ChannelHandlerContext here) {
      if (buffered.isEmpty()) {
        return;
      }
      here.pipeline().remove(this);
      here.channel().config().setAutoRead(true);
      while (!buffered.isEmpty()) {
        here.fireChannelRead(buffered.remove());
      }
      here.fireChannelReadComplete();
    }

    @Override
    public void channelInactive(ChannelHandlerContext here) {
      buffered.forEach(ReferenceCountUtil::release);
      buffered.clear();
      here.fireChannelInactive();
    }
  }
}
