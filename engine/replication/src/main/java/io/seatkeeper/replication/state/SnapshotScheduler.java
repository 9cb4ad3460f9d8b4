package io.seatkeeper.replication.state;

import io.seatkeeper.replication.NodeConfig.Maintenance;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.ShardObserver;
import io.seatkeeper.replication.audit.AuditHead;
import io.seatkeeper.replication.audit.ShardAuditLogs;
import io.seatkeeper.replication.snapshot.FrameWriter;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotPacing;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import io.seatkeeper.replication.state.AppliedShard.Image;
import io.seatkeeper.replication.storage.StopReason;
import io.seatkeeper.replication.thread.Threads;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when to take a snapshot, has it written in the background, and reports how much of the
 * log it makes obsolete.
 */
public final class SnapshotScheduler implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(SnapshotScheduler.class);

  private static final long MAX_SYNC_SECONDS = 60;

  /** Bounds the log that a restart during a rush has to replay. */
  private static final double MAX_RUSH_FACTOR = 2;

  private final SnapshotStore store;
  private final SnapshotContents contents;
  private final Maintenance maintenance;
  private final Supplier<ShardAuditLogs> audit;
  private final TimeSource time;
  private final NodeHealth health;
  private volatile @Nullable SnapshotId loaded;
  private volatile @Nullable Thread writer;
  private volatile boolean requested;
  private long capturedIndex;
  private long bytesSinceCapture;
  private long purgedIndex;
  private volatile ShardObserver observer = ShardObserver.NONE;
  private volatile @Nullable LogRetentionHold hold;
  private volatile Supplier<SnapshotPacing> pacing = () -> SnapshotPacing.NONE;

  /** The threads that wait for the snapshot that is being written. */
  private final AtomicInteger waiting = new AtomicInteger();

  /**
   * How much longer the log may grow during a rush. All replicas apply the same entries, so without
   * a random factor they would all write their snapshots at once.
   */
  private final double rushFactor = ThreadLocalRandom.current().nextDouble(1, MAX_RUSH_FACTOR);

  public SnapshotScheduler(
      SnapshotStore store,
      SnapshotContents contents,
      Supplier<ShardAuditLogs> audit,
      Maintenance maintenance,
      TimeSource time,
      NodeHealth health,
      @Nullable SnapshotId loaded) {
    this.store = store;
    this.contents = contents;
    this.audit = audit;
    this.maintenance = maintenance;
    this.time = time;
    this.health = health;
    this.loaded = loaded;
    this.capturedIndex = loaded == null ? 0 : loaded.index();
    this.purgedIndex = loaded == null ? -1 : loaded.index() - 1;
  }

  public SnapshotStore store() {
    return store;
  }

  public void setObserver(ShardObserver other) {
    observer = other;
  }

  public void setPacing(Supplier<SnapshotPacing> current) {
    pacing = current;
  }

  /** Retains more of the log than the snapshots need. */
  public void setRetentionHold(LogRetentionHold other) {
    hold = other;
  }

  /** The snapshot the state began with, or null. */
  @Nullable SnapshotId loadedSnapshot() {
    return loaded;
  }

  /** Requests a snapshot after the next entry. */
  public void request() {
    requested = true;
  }

  /** An entry of that many bytes was applied. */
  void addLoggedBytes(int bytes) {
    bytesSinceCapture += bytes;
  }

  /**
   * Starts a snapshot if one is due. Called on the apply thread.
   *
   * @return the index up to which the log may be purged now; -1 for nothing new
   */
  long snapshotIfDue(AppliedShard shard) {
    boolean due = requested || hasLogGrown(shard.index() - capturedIndex);
    Thread thread = writer;
    if (due && (thread == null || !thread.isAlive()) && !health.isBroken()) {
      Image image = shard.captureImage();
      boolean urgent = requested;
      requested = false;
      capturedIndex = image.after().index();
      bytesSinceCapture = 0;
      CompletableFuture<List<AuditHead>> heads = audit.get().syncHeads();
      writer =
          Thread.ofPlatform()
              .name("snapshot-writer")
              .daemon()
              .start(() -> write(image, heads, urgent));
    }
    LogRetentionHold holds = hold;
    long purgeable =
        holds == null ? store.purgeableIndex() : holds.limitPurgeIndex(store.purgeableIndex());
    if (purgeable <= purgedIndex) {
      return ShardStateMachine.nothingToPurge();
    }
    purgedIndex = purgeable;
    return purgeable;
  }

  private boolean hasLogGrown(long entries) {
    long newestBytes = store.newestBytes();
    return maintenance.isSnapshotDue(entries, bytesSinceCapture, newestBytes)
        && (!pacing.get().isRush()
            || maintenance.isSnapshotDue(
                (long) (entries / rushFactor),
                (long) (bytesSinceCapture / rushFactor),
                newestBytes));
  }

  /** Ends the pauses of a snapshot that is being written, and waits for it. */
  private void awaitWriter() {
    Thread thread = writer;
    if (thread != null) {
      waiting.incrementAndGet();
      Threads.join(thread);
      waiting.decrementAndGet();
    }
  }

  /** Replaces the state by the newest snapshot's; null when there is none. */
  public SnapshotContents.@Nullable RestoredState reload(AppliedShard shard) throws IOException {
    awaitWriter();
    SnapshotId newest = store.newest();
    if (newest == null) {
      return null;
    }
    SnapshotContents.RestoredState restoredState = contents.read(store, newest);
    shard.replace(restoredState.state(), newest);
    loaded = newest;
    capturedIndex = newest.index();
    bytesSinceCapture = 0;
    purgedIndex = newest.index() - 1;
    return restoredState;
  }

  /** Verifies a snapshot that was fetched from another node, and waits for one being written. */
  public void verify(SnapshotId snapshot) throws IOException {
    contents.verify(store.incomingFile(), snapshot);
    awaitWriter();
  }

  /** Writes a snapshot of the state as it is now, unless the newest one is of it already. */
  public void writeNow(AppliedShard shard) {
    awaitWriter();
    Image image = shard.captureImage();
    SnapshotId newest = store.newest();
    if (newest == null || image.after().index() > newest.index()) {
      write(image, audit.get().syncHeads(), true);
    }
  }

  private void write(Image image, CompletableFuture<List<AuditHead>> auditHeads, boolean urgent) {
    long startNanos = time.nanos();
    Path file = store.file(image.after());
    try {
      writePaced(image, auditHeads.get(MAX_SYNC_SECONDS, TimeUnit.SECONDS), urgent);
      long nanos = time.nanos() - startNanos;
      observer.snapshotWritten(nanos);
      LOGGER
          .atInfo()
          .addKeyValue("index", image.after().index())
          .log("Snapshot {} written in {} ms", file, nanos / 1_000_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException e) {
      // A slow disk is no broken one: what was written meanwhile need not be written again.
      LOGGER.warn(
          "The audit logs were not flushed within {} s; skipping the snapshot at {}",
          MAX_SYNC_SECONDS,
          image.after().index());
      requested = true;
    } catch (IOException | ExecutionException | RuntimeException e) {
      health.failNode(
          StopReason.DISK,
          "The snapshot "
              + file
              + " cannot be written: "
              + NodeHealth.rootMessage(e)
              + ". Free up disk space or replace the disk, then restart: everything acknowledged is"
              + " in the log.",
          e);
    }
  }

  private void writePaced(Image image, List<AuditHead> auditHeads, boolean urgent)
      throws IOException {
    try (SnapshotPacing.Pauses pauses =
        pacing.get().begin(() -> urgent || requested || waiting.get() > 0)) {
      FrameWriter pacedWriter =
          sink ->
              image
                  .content()
                  .writeTo(frame -> {
                    sink.frame(frame);
                    pauses.checkpoint();
                  });
      contents.write(store, new Image(image.after(), pacedWriter), auditHeads);
    }
  }

  /** Waits for a snapshot that is being written. */
  @Override
  public void close() {
    awaitWriter();
  }
}
