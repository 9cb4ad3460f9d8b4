package io.seatkeeper.replication.backup;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import io.seatkeeper.replication.state.OfflineState;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/**
 * Restores a cluster from its nodes' continuous backups to a point in time.
 *
 * <p>Each sales log is restored to that time. Personal data is restored to its latest state, so
 * that data erased since then does not come back.
 */
public final class PointInTimeRestore {
  private final RestorePoint point;
  private final NodeIdentity identity;
  private final Set<String> groups = new HashSet<>();

  private PointInTimeRestore(RestorePoint point) {
    this.point = point;
    this.identity =
        NodeIdentity.restored(point.cluster().shards(), UUID.fromString(point.cluster().cluster()));
  }

  /**
   * Initialises an empty data directory as the first node of a new cluster.
   *
   * @throws StorageException when the directory is not empty, or the copies are damaged
   */
  public static NodeIdentity restore(RestorePoint point, Path dataDirectory)
      throws IOException, InterruptedException {
    return restore(point, dataDirectory, _ -> {});
  }

  static NodeIdentity restore(
      RestorePoint point, Path dataDirectory, DataDirectory.Populator finish)
      throws IOException, InterruptedException {
    PointInTimeRestore restore = new PointInTimeRestore(point);
    DataDirectory.initialise(
        dataDirectory,
        restore.identity,
        directory -> {
          try {
            restore.restoreLogs(directory);
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the restore was interrupted");
          }
          finish.fill(directory);
        });
    return restore.identity;
  }

  /** The catalogue comes last, so that it has a place for every event that the others have. */
  private void restoreLogs(DataDirectory directory) throws IOException, InterruptedException {
    for (String group : identity.logs(point.copies()::containsKey).reversed()) {
      BackedUpLog copy = point.copies().get(group);
      if (copy != null) {
        restoreLog(directory.createGroup(group), copy);
      }
    }
  }

  private void restoreLog(RaftGroupDirectory directory, BackedUpLog copy)
      throws IOException, InterruptedException {
    boolean personalData = directory.group().equals(NodeIdentity.PEOPLE);
    boolean catalogue = directory.group().equals(DataDirectory.MAIN);
    ReplicatedState.Factory states = RestoredLogs.stateFactoryOf(directory.group());
    DurableFiles.copyTree(copy.folder().auditFolder(), directory.audit());
    try (OfflineState offlineState = copy.openState(states, directory.audit())) {
      copy.forEachEntry(entry -> {
        boolean wanted =
            personalData
                || entry.wallMillis() <= point.wallMillis()
                || (catalogue && !offlineState.read(this::hasAllPlacements));
        if (wanted) {
          offlineState.apply(entry.position(), entry.bytes());
        }
        return wanted;
      });
      if (!personalData) {
        groups.addAll(
            offlineState.read(view -> view.events().stream().map(EventView::group).toList()));
      }
      offlineState.writeTo(
          SnapshotStore.open(directory.snapshots()), identity.incarnation(), states);
    }
  }

  private boolean hasAllPlacements(ShardView view) {
    return groups.stream().allMatch(group -> view.placement(group) != null);
  }
}
