package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.pacing.CheckSlots;
import io.seatkeeper.server.payment.pacing.PaymentSlots;
import io.seatkeeper.server.payment.pacing.ProviderOutages;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.payment.processing.PaymentQueue.Entry;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when payments start. If a provider limits payments per second, buyers queue, and their
 * orders are extended once if necessary. While the provider is down, an order is extended for as
 * long as its buyer keeps trying to pay.
 */
final class PaymentScheduler implements AutoCloseable {
  /** The time that a buyer must have left for the bank's approval after a long wait. */
  private static final long APPROVAL_MILLIS = 120_000;

  /** The extension for the queue, and each further one in an outage, if the events allow it. */
  private static final long EXTENSION_MILLIS = 600_000;

  /** Outages outlast queues, but the seats of buyers who give up stay held for this long. */
  static final long OUTAGE_EXTENSION_MILLIS = 1_800_000;

  /** An order is extended when at most this much time is left, before its buyer is warned. */
  private static final long THRESHOLD_MILLIS = 90_000;

  /** The same threshold, as a divisor of the extension. */
  private static final int THRESHOLD_DIVISOR = 6;

  /** Payments may take this long without lowering the rate at which others start. */
  private static final int PAYMENT_SECONDS = 10;

  /** Shorter waits are not shown to the buyer. */
  private static final long SOON_MILLIS = 2_000;

  private final PaymentOrderAccess orders;
  private final Providers providers;
  private final CheckSlots checks;
  private final PaymentClock clock;
  private final PaymentSlots slots;
  private final ProviderOutages outages;
  private final TimeSource time;
  private final Set<OrderName> unanswered = ConcurrentHashMap.newKeySet();
  private final Map<Mode, PaymentQueue> queues = new ConcurrentHashMap<>();
  private final Map<OrderName, Entry> entries = new ConcurrentHashMap<>();
  private volatile boolean closed;

  PaymentScheduler(
      PaymentOrderAccess orders,
      Providers providers,
      int maxInFlight,
      CheckSlots checks,
      PaymentClock clock,
      ProviderOutages outages,
      TimeSource time) {
    this.outages = outages;
    this.time = time;
    this.checks = checks;
    this.orders = orders;
    this.providers = providers;
    this.clock = clock;
    this.slots = new PaymentSlots(maxInFlight, PAYMENT_SECONDS, providers::paymentsPerSecond);
  }

  private long paceNanos(Mode mode) {
    PaymentProvider provider = providers.of(mode);
    return provider == null ? 0 : (long) (provider.pace().toNanos() * checks.slowdown());
  }

  /** Whether any provider paces payments. The owner may choose such a provider at any time. */
  private boolean isPaced() {
    return paceNanos(Mode.TEST) > 0 || paceNanos(Mode.LIVE) > 0;
  }

  /** An order's turn to pay, which may still be queued. Its holder must close it. */
  final class Turn implements AutoCloseable {
    private final OrderName name;
    private final String approval;
    private @Nullable Entry place;
    private boolean taken;

    private Turn(OrderName name, String approval) {
      this.name = name;
      this.approval = approval;
    }

    /**
     * Waits for the turn.
     *
     * @return whether the order is still to be paid; another node may have handled it
     * @throws ProblemException if the order would expire first, or the node is stopping
     */
    boolean await() throws InterruptedException {
      if (taken) {
        return true;
      }
      if (!approval.isEmpty()) {
        reportApproval(name, approval);
        enqueue(this);
      }
      if (place != null && !waitInQueue(name, place)) {
        return false;
      }
      slots.acquire();
      taken = true;
      if (closed) {
        throw Problems.overloaded(2).toException();
      }
      return true;
    }

    @Override
    public void close() {
      if (place != null) {
        entries.remove(name, place);
      }
      if (taken) {
        slots.release();
      }
    }
  }

  /** An order with an attempt stays open, but another node has already started its payment. */
  private boolean needsTurn(OrderName name) {
    OrderContext context = orders.find(name);
    return context != null
        && context.order().state() == OrderState.OPEN
        && context.order().annotations().attempt().isNone();
  }

  /**
   * Returns an immediate turn if payments are not paced, otherwise a queued one.
   *
   * @param approval the secret of a payment that the buyer has approved; empty for none
   * @throws ProblemException if too many payments are in progress, or the order would expire first
   */
  Turn acquireTurn(OrderName name, @Nullable Card card, String approval) {
    Turn turn = new Turn(name, approval);
    if (!closed && card != null && isPaced()) {
      OrderContext context = orders.find(name);
      if (context != null && queueFor(context) != null) {
        if (approval.isEmpty()) {
          enqueue(turn);
        }
        return turn;
      }
    }
    if (closed || !slots.tryAcquire()) {
      throw Problems.overloaded(2).toException();
    }
    turn.taken = true;
    return turn;
  }

  /** Returns null if payments are not paced, or there is nothing to pay. */
  private @Nullable PaymentQueue queueFor(OrderContext context) {
    boolean payable = context.order().state() == OrderState.OPEN && !context.order().isFree();
    return payable && !closed && paceNanos(context.mode()) > 0
        ? queues.computeIfAbsent(
            context.mode(), mode -> new PaymentQueue(() -> paceNanos(mode), this::needsTurn, clock))
        : null;
  }

  /** Queues a turn, unless its payment has already started. */
  private void enqueue(Turn turn) {
    OrderContext context = orders.find(turn.name);
    PaymentQueue queue = context == null ? null : queueFor(context);
    if (context == null || queue == null || isBegun(turn.name, context)) {
      return;
    }
    if (!isInTime(context, queue.waitMillis(queue.length()))) {
      throw Problem.of(
              ProblemCode.PAYMENT_LINE_TOO_LONG,
              "So many people are paying that this order would expire before its turn. This request"
                  + " charged nothing. Try again in a moment: the queue may be shorter.")
          .toException();
    }
    turn.place = queue.join(turn.name);
    entries.put(turn.name, turn.place);
  }

  private boolean isBegun(OrderName name, OrderContext context) {
    PaymentProvider provider = providers.of(context.mode());
    return !context.order().annotations().attempt().isNone()
        || (provider != null && provider.isBegun(context.toCharge(name)));
  }

  private void reportApproval(OrderName name, String approval) throws InterruptedException {
    OrderContext context = orders.find(name);
    PaymentProvider provider = context == null ? null : providers.of(context.mode());
    if (context != null && provider != null) {
      provider.hearOfApproval(context.toCharge(name), approval);
    }
  }

  private static boolean isInTime(OrderContext context, long waitMillis) {
    long spareMillis = extensionMillis(context) - extendThresholdMillis(context);
    long neededMillis = waitMillis + Math.min(waitMillis, APPROVAL_MILLIS);
    return waitMillis < SOON_MILLIS || neededMillis <= context.remainingMillis() + spareMillis;
  }

  private static long extendThresholdMillis(OrderContext context) {
    return Math.min(THRESHOLD_MILLIS, extensionMillis(context) / THRESHOLD_DIVISOR);
  }

  /** The extension that an order can get, from any moment; 0 if it was already extended. */
  private static long extensionMillis(OrderContext context) {
    return context.order().annotations().prolonged()
        ? 0
        : Math.min(EXTENSION_MILLIS, context.maxHoldMillis());
  }

  /**
   * Waits for an entry's turn, and extends the order before it expires.
   *
   * @return whether the order is still open
   */
  private boolean waitInQueue(OrderName name, Entry place) throws InterruptedException {
    boolean prolonged = false;
    OrderContext context = orders.find(name);
    while (context != null && context.remainingMillis() > 0) {
      boolean more = !prolonged && extensionMillis(context) > 0;
      long leftMillis = context.remainingMillis();
      long millis =
          more
              ? Math.max(
                  leftMillis - extendThresholdMillis(context),
                  Math.min(leftMillis / 2, SOON_MILLIS))
              : leftMillis + 1;
      if (place.await(clock.realNanos(TimeUnit.MILLISECONDS.toNanos(millis)))) {
        // If another node has started the payment, this one still fetches the buyer's approval.
        context = orders.find(name);
        return context != null && context.order().state() == OrderState.OPEN;
      }
      context = orders.find(name);
      if (more && context != null && context.remainingMillis() > 0) {
        prolonged = true;
        PaymentApprovalOrderExtender.extend(orders, name, context, extensionMillis(context));
        context = orders.find(name);
      }
    }
    return false;
  }

  /**
   * Keeps the seats of a buyer who asks to pay while the provider is down. In an outage, many such
   * requests never reach the provider: they queue, or find every slot taken by a call that hangs.
   */
  void onPaymentRequest(OrderName name) {
    OrderContext context = outages.isAnyDown() ? orders.find(name) : null;
    try {
      if (context != null && !context.order().isFree() && outages.isDown(context.mode())) {
        // The payment may still succeed if the extension fails.
        PeriodicTask.runLoggingFailure("payment-outage", () -> extendDuringOutage(name));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Keeps the seats of a buyer who has just tried to pay, and whom the provider has not served. */
  void extendDuringOutage(OrderName name) throws InterruptedException {
    OrderContext context = closed ? null : orders.find(name);
    if (context != null && context.order().annotations().prolonged()) {
      extendAgain(name, context);
    } else {
      extendFirst(name);
    }
  }

  /**
   * Only a buyer's request leads here, never a timer, so the seats of one who has left are released
   * after one more extension at most. A single lost response does not count as an outage, or
   * anybody could keep seats by paying now and then with a card whose bank is slow.
   */
  private void extendAgain(OrderName name, OrderContext context) throws InterruptedException {
    long millis = Math.min(EXTENSION_MILLIS, context.maxHoldMillis());
    if (context.remainingMillis() > 0
        && context.remainingMillis() <= millis / 2
        && outages.isDown(context.mode())
        && orders.allowsRepeatedExtensions(name)) {
      PaymentApprovalOrderExtender.extend(orders, name, context, millis);
    }
  }

  /**
   * The first extension waits until the order is about to expire, and is saved if the provider is
   * back by then.
   */
  private void extendFirst(OrderName name) throws InterruptedException {
    OrderContext context = closed ? null : orders.find(name);
    if (context == null || context.remainingMillis() == 0 || extensionMillis(context) == 0) {
      return;
    }
    long spareMillis = context.remainingMillis() - extendThresholdMillis(context);
    if (spareMillis <= 0) {
      long millis = Math.min(OUTAGE_EXTENSION_MILLIS, context.maxHoldMillis());
      PaymentApprovalOrderExtender.extend(orders, name, context, millis);
    } else if (unanswered.add(name)) {
      PeriodicTask.after(time, spareMillis, () -> extendIfStillDown(name, context.mode()));
    }
  }

  private void extendIfStillDown(OrderName name, Mode mode) {
    unanswered.remove(name);
    try {
      if (outages.wasLastUnanswered(mode)) {
        PeriodicTask.runLoggingFailure("payment-outage", () -> extendFirst(name));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Whether an order's payment is queued. It may be reconciled in the meantime. */
  boolean isQueued(OrderName name) {
    Entry place = entries.get(name);
    return place != null && !place.isReleased();
  }

  int queuedCount() {
    return queues.values().stream().mapToInt(PaymentQueue::length).sum();
  }

  /** The estimated wait for a payment that is queued now. */
  long waitMillis() {
    return queues.values().stream()
        .mapToLong(queue -> queue.waitMillis(queue.length()))
        .max()
        .orElse(0);
  }

  /** Returns null if the wait is negligible. */
  @Nullable PaymentQueuePosition queuePosition(OrderName name) {
    OrderContext context = isPaced() ? orders.find(name) : null;
    PaymentQueue queue = context == null ? null : queueFor(context);
    Entry place = entries.get(name);
    if (context == null || queue == null || (place == null && isBegun(name, context))) {
      return null;
    }
    int countAhead = queue.countAhead(place);
    long waitMillis = queue.waitMillis(countAhead);
    return waitMillis < SOON_MILLIS
        ? null
        : new PaymentQueuePosition(
            countAhead, waitMillis, place != null || isInTime(context, waitMillis));
  }

  @Override
  public void close() {
    closed = true;
    queues.values().forEach(PaymentQueue::close);
  }
}
