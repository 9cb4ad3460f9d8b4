package io.seatkeeper.replication.state;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.storage.GroupDirectory;
import io.seatkeeper.replication.storage.StopReason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.statemachine.StateMachine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the Raft library cut off the end of this node's log, because the leader's goes on
 * differently. That is usual for entries that never reached a majority. One that this node has
 * applied had reached it: the others have forgotten it, and may have sold its seats again.
 */
public final class LogTruncationWatcher implements StateMachine.DataApi {
  private static final Logger LOGGER = LoggerFactory.getLogger(LogTruncationWatcher.class);

  private final GroupDirectory directory;
  private final NodeHealth health;
  private volatile long appliedBefore = -1;

  public LogTruncationWatcher(GroupDirectory directory, NodeHealth health) {
    this.directory = directory;
    this.health = health;
  }

  /** So much was applied before this start. */
  public void appliedBefore(long index) {
    appliedBefore = index;
  }

  @Override
  public CompletableFuture<Void> truncate(long from) {
    String kept;
    try {
      Path copy = directory.keepEntries(from);
      kept = copy == null ? "no copy is kept of personal data" : "kept in " + copy;
    } catch (IOException e) {
      health.breaks(
          StopReason.DISK,
          "The entries that the log is to lose cannot be kept aside: "
              + NodeHealth.rootMessage(e)
              + ". Make room on the disk or replace it, then start again.",
          e);
      throw new UncheckedIOException(e);
    }
    long acknowledged = Math.max(directory.promisedIndex(), appliedBefore);
    if (from > acknowledged) {
      LOGGER
          .atInfo()
          .addKeyValue("shard", directory.group())
          .log("Entries from {} on reached no majority. They are replaced: {}", from, kept);
      return CompletableFuture.completedFuture(null);
    }
    String line =
        "The cluster has FORGOTTEN SALES of "
            + directory.group()
            + " that this node knows: entries "
            + from
            + " to "
            + acknowledged
            + " were acknowledged, and its leader has others in their place. Seats may have been"
            + " sold twice. What was replaced: "
            + kept
            + ". This node does not take part until a person has compared both: see"
            + " docs/OPERATIONS.md.";
    health.breaks(StopReason.LOG, line, null);
    throw new IllegalStateException(line);
  }
}
