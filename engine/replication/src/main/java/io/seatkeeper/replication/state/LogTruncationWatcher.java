package io.seatkeeper.replication.state;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import io.seatkeeper.replication.storage.StopReason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.statemachine.StateMachine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the Raft library truncate this node's log where it conflicts with the leader's. That is
 * normal for entries that never reached a majority. But an entry that this node has applied did
 * reach one: the other nodes have lost it, and may have sold its seats again.
 */
public final class LogTruncationWatcher implements StateMachine.DataApi {
  private static final Logger LOGGER = LoggerFactory.getLogger(LogTruncationWatcher.class);

  private final RaftGroupDirectory directory;
  private final NodeHealth health;
  private volatile long appliedBefore = -1;

  public LogTruncationWatcher(RaftGroupDirectory directory, NodeHealth health) {
    this.directory = directory;
    this.health = health;
  }

  /** Sets the last index that was applied before this start. */
  public void setAppliedBeforeStart(long index) {
    appliedBefore = index;
  }

  @Override
  public CompletableFuture<Void> truncate(long from) {
    String note;
    try {
      Path copy = directory.saveEntriesFrom(from);
      note = copy == null ? "no copy of personal data is kept" : "kept in " + copy;
    } catch (IOException e) {
      health.failNode(
          StopReason.DISK,
          "The log entries about to be truncated cannot be saved: "
              + NodeHealth.rootMessage(e)
              + ". Free up disk space or replace the disk, then restart.",
          e);
      throw new UncheckedIOException(e);
    }
    long acknowledgedIndex = Math.max(directory.durableIndex(), appliedBefore);
    if (from > acknowledgedIndex) {
      LOGGER
          .atInfo()
          .addKeyValue("shard", directory.group())
          .log(
              "Entries from {} on did not reach a majority and are being replaced: {}", from, note);
      return CompletableFuture.completedFuture(null);
    }
    String line =
        "The cluster has FORGOTTEN SALES of "
            + directory.group()
            + " that this node has: entries "
            + from
            + " to "
            + acknowledgedIndex
            + " were acknowledged, but the leader has different entries at those indexes. Seats may"
            + " have been sold twice. Replaced entries: "
            + note
            + ". This node stays out of the cluster until an operator has compared both: see"
            + " docs/OPERATIONS.md.";
    health.failNode(StopReason.LOG, line, null);
    throw new IllegalStateException(line);
  }
}
