package io.seatkeeper.server.overload;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.seatkeeper.server.requests.ResponseWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;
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
  private static final String HOLD_TOKENS = "/v1/hold-tokens";
  private static final String PURCHASES = "/purchases";
  private static final String HOLDS = "/holds";

  /** The name of Vert.x's own channel handler, in front of which requests wait. */
  private static final String VERTX_HANDLER = "handler";

  /** The queue is too long once its oldest request has waited for longer. */
  private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Rejections get a twentieth of a busy loop's time, not counting reading the requests. */
  private static final int SHARE = 20;

  /** They get a quarter while nobody can be admitted and the loop has little else to do. */
  private static final int SHARE_WHEN_IDLE = 4;

  /** They get half once the oldest request is overdue, so that everybody gets a response. */
  private static final int SHARE_WHEN_OVERDUE = 2;

  private static final long OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** The time spent on the queue before yielding to the loop's other work. */
  private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private static final long PAUSE_MICROS = 1000;
  private static final long MAX_SAVED_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final EventLoopMailbox loop;
  private final BooleanSupplier hasThreads;
  private final AdaptiveAdmission admission;
  private final ResponseWriter writer;
  private final ObjLongConsumer<String> onRejected;

  /** Hold requests. They run after the finishing purchases that arrived in the same round. */
  private final Queue<ChannelHandlerContext> holdRequests = new ArrayDeque<>();

  private final Deque<ChannelHandlerContext> firstRequests = new ArrayDeque<>();
  private boolean drainScheduled;

  /** The time that may still be spent on rejections. */
  private long savedNanos = MAX_SAVED_NANOS;

  private long savedSinceNanos = EventLoopMailbox.nanos();

  /**
   * Creates an event loop's queue; returns null if a fixed rate is configured.
   *
   * @param admission null if a fixed rate is configured
   * @param turnedAway receives each rejected request's route, and its wait in nanoseconds
   * @param hasThreads whether another purchase may block a thread
   */
  public static @Nullable AdmissionQueue createUnlessFixedRate(
      EventLoopMailbox loop,
      @Nullable AdaptiveAdmission admission,
      ResponseWriter writer,
      ObjLongConsumer<String> turnedAway,
      BooleanSupplier hasThreads) {
    return admission == null
        ? null
        : new AdmissionQueue(loop, admission, writer, turnedAway, hasThreads);
  }

  AdmissionQueue(
      EventLoopMailbox loop,
      AdaptiveAdmission admission,
      ResponseWriter writer,
      ObjLongConsumer<String> onRejected,
      BooleanSupplier hasThreads) {
    this.hasThreads = hasThreads;
    this.loop = loop;
    this.admission = admission;
    this.writer = writer;
    this.onRejected = onRejected;
  }

  /** Must be called before anything is read from the connection. */
  public void onConnection(Channel channel) {
    channel.pipeline().addBefore(VERTX_HANDLER, "doorway", new Caller());
  }

  private boolean mustWait(HttpRequest request) {
    if (!request.method().equals(HttpMethod.POST)) {
      return false;
    }
    return (isFirstRequest(request) || request.uri().endsWith(HOLDS))
        && (!holdRequests.isEmpty()
            || !firstRequests.isEmpty()
            || isCrowded()
            || lacksThread(request));
  }

  /** Whether a POST can be the first request of a purchase. */
  public static boolean isFirstRequest(HttpRequest request) {
    return request.uri().equals(HOLD_TOKENS) || request.uri().endsWith(PURCHASES);
  }

  private static boolean isPurchase(@Nullable Object message) {
    return message instanceof HttpRequest request && request.uri().endsWith(PURCHASES);
  }

  private boolean lacksThread(@Nullable Object message) {
    return isPurchase(message) && !hasThreads.getAsBoolean();
  }

  private boolean canAdmit(long nowNanos) {
    return (firstRequests.isEmpty() || !lacksThread(caller(firstRequests.element()).waiting.peek()))
        && admission.hasFreeSlot(nowNanos);
  }

  private boolean isCrowded() {
    long nowNanos = EventLoopMailbox.nanos();
    return loop.lagNanos(nowNanos) > MAX_WAIT_NANOS || admission.isCrowded(nowNanos);
  }

  private void scheduleDrain(Channel channel) {
    if (!drainScheduled) {
      drainScheduled = true;
      channel.eventLoop().execute(() -> drain(channel));
    }
  }

  private void drain(Channel any) {
    long nowNanos = EventLoopMailbox.nanos();
    refillRejectionBudget(nowNanos);
    long endNanos = nowNanos + Math.max(TURN_NANOS, savedNanos);
    boolean moved = true;
    while (moved && nowNanos - endNanos < 0) {
      boolean letIn = admitNext(nowNanos);
      moved = rejectNext() || letIn;
      nowNanos = EventLoopMailbox.nanos();
    }
    drainScheduled = !holdRequests.isEmpty() || !firstRequests.isEmpty();
    if (drainScheduled) {
      // Scheduled even without a pause, so that new input is read first.
      var _ =
          any.eventLoop()
              .schedule(() -> drain(any), moved ? 0 : PAUSE_MICROS, TimeUnit.MICROSECONDS);
    }
  }

  private void refillRejectionBudget(long nowNanos) {
    long roundNanos = nowNanos - savedSinceNanos;
    boolean idle = !canAdmit(nowNanos) && roundNanos < TURN_NANOS;
    savedNanos =
        longestWaitNanos(nowNanos) > OVERDUE_NANOS
            ? Math.min(MAX_WAIT_NANOS, savedNanos + roundNanos / SHARE_WHEN_OVERDUE)
            : Math.min(MAX_SAVED_NANOS, savedNanos + roundNanos / (idle ? SHARE_WHEN_IDLE : SHARE));
    savedSinceNanos = nowNanos;
  }

  /** Hold requests have already waited for their token, and do not wait for a slot again. */
  private boolean admitNext(long nowNanos) {
    boolean moved = !holdRequests.isEmpty();
    for (int quota = 2; quota > 0 && !holdRequests.isEmpty(); quota--) {
      admit(holdRequests.remove(), nowNanos);
    }
    if (!firstRequests.isEmpty() && canAdmit(nowNanos)) {
      moved = true;
      admit(firstRequests.remove(), nowNanos);
    }
    return moved;
  }

  /** Rejects the newest request, unless the oldest is long overdue. */
  private boolean rejectNext() {
    long nowNanos = EventLoopMailbox.nanos();
    long waitNanos = longestWaitNanos(nowNanos);
    if (savedNanos <= 0 || waitNanos <= MAX_WAIT_NANOS) {
      return false;
    }
    reject(
        waitNanos > 2 * OVERDUE_NANOS ? firstRequests.removeFirst() : firstRequests.removeLast(),
        nowNanos);
    savedNanos -= EventLoopMailbox.nanos() - nowNanos;
    return true;
  }

  private long longestWaitNanos(long nowNanos) {
    while (!firstRequests.isEmpty() && caller(firstRequests.element()).waiting.isEmpty()) {
      // The client has disconnected.
      firstRequests.remove();
    }
    return firstRequests.isEmpty() ? 0 : nowNanos - caller(firstRequests.element()).sinceNanos;
  }

  private static Caller caller(ChannelHandlerContext context) {
    return (Caller) context.handler();
  }

  private void admit(ChannelHandlerContext context, long nowNanos) {
    Caller caller = caller(context);
    // A purchase has waited for its slot. As latency, that would lower the limit again and again.
    loop.setQueueDelay(isPurchase(caller.waiting.peek()) ? 0 : nowNanos - caller.sinceNanos);
    caller.resume(context);
    loop.setQueueDelay(0);
  }

  private void reject(ChannelHandlerContext context, long nowNanos) {
    Caller caller = caller(context);
    HttpRequest request = caller.soleRequest();
    if (request == null) {
      caller.resume(context);
      return;
    }
    caller.waiting.forEach(ReferenceCountUtil::release);
    caller.waiting.clear();
    onRejected.accept(
        request.uri().equals(HOLD_TOKENS) ? HOLD_TOKENS : "/v1/events/{event}" + PURCHASES,
        nowNanos - caller.sinceNanos);
    FullHttpResponse response =
        writer.overloadResponse(request, admission.recordQueueRejection(nowNanos));
    ResponseWriter.putHsts(request, context.pipeline().get(SslHandler.class) != null, response);
    var _ = context.writeAndFlush(response);
  }

  /** Buffers one connection's input while it waits. */
  private final class Caller extends ChannelDuplexHandler {
    private final Deque<Object> waiting = new ArrayDeque<>(2);
    private long sinceNanos;
    private int unanswered;
    private boolean paused;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (!waiting.isEmpty()) {
        buffer(context, message);
      } else if (message instanceof HttpRequest request && mustWait(request)) {
        sinceNanos = EventLoopMailbox.nanos();
        waiting.add(message);
        (isFirstRequest(request) ? firstRequests : holdRequests).add(context);
        scheduleDrain(context.channel());
      } else {
        forward(context, message);
      }
    }

    private void buffer(ChannelHandlerContext context, Object message) {
      waiting.add(message);
      if (waiting.size() > 2 && !paused) {
        // Stop reading, or a waiting client could exhaust the memory.
        paused = true;
        context.channel().config().setAutoRead(false);
      }
    }

    private void forward(ChannelHandlerContext context, Object message) {
      unanswered += message instanceof HttpRequest ? 1 : 0;
      context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      unanswered -= endsResponse(message) ? 1 : 0;
      var _ = context.write(message, promise);
    }

    private static boolean endsResponse(Object message) {
      return message instanceof LastHttpContent
          && !(message instanceof HttpResponse response
              && response.status().codeClass() == HttpStatusClass.INFORMATIONAL);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      waiting.forEach(ReferenceCountUtil::release);
      waiting.clear();
      context.fireChannelInactive();
    }

    /** Returns the waiting request if it is complete and alone, so that it can be rejected here. */
    @Nullable HttpRequest soleRequest() {
      return unanswered == 0
              && waiting.size() == 2
              && waiting.getLast() instanceof LastHttpContent
              && waiting.getFirst() instanceof HttpRequest request
              && request.decoderResult().isSuccess()
              && HttpUtil.isKeepAlive(request)
          ? request
          : null;
    }

    void resume(ChannelHandlerContext context) {
      if (waiting.isEmpty()) {
        return;
      }
      while (!waiting.isEmpty()) {
        forward(context, waiting.remove());
      }
      context.fireChannelReadComplete();
      if (paused) {
        paused = false;
        context.channel().config().setAutoRead(true);
      }
    }
  }
}
