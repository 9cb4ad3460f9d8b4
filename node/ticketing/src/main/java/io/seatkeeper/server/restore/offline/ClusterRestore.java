package io.seatkeeper.server.restore.offline;

import io.seatkeeper.core.command.Command.StartReceiptSeries;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.state.InvariantBrokenException;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.backup.BackupContents;
import io.seatkeeper.replication.backup.BackupSource;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.backup.RestoredLogs;
import io.seatkeeper.replication.node.QuorumLossRecovery;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.restore.laterchanges.BackupEvents;
import io.seatkeeper.server.restore.laterchanges.LaterAnnouncements;
import io.seatkeeper.server.restore.laterchanges.LaterAttempts;
import io.seatkeeper.server.restore.laterchanges.LaterErasures;
import io.seatkeeper.server.restore.laterchanges.LaterEvents;
import io.seatkeeper.server.restore.laterchanges.LaterFacts;
import io.seatkeeper.server.restore.laterchanges.LaterMoves;
import io.seatkeeper.server.restore.laterchanges.LaterSalePlan;
import io.seatkeeper.server.restore.laterchanges.LaterWaitingList;
import io.seatkeeper.server.restore.laterchanges.OfflineCluster;
import io.seatkeeper.server.restore.laterchanges.SaleDifference;
import io.seatkeeper.server.restore.records.LaterEventChanges;
import io.seatkeeper.server.restore.records.LaterSales;
import io.seatkeeper.server.restore.records.RestoreRecord;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Restores or recovers a cluster so that it does not contradict what the outside world has seen
 * since the restore point (ADR 0057). The result is always quarantined (ADR 0084). Runs no node and
 * opens no connection.
 */
public final class ClusterRestore {
  /** Receipt numbers show a series as six hexadecimal digits. */
  private static final int SERIES = 0xFFFFFF;

  /** Null for a full backup or a recovery, which know nothing after their restore point. */
  private final @Nullable RestorePoint continuous;

  private final SealingKeys sealingKeys;
  private final Path dataDirectory;
  private final TimeSource time;
  private final LaterErasures erasures;
  private final OnLoss onLoss;
  private @Nullable Report report;

  /** What a restore does if it cannot keep something that the backup has or once had. */
  public enum OnLoss {
    FAIL,
    ACCEPT
  }

  /** The restore would lose something, and has left a data directory from which no node starts. */
  public static final class LossException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LossException(Collection<String> losses) {
      super(String.join("\n", losses));
    }
  }

  /**
   * The result of a restore.
   *
   * @param laterSales the number of orders and bookings that await a decision
   * @param laterEventChanges the number of changes of events that await a decision
   * @param notices sentences for the operator
   * @param losses a sentence for each loss that was accepted
   */
  public record Report(
      UUID cluster,
      RestoreRecord restore,
      int events,
      long orders,
      long laterSales,
      long laterEventChanges,
      List<String> notices,
      List<String> losses,
      CellDirectory cells) {
    public boolean complete() {
      return losses.isEmpty();
    }
  }

  /**
   * What is known of the time after the restore point.
   *
   * @param catalogue the latest that could be read
   */
  private record LaterHistory(ShardView catalogue, long knownUntilMillis) {}

  private ClusterRestore(
      @Nullable RestorePoint continuous,
      SealingKeys sealingKeys,
      Path dataDirectory,
      TimeSource time,
      LaterErasures erasures,
      OnLoss onLoss) {
    this.continuous = continuous;
    this.sealingKeys = sealingKeys;
    this.dataDirectory = dataDirectory;
    this.time = time;
    this.erasures = erasures;
    this.onLoss = onLoss;
  }

  /**
   * Makes the empty data directory the first node's of a new cluster.
   *
   * @param sealingKeys open the backup's secrets; without them, the report says what to enter again
   * @throws StorageException when the directory is not empty, or the backup is damaged
   * @throws LossException when something would be lost
   */
  public static Report restore(
      BackupSource source, SealingKeys sealingKeys, Path dataDirectory, TimeSource time)
      throws IOException, InterruptedException {
    return restore(source, sealingKeys, dataDirectory, time, new LaterErasures(), OnLoss.FAIL);
  }

  /** The same, and repeats the erasures that other backups record. */
  public static Report restore(
      BackupSource source,
      SealingKeys sealingKeys,
      Path dataDirectory,
      TimeSource time,
      LaterErasures erasures,
      OnLoss onLoss)
      throws IOException, InterruptedException {
    RestorePoint continuous = source instanceof RestorePoint point ? point : null;
    ClusterRestore restore =
        new ClusterRestore(continuous, sealingKeys, dataDirectory, time, erasures, onLoss);
    var _ = source.restore(dataDirectory, restore::finish);
    return Objects.requireNonNull(restore.report);
  }

  /** Bootstraps a new cluster from surviving disks, as if they were a full backup. */
  public static Report recover(QuorumLossRecovery recovery, TimeSource time) throws IOException {
    ClusterRestore restore =
        new ClusterRestore(
            null,
            SealingKeys.readIn(recovery.catalogueSource()),
            recovery.dataDirectory(),
            time,
            new LaterErasures(),
            OnLoss.ACCEPT);
    var _ = recovery.bootstrapCluster(restore::finish);
    return Objects.requireNonNull(restore.report);
  }

  private void finish(DataDirectory directory) throws IOException {
    try (RestoredLogs logs = RestoredLogs.open(directory)) {
      report = amendLogs(logs, directory.identity());
      logs.save();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the restore was interrupted");
    }
  }

  private Report amendLogs(RestoredLogs logs, NodeIdentity identity)
      throws IOException, InterruptedException {
    OfflineCluster cluster = new OfflineCluster(logs);
    // Random, so that two restores of one backup get different series.
    int series = 1 + (int) (identity.incarnation() % SERIES);
    for (String log : cluster.contents.logs().keySet()) {
      cluster.apply(log, new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION));
      cluster.apply(log, new StartReceiptSeries(series));
    }
    erasures.repeat(cluster);
    LaterHistory history =
        continuous == null
            ? new LaterHistory(cluster.catalogue(), cluster.contents.wallMillis())
            : carryOver(cluster, continuous, series);
    verify(cluster, logs);
    long knownUntil = history.knownUntilMillis;
    long point = continuous == null ? knownUntil : continuous.wallMillis();
    RestoreRecord record =
        new RestoreRecord(series, point, knownUntil, Math.max(knownUntil, time.millis()), true);
    List<WorkspaceView> workspaces = cluster.catalogue().workspaces();
    Revocations revocations = new Revocations(cluster, history.catalogue);
    revocations.endSessions(time.millis());
    if (continuous != null && !workspaces.isEmpty()) {
      revocations.revokeStaffAccess(point);
    }
    // This precedes the new keys, whose file would outlast a failure.
    if (onLoss == OnLoss.FAIL && !cluster.losses.isEmpty()) {
      throw new LossException(cluster.losses);
    }
    if (!workspaces.isEmpty()) {
      new RestoredKeys(cluster, sealingKeys, time).renew(dataDirectory, knownUntil);
      cluster.apply(
          DataDirectory.MAIN,
          record.storeCommand(ApiKeyCache.primaryWorkspace(workspaces).workspace()));
    }
    LaterSales sales = new LaterSales(cluster.catalogue()::documents);
    Collection<ShardView> shards = cluster.contents.logs().values();
    return new Report(
        identity.cluster(),
        record,
        shards.stream().mapToInt(shard -> shard.events().size()).sum(),
        shards.stream()
            .mapToLong(shard -> shard.orderCount() + shard.archiveTotals().orders())
            .sum(),
        workspaces.stream().flatMap(workspace -> sales.listPending(workspace.workspace())).count(),
        LaterEventChanges.countIn(cluster.catalogue()),
        List.copyOf(cluster.notices),
        List.copyOf(cluster.losses),
        CellDirectory.readFrom(cluster.catalogue()));
  }

  /**
   * Carries over what followed the restore point. A failure is a loss that can be accepted, because
   * damage after that point may be the very reason for the restore.
   */
  private LaterHistory carryOver(OfflineCluster cluster, RestorePoint point, int series)
      throws IOException, InterruptedException {
    cluster.losses.addAll(point.condition().losses());
    ShardView catalogue = cluster.catalogue();
    try {
      BackupContents end = point.contentsAtEnd();
      catalogue = end.catalogue();
      new LaterMoves(cluster, catalogue).carryOver();
      reconcile(cluster, point.wallMillis(), end, series);
      return new LaterHistory(catalogue, end.wallMillis());
    } catch (LaterMoves.ArrivedLaterException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      cluster.losses.add(
          "What followed the restore point could not be read. Later sales may be on sale again, and"
              + " revoked keys valid: "
              + e);
      return new LaterHistory(catalogue, point.wallMillis());
    }
  }

  private static void verify(OfflineCluster cluster, RestoredLogs logs) {
    try {
      logs.verify();
    } catch (InvariantBrokenException e) {
      cluster.losses.add("The restored state is inconsistent: " + e.getMessage());
    }
    for (String archive : logs.damagedArchives()) {
      cluster.losses.add(
          "The backup has no intact file of the archive %s. Copy it from another backup."
              .formatted(archive));
    }
  }

  private void reconcile(OfflineCluster cluster, long pointMillis, BackupContents end, int series)
      throws IOException {
    BackupEvents restoredEvents = new BackupEvents(cluster.contents);
    BackupEvents laterEvents = new BackupEvents(end);
    // First, so that an order that was only reissued is no later sale.
    new Revocations(cluster, end.catalogue()).withdrawOrderLinks(restoredEvents, laterEvents);
    List<SaleDifference> differences = SaleDifference.between(restoredEvents, laterEvents);
    new Revocations(cluster, end.catalogue()).reapply(sealingKeys);
    LaterAnnouncements announcements = new LaterAnnouncements(cluster, end.catalogue());
    LaterSalePlan.closeOpenOrders(cluster, restoredEvents, laterEvents);
    LaterEvents events = new LaterEvents(cluster, restoredEvents, laterEvents, end.catalogue());
    for (SaleDifference difference : differences) {
      for (int event : difference.events()) {
        events.recreateIfMissing(event);
      }
    }
    new LaterAttempts(cluster, laterEvents, events).carryOver(restoredEvents);
    new LaterFacts(cluster, laterEvents, end.catalogue(), events).carryOver(differences);
    events.reportDropped();
    new Revocations(cluster, end.catalogue()).revokeScannerCodes(pointMillis, laterEvents);
    List<LaterWaitingList> waitingLists =
        LaterWaitingList.closeAll(cluster, restoredEvents, laterEvents);
    new LaterSalePlan(cluster, end, laterEvents, events, series).store(differences);
    // A stopped sale makes no offers when its waiting list reopens.
    announcements.holdForDecision(restoredEvents, laterEvents);
    for (LaterWaitingList list : waitingLists) {
      list.reopen();
    }
  }
}
