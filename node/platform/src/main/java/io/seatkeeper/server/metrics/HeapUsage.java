package io.seatkeeper.server.metrics;

import io.seatkeeper.replication.ShardRouter;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;

/** The heap that a node needs, for its metric and for the guard that keeps it from running out. */
public final class HeapUsage {
  /** A snapshot copies two longs for each object of each event. */
  private static final int SNAPSHOT_BYTES_PER_OBJECT = 2 * Long.BYTES;

  private final ShardRouter shards;

  public HeapUsage(ShardRouter shards) {
    this.shards = shards;
  }

  public long maxBytes() {
    return Runtime.getRuntime().maxMemory();
  }

  /** In use now, garbage included, and reserved for the next snapshot. */
  public long usedBytes() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory() + snapshotBytes();
  }

  /** Left by the last collection of each pool, and reserved for the next snapshot. */
  public long neededBytes() {
    long bytes = snapshotBytes();
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getType() == MemoryType.HEAP) {
        MemoryUsage last = pool.getCollectionUsage();
        long left = last == null ? 0 : last.getUsed();
        // Only the pool of old objects has a threshold. It may not have been collected yet.
        bytes += left == 0 && pool.isUsageThresholdSupported() ? pool.getUsage().getUsed() : left;
      }
    }
    return bytes;
  }

  private long snapshotBytes() {
    return SNAPSHOT_BYTES_PER_OBJECT
        * shards.shards().stream()
            .mapToLong(shard -> shard.read(view -> view.indexes().usage().eventObjects()))
            .sum();
  }
}
