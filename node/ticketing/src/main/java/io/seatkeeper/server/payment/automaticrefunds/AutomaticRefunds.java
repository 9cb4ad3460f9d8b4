package io.seatkeeper.server.payment.automaticrefunds;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.processing.PaymentProcessor;
import io.seatkeeper.server.payment.refundretries.RequestedRefunds;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.watch.EventVisit;
import io.seatkeeper.server.state.watch.EventWatcher;
import io.seatkeeper.server.state.watch.PendingSaleFilter;
import io.seatkeeper.server.state.watch.Triggers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues the refunds that need no decision by staff: of resold tickets, of cancelled events, and
 * those that staff have already asked for.
 */
public final class AutomaticRefunds {
  private static final Logger LOG = LoggerFactory.getLogger(AutomaticRefunds.class);

  private static final int MAX_REFUNDS = 64;

  /** The delay before a failed refund is retried. */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  /** The delay while a refund is pending or disputed, or the node has no provider for it. */
  private static final Duration LONG_RETRY_DELAY = Duration.ofHours(1);

  /** After these, the refund stays due for staff. */
  private static final Set<String> FINAL_PROBLEMS =
      Set.of(ProblemCode.REFUND_PERIOD_ENDED.name(), ProblemCode.REFUND_REJECTED.name());

  private final ShardRouter shards;
  private final PaymentProcessor payments;
  private final PendingSaleFilter pendingSales;
  private final TimeSource time;
  private final Semaphore slots = new Semaphore(MAX_REFUNDS);

  private final Map<OrderKey, Retry> retries = new ConcurrentHashMap<>();
  private final Set<OrderKey> inFlight = ConcurrentHashMap.newKeySet();

  /**
   * An order's next attempt.
   *
   * @param total the refunds made and due at the last attempt; a further refund does not wait
   * @param atNanos by the monotonic clock; null for never
   */
  private record Retry(long total, @Nullable Long atNanos) {}

  public AutomaticRefunds(
      ShardRouter shards,
      PaymentProcessor payments,
      PendingSaleFilter pendingSales,
      TimeSource time) {
    this.shards = shards;
    this.payments = payments;
    this.pendingSales = pendingSales;
    this.time = time;
  }

  /** Refunds the sellers of resold tickets, on each shard's leader. */
  public ScheduledTask start(Scheduler scheduler) {
    return EventWatcher.onShardLeaders(
            "resale-refunds", shards, time, Triggers.of().withOrders(), this::refundSellers)
        .start(scheduler);
  }

  private @Nullable Boolean refundSellers(EventVisit visit, @Nullable Boolean followed)
      throws InterruptedException {
    if (visit.isArchived()
        || (followed == null && !visit.matches(AutomaticRefunds::mayHaveSellers))) {
      return null;
    }
    List<OrderView> sellers =
        (followed == null ? visit.allOrders() : visit.changedOrders())
            .stream().filter(OrderService::wasResoldLast).toList();
    for (OrderView order : pendingSales.deferOrdersOnHold(visit, sellers)) {
      issue(visit, order);
    }
    return true;
  }

  private static boolean mayHaveSellers(ShardView view, EventView event) {
    return view.revenue(event.event()).refundDue() > 0 || !event.returnOffers().isEmpty();
  }

  /**
   * Starts any refund that is due, and has the order visited again until that succeeds or cannot.
   */
  public void issue(EventVisit visit, OrderView dueOrder) throws InterruptedException {
    OrderKey key = OrderKey.of(dueOrder);
    if (!OrderOperations.isRefundable(dueOrder)) {
      retries.remove(key);
      return;
    }
    long total = RequestedRefunds.totalOf(dueOrder);
    Retry retry = inFlight.contains(key) ? null : retries.get(key);
    long waitMillis = 0;
    if (retry != null && retry.total == total) {
      Long atNanos = retry.atNanos;
      if (atNanos == null) {
        return;
      }
      waitMillis = Duration.ofNanos(atNanos - time.nanos()).toMillis();
    }
    visit.repeatOrderAt(dueOrder.reference(), time.millis() + waitMillis);
    if (waitMillis > 0 || !inFlight.add(key)) {
      return;
    }
    OrderName order = new OrderName(visit.key(), dueOrder.reference());
    slots.acquire();
    delayRetry(key, total, RETRY_DELAY);
    Thread.ofVirtual().name("automatic-refund").start(() -> refund(order, key, total));
  }

  /**
   * Counts an attempt by staff as the order's last one. Even a refund that the provider had
   * rejected is retried then, because staff ask again once the cause is gone.
   */
  void onFailedElsewhere(OrderView order, long wallMillis) {
    long agoMillis = Math.max(0, time.millis() - wallMillis);
    delayRetry(
        OrderKey.of(order), RequestedRefunds.totalOf(order), RETRY_DELAY.minusMillis(agoMillis));
  }

  private void refund(OrderName order, OrderKey key, long total) {
    try {
      payments.refund(order);
      retries.remove(key);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ProblemException e) {
      if (FINAL_PROBLEMS.contains(e.problem().code())) {
        retries.put(key, new Retry(total, null));
      } else if (e.problem().status() < 500) {
        delayRetry(key, total, LONG_RETRY_DELAY);
      }
      LOG.debug("Could not refund {}; the refund remains due: {}", order, e.getMessage());
    } catch (ShardException e) {
      LOG.debug("Could not refund {}; will retry: {}", order, e.getMessage());
    } finally {
      inFlight.remove(key);
      slots.release();
    }
  }

  private void delayRetry(OrderKey order, long total, Duration pause) {
    retries.put(order, new Retry(total, time.nanos() + pause.toNanos()));
  }
}
