package io.seatkeeper.server.exchange;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Queues new purchases on one event loop while more arrive than are admitted. Other requests bypass
 * the queue.
 *
 * <p>Purchases are admitted in arrival order. When the wait grows long, the newest are told to
 * retry later. A rejection costs about a tenth as much as a sale, so rejections get only a share of
 * the loop's time; otherwise a tenfold crowd would leave no time for selling. Confined to the event
 * loop.
 */
public final class AdmissionQueue {
  public static final String HOLD_TOKENS = "/v1/hold-tokens";
  private static final String HOLDS = "/holds";

  /** The name of Vert.x's own channel handler, in front of which requests wait. */
  private static final String NEXT = "handler";

  /** The queue is too long once its oldest request has waited for longer. */
  private static final long LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Rejections get a twentieth of a busy loop's time, not counting reading the requests. */
  private static final int SHARE = 20;

  /** They get a quarter while nobody can be admitted and the loop has little else to do. */
  private static final int SHARE_WHEN_IDLE = 4;

  /** The time spent on the queue before yielding to the loop's other work. */
  private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private static final long PAUSE_MICROS = 1000;
  private static final long MAX_SAVED_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final EventLoopMailbox loop;
  private final AdaptiveAdmission admission;
  private final ResponseWriter writer;
  private final LongConsumer turnedAway;

  /** Hold requests. They run after the finishing purchases that arrived in the same round. */
  private final Queue<ChannelHandlerContext> prepared = new ArrayDeque<>();

  private final Deque<ChannelHandlerContext> newcomers = new ArrayDeque<>();
  private boolean turning;

  /** The time that may still be spent on rejections. */
  private long savedNanos = MAX_SAVED_NANOS;

  private long savedSinceNanos = EventLoopMailbox.nanos();

  /**
   * Creates an event loop's queue; returns null if a fixed rate is configured.
   *
   * @param admission null if a fixed rate is configured
   * @param turnedAway receives each rejected request's wait in nanoseconds
   */
  public static @Nullable AdmissionQueue unlessLimited(
      EventLoopMailbox loop,
      @Nullable AdaptiveAdmission admission,
      ResponseWriter writer,
      LongConsumer turnedAway) {
    return admission == null ? null : new AdmissionQueue(loop, admission, writer, turnedAway);
  }

  AdmissionQueue(
      EventLoopMailbox loop,
      AdaptiveAdmission admission,
      ResponseWriter writer,
      LongConsumer turnedAway) {
    this.loop = loop;
    this.admission = admission;
    this.writer = writer;
    this.turnedAway = turnedAway;
  }

  /** Must be called before anything is read from the connection. */
  public void came(Channel channel) {
    channel.pipeline().addBefore(NEXT, "doorway", new Caller());
  }

  private boolean mustWait(HttpRequest request) {
    if (!request.method().equals(HttpMethod.POST)) {
      return false;
    }
    return (isNew(request) || request.uri().endsWith(HOLDS))
        && (!prepared.isEmpty() || !newcomers.isEmpty() || isCrowded());
  }

  private static boolean isNew(HttpRequest request) {
    return request.uri().equals(HOLD_TOKENS);
  }

  private boolean isCrowded() {
    long nowNanos = EventLoopMailbox.nanos();
    return loop.behindNanos(nowNanos) > LONG_NANOS || admission.isCrowded(nowNanos);
  }

  private void joined(Channel channel) {
    if (!turning) {
      turning = true;
      channel.eventLoop().execute(() -> turn(channel));
    }
  }

  private void turn(Channel any) {
    long nowNanos = EventLoopMailbox.nanos();
    long endNanos = nowNanos + TURN_NANOS;
    save(nowNanos);
    boolean moved = true;
    while (moved && nowNanos - endNanos < 0) {
      boolean letIn = letIn(nowNanos);
      moved = turnAwayTheLast() || letIn;
      nowNanos = EventLoopMailbox.nanos();
    }
    turning = !prepared.isEmpty() || !newcomers.isEmpty();
    if (turning) {
      // Scheduled even without a pause, so that new input is read first.
      var _ =
          any.eventLoop()
              .schedule(() -> turn(any), moved ? 0 : PAUSE_MICROS, TimeUnit.MICROSECONDS);
    }
  }

  private void save(long nowNanos) {
    long roundNanos = nowNanos - savedSinceNanos;
    boolean idle = !admission.hasPlace(nowNanos) && roundNanos < TURN_NANOS;
    savedNanos =
        Math.min(MAX_SAVED_NANOS, savedNanos + roundNanos / (idle ? SHARE_WHEN_IDLE : SHARE));
    savedSinceNanos = nowNanos;
  }

  /** Hold requests have already waited for their token, and do not wait for a slot again. */
  private boolean letIn(long nowNanos) {
    boolean moved = !prepared.isEmpty();
    for (int more = 2; more > 0 && !prepared.isEmpty(); more--) {
      go(prepared.remove(), nowNanos);
    }
    if (!newcomers.isEmpty() && admission.hasPlace(nowNanos)) {
      moved = true;
      go(newcomers.remove(), nowNanos);
    }
    return moved;
  }

  private boolean turnAwayTheLast() {
    long nowNanos = EventLoopMailbox.nanos();
    if (savedNanos <= 0 || !tooManyWait(nowNanos)) {
      return false;
    }
    turnAway(newcomers.removeLast(), nowNanos);
    savedNanos -= EventLoopMailbox.nanos() - nowNanos;
    return true;
  }

  private boolean tooManyWait(long nowNanos) {
    while (!newcomers.isEmpty() && caller(newcomers.element()).waiting.isEmpty()) {
      // The client has disconnected.
      newcomers.remove();
    }
    return !newcomers.isEmpty() && nowNanos - caller(newcomers.element()).sinceNanos > LONG_NANOS;
  }

  private static Caller caller(ChannelHandlerContext here) {
    return (Caller) here.handler();
  }

  private void go(ChannelHandlerContext here, long nowNanos) {
    Caller caller = caller(here);
    loop.putOff(nowNanos - caller.sinceNanos);
    caller.go(here);
    loop.putOff(0);
  }

  private void turnAway(ChannelHandlerContext here, long nowNanos) {
    Caller caller = caller(here);
    HttpRequest request = caller.only();
    if (request == null) {
      caller.go(here);
      return;
    }
    caller.waiting.forEach(ReferenceCountUtil::release);
    caller.waiting.clear();
    turnedAway.accept(nowNanos - caller.sinceNanos);
    var _ = here.writeAndFlush(writer.comeBack(request, admission.secondsAway(nowNanos)));
  }

  /** Buffers one connection's input while it waits. */
  private final class Caller extends ChannelDuplexHandler {
    private final Deque<Object> waiting = new ArrayDeque<>(2);
    private long sinceNanos;
    private int unanswered;
    private boolean silenced;

    @Override
    public void channelRead(ChannelHandlerContext here, Object message) {
      if (!waiting.isEmpty()) {
        keep(here, message);
      } else if (message instanceof HttpRequest request && mustWait(request)) {
        sinceNanos = EventLoopMailbox.nanos();
        waiting.add(message);
        (isNew(request) ? newcomers : prepared).add(here);
        joined(here.channel());
      } else {
        pass(here, message);
      }
    }

    private void keep(ChannelHandlerContext here, Object message) {
      waiting.add(message);
      if (waiting.size() > 2 && !silenced) {
        // Stop reading, or a waiting client could exhaust the memory.
        silenced = true;
        here.channel().config().setAutoRead(false);
      }
    }

    private void pass(ChannelHandlerContext here, Object message) {
      unanswered += message instanceof HttpRequest ? 1 : 0;
      here.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext here, Object message, ChannelPromise promise) {
      unanswered -= endsAnswer(message) ? 1 : 0;
      var _ = here.write(message, promise);
    }

    private static boolean endsAnswer(Object message) {
      return message instanceof LastHttpContent
          && !(message instanceof HttpResponse response
              && response.status().codeClass() == HttpStatusClass.INFORMATIONAL);
    }

    @Override
    public void channelInactive(ChannelHandlerContext here) {
      waiting.forEach(ReferenceCountUtil::release);
      waiting.clear();
      here.fireChannelInactive();
    }

    /** Returns the waiting request if it is complete and alone, so that it can be rejected here. */
    @Nullable HttpRequest only() {
      return unanswered == 0
              && waiting.size() == 2
              && waiting.getLast() instanceof LastHttpContent
              && waiting.getFirst() instanceof HttpRequest request
              && request.decoderResult().isSuccess()
              && HttpUtil.isKeepAlive(request)
          ? request
          : null;
    }

    void go(ChannelHandlerContext here) {
      if (waiting.isEmpty()) {
        return;
      }
      while (!waiting.isEmpty()) {
        pass(here, waiting.remove());
      }
      here.fireChannelReadComplete();
      if (silenced) {
        silenced = false;
        here.channel().config().setAutoRead(true);
      }
    }
  }
}
