package io.seatkeeper.server.api.shop.payments;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProcessor;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Issues the refunds that need no decision by staff: of resold tickets and of cancelled events. */
final class AutomaticRefunds {
  private static final Logger LOG = LoggerFactory.getLogger(AutomaticRefunds.class);

  private static final long INTERVAL_MILLIS = 1000;
  private static final int MAX_REFUNDS = 64;

  /** The delay before a failed refund is retried. */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  /** The delay if the node's provider did not take the payment, so that staff must refund it. */
  private static final Duration LONG_RETRY_DELAY = Duration.ofHours(1);

  private final ShardRouter shards;
  private final PaymentProcessor payments;
  private final TimeSource time;
  private final Semaphore slots = new Semaphore(MAX_REFUNDS);

  /** The earliest time of each order's next attempt, by the monotonic clock. */
  private final Map<OrderName, Long> retryAtNanos = new ConcurrentHashMap<>();

  AutomaticRefunds(ShardRouter shards, PaymentProcessor payments, TimeSource time) {
    this.shards = shards;
    this.payments = payments;
    this.time = time;
  }

  /** Refunds the sellers of resold tickets, on each shard's leader. */
  ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, INTERVAL_MILLIS, "resale-refunds", this::refundSellers);
  }

  private void refundSellers() throws InterruptedException {

    for (Shard shard : shards.eventShards()) {
      if (shard.status().leader()) {
        for (OrderName seller : shard.read(AutomaticRefunds::sellersToRefund)) {
          issue(seller);
        }
      }
    }
  }

  private static List<OrderName> sellersToRefund(ShardView view) {
    List<OrderName> sellers = new ArrayList<>();
    for (WorkspaceView workspace : view.workspaces()) {
      for (OrderView order : view.refundsDue(workspace.workspace())) {
        EventView event =
            OrderService.wasResoldLast(order) && isRefundable(order)
                ? view.event(order.event())
                : null;
        if (event != null && view.group(order.group()).state() == GroupState.ACTIVE) {
          sellers.add(new OrderName(event.key(), order.reference()));
        }
      }
    }
    return sellers;
  }

  /** A refund that bounced would do so again, so staff return that money by other means. */
  static boolean isRefundable(OrderView order) {
    return order.refundDue() > 0 && !PaymentMetrics.hasFailedRefund(order);
  }

  void issue(OrderName order) throws InterruptedException {
    Long until = retryAtNanos.get(order);
    if (until != null && until - time.nanos() > 0) {
      return;
    }
    slots.acquire();
    delayRetry(order, RETRY_DELAY);
    Thread.ofVirtual()
        .name("automatic-refund")
        .start(
            () -> {
              try {
                payments.refund(order);
                retryAtNanos.remove(order);
              } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
              } catch (ProblemException e) {
                if (e.problem().status() < 500) {
                  delayRetry(order, LONG_RETRY_DELAY);
                }
                LOG.debug("Could not refund {}; the refund remains due: {}", order, e.getMessage());
              } catch (ShardException e) {
                LOG.debug("Could not refund {}; will retry: {}", order, e.getMessage());
              } finally {
                slots.release();
              }
            });
  }

  private void delayRetry(OrderName order, Duration pause) {
    retryAtNanos.put(order, time.nanos() + pause.toNanos());
  }
}
