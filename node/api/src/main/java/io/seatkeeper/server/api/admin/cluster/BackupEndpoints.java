package io.seatkeeper.server.api.admin.cluster;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.CLUSTER;

import io.seatkeeper.replication.backup.ContinuousBackup;
import io.seatkeeper.replication.cluster.ClusterBackup;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.PeerRefusedException;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.server.api.admin.cluster.BackupResponses.BackupState;
import io.seatkeeper.server.api.admin.cluster.BackupResponses.BackupStatus;
import io.seatkeeper.server.api.admin.cluster.BackupResponses.BackupStep;
import io.seatkeeper.server.api.admin.cluster.BackupResponses.LogSnapshot;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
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
 */
public final class BackupEndpoints {

  private final Node node;
  private final Supplier<@Nullable ContinuousBackup> follows;

  /**
   * @param follows supplies null while no continuous backup is running
   */
  public BackupEndpoints(Node node, Supplier<@Nullable ContinuousBackup> follows) {
    this.node = node;
    this.follows = follows;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/cluster/backup", CLUSTER, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, BackupStatus.class)
            .handle(this::read),
        Route.put("/v1/cluster/backup", CLUSTER, SECRET)
            .accepting(BackupStep.class)
            .returning(200, BackupState.class)
            .handle(this::takeStep));
  }

  private ApiResponse read(Exchange exchange) {
    ContinuousBackup backup = follows.get();
    return ApiResponse.json(
        200,
        backup == null
            ? new BackupStatus(null, null, null)
            : new BackupStatus(
                backup.folder().toString(),
                time(backup.copiedWallMillis()),
                backup.fault().isEmpty() ? null : backup.fault()));
  }

  private static @Nullable String time(long wallMillis) {
    return wallMillis == 0 ? null : Instant.ofEpochMilli(wallMillis).toString();
  }

  private ApiResponse takeStep(Exchange exchange) throws IOException, InterruptedException {
    if (exchange.body(BackupStep.class).whole()) {
      node.backedUp();
      return answer(Map.of());
    }
    List<Replica> replicas = node.logs();
    try {
      return answer(ClusterBackup.snapshots(replicas));
    } catch (PeerRefusedException e) {
      throw Problem.of(ProblemCode.CLUSTER_REFUSED, String.valueOf(e.getMessage())).thrown();
    }
  }

  private ApiResponse answer(Map<String, SnapshotId> written) {
    List<LogSnapshot> snapshots = new ArrayList<>();
    written.forEach((log, snapshot) -> snapshots.add(new LogSnapshot(log, snapshot.fileName())));
    NodeIdentity identity = node.identity();
    return ApiResponse.json(
        200,
        new BackupState(
            identity.cluster().toString(),
            Long.toHexString(identity.incarnation()),
            identity.shards(),
            snapshots,
            time(node.backupWallMillis())));
  }
}
