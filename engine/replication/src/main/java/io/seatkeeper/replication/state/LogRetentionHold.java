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
  /** How much of the disk stays free, as one part of so many. */
  private static final int FREE_PART = 4;

  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LongSupplier copiedIndex;
  private final File disk;
  private final TimeSource time;
  private long lookedNanos;
  private boolean roomy;

  /**
   * @param copiedIndex up to where the log is copied; asked by the thread that applies
   * @param log where the log is
   */
  public LogRetentionHold(LongSupplier copiedIndex, Path log, TimeSource time) {
    this.copiedIndex = copiedIndex;
    this.disk = log.toFile();
    this.time = time;
    this.lookedNanos = time.nanos() - LOOK_NANOS;
  }

  /** Up to where the log may be cleared away, of what its snapshots do not need. */
  long purgeable(long wanted) {
    long copied = copiedIndex.getAsLong();
    return wanted <= copied || !isRoomy() ? wanted : copied;
  }

  private boolean isRoomy() {
    long now = time.nanos();
    if (now - lookedNanos >= LOOK_NANOS) {
      lookedNanos = now;
      roomy = disk.getUsableSpace() > disk.getTotalSpace() / FREE_PART;
    }
    return roomy;
  }
}
