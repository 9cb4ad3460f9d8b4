package io.seatkeeper.server.cluster.status;

import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.ReplicaStatus;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.cluster.LocalShard;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cluster.status.NodeReport.ReplicaReport;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Builds this node's status report.
 *
 * @param directory where it keeps everything
 * @param draining whether it hands its work over
 * @param watchers how many watch its events
 */
public record NodeReporter(
    Node node, Path directory, BooleanSupplier draining, IntSupplier watchers, TimeSource time) {
  private static final int MAX_FENCED_NAMED = 5;

  private record FencedEvents(int featureVersion, int count, List<String> first) {}

  NodeReport report() {
    File disk = directory.toFile();
    boolean drains = draining.getAsBoolean();
    Readiness readiness = Readiness.of(node, drains);
    return new NodeReport(
        NodeBuildInfo.current().version(),
        SeatEngine.NEWEST_FEATURE_VERSION,
        ManagementFactory.getRuntimeMXBean().getUptime(),
        readiness.ready(),
        drains,
        node.cluster().map(ClusterParticipant::isClockTrusted).orElse(true),
        disk.getUsableSpace(),
        disk.getTotalSpace(),
        watchers.getAsInt(),
        node.replicaStatuses().stream().map(this::replicaReport).toList(),
        readiness.ready() ? null : readiness.reason());
  }

  private ReplicaReport replicaReport(ReplicaStatus replica) {
    LocalShard shard = node.replica(replica.shard()).shard();
    ShardStatus status = shard.status();
    FencedEvents fencedEvents = shard.readState(NodeReporter::findFencedEvents);
    return new ReplicaReport(
        replica.shard(),
        replica.role().word(),
        replica.term(),
        replica.appliedIndex(),
        String.format("%016x", replica.stateHash()),
        replica.leader(),
        replica.voter(),
        status.ready(),
        fencedEvents.featureVersion(),
        replica.committedIndex(),
        replica.lastIndex(),
        replica.snapshotIndex(),
        replica.snapshotMillis() == 0
            ? null
            : Math.max(0, time.millis() - replica.snapshotMillis()),
        status.queuedCommands(),
        status.queuedBytes(),
        status.entriesInFlight(),
        fencedEvents.count(),
        fencedEvents.first());
  }

  private static FencedEvents findFencedEvents(StateMachineProgressView log) {
    if (!(log instanceof ShardView view)) {
      return new FencedEvents(log.featureVersion(), 0, List.of());
    }
    List<String> keys =
        view.residentEvents().stream().filter(EventView::fenced).map(EventView::key).toList();
    return new FencedEvents(
        view.featureVersion(), keys.size(), keys.stream().limit(MAX_FENCED_NAMED).toList());
  }
}
