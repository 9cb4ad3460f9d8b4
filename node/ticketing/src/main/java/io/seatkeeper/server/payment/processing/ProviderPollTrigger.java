package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Lookout;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Makes the catalogue's leader poll the providers, frequently while orders with a price are
 * changing. Every node sees all such changes.
 */
public final class ProviderPollTrigger implements Lookout, AutoCloseable {
  /** An interrupted payment is found within this time. */
  static final Duration BUSY_WINDOW = Duration.ofMinutes(15);

  private final BooleanSupplier onDuty;
  private final LongSupplier clockNanos;
  private final Shard.Subscription subscription;
  private volatile long changedNanos;

  /**
   * Starts listening.
   *
   * @param shards the shards that hold events
   */
  public ProviderPollTrigger(BooleanSupplier onDuty, ShardRouter shards, TimeSource time) {
    this(onDuty, shards, time::nanos);
  }

  ProviderPollTrigger(BooleanSupplier onDuty, ShardRouter shards, LongSupplier clockNanos) {
    this.onDuty = onDuty;
    this.clockNanos = clockNanos;
    // The node that led before may have left something.
    this.changedNanos = clockNanos.getAsLong();
    this.subscription = shards.subscribe(_ -> (_, _, _, changes) -> onChanges(changes));
  }

  private void onChanges(List<Change> changes) {
    for (Change change : changes) {
      if (change instanceof OrderChanged order && order.total() > 0) {
        changedNanos = clockNanos.getAsLong();
        return;
      }
    }
  }

  @Override
  public boolean isOnDuty() {
    return onDuty.getAsBoolean();
  }

  @Override
  public boolean isBusy() {
    return clockNanos.getAsLong() - changedNanos < BUSY_WINDOW.toNanos();
  }

  @Override
  public void close() {
    subscription.close();
  }
}
