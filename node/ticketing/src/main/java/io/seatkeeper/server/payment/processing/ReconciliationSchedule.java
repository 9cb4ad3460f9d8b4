package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.OrderName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The orders of one shard whose payment may need reconciling, each with its due time; empty while
 * another node leads the shard.
 *
 * <p>A confirmed order is checked until its payment is captured, an open one until it ends. An
 * ended order is checked with backoff for a day, because a payment may still arrive for it. So is
 * one that was paid another way during a payment attempt.
 */
final class ReconciliationSchedule extends LeaderOrderTracker {
  /** About a day, with a delay that doubles each time. */
  private static final int MAX_CHECKS = 14;

  /** Caps the backoff at eleven minutes, with the default first delay of five seconds. */
  private static final int MAX_DOUBLINGS = 7;

  /** About one more day, with this backoff. */
  private static final int MAX_FAILURES = 135;

  private static final long LOOKBACK_MILLIS = Duration.ofDays(1).toMillis();

  /** Unlike an authorisation, an immediate payment does not lapse while the cluster is stopped. */
  private static final long ATTEMPT_LOOKBACK_MILLIS = Duration.ofDays(30).toMillis();

  private final TimeSource time;
  private final long waitNanos;
  private final Map<Ref, DueCheck> current = new ConcurrentHashMap<>();
  private final Map<Urgency, PriorityBlockingQueue<DueCheck>> queues = new EnumMap<>(Urgency.class);

  /** An open order's last check before its deadline, beside its current check. */
  private final Map<Ref, DueCheck> finalChecks = new ConcurrentHashMap<>();

  /**
   * Open, paid or refunded since the last refresh. A change does not show whether it has an
   * attempt.
   */
  private final Queue<Ref> unread = new ConcurrentLinkedQueue<>();

  ReconciliationSchedule(Shard shard, Duration wait, TimeSource time) {
    this.time = time;
    super(shard);
    this.waitNanos = wait.toNanos();
    for (Urgency urgency : Urgency.values()) {
      queues.put(urgency, new PriorityBlockingQueue<>());
    }
  }

  /** The priority of orders that are due, highest first. */
  enum Urgency {
    /** Its seats are booked, and not paid for yet. */
    CONFIRMED,
    /** Its buyer may have paid at the bank, and loses the seats in a few seconds. */
    EXPIRING,
    /** Its buyer has seats to lose. */
    OPEN,
    /** Money may have come too late for it. */
    ENDED;

    private static Urgency of(OrderState state) {
      return switch (state) {
        case CONFIRMED -> CONFIRMED;
        case OPEN -> OPEN;
        case CAPTURED, FAILED, EXPIRED, CANCELLED, VOIDED, REFUND_DUE, REFUNDED -> ENDED;
      };
    }
  }

  private record Ref(int event, String reference) {}

  /**
   * A scheduled check of an order.
   *
   * @param checks the number of checks that got a response
   * @param failures the number of checks since then that got none
   * @param nanos the due time, on this process's monotonic clock
   */
  record DueCheck(
      int event, String reference, OrderState state, int checks, int failures, long nanos)
      implements Comparable<DueCheck> {
    @Override
    public int compareTo(DueCheck other) {
      return Long.signum(nanos - other.nanos);
    }

    private Ref ref() {
      return new Ref(event, reference);
    }
  }

  @Override
  void onOrderChanged(OrderChanged order) {
    Ref ref = new Ref(order.event(), order.order());
    finalChecks.remove(ref);
    if (isComplete(order.state())) {
      current.remove(ref);
    } else {
      scheduleCheck(ref, order.state(), 0);
    }
    if (isComplete(order.state()) || order.state() == OrderState.OPEN) {
      unread.add(ref);
    }
  }

  @Override
  void refresh() {
    try {
      super.refresh();
    } finally {
      scheduleByAttempts();
    }
  }

  private void scheduleByAttempts() {
    // They stay in the queue until they are read, which may fail.
    List<Ref> refs = List.copyOf(unread);
    if (refs.isEmpty()) {
      return;
    }
    shard
        .read(view -> withApproval(view, Set.copyOf(refs)))
        .forEach((ref, order) -> {
          if (isComplete(order.state()) && hasOtherAttempt(order)) {
            scheduleIfAbsent(ref, order.state(), 0);
          }
          scheduleFinalCheck(ref, order);
        });
    refs.forEach(_ -> unread.remove());
  }

  private static Map<Ref, OrderView> withApproval(ShardView view, Set<Ref> refs) {
    Map<Ref, OrderView> orders = new HashMap<>();
    for (Ref ref : refs) {
      OrderView order = view.order(ref.event, ref.reference);
      if (order != null && wasSentToApprove(order)) {
        orders.put(ref, order);
      }
    }
    return orders;
  }

  @Override
  void clear() {
    unread.clear();
    queues.values().forEach(PriorityBlockingQueue::clear);
    finalChecks.clear();
    // Last: what a change puts here meanwhile must not seem to be in a queue.
    current.clear();
  }

  int pendingCount() {
    return current.size();
  }

  /** Removes and returns the most overdue check; null if none is due. */
  @Nullable DueCheck pollDue(Urgency urgency) {
    PriorityBlockingQueue<DueCheck> queue = Objects.requireNonNull(queues.get(urgency));
    long now = time.nanos();
    DueCheck first = queue.poll();
    while (first != null && first.nanos - now <= 0) {
      if (urgency == Urgency.EXPIRING
          ? finalChecks.remove(first.ref(), first)
          : first.equals(current.get(first.ref()))) {
        return first;
      }
      first = queue.poll();
    }
    if (first != null) {
      queue.add(first);
    }
    return null;
  }

  /** Returns null if the order no longer needs reconciling. */
  @Nullable OrderName orderNameOf(DueCheck check) {
    return shard.read(view -> {
      EventView event = view.event(check.event);
      OrderView order = view.order(check.event, check.reference);
      return event == null || order == null || !needsCheck(order)
          ? null
          : new OrderName(event.key(), check.reference);
    });
  }

  private static boolean needsCheck(OrderView order) {
    return !isComplete(order.state()) || hasOtherAttempt(order);
  }

  private static boolean isComplete(OrderState state) {
    return state == OrderState.CAPTURED || state == OrderState.REFUNDED;
  }

  /** Whether it has an attempt that has not become its payment, and may still take money. */
  private static boolean hasOtherAttempt(OrderView order) {
    PaymentAttempt attempt = order.annotations().attempt();
    return !attempt.isNone() && !attempt.payment().equals(order.payment());
  }

  /** Schedules an order's next check, unless the order has changed in the meantime. */
  void reschedule(DueCheck task, PaymentProcessor.ReconcileResult result) {
    if (!task.equals(current.get(task.ref()))) {
      return;
    }
    switch (result) {
      case NO_PAYMENT -> current.remove(task.ref(), task);
      case UNKNOWN -> scheduleNext(task, task.checks, task.failures + 1);
      case ON_HOLD -> scheduleNext(task, task.checks, Math.min(task.failures + 1, MAX_DOUBLINGS));
      case RECONCILED -> scheduleNext(task, task.checks + 1, 0);
    }
  }

  private void scheduleNext(DueCheck last, int checks, int failures) {
    long wait = waitNanos(last.state, checks, failures);
    if (wait < 0) {
      current.remove(last.ref(), last);
      return;
    }
    DueCheck next =
        new DueCheck(last.event, last.reference, last.state, checks, failures, time.nanos() + wait);
    if (current.replace(last.ref(), last, next)) {
      enqueue(next);
    }
  }

  /**
   * A buyer who pays in the last minute, and does not return, must not lose the seats. This check
   * is separate, because the others fall behind in a rush.
   */
  private void scheduleFinalCheck(Ref ref, OrderView order) {
    if (order.state() == OrderState.OPEN && wasSentToApprove(order)) {
      long leftNanos = TimeUnit.MILLISECONDS.toNanos(order.payByLogMillis() - shard.logMillis());
      DueCheck check =
          new DueCheck(
              ref.event,
              ref.reference,
              OrderState.OPEN,
              0,
              0,
              time.nanos() + leftNanos - waitNanos);
      finalChecks.put(ref, check);
      Objects.requireNonNull(queues.get(Urgency.EXPIRING)).add(check);
    }
  }

  /** A card's approval leaves no attempt, but extends an order that is about to expire. */
  private static boolean wasSentToApprove(OrderView order) {
    return !order.annotations().attempt().isNone() || order.annotations().prolonged();
  }

  /** Does not postpone a check that is scheduled: groups may move in one after the other. */
  private void scheduleIfAbsent(Ref ref, OrderState state, int checks) {
    DueCheck check = current.get(ref);
    if (check == null || check.state != state) {
      scheduleCheck(ref, state, checks);
    }
  }

  private void scheduleCheck(Ref ref, OrderState state, int checks) {
    DueCheck check =
        new DueCheck(
            ref.event, ref.reference, state, checks, 0, time.nanos() + waitNanos(state, checks, 0));
    current.put(ref, check);
    enqueue(check);
  }

  private void enqueue(DueCheck check) {
    Objects.requireNonNull(queues.get(Urgency.of(check.state))).add(check);
  }

  private long waitNanos(OrderState state, int checks, int failures) {
    return switch (state) {
      // It may be one that the shop was paid for itself, of which the provider never hears.
      case CONFIRMED -> waitNanos << Math.min(checks + failures, MAX_DOUBLINGS);
      case OPEN -> (3 * waitNanos) << Math.min(checks + failures, 2);
      case EXPIRED, CANCELLED, VOIDED, FAILED, REFUND_DUE, CAPTURED, REFUNDED ->
          waitAfterEndNanos(checks, failures);
    };
  }

  private long waitAfterEndNanos(int checks, int failures) {
    if (checks >= MAX_CHECKS || failures > MAX_FAILURES) {
      return -1;
    }
    return waitNanos << (failures == 0 ? checks : Math.min(failures, MAX_DOUBLINGS));
  }

  @Override
  void loadOrders() {
    List<Integer> events =
        shard.read(view -> {
          List<Integer> eventNumbers = new ArrayList<>();
          view.residentEvents().forEach(event -> eventNumbers.add(event.event()));
          view.deletedEvents().forEach(event -> eventNumbers.add(event.event()));
          return eventNumbers;
        });
    for (int event : events) {
      for (OrderView order : shard.read(view -> unsettledOrders(view, event))) {
        scheduleIfAbsent(
            new Ref(event, order.reference()), order.state(), estimatePriorChecks(order));
        scheduleFinalCheck(new Ref(event, order.reference()), order);
      }
    }
  }

  /** Estimates the number of checks that previous leaders made of an ended order. */
  private int estimatePriorChecks(OrderView order) {
    if (Urgency.of(order.state()) != Urgency.ENDED) {
      return 0;
    }
    long sinceMillis = Math.max(0, shard.read(ShardView::wallMillis) - order.changedWallMillis());
    if (!order.annotations().attempt().isNone() && sinceMillis < LOOKBACK_MILLIS) {
      // Its money may have arrived while no node was leading.
      return 0;
    }
    long waits = TimeUnit.MILLISECONDS.toNanos(sinceMillis) / waitNanos;
    return Math.min(MAX_CHECKS - 1, Long.SIZE - 1 - Long.numberOfLeadingZeros(waits + 1));
  }

  private static List<OrderView> unsettledOrders(ShardView view, int event) {
    return view.orders(event).stream()
        .filter(order -> !order.isFree() && needsCheck(order) && event == eventOf(view, order))
        .filter(order ->
            order.isUnsettled()
                || view.wallMillis() - order.changedWallMillis() < lookbackMillis(order))
        .toList();
  }

  private static long lookbackMillis(OrderView order) {
    return order.annotations().attempt().isNone() ? LOOKBACK_MILLIS : ATTEMPT_LOOKBACK_MILLIS;
  }

  /** The first of an order's events that still exists; its changes are reported under that one. */
  private static int eventOf(ShardView view, OrderView order) {
    for (int event : order.events()) {
      if (view.event(event) != null) {
        return event;
      }
    }
    return order.event();
  }
}
