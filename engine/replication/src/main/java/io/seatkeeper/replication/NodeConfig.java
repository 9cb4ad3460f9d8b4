package io.seatkeeper.replication;

import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A node's data directory and limits.
 *
 * @param dataDirectory created when missing
 * @param batching how requests become log entries
 * @param maintenance how often the node takes stock
 * @param stallTimeouts how long the node may stall before it exits
 * @param cluster how it takes part in a cluster; null for a node that is alone for good
 * @param erasureMillis how old personal data that is to be erased gets in the log before it is
 *     cleaned
 * @param scheduler runs the node's periodic tasks, and has its time source
 */
public record NodeConfig(
    Path dataDirectory,
    Batching batching,
    Maintenance maintenance,
    StallTimeouts stallTimeouts,
    @Nullable ClusterConfig cluster,
    long erasureMillis,
    Scheduler scheduler) {
  /** The default limit on the time until erased personal data is gone from the disks. */
  public static final long ERASURE_MILLIS = Duration.ofHours(4).toMillis();

  public NodeConfig {
    if (erasureMillis < 1) {
      throw new IllegalArgumentException("the erasure interval must be at least 1 ms");
    }
  }

  /** The defaults of a standalone node on the machine's clocks, in a directory. */
  public static NodeConfig in(Path dataDirectory) {
    return new NodeConfig(
        dataDirectory,
        Batching.DEFAULT,
        Maintenance.DEFAULT,
        StallTimeouts.DEFAULT,
        null,
        ERASURE_MILLIS,
        new Scheduler(TimeSource.SYSTEM));
  }

  public NodeConfig withBatching(Batching other) {
    return new NodeConfig(
        dataDirectory, other, maintenance, stallTimeouts, cluster, erasureMillis, scheduler);
  }

  public NodeConfig withMaintenance(Maintenance other) {
    return new NodeConfig(
        dataDirectory, batching, other, stallTimeouts, cluster, erasureMillis, scheduler);
  }

  public NodeConfig withStallTimeouts(StallTimeouts other) {
    return new NodeConfig(
        dataDirectory, batching, maintenance, other, cluster, erasureMillis, scheduler);
  }

  public NodeConfig withErasureMillis(long other) {
    return new NodeConfig(
        dataDirectory, batching, maintenance, stallTimeouts, cluster, other, scheduler);
  }

  /** Returns a copy with a new scheduler that uses this time source. */
  public NodeConfig withTime(TimeSource other) {
    return new NodeConfig(
        dataDirectory,
        batching,
        maintenance,
        stallTimeouts,
        cluster,
        erasureMillis,
        new Scheduler(other));
  }

  public TimeSource time() {
    return scheduler.time();
  }

  public NodeConfig inCluster(@Nullable ClusterConfig other) {
    return new NodeConfig(
        dataDirectory, batching, maintenance, stallTimeouts, other, erasureMillis, scheduler);
  }

  /**
   * The limits for batching requests into log entries.
   *
   * @param queueCommands requests waiting at most; more are rejected
   * @param queueBytes their encoded bytes at most
   * @param batchBytes an entry's size at most; a command larger than that is rejected; up to 3 MiB
   * @param entriesInFlight entries handed to the log and not applied yet, at most
   * @param answerMillis the timeout after which a request's outcome counts as unknown
   */
  public record Batching(
      int queueCommands, long queueBytes, int batchBytes, int entriesInFlight, long answerMillis) {
    /** The largest {@code batchBytes}: the log takes entries up to 4 MB. */
    public static final int LARGEST_BATCH_BYTES = 3 * 1024 * 1024;

    public static final Batching DEFAULT =
        new Batching(16_384, 64L * 1024 * 1024, 1024 * 1024, 1, 10_000);

    public Batching {
      if (queueCommands < 1
          || batchBytes < 1024
          || batchBytes > LARGEST_BATCH_BYTES
          || queueBytes < batchBytes
          || entriesInFlight < 1
          || answerMillis < 1) {
        throw new IllegalArgumentException("invalid batching limits");
      }
    }
  }

  /**
   * The intervals of periodic maintenance.
   *
   * @param snapshotEntries log entries between two snapshots, at most
   * @param snapshotBytes log bytes between two snapshots; as many as the last snapshot has, if
   *     those are more
   * @param checkpointCommands commands between two logged checkpoints, at most
   * @param checkpointMillis time between two logged checkpoints, at most, while commands come
   * @param tickMillis the longest silence in the log while deadlines exist
   * @param markerMillis how often the marker of the last durable index is renewed
   */
  public record Maintenance(
      long snapshotEntries,
      long snapshotBytes,
      long checkpointCommands,
      long checkpointMillis,
      long tickMillis,
      long markerMillis) {
    public static final Maintenance DEFAULT =
        new Maintenance(100_000, 64L * 1024 * 1024, 20_000, 60_000, 1000, 1000);

    public Maintenance {
      if (snapshotEntries < 1
          || snapshotBytes < 1
          || checkpointCommands < 1
          || checkpointMillis < 1
          || tickMillis < 1
          || markerMillis < 1) {
        throw new IllegalArgumentException("maintenance intervals must be at least 1");
      }
    }

    /**
     * Whether the log has grown enough since the last snapshot. The byte threshold grows with the
     * state, so that a busy log's snapshots do not write more than the log itself.
     */
    public boolean isSnapshotDue(long entries, long bytes, long lastSnapshotBytes) {
      return entries >= snapshotEntries || bytes >= Math.max(snapshotBytes, lastSnapshotBytes);
    }
  }

  /**
   * The stall timeouts after which a node stops itself.
   *
   * @param stuckMillis while entries wait to be applied, or to be written to its disk
   * @param standstillMillis while it is a follower and its leader reports being ahead
   * @param hungDiskMillis how long a leader's disk may hang before it hands its leadership over
   */
  public record StallTimeouts(long stuckMillis, long standstillMillis, long hungDiskMillis) {

    public static final StallTimeouts DEFAULT = new StallTimeouts(30_000, 300_000, 1_000);

    public StallTimeouts {
      if (stuckMillis < 1 || standstillMillis < 1 || hungDiskMillis < 1) {
        throw new IllegalArgumentException("stall timeouts must be at least 1");
      }
    }
  }
}
