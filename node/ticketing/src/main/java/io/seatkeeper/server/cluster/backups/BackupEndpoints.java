package io.seatkeeper.server.cluster.backups;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.LOCAL;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.CLUSTER;

import io.seatkeeper.replication.backup.ContinuousBackup;
import io.seatkeeper.replication.cluster.ClusterBackup;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.server.cluster.backups.BackupResponses.BackupState;
import io.seatkeeper.server.cluster.backups.BackupResponses.BackupStatus;
import io.seatkeeper.server.cluster.backups.BackupResponses.BackupStep;
import io.seatkeeper.server.cluster.backups.BackupResponses.LogSnapshot;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints that report the node's continuous backup status, and let {@code admin backup} copy the
 * directory of a node that has no peer to ask.
 *
 * @param continuousBackup supplies null while no continuous backup is running
 */
public record BackupEndpoints(Node node, Supplier<@Nullable ContinuousBackup> continuousBackup) {
  public List<Route> routes() {
    return List.of(
        Route.get("/v1/cluster/backup", CLUSTER, SECRET)
            .routedTo(LOCAL)
            .allowing(READER, BOX_OFFICE)
            .returning(200, BackupStatus.class)
            .handle(this::readStatus),
        Route.put("/v1/cluster/backup", CLUSTER, SECRET)
            .routedTo(LOCAL)
            .accepting(BackupStep.class)
            .returning(200, BackupState.class)
            .handle(this::startOrFinishBackup));
  }

  private ApiResponse readStatus(Exchange exchange) {
    ContinuousBackup backup = continuousBackup.get();
    String lastFull = formatTime(node.backupWallMillis());
    return ApiResponse.json(
        200,
        backup == null
            ? new BackupStatus(null, null, null, lastFull)
            : new BackupStatus(
                backup.folder().toString(),
                formatTime(backup.copiedWallMillis()),
                backup.lastError().isEmpty() ? null : backup.lastError(),
                lastFull));
  }

  private static @Nullable String formatTime(long wallMillis) {
    return wallMillis == 0 ? null : Instant.ofEpochMilli(wallMillis).toString();
  }

  private ApiResponse startOrFinishBackup(Exchange exchange)
      throws IOException, InterruptedException {
    if (exchange.body(BackupStep.class).whole()) {
      node.recordBackup();
      return stateResponse(Map.of());
    }
    List<Replica> replicas = node.logs();
    try {
      return stateResponse(ClusterBackup.takeSnapshots(replicas));
    } catch (PeerRejectedException e) {
      throw Problem.of(ProblemCode.CLUSTER_REFUSED, String.valueOf(e.getMessage())).toException();
    }
  }

  private ApiResponse stateResponse(Map<String, SnapshotId> snapshotIds) {
    List<LogSnapshot> snapshots = new ArrayList<>();
    snapshotIds.forEach(
        (log, snapshot) -> snapshots.add(new LogSnapshot(log, snapshot.fileName())));
    NodeIdentity identity = node.identity();
    return ApiResponse.json(
        200,
        new BackupState(
            identity.cluster().toString(),
            Long.toHexString(identity.incarnation()),
            identity.shards(),
            snapshots,
            formatTime(node.backupWallMillis())));
  }
}
