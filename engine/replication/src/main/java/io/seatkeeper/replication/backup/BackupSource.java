package io.seatkeeper.replication.backup;

import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A backup to restore from: a point in a continuous backup, or a full backup. */
public sealed interface BackupSource permits RestorePoint, FullBackup {
  /**
   * Initialises an empty data directory as the first node of a new cluster.
   *
   * @param finish the last step, without which the directory stays uninitialised
   * @throws StorageException when the directory is not empty, or the backup is damaged
   */
  NodeIdentity restore(Path dataDirectory, DataDirectory.Populator finish)
      throws IOException, InterruptedException;

  /** The extent of each log, and any damage. */
  BackupCondition condition() throws IOException;

  /** The sales as a restore brings them back. */
  BackupContents contentsAtRestorePoint() throws IOException, InterruptedException;

  /** The sales at the end of the copy that reaches furthest; null if there is no later copy. */
  @Nullable BackupContents contentsAtEnd() throws IOException, InterruptedException;

  /** The latest personal data; null if the backup has none. */
  @Nullable PersonalDataView personalData() throws IOException, InterruptedException;
}
