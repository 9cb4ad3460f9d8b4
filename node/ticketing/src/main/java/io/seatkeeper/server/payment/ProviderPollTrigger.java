package io.seatkeeper.server.payment;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Has the node that leads the catalogue ask providers, often while orders that cost money change:
 * every node hears of all of them.
 */
public final class ProviderPollTrigger implements Lookout, AutoCloseable {
  /** A payment that somebody left half way is found by then. */
  static final Duration LATELY = Duration.ofMinutes(15);

  private final Shard catalogue;
  private final LongSupplier clockNanos;
  private final List<Shard.Subscription> subscriptions;
  private volatile long changedNanos;

  /**
   * Begins to listen.
   *
   * @param shards those that keep events
   */
  public ProviderPollTrigger(Shard catalogue, List<Shard> shards, TimeSource time) {
    this(catalogue, shards, time::nanos);
  }

  /** The same by another clock. */
  ProviderPollTrigger(Shard catalogue, List<Shard> shards, LongSupplier clockNanos) {
    this.catalogue = catalogue;
    this.clockNanos = clockNanos;
    // The node that led before may have left something.
    this.changedNanos = clockNanos.getAsLong();
    this.subscriptions =
        shards.stream().map(shard -> shard.subscribe((_, _, _, changes) -> hear(changes))).toList();
  }

  private void hear(List<Change> changes) {
    for (Change change : changes) {
      if (change instanceof OrderChanged order && order.total() > 0) {
        changedNanos = clockNanos.getAsLong();
        return;
      }
    }
  }

  @Override
  public boolean isOnDuty() {
    return catalogue.status().leader();
  }

  @Override
  public boolean isBusy() {
    return clockNanos.getAsLong() - changedNanos < LATELY.toNanos();
  }

  @Override
  public void close() {
    subscriptions.forEach(Shard.Subscription::close);
  }
}
