package io.seatkeeper.server.payment;

import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.UnpaidWatch.Unpaid;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.work.Upkeep;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the places of orders whose time to pay is over, in the shards that this node leads.
 *
 * <p>The time is the log's, on which the voters agree: a node whose clock is wrong ends nothing too
 * early. The log refuses the step where the order was paid meanwhile, and whoever leads next goes
 * on with what is left.
 */
public final class UnpaidEnder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(UnpaidEnder.class);

  private static final String NAME = "unpaid-ender";

  /** So often an idle log is asked for the time while somebody waits for money. */
  private static final long ASK_TIME_NANOS = Duration.ofMinutes(1).toNanos();

  private final TimeSource time;
  private final List<UnpaidWatch> watches;
  private final OrderSteps orders;
  private final Duration every;
  private long askedNanos;
  private @Nullable ScheduledTask upkeep;

  /**
   * An ender over the shards that keep events.
   *
   * @param every how often it looks
   */
  public UnpaidEnder(List<Shard> shards, OrderSteps orders, Duration every, TimeSource time) {
    this.time = time;
    this.askedNanos = time.nanos();
    this.watches = shards.stream().map(UnpaidWatch::new).toList();
    this.orders = orders;
    this.every = every;
  }

  public void start(Scheduler scheduler) {
    upkeep = Upkeep.every(scheduler, every.toMillis(), NAME, this::look);
  }

  private void look() throws InterruptedException {
    boolean asks = time.nanos() - askedNanos > ASK_TIME_NANOS;
    askedNanos = asks ? time.nanos() : askedNanos;
    for (UnpaidWatch watch : watches) {
      Upkeep.attempt(
          NAME,
          () -> {
            watch.refresh();
            end(watch, asks);
          });
    }
  }

  private void end(UnpaidWatch watch, boolean asks) throws InterruptedException {
    Unpaid first = watch.first();
    long logged = first == null ? 0 : watch.shard.read(ShardView::wallMillis);
    while (first != null && first.untilMillis() <= logged) {
      end(first);
      watch.forget(first);
      first = watch.first();
    }
    // The time of an idle log stands still.
    if (first != null && (asks || first.untilMillis() <= time.millis())) {
      var _ = watch.shard.submit(Request.unkeyed(new Tick()));
    }
  }

  /** A refusal says that it was paid or has ended otherwise. */
  private void end(Unpaid unpaid) throws InterruptedException {
    try {
      LOG.debug("{}: {}", unpaid.name(), orders.take(unpaid.name(), VoidOrder::new));
    } catch (ProblemException e) {
      if (e.problem().status() >= 500) {
        throw e;
      }
      LOG.debug("{} is gone: {}", unpaid.name(), e.getMessage());
    }
  }

  @Override
  public void close() {
    watches.forEach(UnpaidWatch::close);
    if (upkeep != null) {
      upkeep.close();
    }
  }
}
