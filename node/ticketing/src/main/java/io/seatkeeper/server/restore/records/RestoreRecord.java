package io.seatkeeper.server.restore.records;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.json.Json;

/**
 * One restore in a cluster's past, stored as the document {@code restore/SERIES}.
 *
 * @param series the receipt series that it began, which also identifies it
 * @param backupEndMillis up to when the backup knew all sales
 * @param restoredMillis when it was made; not before the end of the backup
 */
@io.avaje.jsonb.Json
public record RestoreRecord(
    int series,
    long restorePointMillis,
    long backupEndMillis,
    long restoredMillis,
    boolean quarantined) {

  public static final DocumentKind<Bytes> KIND =
      new DocumentKind<>(
          "restore/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.Cluster(),
          Location.CELL,
          OnGoLive.SKIP,
          OnRestore.CUSTOM,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  /** Whether something that happened at this time belongs to the history that was abandoned. */
  boolean isInAbandonedPeriod(long wallMillis) {
    return wallMillis > restorePointMillis && wallMillis <= restoredMillis;
  }

  public RestoreRecord asPromoted() {
    return new RestoreRecord(series, restorePointMillis, backupEndMillis, restoredMillis, false);
  }

  public StoreDocument storeCommand(String workspace) {
    byte[] json = Json.type(RestoreRecord.class).toJsonBytes(this);
    return new StoreDocument(
        workspace, KIND.prefix() + series, DocumentCommand.ANY_REVISION, Bytes.copyOf(json));
  }
}
