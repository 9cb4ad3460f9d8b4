package io.seatkeeper.server.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.placement.FaultTolerance;
import io.seatkeeper.replication.raft.RaftMetric;
import io.seatkeeper.replication.state.ShardReplicationStatus;
import io.seatkeeper.replication.state.ShardReplicationStatus.Lag;
import io.seatkeeper.replication.state.ShardReplicationStatus.Leadership;
import io.seatkeeper.replication.time.TimeSource;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The gauges of a node and its shards, read at each scrape. Each shard's lock is taken once, for
 * one pass over its events.
 */
final class NodeMetrics implements MultiCollector {
  private static final String SHARD = "shard";

  private final TimeSource time;
  private final Node node;
  private final Path data;
  private final EventMetrics events;
  private final WaitingRoomMetrics rooms;
  private final LimitMetrics limits;

  NodeMetrics(Node node, Path data, EventMetrics events, TimeSource time) {
    this.time = time;
    this.rooms = new WaitingRoomMetrics(time::nanos);
    this.limits = new LimitMetrics(node);
    this.node = node;
    this.data = data;
    this.events = events;
  }

  /** Exported even when metrics are disabled. */
  static void exportBuild(MetricFamilies families) {
    families.info(
        "build",
        "The running build and the latest feature version that it supports",
        "version",
        NodeBuildInfo.current().version(),
        "behaviour",
        Integer.toString(SeatEngine.NEWEST_FEATURE_VERSION));
  }

  @Override
  public MetricSnapshots collect() {
    MetricFamilies families = new MetricFamilies();
    exportBuild(families);
    EventMetrics.Scrape gathering = new EventMetrics.Scrape();
    WaitingRoomMetrics.Scrape scrape = new WaitingRoomMetrics.Scrape();
    for (Shard shard : node.shards()) {
      exportStatus(shard.status(), families);
      exportState(shard, gathering, scrape, families);
    }
    events.export(gathering, families);
    rooms.export(scrape, families);
    node.replicationStatuses()
        .forEach(shardReplicationStatus -> exportReplication(shardReplicationStatus, families));
    node.quorumStatuses().forEach(quorumStatus -> exportQuorum(quorumStatus, families));
    node.raftMetrics().forEach(metric -> exportRaft(metric, families));
    node.cluster().ifPresent(cluster -> exportClocks(cluster, families));
    node.cluster().ifPresent(cluster -> exportFaultTolerance(cluster.faultTolerance(), families));
    exportFileMetrics(families);
    limits.export(families);
    return families.snapshots();
  }

  private static void exportStatus(ShardStatus status, MetricFamilies families) {
    String shard = status.group();
    families.gauge("log_index", "Last applied log index", status.index(), SHARD, shard);
    families.gauge(
        "leader", "1 when this node is the shard's leader", oneIf(status.leader()), SHARD, shard);
    families.gauge(
        "ready", "1 when this replica accepts requests", oneIf(status.ready()), SHARD, shard);
    families.gauge(
        "queue_commands", "Commands queued on this node", status.queuedCommands(), SHARD, shard);
    families.gauge(
        "queue_bytes", "Encoded size of queued commands", status.queuedBytes(), SHARD, shard);
    families.gauge(
        "entries_in_flight",
        "Log entries submitted but not yet applied",
        status.entriesInFlight(),
        SHARD,
        shard);
    families.gauge(
        "snapshot_index",
        "The log index of the newest durable snapshot",
        status.snapshotIndex(),
        SHARD,
        shard);
    families.counter(
        "commands_overload",
        "Commands rejected because the queue was full",
        status.commandsRejected(),
        SHARD,
        shard);
    families.counter(
        "wall_clock_jumps",
        "Wall clock jumps detected by the shard's leader",
        status.wallClockJumps(),
        SHARD,
        shard);
  }

  private record State(
      int remembered,
      int firm,
      int capacity,
      int orders,
      long fenced,
      ShardView.ArchiveTotals archived) {
    static State of(
        ShardView view, EventMetrics.Scrape gathering, WaitingRoomMetrics.Scrape scrape) {
      scrape.addShard(view);
      long fencedCount = 0;
      for (EventView event : view.residentEvents()) {
        gathering.addEvent(event);
        fencedCount += event.fenced() ? 1 : 0;
      }
      return new State(
          view.requestCount(),
          view.pinnedRequestCount(),
          view.requestCapacity(),
          view.orderCount(),
          fencedCount,
          view.archiveTotals());
    }
  }

  private static void exportState(
      Shard shard,
      EventMetrics.Scrape gathering,
      WaitingRoomMetrics.Scrape scrape,
      MetricFamilies families) {
    State state = readState(shard, gathering, scrape);
    if (state == null) {
      return;
    }
    families.gauge(
        "requests_remembered",
        "Entries in the idempotency cache",
        state.remembered(),
        SHARD,
        shard.name());
    families.gauge(
        "requests_firm",
        "Idempotency cache entries that cannot be evicted early; writes are rejected at capacity",
        state.firm(),
        SHARD,
        shard.name());
    families.gauge(
        "requests_capacity",
        "Capacity of the idempotency cache",
        state.capacity(),
        SHARD,
        shard.name());
    families.gauge(
        "orders",
        "Orders in memory, including ended ones; new orders are rejected at one million",
        state.orders(),
        SHARD,
        shard.name());
    families.gauge(
        "events_fenced",
        "Events whose sales stopped after an invariant violation; must be 0",
        state.fenced(),
        SHARD,
        shard.name());
    exportArchives(shard, state.archived(), families);
  }

  private static void exportArchives(
      Shard shard, ShardView.ArchiveTotals totals, MetricFamilies families) {
    String[] labels = {SHARD, shard.name()};
    families.gauge("archived_events", "Events in archive files", totals.events(), labels);
    families.gauge("archived_orders", "Orders in archive files", totals.orders(), labels);
    families.gauge(
        "archives_damaged",
        "Archive files that are missing or damaged here, and that no other node has supplied",
        shard.damagedArchives(),
        labels);
  }

  private static @Nullable State readState(
      Shard shard, EventMetrics.Scrape gathering, WaitingRoomMetrics.Scrape scrape) {
    try {
      return shard.read(view -> State.of(view, gathering, scrape));
    } catch (ShardUnavailableException e) {
      // The node is stopping: there is nothing to look at any more.
      return null;
    }
  }

  private void exportReplication(
      ShardReplicationStatus shardReplicationStatus, MetricFamilies families) {
    String shard = shardReplicationStatus.shard();
    families.gauge(
        "leader_known",
        "1 when this node knows the shard's leader",
        oneIf(shardReplicationStatus.leaderKnown()),
        SHARD,
        shard);
    families.counter(
        "leader_changes",
        "Leader changes observed by this node",
        shardReplicationStatus.leaderChanges(),
        SHARD,
        shard);
    if (shardReplicationStatus.snapshotWallMillis().isPresent()) {
      long millis = time.millis() - shardReplicationStatus.snapshotWallMillis().getAsLong();
      families.gauge(
          "snapshot_age_seconds",
          "Age of the newest durable snapshot",
          Math.max(0, millis) / 1000.0,
          SHARD,
          shard);
    }
    Leadership leadership = shardReplicationStatus.leadership();
    if (leadership != null) {
      families.gauge(
          "voters",
          "Voting replicas, as reported by the leader",
          leadership.voters(),
          SHARD,
          shard);
      families.gauge(
          "voters_reachable",
          "Voters that responded to the leader within two seconds, including the leader",
          leadership.votersReachable(),
          SHARD,
          shard);
      for (Lag lag : leadership.lags()) {
        families.gauge(
            "replica_lag_entries",
            "Replication lag of a follower, in log entries",
            lag.entries(),
            SHARD,
            shard,
            "node",
            lag.node());
      }
    }
  }

  private static void exportQuorum(QuorumStatus quorumStatus, MetricFamilies families) {
    families.gauge(
        "vote_awaited",
        "1 while this node awaits promotion to voter",
        oneIf(quorumStatus.voteAwaited() != null),
        SHARD,
        quorumStatus.shard());
    if (quorumStatus.hasLeader()) {
      families.gauge(
          "losses_left",
          "Further voter failures that the shard can tolerate, as observed by this node",
          quorumStatus.tolerableFailures(),
          SHARD,
          quorumStatus.shard());
    }
  }

  private static void exportFaultTolerance(FaultTolerance tolerance, MetricFamilies families) {
    families.gauge(
        "fault_tolerance",
        "The largest failure that every log survives: 0 none, 1 any node, 2 any zone, 3 any region",
        tolerance.current().level());
    families.gauge(
        "fault_tolerance_attainable",
        "Fault tolerance with the best choice of voters among the reachable nodes",
        tolerance.attainable().level());
  }

  private static void exportRaft(RaftMetric metric, MetricFamilies families) {
    String name = "raft_" + metric.name();
    String help = metric.meaning() + " (Raft library)";
    switch (metric) {
      case RaftMetric.Level level ->
          families.gauge(name, help, level.value(), SHARD, level.shard());
      case RaftMetric.Tally tally ->
          families.counter(name, help, tally.count(), SHARD, tally.shard());
      case RaftMetric.Timing timing ->
          families.summary(
              name,
              help,
              timing.count(),
              timing.medianSeconds(),
              timing.p99Seconds(),
              SHARD,
              timing.shard());
    }
  }

  private static void exportClocks(ClusterParticipant cluster, MetricFamilies families) {
    cluster
        .clockOffsets()
        .forEach((name, millis) ->
            families.gauge(
                "clock_offset_millis",
                "Offset of a peer's wall clock beyond measurement error; positive if ahead",
                millis,
                "node",
                name));
    families.gauge(
        "clock_trusted",
        "1 when this node's wall clock agrees with a majority's",
        oneIf(cluster.isClockTrusted()));
  }

  private void exportFileMetrics(MetricFamilies families) {
    families.gauge(
        "data_free_bytes",
        "Space available to this process on the file system of the data directory",
        data.toFile().getUsableSpace());
    families.gauge(
        "data_size_bytes",
        "Size of the file system of the data directory",
        data.toFile().getTotalSpace());
    families.gauge(
        "backup_timestamp_seconds",
        "Time of the last completed backup reported to this node; 0 if none",
        node.backupWallMillis() / 1000.0);
    node.firstCertificateExpiry()
        .ifPresent(expiry ->
            families.gauge(
                "certificate_expiry_timestamp_seconds",
                "Earliest expiry of the peer certificates in use, including CA certificates",
                expiry.toEpochMilli() / 1000.0));
  }

  private static long oneIf(boolean yes) {
    return yes ? 1 : 0;
  }
}
