package io.seatkeeper.replication.node;

import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.cell.CellRegistry;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.cluster.ProgressWatchdog;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.cluster.SupersededClusterCheck;
import io.seatkeeper.replication.coordination.PlacementController;
import io.seatkeeper.replication.election.EarlyElection;
import io.seatkeeper.replication.election.ElectionEligibility;
import io.seatkeeper.replication.personaldata.PersonalDataLog;
import io.seatkeeper.replication.raft.PeerTls;
import io.seatkeeper.replication.raft.RaftNode;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.Stop;
import io.seatkeeper.replication.storage.StopReason;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops a node's components, in the order that they depend on. */
final class NodeLifecycle {
  private static final Logger LOGGER = LoggerFactory.getLogger(Node.class);

  private final NodeConfig config;
  private final @Nullable CellRegistry cells;
  private final NodeHealth health;
  private final DataDirectory directory;
  private final NodeLogs logs;
  private final RaftNode raft;
  private final @Nullable PeerTls tls;
  private final @Nullable ClusterParticipant participant;
  private final ShardLoader loader;
  private final ElectionEligibility electionEligibility;
  private final @Nullable EarlyElection election;
  private final ProgressWatchdog progress;
  private final @Nullable PlacementController placement;
  private final PersonalDataLog personalData;
  private final DurableMarkerTask marker;
  private final AtomicBoolean closed = new AtomicBoolean();
  private boolean markerStarted;
  private boolean orderly;

  NodeLifecycle(
      NodeConfig config,
      NodeHealth health,
      DataDirectory directory,
      NodeLogs logs,
      RaftNode raft,
      @Nullable PeerTls tls,
      @Nullable ClusterParticipant participant,
      ShardLoader loader,
      ElectionEligibility electionEligibility,
      @Nullable EarlyElection election,
      ProgressWatchdog progress,
      @Nullable PlacementController placement,
      PersonalDataLog personalData,
      DurableMarkerTask marker,
      @Nullable CellRegistry cells) {
    this.cells = cells;
    this.config = config;
    this.health = health;
    this.directory = directory;
    this.logs = logs;
    this.raft = raft;
    this.tls = tls;
    this.participant = participant;
    this.loader = loader;
    this.electionEligibility = electionEligibility;
    this.election = election;
    this.progress = progress;
    this.placement = placement;
    this.personalData = personalData;
    this.marker = marker;
  }

  void start(SupersededClusterCheck clusterCheck) throws IOException {
    logs.onEveryReplica(Replica::start);
    raft.start();
    progress.start();
    if (participant == null) {
      startupGate().awaitLeadership();
    } else {
      startAsMember(participant, clusterCheck);
    }
    if (!markerStarted) {
      startMarker();
    }
    Optional.ofNullable(cells).ifPresent(CellRegistry::start);
    health.setStopRecorder(directory.stopFile()::write);
    health.markOpen();
    personalData.start();
    loader.start();
    Optional.ofNullable(participant).ifPresent(ClusterParticipant::markOpen);
    Optional.ofNullable(placement).ifPresent(PlacementController::start);
    LOGGER.info(
        "Node {} is open at log index {}",
        directory.identity().node(),
        logs.catalogue().appliedState().index());
  }

  private StartupGate startupGate() {
    return new StartupGate(logs, loader, health, config.time());
  }

  private void startMarker() {
    marker.start();
    markerStarted = true;
  }

  private void startAsMember(ClusterParticipant cluster, SupersededClusterCheck clusterCheck)
      throws IOException {
    if (directory.identity().isFounder() && !directory.hasStartedLogs()) {
      // Until its logs have their first entries, it begins anew at its next start. Nobody is taken
      // in before.
      startupGate().awaitLeadership();
    }
    // From here on it may be asked to vote, and must remember that it was.
    startMarker();
    electionEligibility.start();
    Optional.ofNullable(election)
        .ifPresent(it -> logs.onEveryReplica(log -> it.watch(log.member())));
    cluster.start();
    Duration timeout =
        Duration.ofMillis(Objects.requireNonNull(config.cluster()).electionTimeoutMillis());
    startupGate().awaitMembership(cluster, clusterCheck, timeout);
  }

  /** Shuts down gracefully. Does nothing the second time. */
  void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    loader.close();
    if (participant != null && !health.isBroken()) {
      participant.handOverAll();
    }
    health.markClosing();
    personalData.close();
    logs.all().forEach(Replica::drain);
    try {
      if (!health.isBroken()) {
        logs.all().forEach(Replica::writeSnapshot);
      }
      if (markerStarted && !health.isBroken()) {
        marker.renew();
      }
      orderly = !health.isBroken();
      releaseResources();
    } catch (IOException e) {
      health.failNode(
          StopReason.DISK,
          "The data directory "
              + config.dataDirectory()
              + " could not be closed cleanly: "
              + NodeHealth.rootMessage(e)
              + ". Everything acknowledged is in the log; check the disk, then restart.",
          e);
    }
  }

  /** Stops the components and closes all files, also after a failed start. */
  void releaseResources() throws IOException {
    closed.set(true);
    Optional.ofNullable(cells).ifPresent(CellRegistry::close);
    Optional.ofNullable(placement).ifPresent(PlacementController::close);
    if (participant != null) {
      participant.close();
    }
    personalData.close();
    progress.close();
    electionEligibility.close();
    Optional.ofNullable(election).ifPresent(EarlyElection::close);
    logs.all().forEach(Replica::stop);
    if (markerStarted) {
      marker.close();
    }
    try {
      raft.close();
    } finally {
      logs.all().forEach(Replica::closeFiles);
      if (tls != null) {
        tls.close();
      }
      if (orderly && !health.isBroken()) {
        directory.stopFile().write(new Stop(StopReason.ORDERLY, ""));
      }
      directory.close();
    }
  }
}
