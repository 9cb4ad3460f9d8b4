package io.seatkeeper.server.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.LogVotes;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardStanding;
import io.seatkeeper.replication.ShardStanding.Lag;
import io.seatkeeper.replication.ShardStanding.Leadership;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.cluster.ClusterLink;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.raft.RaftMeter;
import io.seatkeeper.replication.time.TimeSource;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What is looked up of a node and its shards when somebody asks for the meters. Each shard's lock
 * is taken once, for as long as a look at each of its events takes.
 */
final class NodeMeters implements MultiCollector {
  private static final String SHARD = "shard";

  private final TimeSource time;
  private final Node node;
  private final Path data;
  private final EventMeters events;
  private final RoomMeters rooms;

  /**
   * @param data the data directory
   * @param events what is counted of events
   */
  NodeMeters(Node node, Path data, EventMeters events, TimeSource time) {
    this.time = time;
    this.rooms = new RoomMeters(time::nanos);
    this.node = node;
    this.data = data;
    this.events = events;
  }

  /** The build, as the meters of every node say it, also of one that shows no others. */
  static void showBuild(Families families) {
    String version = NodeMeters.class.getPackage().getImplementationVersion();
    families.info(
        "build",
        "The running build, and the newest behaviour it knows",
        "version",
        Objects.requireNonNullElse(version, "unpackaged"),
        "behaviour",
        Integer.toString(SeatEngine.NEWEST_BEHAVIOUR));
  }

  @Override
  public MetricSnapshots collect() {
    Families families = new Families();
    showBuild(families);
    EventMeters.Gathering gathering = new EventMeters.Gathering();
    RoomMeters.Gathering waiting = new RoomMeters.Gathering();
    for (Shard shard : node.shards()) {
      showStatus(shard.status(), families);
      showState(shard, gathering, waiting, families);
    }
    events.show(gathering, families);
    rooms.show(waiting, families);
    node.standings().forEach(standing -> showStanding(standing, families));
    node.votes().forEach(votes -> showVotes(votes, families));
    node.raftMeters().forEach(meter -> showRaft(meter, families));
    node.cluster().ifPresent(cluster -> showClocks(cluster, families));
    showFiles(families);
    return families.snapshots();
  }

  private static void showStatus(ShardStatus status, Families families) {
    String shard = status.group();
    families.gauge("log_index", "The log index applied last", status.index(), SHARD, shard);
    families.gauge(
        "leader", "1 when this node orders the shard's log", one(status.leader()), SHARD, shard);
    families.gauge(
        "ready", "1 when the shard takes requests here", one(status.ready()), SHARD, shard);
    families.gauge(
        "queue_commands", "Commands that wait here", status.queuedCommands(), SHARD, shard);
    families.gauge("queue_bytes", "Their encoded bytes", status.queuedBytes(), SHARD, shard);
    families.gauge(
        "entries_in_flight",
        "Log entries handed to the log and not applied yet",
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
        "Commands refused because too many were waiting",
        status.commandsRefused(),
        SHARD,
        shard);
    families.counter(
        "wall_clock_jumps",
        "Jumps of the machine's wall clock that this shard's leader noted",
        status.wallClockJumps(),
        SHARD,
        shard);
  }

  /** What one look at a shard's state shows. */
  private record State(int remembered, int firm, int capacity, int orders, long fenced) {
    static State of(ShardView view, EventMeters.Gathering gathering, RoomMeters.Gathering waiting) {
      waiting.see(view);
      long fenced = 0;
      for (EventView event : view.events()) {
        gathering.see(event);
        fenced += event.fenced() ? 1 : 0;
      }
      return new State(
          view.requestCount(),
          view.firmRequestCount(),
          view.requestCapacity(),
          view.orderCount(),
          fenced);
    }
  }

  private static void showState(
      Shard shard,
      EventMeters.Gathering gathering,
      RoomMeters.Gathering waiting,
      Families families) {
    State state = read(shard, gathering, waiting);
    if (state == null) {
      return;
    }
    families.gauge(
        "requests_remembered",
        "Outcomes remembered to answer retries",
        state.remembered(),
        SHARD,
        shard.name());
    families.gauge(
        "requests_firm",
        "Those of them that are never forgotten early; at the capacity, changes are refused",
        state.firm(),
        SHARD,
        shard.name());
    families.gauge(
        "requests_capacity",
        "Outcomes that can be remembered",
        state.capacity(),
        SHARD,
        shard.name());
    families.gauge(
        "orders",
        "Orders kept, ended ones too, until their events are deleted; at a million none is opened",
        state.orders(),
        SHARD,
        shard.name());
    families.gauge(
        "events_fenced",
        "Events that stopped selling because an invariant broke; anything but 0 is an alarm",
        state.fenced(),
        SHARD,
        shard.name());
  }

  private static @Nullable State read(
      Shard shard, EventMeters.Gathering gathering, RoomMeters.Gathering waiting) {
    try {
      return shard.read(view -> State.of(view, gathering, waiting));
    } catch (ShardUnavailableException e) {
      // The node is stopping: there is nothing to look at any more.
      return null;
    }
  }

  private void showStanding(ShardStanding standing, Families families) {
    String shard = standing.shard();
    families.gauge(
        "leader_known",
        "1 when this node knows who leads the shard",
        one(standing.leaderKnown()),
        SHARD,
        shard);
    families.counter(
        "leader_changes",
        "How often somebody came to lead, as this node heard",
        standing.leaderChanges(),
        SHARD,
        shard);
    if (standing.snapshotWallMillis().isPresent()) {
      long millis = time.millis() - standing.snapshotWallMillis().getAsLong();
      families.gauge(
          "snapshot_age_seconds",
          "Age of the newest durable snapshot",
          Math.max(0, millis) / 1000.0,
          SHARD,
          shard);
    }
    Leadership leadership = standing.leadership();
    if (leadership != null) {
      families.gauge(
          "voters",
          "Replicas with a vote, as the leader has them",
          leadership.voters(),
          SHARD,
          shard);
      families.gauge(
          "voters_reachable",
          "Voters that answered the leader within two seconds, itself counted",
          leadership.votersReachable(),
          SHARD,
          shard);
      for (Lag lag : leadership.lags()) {
        families.gauge(
            "replica_lag_entries",
            "Log entries that another replica is behind its leader",
            lag.entries(),
            SHARD,
            shard,
            "node",
            lag.node());
      }
    }
  }

  private static void showVotes(LogVotes votes, Families families) {
    families.gauge(
        "vote_awaited",
        "1 while this node follows without the vote that it should have",
        one(votes.voteAwaited() != null),
        SHARD,
        votes.shard());
    if (votes.led()) {
      families.gauge(
          "losses_left",
          "How many more voters can be lost before nobody can sell, as this node hears them",
          votes.lossesLeft(),
          SHARD,
          votes.shard());
    }
  }

  private static void showRaft(RaftMeter meter, Families families) {
    String name = "raft_" + meter.name();
    String help = meter.meaning() + " (Raft library)";
    switch (meter) {
      case RaftMeter.Level level -> families.gauge(name, help, level.value(), SHARD, level.shard());
      case RaftMeter.Tally tally ->
          families.counter(name, help, tally.count(), SHARD, tally.shard());
      case RaftMeter.Timing timing ->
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

  private static void showClocks(ClusterLink cluster, Families families) {
    cluster
        .clockOffsets()
        .forEach(
            (name, millis) ->
                families.gauge(
                    "clock_offset_millis",
                    "How far another node's wall clock is ahead of this one's, as far as is sure",
                    millis,
                    "node",
                    name));
    families.gauge(
        "clock_trusted",
        "1 when this node's wall clock agrees with a majority's",
        one(cluster.isClockTrusted()));
  }

  private void showFiles(Families families) {
    families.gauge(
        "data_free_bytes",
        "Room left for this process on the file system of the data directory",
        data.toFile().getUsableSpace());
    families.gauge(
        "data_size_bytes",
        "Size of the file system of the data directory",
        data.toFile().getTotalSpace());
    families.gauge(
        "backup_timestamp_seconds",
        "When a backup was finished last that this node was told of; 0 for never",
        node.backupWallMillis() / 1000.0);
    node.firstCertificateExpiry()
        .ifPresent(
            expiry ->
                families.gauge(
                    "certificate_expiry_timestamp_seconds",
                    "When the first certificate in use between nodes expires, authorities included",
                    expiry.toEpochMilli() / 1000.0));
  }

  private static long one(boolean yes) {
    return yes ? 1 : 0;
  }
}
