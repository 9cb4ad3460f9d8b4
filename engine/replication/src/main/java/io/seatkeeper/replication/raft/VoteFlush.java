package io.seatkeeper.replication.raft;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.StopReason;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.protocol.RaftGroupId;

/**
 * Makes a vote survive a power failure. The Raft library writes a temporary file, flushes it and
 * renames it, but does not flush the directory. The node could restart with its previous vote and
 * vote twice in the same term.
 */
final class VoteFlush implements VoteSendPreconditions.Step {
  private final Path logs;
  private final NodeHealth health;

  /**
   * Flushes votes.
   *
   * @param logs the folder that has one for each log
   */
  VoteFlush(Path logs, NodeHealth health) {
    this.logs = logs;
    this.health = health;
  }

  /** Never retried: after a failed fsync, the next one succeeds without writing anything. */
  @Override
  public synchronized void beforeVote(RaftGroupId log) throws IOException {
    if (health.isBroken()) {
      throw new IOException("the node is stopping");
    }
    Path folder = logs.resolve(log.getUuid().toString()).resolve("current");
    try {
      DurableFiles.syncDirectory(folder);
    } catch (IOException e) {
      health.failNode(
          StopReason.DISK,
          "A vote cannot be made durable in "
              + folder
              + ": "
              + NodeHealth.rootMessage(e)
              + ". Free up disk space or replace the disk, then restart: no acknowledged data is"
              + " lost.",
          e);
      throw e;
    }
  }
}
