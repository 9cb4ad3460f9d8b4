package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.processing.UnpaidOrderDeadlines.UnpaidOrder;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases the seats of orders whose payment deadline has passed, in the shards that this node
 * leads.
 *
 * <p>It uses log time, on which the voters agree, so a node with a wrong clock expires nothing
 * early. The log rejects the step if the order was paid in the meantime, and the next leader
 * continues with the remaining orders.
 */
public final class UnpaidOrderExpiry implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(UnpaidOrderExpiry.class);

  private static final String NAME = "unpaid-ender";

  /** The interval at which an idle log's time is advanced while an order awaits payment. */
  private static final long TICK_NANOS = Duration.ofMinutes(1).toNanos();

  private final TimeSource time;
  private final ShardRouter.PerShard<UnpaidOrderDeadlines> shardDeadlines;
  private final PaymentOrderAccess orders;
  private final Duration interval;
  private final Set<UnpaidOrder> onHold = new LinkedHashSet<>();
  private long tickedNanos;
  private @Nullable ScheduledTask task;

  /**
   * Creates the task for the shards that hold events.
   *
   * @param interval the interval between checks
   */
  public UnpaidOrderExpiry(
      ShardRouter shards, PaymentOrderAccess orders, Duration interval, TimeSource time) {
    this.time = time;
    this.tickedNanos = time.nanos();
    this.shardDeadlines = shards.attach(UnpaidOrderDeadlines::new, UnpaidOrderDeadlines::close);
    this.orders = orders;
    this.interval = interval;
  }

  public void start(Scheduler scheduler) {
    task = PeriodicTask.every(scheduler, interval.toMillis(), NAME, this::checkDeadlines);
  }

  private void checkDeadlines() throws InterruptedException {
    boolean tickDue = time.nanos() - tickedNanos > TICK_NANOS;
    tickedNanos = tickDue ? time.nanos() : tickedNanos;
    for (UnpaidOrder order : List.copyOf(onHold)) {
      if (!orders.isOnHold(order.name())) {
        expireOrder(order);
        onHold.remove(order);
      }
    }
    for (UnpaidOrderDeadlines deadlines : shardDeadlines.all()) {
      PeriodicTask.runLoggingFailure(
          NAME,
          () -> {
            deadlines.refresh();
            expireOverdue(deadlines, tickDue);
          });
    }
  }

  private void expireOverdue(UnpaidOrderDeadlines deadlines, boolean tickDue)
      throws InterruptedException {
    UnpaidOrder first = deadlines.earliest();
    long shardMillis = first == null ? 0 : deadlines.shard.read(ShardView::wallMillis);
    while (first != null && first.untilMillis() <= shardMillis) {
      if (orders.isOnHold(first.name())) {
        onHold.add(first);
      } else {
        expireOrder(first);
      }
      deadlines.remove(first);
      first = deadlines.earliest();
    }
    // The time of an idle log stands still.
    if (first != null && (tickDue || first.untilMillis() <= time.millis())) {
      var _ = deadlines.shard.submit(Request.unkeyed(new Tick()));
    }
  }

  /** A rejection means that the order was paid or has otherwise ended. */
  private void expireOrder(UnpaidOrder order) throws InterruptedException {
    try {
      if (!isExtended(order)) {
        LOG.debug("{}: {}", order.name(), orders.submit(order.name(), VoidOrder::new));
      }
    } catch (ProblemException e) {
      if (e.problem().status() >= 500) {
        throw e;
      }
      LOG.debug("Order {} no longer exists: {}", order.name(), e.getMessage());
    }
  }

  /** The log accepts no extension after the deadline, so none can follow this check. */
  private boolean isExtended(UnpaidOrder order) {
    PaymentOrderAccess.OrderContext context = orders.find(order.name());
    return context != null
        && context.order().annotations().extendedUntilWallMillis() > order.untilMillis();
  }

  @Override
  public void close() {
    shardDeadlines.close();
    if (task != null) {
      task.close();
    }
  }
}
