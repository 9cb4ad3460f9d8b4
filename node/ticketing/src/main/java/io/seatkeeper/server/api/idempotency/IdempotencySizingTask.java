package io.seatkeeper.server.api.idempotency;

import io.seatkeeper.core.command.Command.ConfigureShard;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.state.ShardReplicationStatus;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sizes the idempotency cache of each shard that this node leads, from its configuration or heap:
 * at startup, and whenever it is elected later. Runs once per leadership, so that nodes with
 * different configurations do not keep overriding each other.
 */
public final class IdempotencySizingTask implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(IdempotencySizingTask.class);
  private static final long EVERY_MILLIS = 1_000;

  private final Node node;
  private final RetryMemory retries;
  private @Nullable ScheduledTask task;

  /** The leadership in which each shard was last sized. */
  private final Map<String, Long> settled = new HashMap<>();

  public IdempotencySizingTask(Node node, RetryMemory retries) {
    this.node = node;
    this.retries = retries;
  }

  /** Sizes the caches once now, and then checks periodically. */
  public void start(Scheduler scheduler) {
    try {
      resizeCaches();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    task = PeriodicTask.every(scheduler, EVERY_MILLIS, "retry-upkeep", this::resizeCaches);
  }

  private void resizeCaches() throws InterruptedException {
    for (ShardReplicationStatus status : node.replicationStatuses()) {
      Shard shard = node.router().named(status.shard());
      Long leadership = status.leaderChanges();
      if (shard == null
          || !shard.status().leader()
          || leadership.equals(settled.get(shard.name()))) {
        continue;
      }
      try {
        resizeCache(shard);
        settled.put(shard.name(), leadership);
      } catch (ExecutionException e) {
        LOG.info(
            "Could not configure the idempotency cache of {}; will retry: {}",
            shard.name(),
            e.getMessage());
      } catch (RuntimeException e) {
        LOG.warn("Could not configure the idempotency cache of {}; will retry", shard.name(), e);
      }
    }
  }

  private void resizeCache(Shard shard) throws InterruptedException, ExecutionException {
    int outcomes = retries.capacityPerShard(node.shards().size(), Runtime.getRuntime().maxMemory());
    if (shard.read(
        view ->
            view.requestCapacity() == outcomes
                && view.requestWindowMillis() == retries.windowMillis())) {
      return;
    }
    Outcome outcome =
        shard
            .submit(Request.unkeyed(new ConfigureShard(outcomes, retries.windowMillis())))
            .get()
            .outcome();
    if (outcome instanceof Rejected) {
      LOG.warn("{} rejected its idempotency cache settings: {}", shard.name(), outcome);
    } else {
      LOG.info("The idempotency cache of {} holds up to {} outcomes", shard.name(), outcomes);
    }
  }

  @Override
  public void close() {
    if (task != null) {
      task.close();
    }
  }
}
