package io.seatkeeper.replication.state;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.replication.snapshot.DamagedSnapshotException;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import io.seatkeeper.replication.storage.LogVerifier;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a data directory's log, snapshot and durability marker are consistent before anything
 * is loaded from them.
 */
public final class StartupIntegrityCheck {
  private StartupIntegrityCheck() {}

  /**
   * Verifies the log against the marker and the newest snapshot. A log without a marker is verified
   * too, because a node may die before it writes one.
   *
   * @return the first index the log has
   * @throws StorageException naming what is missing
   */
  public static long check(RaftGroupDirectory directory, SnapshotStore store) throws IOException {
    Path logDirectory = directory.log();
    SnapshotId newest = store.newest();
    LogVerifier.VerifiedLog log = LogVerifier.verify(logDirectory);
    if (newest != null
        && log.last() < newest.index()
        && directory.durableIndex() <= newest.index()
        && store.isAdopted(newest)) {
      // The node was behind the leader's log, and its own did not yet go on after the snapshot. The
      // library would append to what is older, and find a gap.
      if (log.last() >= log.first() || log.tornTail() != null) {
        LogVerifier.deleteSegments(logDirectory);
      }
      LogVerifier.makeDurable(logDirectory);
      return log.first();
    }
    if (log.last() < directory.durableIndex()) {
      throw StorageException.dataLoss(
          "The log in "
              + logDirectory
              + " is older or shorter than its marker: "
              + log.end()
              + ", but entries up to "
              + directory.durableIndex()
              + " were safely written.");
    }
    long snapshotIndex = newest == null ? -1 : newest.index();
    if (log.first() > snapshotIndex + 1) {
      throw StorageException.dataLoss(
          "The log in "
              + logDirectory
              + " begins at index "
              + log.first()
              + ", but "
              + (newest == null
                  ? "there is no snapshot"
                  : "the newest snapshot ends at " + snapshotIndex)
              + " in "
              + directory.snapshots()
              + ": the entries in between are missing.");
    }
    if (log.last() < snapshotIndex) {
      throw StorageException.dataLoss(
          "The log in "
              + logDirectory
              + " is older than the newest snapshot, which ends at index "
              + snapshotIndex
              + ": "
              + log.end()
              + ".");
    }
    if (log.tornTail() != null) {
      log.tornTail().repair();
    }
    LogVerifier.makeDurable(logDirectory);
    return log.first();
  }

  /**
   * Loads a snapshot.
   *
   * @throws StorageException naming the file, the place, and what the operator can do
   */
  public static SnapshotContents.RestoredState loadSnapshot(
      SnapshotStore store, SnapshotContents contents, SnapshotId snapshot, long logStart)
      throws IOException {
    try {
      return contents.read(store, snapshot);
    } catch (DamagedSnapshotException e) {
      throw unusableError(
          String.valueOf(e.getMessage()), store.repairAdvice(snapshot, logStart), e);
    } catch (UnknownFormatException e) {
      throw new StorageException(
          store.file(snapshot)
              + " was written by a newer build: "
              + e.getMessage()
              + ". Start the build that wrote it.",
          e);
    } catch (UnreadableException e) {
      throw unusableError(
          store.file(snapshot) + " cannot be restored: " + e.getMessage() + ".",
          store.repairAdvice(snapshot, logStart),
          e);
    }
  }

  private static StorageException unusableError(
      String problem, @Nullable String remedy, Throwable cause) {
    return remedy == null
        ? StorageException.dataLoss(problem, cause)
        : new StorageException(problem + " " + remedy, cause);
  }
}
