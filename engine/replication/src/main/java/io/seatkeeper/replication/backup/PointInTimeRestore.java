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

  static NodeIdentity restore(RestorePoint point, Path dataDirectory, DataDirectory.Filling finish)
      throws IOException, InterruptedException {
    PointInTimeRestore restore = new PointInTimeRestore(point);
    DataDirectory.found(
        dataDirectory,
        restore.identity,
        directory -> {
          try {
            restore.fill(directory);
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the restore was interrupted");
          }
          finish.fill(directory);
        });
    return restore.identity;
  }

  /** The catalogue comes last, so that it has a place for every event that the others have. */
  private void fill(DataDirectory directory) throws IOException, InterruptedException {
    for (String group : identity.logs(point.copies()::containsKey).reversed()) {
      BackedUpLog copy = point.copies().get(group);
      if (copy != null) {
        fill(directory.create(group), copy);
      }
    }
  }

  private void fill(RaftGroupDirectory directory, BackedUpLog copy)
      throws IOException, InterruptedException {
    boolean people = directory.group().equals(NodeIdentity.PEOPLE);
    boolean catalogue = directory.group().equals(DataDirectory.MAIN);
    ReplicatedState.Factory states = RestoredLogs.factoryOf(directory.group());
    DurableFiles.copyTree(copy.folder().trails(), directory.audit());
    try (OfflineState offlineState = copy.replay(states, directory.audit())) {
      copy.each(
          entry -> {
            boolean wanted =
                people
                    || entry.wallMillis() <= point.wallMillis()
                    || (catalogue && !offlineState.read(this::hasPlaces));
            if (wanted) {
              offlineState.apply(entry.place(), entry.bytes());
            }
            return wanted;
          });
      if (!people) {
        groups.addAll(
            offlineState.read(view -> view.events().stream().map(EventView::group).toList()));
      }
      offlineState.writeTo(
          SnapshotStore.open(directory.snapshots()), identity.incarnation(), states);
    }
  }

  private boolean hasPlaces(ShardView view) {
    return groups.stream().allMatch(group -> view.placement(group) != null);
  }
}
