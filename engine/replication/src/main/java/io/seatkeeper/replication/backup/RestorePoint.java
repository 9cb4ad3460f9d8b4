package io.seatkeeper.replication.backup;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.state.DeletedEvent;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.personaldata.PersonalDataState;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A point in time to which a backup can restore a cluster, with one node's backup of each log that
 * reaches that far.
 *
 * @param wallMillis the moment; the logs are brought to it
 */
public record RestorePoint(
    ClusterBackupFolder cluster, long wallMillis, Map<String, BackedUpLog> copies)
    implements BackupSource {
  public RestorePoint {
    copies = Map.copyOf(copies);
  }

  /** Whether a folder is one to which nodes copy their logs. */
  public static boolean isIn(Path folder) throws IOException {
    return !ClusterBackupFolder.in(folder).isEmpty();
  }

  /**
   * Finds a moment.
   *
   * @param folder the folder of a configuration, or that of one cluster in it
   * @param untilWallMillis the moment; null for the newest
   * @throws StorageException when it is not there, or several clusters have it
   */
  public static RestorePoint find(Path folder, @Nullable Long untilWallMillis)
      throws IOException, InterruptedException {
    List<ClusterBackupFolder> clusters = ClusterBackupFolder.in(folder);
    List<RestorePoint> found = new ArrayList<>();
    List<String> newest = new ArrayList<>();
    long newestOfFound = 0;
    for (ClusterBackupFolder cluster : clusters) {
      long end = newestOf(cluster);
      newest.add(cluster.place() + " goes up to " + Instant.ofEpochMilli(end));
      long wanted = untilWallMillis == null ? end : untilWallMillis;
      Map<String, BackedUpLog> copies = wanted > end ? Map.of() : copiesTo(cluster, wanted);
      if (!copies.isEmpty()) {
        found.add(new RestorePoint(cluster, wanted, copies));
        newestOfFound = end;
      }
    }
    if (found.size() == 1) {
      RestorePoint point = found.getFirst();
      return point.cluster.shards() > 1 ? ConsistentPointFinder.near(point, newestOfFound) : point;
    }
    throw new StorageException(
        (found.isEmpty()
                ? folder + " does not cover this point in time: "
                : "The backups of several clusters cover this point in time. Specify the folder of"
                    + " one: ")
            + String.join("; ", newest)
            + ".");
  }

  @Override
  public NodeIdentity restore(Path dataDirectory, DataDirectory.Filling finish)
      throws IOException, InterruptedException {
    return PointInTimeRestore.restore(this, dataDirectory, finish);
  }

  @Override
  public BackupContents atRestorePoint() throws IOException, InterruptedException {
    Map<String, ShardView> logs = new TreeMap<>();
    for (String log : logsThatSell(cluster)) {
      BackedUpLog copy = Objects.requireNonNull(copies.get(log));
      logs.put(log, (ShardView) copy.stateAt(SeatEngineStateMachine.FACTORY, wallMillis, _ -> {}));
    }
    return BackupContents.of(logs, wallMillis);
  }

  @Override
  public BackupContents atEnd() throws IOException, InterruptedException {
    Map<String, ShardView> logs = new TreeMap<>();
    List<AuditRecord> changes = new ArrayList<>();
    List<DeletedEvent> purged = new ArrayList<>();
    long end = Long.MAX_VALUE;
    for (String log : logsThatSell(cluster)) {
      Furthest furthest = Objects.requireNonNull(furthest(cluster, log));
      end = Math.min(end, furthest.endWallMillis);
      Consumer<AppliedShard.Entry> collect =
          entry -> {
            if (entry.wallMillis() > wallMillis) {
              purged.addAll(entry.deleted());
              entry.changes().stream()
                  .filter(RestorePoint::isOfOrder)
                  .forEach(
                      change ->
                          changes.add(
                              new AuditRecord(
                                  entry.index(), entry.logMillis(), entry.wallMillis(), change)));
            }
          };
      BackedUpLog copy = covering(furthest);
      logs.put(
          log, (ShardView) copy.stateAt(SeatEngineStateMachine.FACTORY, Long.MAX_VALUE, collect));
    }
    return new BackupContents(logs, end, changes, purged);
  }

  private static boolean isOfOrder(Change change) {
    return change instanceof OrderChanged
        || (change instanceof ObjectChanged object && !object.order().isEmpty());
  }

  /** The copy that ends where the furthest does, and has most of the time since this point. */
  private BackedUpLog covering(Furthest furthest) throws IOException, InterruptedException {
    BackedUpLog best = furthest.log;
    String log = String.valueOf(furthest.log.folder().place().getFileName());
    for (Path node : cluster.nodes()) {
      for (BackedUpLog copy : BackedUpLog.in(cluster.log(node, log), cluster.incarnation())) {
        if (best.beginWallMillis() > wallMillis
            && copy.beginWallMillis() < best.beginWallMillis()
            && copy.reach(furthest.endWallMillis) >= furthest.endWallMillis) {
          best = copy;
        }
      }
    }
    return best;
  }

  @Override
  public @Nullable PersonalDataView people() throws IOException, InterruptedException {
    BackedUpLog copy = copies.get(NodeIdentity.PEOPLE);
    return copy == null
        ? null
        : (PersonalDataView) copy.stateAt(PersonalDataState.FACTORY, Long.MAX_VALUE, _ -> {});
  }

  /** The same cluster at another moment, which must be there. */
  RestorePoint at(long otherWallMillis) throws IOException, InterruptedException {
    Map<String, BackedUpLog> others = copiesTo(cluster, otherWallMillis);
    if (others.isEmpty()) {
      throw new StorageException(
          cluster.place() + " has no backup for " + Instant.ofEpochMilli(otherWallMillis) + ".");
    }
    return new RestorePoint(cluster, otherWallMillis, others);
  }

  private static List<String> logsThatSell(ClusterBackupFolder cluster) {
    return NodeIdentity.founder(cluster.shards()).groups();
  }

  /** Up to when all logs that sell are copied. */
  private static long newestOf(ClusterBackupFolder cluster)
      throws IOException, InterruptedException {
    long newest = Long.MAX_VALUE;
    for (String group : logsThatSell(cluster)) {
      Furthest furthest = furthest(cluster, group);
      newest = Math.min(newest, furthest == null ? 0 : furthest.endWallMillis);
    }
    return newest;
  }

  /** What brings each log to a moment; nothing when one log has not got it. */
  private static Map<String, BackedUpLog> copiesTo(ClusterBackupFolder cluster, long wallMillis)
      throws IOException, InterruptedException {
    Map<String, BackedUpLog> copies = new TreeMap<>();
    for (String group : logsThatSell(cluster)) {
      BackedUpLog copy = copyTo(cluster, group, wallMillis);
      // The others may be empty for long after the cluster was founded.
      boolean founding = group.equals(DataDirectory.MAIN);
      if (copy == null || (founding && copy.firstWallMillis() > wallMillis)) {
        return Map.of();
      }
      copies.put(group, copy);
    }
    Furthest people = furthest(cluster, NodeIdentity.PEOPLE);
    if (people != null) {
      copies.put(NodeIdentity.PEOPLE, people.log);
    }
    return copies;
  }

  private static @Nullable BackedUpLog copyTo(
      ClusterBackupFolder cluster, String group, long wallMillis)
      throws IOException, InterruptedException {
    for (Path node : cluster.nodes()) {
      for (BackedUpLog copy : BackedUpLog.in(cluster.log(node, group), cluster.incarnation())) {
        if (copy.beginWallMillis() <= wallMillis && copy.reach(wallMillis) >= wallMillis) {
          return copy;
        }
      }
    }
    return null;
  }

  /** The backup of a log that reaches furthest: a node's ends where that node stopped. */
  record Furthest(BackedUpLog log, long endWallMillis) {}

  static @Nullable Furthest furthest(ClusterBackupFolder cluster, String group)
      throws IOException, InterruptedException {
    Furthest furthest = null;
    for (Path node : cluster.nodes()) {
      List<BackedUpLog> copies = BackedUpLog.in(cluster.log(node, group), cluster.incarnation());
      if (copies.isEmpty()) {
        continue;
      }
      // An older state is followed by the same entries, so it reaches no further.
      long end = copies.getFirst().reach(Long.MAX_VALUE);
      if (furthest == null || end > furthest.endWallMillis) {
        furthest = new Furthest(copies.getFirst(), end);
      }
    }
    return furthest;
  }
}
