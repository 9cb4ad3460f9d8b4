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
 * @param upkeep how often the node takes stock
 * @param patience how long it stands still before it ends itself
 * @param cluster how it takes part in a cluster; null for a node that is alone for good
 * @param forgetMillis how old personal data that is to be forgotten gets in the log before it is
 *     cleaned
 * @param scheduler runs the node's periodic tasks, and has its time source
 */
public record NodeConfig(
    Path dataDirectory,
    Batching batching,
    Upkeep upkeep,
    Patience patience,
    @Nullable ClusterConfig cluster,
    long forgetMillis,
    Scheduler scheduler) {
  /** How long it may take until what is to be forgotten has left the disks. */
  public static final long FORGET_MILLIS = Duration.ofHours(4).toMillis();

  public NodeConfig {
    if (forgetMillis < 1) {
      throw new IllegalArgumentException("the erasure interval must be at least 1 ms");
    }
  }

  /** A node with the usual patience. */
  public NodeConfig(
      Path dataDirectory, Batching batching, Upkeep upkeep, @Nullable ClusterConfig cluster) {
    this(dataDirectory, batching, upkeep, Patience.DEFAULT, cluster, FORGET_MILLIS);
  }

  /** A node on the machine's clocks. */
  public NodeConfig(
      Path dataDirectory,
      Batching batching,
      Upkeep upkeep,
      Patience patience,
      @Nullable ClusterConfig cluster,
      long forgetMillis) {
    this(
        dataDirectory,
        batching,
        upkeep,
        patience,
        cluster,
        forgetMillis,
        new Scheduler(TimeSource.SYSTEM));
  }

  /** A node that is alone for good. */
  public NodeConfig(Path dataDirectory, Batching batching, Upkeep upkeep) {
    this(dataDirectory, batching, upkeep, null);
  }

  /** The defaults, in a directory. */
  public static NodeConfig in(Path dataDirectory) {
    return new NodeConfig(dataDirectory, Batching.DEFAULT, Upkeep.DEFAULT);
  }

  /** The same with other batching. */
  public NodeConfig withBatching(Batching other) {
    return new NodeConfig(dataDirectory, other, upkeep, patience, cluster, forgetMillis, scheduler);
  }

  /** The same with other upkeep. */
  public NodeConfig withUpkeep(Upkeep other) {
    return new NodeConfig(
        dataDirectory, batching, other, patience, cluster, forgetMillis, scheduler);
  }

  /** The same with other patience. */
  public NodeConfig withPatience(Patience other) {
    return new NodeConfig(dataDirectory, batching, upkeep, other, cluster, forgetMillis, scheduler);
  }

  /** The same with another time until what is to be forgotten has left the disks. */
  public NodeConfig withForgetMillis(long other) {
    return new NodeConfig(dataDirectory, batching, upkeep, patience, cluster, other, scheduler);
  }

  /** The same with another time source, and a scheduler that runs by it. */
  public NodeConfig withTime(TimeSource other) {
    return new NodeConfig(
        dataDirectory, batching, upkeep, patience, cluster, forgetMillis, new Scheduler(other));
  }

  /** The node's time source. */
  public TimeSource time() {
    return scheduler.time();
  }

  /** The same in another directory. */
  public NodeConfig at(Path other) {
    return new NodeConfig(other, batching, upkeep, patience, cluster, forgetMillis, scheduler);
  }

  /** The same in a cluster. */
  public NodeConfig inCluster(@Nullable ClusterConfig other) {
    return new NodeConfig(
        dataDirectory, batching, upkeep, patience, other, forgetMillis, scheduler);
  }

  /**
   * How requests become log entries.
   *
   * @param queueCommands requests waiting at most; more are refused
   * @param queueBytes their encoded bytes at most
   * @param batchBytes an entry's size at most; a command larger than that is refused; up to 3 MiB
   * @param entriesInFlight entries handed to the log and not applied yet, at most
   * @param answerMillis how long a caller waits at most before the outcome counts as unknown
   */
  public record Batching(
      int queueCommands, long queueBytes, int batchBytes, int entriesInFlight, long answerMillis) {
    /** The largest {@code batchBytes}: the log takes entries up to 4 MB. */
    public static final int LARGEST_BATCH_BYTES = 3 * 1024 * 1024;

    /** The defaults. */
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
   * How often the node takes stock.
   *
   * @param snapshotEntries log entries between two snapshots, at most
   * @param snapshotBytes log bytes between two snapshots; as many as the last snapshot has, if
   *     those are more
   * @param checkpointCommands commands between two logged checkpoints, at most
   * @param checkpointMillis time between two logged checkpoints, at most, while commands come
   * @param tickMillis the longest silence in the log while deadlines exist
   * @param markerMillis how often the marker of the last durable index is renewed
   */
  public record Upkeep(
      long snapshotEntries,
      long snapshotBytes,
      long checkpointCommands,
      long checkpointMillis,
      long tickMillis,
      long markerMillis) {
    /** The defaults. */
    public static final Upkeep DEFAULT =
        new Upkeep(100_000, 64L * 1024 * 1024, 20_000, 60_000, 1000, 1000);

    public Upkeep {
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
     * Whether the log has grown enough since the last snapshot. However large the state is, a busy
     * log is not outdone by the snapshots of it.
     */
    public boolean isSnapshotDue(long entries, long bytes, long lastSnapshotBytes) {
      return entries >= snapshotEntries || bytes >= Math.max(snapshotBytes, lastSnapshotBytes);
    }
  }

  /**
   * How long a node stands still before it ends itself.
   *
   * @param stuckMillis while entries wait to be applied, or to be written to its disk
   * @param standstillMillis while it follows, and hears that its leader is ahead
   * @param hungDiskMillis how long a leader's disk may hang before it hands its leadership over
   */
  public record Patience(long stuckMillis, long standstillMillis, long hungDiskMillis) {
    private static final long HUNG_DISK_MILLIS = 1_000;

    /** The defaults. */
    public static final Patience DEFAULT = new Patience(30_000, 300_000);

    public Patience {
      if (stuckMillis < 1 || standstillMillis < 1 || hungDiskMillis < 1) {
        throw new IllegalArgumentException("stall timeouts must be at least 1");
      }
    }

    /** With the default for a hung disk. */
    public Patience(long stuckMillis, long standstillMillis) {
      this(stuckMillis, standstillMillis, HUNG_DISK_MILLIS);
    }
  }
}
