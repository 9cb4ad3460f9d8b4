package io.seatkeeper.replication.state;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.audit.ShardAuditLogs;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import io.seatkeeper.replication.storage.StopReason;
import java.io.IOException;
import java.util.function.Supplier;

/** Holds a replica's open audit logs, which are replaced when it installs a snapshot. */
public final class CurrentAuditLogs implements Supplier<ShardAuditLogs> {
  private final RaftGroupDirectory directory;
  private final NodeHealth health;
  private volatile ShardAuditLogs logs;

  public CurrentAuditLogs(
      RaftGroupDirectory directory, NodeHealth health, SnapshotContents.RestoredState restoredState)
      throws IOException {
    this.directory = directory;
    this.health = health;
    this.logs = open(restoredState);
  }

  @Override
  public ShardAuditLogs get() {
    return logs;
  }

  /** Switches to the audit logs that were downloaded with a snapshot. */
  public void replace(SnapshotContents.RestoredState restoredState) throws IOException {
    logs.close();
    directory.adoptAudit(restoredState.after().index());
    logs = open(restoredState);
  }

  private ShardAuditLogs open(SnapshotContents.RestoredState restoredState) throws IOException {
    return ShardAuditLogs.open(
        directory.audit(),
        restoredState.auditHeads(),
        restoredState::isArchived,
        restoredState.after().index(),
        this::failNode);
  }

  private void failNode(IOException failure) {
    health.failNode(
        StopReason.DISK,
        "The audit log under "
            + directory.audit()
            + " cannot be written: "
            + NodeHealth.rootMessage(failure)
            + ". Free up disk space or replace the disk, then restart: everything acknowledged is"
            + " in the log.",
        failure);
  }
}
