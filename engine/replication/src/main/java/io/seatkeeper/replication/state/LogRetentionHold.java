package io.seatkeeper.replication.state;

import io.seatkeeper.replication.time.TimeSource;
import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Retains log entries that the backup has yet to copy, however long its disk is unavailable. They
 * are released when the node's own disk is nearly full, as a full disk would stop sales.
 */
public final class LogRetentionHold {
  /** The disk's size divided by this stays free. */
  private static final int FREE_PART = 4;

  private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LongSupplier copiedIndex;
  private final File disk;
  private final TimeSource time;
  private long checkedNanos;
  private boolean roomy;

  /**
   * @param copiedIndex the last backed-up index; read on the apply thread
   */
  public LogRetentionHold(LongSupplier copiedIndex, Path log, TimeSource time) {
    this.copiedIndex = copiedIndex;
    this.disk = log.toFile();
    this.time = time;
    this.checkedNanos = time.nanos() - CHECK_NANOS;
  }

  /** Limits the index up to which the snapshots would allow the log to be purged. */
  long limitPurgeIndex(long index) {
    long copied = copiedIndex.getAsLong();
    return index <= copied || !hasFreeSpace() ? index : copied;
  }

  private boolean hasFreeSpace() {
    long now = time.nanos();
    if (now - checkedNanos >= CHECK_NANOS) {
      checkedNanos = now;
      roomy = disk.getUsableSpace() > disk.getTotalSpace() / FREE_PART;
    }
    return roomy;
  }
}
