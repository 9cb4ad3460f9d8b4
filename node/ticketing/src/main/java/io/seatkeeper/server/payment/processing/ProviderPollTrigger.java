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

/**
 * Makes the catalogue's leader poll the providers, frequently while orders with a price are
 * changing. Every node sees all such changes.
 */
public final class ProviderPollTrigger implements Lookout, AutoCloseable {
  /** An interrupted payment is found within this time. */
  static final Duration BUSY_WINDOW = Duration.ofMinutes(15);

  private final BooleanSupplier onDuty;
  private final TimeSource time;
  private final Shard.Subscription subscription;
  private volatile long changedNanos;

  /**
   * Starts listening.
   *
   * @param shards the shards that hold events
   */
  public ProviderPollTrigger(BooleanSupplier onDuty, ShardRouter shards, TimeSource time) {
    this.onDuty = onDuty;
    this.time = time;
    // The node that led before may have left something.
    this.changedNanos = time.nanos();
    this.subscription = shards.subscribe(_ -> (_, _, _, changes) -> onChanges(changes));
  }

  private void onChanges(List<Change> changes) {
    for (Change change : changes) {
      if (change instanceof OrderChanged order && order.total() > 0) {
        changedNanos = time.nanos();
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
    return time.nanos() - changedNanos < BUSY_WINDOW.toNanos();
  }

  @Override
  public void close() {
    subscription.close();
  }
}
