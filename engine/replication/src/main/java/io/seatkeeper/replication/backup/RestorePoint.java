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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A point in time to which a backup can restore a cluster, with a copy of each log that reaches
 * that far.
 *
 * @param wallMillis the moment; the logs are brought to it
 */
public record RestorePoint(VerifiedBackup backup, long wallMillis, Map<String, BackedUpLog> copies)
    implements BackupSource {
  public RestorePoint {
    copies = Map.copyOf(copies);
  }

  public static boolean isContinuousBackup(Path folder) throws IOException {
    return !ClusterBackupFolder.listIn(folder).isEmpty();
  }

  /** The folders of the clusters in a continuous backup. */
  public static List<Path> clusterFolders(Path folder) throws IOException {
    return ClusterBackupFolder.listIn(folder).stream().map(ClusterBackupFolder::path).toList();
  }

  /** Whether a continuous backup has a cluster of which no node has backed up personal data. */
  public static boolean lacksPersonalData(Path folder) throws IOException {
    for (ClusterBackupFolder cluster : ClusterBackupFolder.listIn(folder)) {
      if (cluster.nodeFolders().stream()
          .noneMatch(node -> Files.isDirectory(node.resolve(NodeIdentity.PEOPLE)))) {
        return true;
      }
    }
    return false;
  }

  /**
   * The latest personal data of each cluster in a continuous backup. Reads no other log.
   *
   * @param onCutShort gets the damage that ends a log early
   */
  public static List<PersonalDataView> latestPersonalData(Path folder, Consumer<String> onCutShort)
      throws IOException, InterruptedException {
    List<PersonalDataView> views = new ArrayList<>();
    for (ClusterBackupFolder cluster : ClusterBackupFolder.listIn(folder)) {
      ClusterLogBackup log = new ClusterLogBackup(cluster, NodeIdentity.PEOPLE);
      BackedUpLog copy = log.copyToEndSince(Long.MAX_VALUE);
      if (copy != null) {
        views.add(
            (PersonalDataView) copy.stateAt(PersonalDataState.FACTORY, Long.MAX_VALUE, _ -> {}));
      }
      if (log.isCutShort()) {
        onCutShort.accept(log.damage().getFirst());
      }
    }
    return views;
  }

  /**
   * Finds a restore point.
   *
   * @param folder the configured backup folder, or one cluster's folder in it
   * @param untilWallMillis null for the latest point
   * @throws StorageException when it is not there, or several clusters have it
   * @throws DamagedBackupException when damage ends a log before it
   */
  public static RestorePoint find(Path folder, @Nullable Long untilWallMillis)
      throws IOException, InterruptedException {
    return find(folder, untilWallMillis, false);
  }

  /**
   * The same, optionally in spite of damage.
   *
   * @param acceptLoss whether each log may end where it is damaged
   */
  public static RestorePoint find(Path folder, @Nullable Long untilWallMillis, boolean acceptLoss)
      throws IOException, InterruptedException {
    long targetMillis = Objects.requireNonNullElse(untilWallMillis, Long.MAX_VALUE);
    List<RestorePoint> points = new ArrayList<>();
    List<String> newest = new ArrayList<>();
    List<ClusterBackupFolder> clusters = ClusterBackupFolder.listIn(folder);
    for (ClusterBackupFolder cluster : clusters) {
      VerifiedBackup backup = VerifiedBackup.of(cluster);
      // The latest point is that of the cluster that sells. A subfolder that is named is taken.
      if (untilWallMillis == null
          && clusters.size() > 1
          && cluster.replacedAfter(backup.restorableUntil()).isPresent()
          && !backup.isCutShortBefore(targetMillis)) {
        continue;
      }
      long untilMillis = untilWallMillis == null ? backup.restorableUntil() : untilWallMillis;
      Map<String, BackedUpLog> copies = backup.copiesAt(untilMillis);
      List<String> damage = backup.condition(List.of()).damage();
      newest.add(
          cluster.path()
              + " goes up to "
              + Instant.ofEpochMilli(backup.restorableUntil())
              + (damage.isEmpty() ? "" : " (" + damage.getFirst() + ")"));
      // A damaged backup counts, so that an older cluster's is never restored in its place.
      if (!copies.isEmpty() || backup.isCutShortBefore(targetMillis)) {
        points.add(new RestorePoint(backup, untilMillis, copies));
      }
    }
    if (points.size() == 1) {
      RestorePoint point = points.getFirst();
      if (point.copies.isEmpty() || (!acceptLoss && point.backup.isCutShortBefore(targetMillis))) {
        throw new DamagedBackupException(point.backup.condition(List.of()));
      }
      return point.backup.salesLogs(point.wallMillis).size() > 1
          ? ConsistentPointFinder.findNear(point, point.backup.restorableUntil())
          : point;
    }
    throw new StorageException(
        (points.isEmpty()
                ? folder + " does not cover this point in time: "
                : "The backups of several clusters cover this point in time, or are damaged before"
                    + " it. Specify the folder of one: ")
            + String.join("; ", newest)
            + ".");
  }

  ClusterBackupFolder cluster() {
    return backup.cluster();
  }

  @Override
  public BackupCondition condition() throws IOException {
    List<String> losses = new ArrayList<>();
    for (String log : logsAtEnd()) {
      BackedUpLog copy = copies.get(log);
      if (copy != null && !backup.log(log).hasIntactAudit(copy)) {
        losses.add(
            "No node's backup of the log %s has all audit logs and archives intact."
                .formatted(log));
      }
      if (copyReachingEnd(log).beginWallMillis()
          > Math.max(wallMillis, backup.activationTimes().getOrDefault(log, 0L))) {
        losses.add(
            "The log %s has a gap after the restore point. Later sales may lack their history."
                .formatted(log));
      }
    }
    return backup.condition(losses);
  }

  @Override
  public NodeIdentity restore(Path dataDirectory, DataDirectory.Populator finish)
      throws IOException, InterruptedException {
    return PointInTimeRestore.restore(this, dataDirectory, finish);
  }

  @Override
  public BackupContents contentsAtRestorePoint() throws IOException, InterruptedException {
    Map<String, ShardView> logs = new TreeMap<>();
    for (String log : backup.salesLogs(wallMillis)) {
      BackedUpLog copy = Objects.requireNonNull(copies.get(log));
      logs.put(log, (ShardView) copy.stateAt(SeatEngineStateMachine.FACTORY, wallMillis, _ -> {}));
    }
    return BackupContents.of(logs, wallMillis);
  }

  @Override
  public BackupContents contentsAtEnd() throws IOException, InterruptedException {
    Map<String, ShardView> logs = new TreeMap<>();
    List<AuditRecord> changes = new ArrayList<>();
    List<DeletedEvent> purgedEvents = new ArrayList<>();
    for (String log : logsAtEnd()) {
      Consumer<AppliedShard.Entry> collect =
          entry -> {
            if (entry.wallMillis() > wallMillis) {
              purgedEvents.addAll(entry.deleted());
              entry.changes().stream()
                  .filter(RestorePoint::isOrderChange)
                  .forEach(change ->
                      changes.add(
                          new AuditRecord(
                              entry.index(), entry.logMillis(), entry.wallMillis(), change)));
            }
          };
      BackedUpLog copy = copyReachingEnd(log);
      logs.put(
          log, (ShardView) copy.stateAt(SeatEngineStateMachine.FACTORY, Long.MAX_VALUE, collect));
    }
    // A group that has moved has changes in several logs.
    changes.sort(Comparator.comparingLong(AuditRecord::wallMillis));
    return new BackupContents(logs, backup.restorableUntil(), changes, purgedEvents);
  }

  private List<String> logsAtEnd() {
    return backup.salesLogs(Long.MAX_VALUE).stream()
        .filter(log -> !backup.log(log).isEmpty())
        .toList();
  }

  private static boolean isOrderChange(Change change) {
    return change instanceof OrderChanged
        || (change instanceof ObjectChanged object && !object.order().isEmpty());
  }

  private BackedUpLog copyReachingEnd(String log) throws IOException {
    return Objects.requireNonNull(backup.log(log).copyToEndSince(wallMillis));
  }

  @Override
  public @Nullable PersonalDataView personalData() throws IOException, InterruptedException {
    BackedUpLog copy = copies.get(NodeIdentity.PEOPLE);
    return copy == null
        ? null
        : (PersonalDataView) copy.stateAt(PersonalDataState.FACTORY, Long.MAX_VALUE, _ -> {});
  }

  /** The same backup at another time, which it must cover. */
  RestorePoint withTime(long otherWallMillis) throws IOException, InterruptedException {
    Map<String, BackedUpLog> others = backup.copiesAt(otherWallMillis);
    if (others.isEmpty()) {
      throw new StorageException(
          cluster().path() + " has no backup for " + Instant.ofEpochMilli(otherWallMillis) + ".");
    }
    return new RestorePoint(backup, otherWallMillis, others);
  }
}
