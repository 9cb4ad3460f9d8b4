package io.seatkeeper.replication.backup;

import io.seatkeeper.core.state.DeletedEvent;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.storage.DataDirectory;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The logs that sell, as a backup has them at one time.
 *
 * @param logs by name
 * @param wallMillis up to when all of them are complete
 * @param changes the changes of orders and their places since the restore point
 * @param purged the events that were purged since the restore point
 */
public record BackupContents(
    Map<String, ShardView> logs,
    long wallMillis,
    List<AuditRecord> changes,
    List<DeletedEvent> purged) {

  /** The logs at a restore point. */
  static BackupContents of(Map<String, ShardView> logs, long wallMillis) {
    return new BackupContents(logs, wallMillis, List.of(), List.of());
  }

  /** The logs of a full backup, which are as of their last entry. */
  static BackupContents of(Map<String, ShardView> logs) {
    return of(logs, logs.values().stream().mapToLong(ShardView::wallMillis).max().orElse(0));
  }

  public ShardView catalogue() {
    return Objects.requireNonNull(logs.get(DataDirectory.MAIN));
  }
}
