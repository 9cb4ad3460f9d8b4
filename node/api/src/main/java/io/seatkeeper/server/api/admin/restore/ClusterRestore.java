package io.seatkeeper.server.api.admin.restore;

import io.seatkeeper.core.command.Command.StartReceiptSeries;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.state.InvariantBrokenException;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.backup.BackupContents;
import io.seatkeeper.replication.backup.BackupSource;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.backup.RestoredLogs;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.quarantine.LaterSales;
import io.seatkeeper.server.api.inventory.quarantine.RestoreRecord;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.keys.SealingKeys;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Restores a cluster so that it does not contradict what the outside world has seen since the
 * restore point (ADR 0057). Runs no node and opens no connection.
 */
public final class ClusterRestore {
  /** Receipt numbers show a series as six hexadecimal digits. */
  private static final int SERIES = 0xFFFFFF;

  private final BackupSource source;
  private final SealingKeys sealingKeys;
  private final Path dataDirectory;
  private final boolean quarantined;
  private final TimeSource time;
  private final LaterErasures erasures;
  private @Nullable Report report;

  /**
   * The result of a restore.
   *
   * @param laterSales the number of orders and bookings that await a decision
   * @param notices sentences for the operator
   * @param complete false if the later sales could not be read, the restored state is inconsistent,
   *     or data was lost to damage
   */
  public record Report(
      UUID cluster,
      RestoreRecord restore,
      int events,
      long orders,
      long laterSales,
      List<String> notices,
      boolean complete,
      CellDirectory cells) {}

  private ClusterRestore(
      BackupSource source,
      SealingKeys sealingKeys,
      Path dataDirectory,
      boolean quarantined,
      TimeSource time,
      LaterErasures erasures) {
    this.erasures = erasures;
    this.sealingKeys = sealingKeys;
    this.dataDirectory = dataDirectory;
    this.source = source;
    this.quarantined = quarantined;
    this.time = time;
  }

  /**
   * Makes the empty data directory the first node's of a new cluster.
   *
   * @param sealingKeys open the backup's secrets; without them, the report says what to enter again
   * @param quarantined whether the cluster stays read-only and silent until it is promoted
   * @throws StorageException when the directory is not empty, or the backup is damaged
   */
  public static Report restore(
      BackupSource source,
      SealingKeys sealingKeys,
      Path dataDirectory,
      boolean quarantined,
      TimeSource time)
      throws IOException, InterruptedException {
    return restore(source, sealingKeys, dataDirectory, quarantined, time, new LaterErasures());
  }

  /** The same, and repeats the erasures that other backups record. */
  public static Report restore(
      BackupSource source,
      SealingKeys sealingKeys,
      Path dataDirectory,
      boolean quarantined,
      TimeSource time,
      LaterErasures erasures)
      throws IOException, InterruptedException {
    ClusterRestore restore =
        new ClusterRestore(source, sealingKeys, dataDirectory, quarantined, time, erasures);
    var _ = source.restore(dataDirectory, restore::finish);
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
      cluster.apply(log, new SwitchBehaviour(SeatEngine.NEWEST_BEHAVIOUR));
      cluster.apply(log, new StartReceiptSeries(series));
    }
    erasures.repeat(cluster);
    // Neither may stop a restore: damage after the restore point may be its very reason.
    BackupContents end = null;
    ShardView latestCatalogue = cluster.catalogue();
    boolean complete = !(source instanceof RestorePoint) || source.condition().losses().isEmpty();
    try {
      end = source.contentsAtEnd();
      if (end != null) {
        latestCatalogue = end.catalogue();
        new LaterMoves(cluster, latestCatalogue).carryOver();
        reconcile(cluster, end, series);
      }
    } catch (LaterMoves.ArrivedLaterException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      end = null;
      complete = false;
      cluster.notices.add(
          "What followed the restore point could not be read. Later sales may be on sale again, and"
              + " revoked keys valid: "
              + e);
    }
    try {
      logs.verify();
    } catch (InvariantBrokenException e) {
      complete = false;
      cluster.notices.add("The restored state is inconsistent: " + e.getMessage());
    }
    for (String archive : logs.damagedArchives()) {
      complete = false;
      cluster.notices.add(
          "The backup has no intact file of the archive %s. Copy it from another backup."
              .formatted(archive));
    }
    long point =
        source instanceof RestorePoint at ? at.wallMillis() : cluster.contents.wallMillis();
    long known = end == null ? point : end.wallMillis();
    RestoreRecord record =
        new RestoreRecord(series, point, known, Math.max(known, time.millis()), quarantined);
    List<WorkspaceView> workspaces = cluster.catalogue().workspaces();
    if (!workspaces.isEmpty()) {
      Revocations revocations = new Revocations(cluster, latestCatalogue);
      revocations.endSessions(time.millis());
      if (source instanceof RestorePoint) {
        revocations.revokeStaffAccess(point);
      }
      new RestoredKeys(cluster, sealingKeys, time).renew(dataDirectory, known);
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
        workspaces.stream().flatMap(each -> sales.listPending(each.workspace())).count(),
        List.copyOf(cluster.notices),
        complete,
        CellDirectory.readFrom(cluster.catalogue()));
  }

  private void reconcile(OfflineCluster cluster, BackupContents end, int series)
      throws IOException {
    BackupEvents restored = new BackupEvents(cluster.contents);
    BackupEvents later = new BackupEvents(end);
    // First, so that an order that was only reissued is no later sale.
    new Revocations(cluster, end.catalogue()).withdrawOrderLinks(restored, later);
    List<SaleDifference> differences = SaleDifference.between(restored, later);
    new Revocations(cluster, end.catalogue()).reapply(sealingKeys);
    new LaterAnnouncements(cluster, end.catalogue()).addNotices(restored, later);
    LaterSalePlan.closeOpenOrders(cluster, restored, later);
    LaterEvents events = new LaterEvents(cluster, restored, later, end.catalogue());
    for (SaleDifference difference : differences) {
      for (int event : difference.events()) {
        events.recreateIfMissing(event);
      }
    }
    new LaterAttempts(cluster, later, events).carryOver(restored);
    new LaterFacts(cluster, later, end.catalogue(), events).carryOver(differences);
    List<LaterWaitingList> waitingLists = LaterWaitingList.closeAll(cluster, restored, later);
    new LaterSalePlan(cluster, end, later, events, series).store(differences);
    for (LaterWaitingList list : waitingLists) {
      list.reopen();
    }
  }
}
