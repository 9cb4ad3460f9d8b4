package io.seatkeeper.replication.backup;

import java.io.IOException;

/** Thrown when damage has cut a log short, and no node's backup has the rest. */
public final class DamagedBackupException extends IOException {
  private static final long serialVersionUID = 1L;

  private final transient BackupCondition condition;

  DamagedBackupException(BackupCondition condition) {
    super(String.join(" ", condition.losses()));
    this.condition = condition;
  }

  public BackupCondition condition() {
    return condition;
  }
}
