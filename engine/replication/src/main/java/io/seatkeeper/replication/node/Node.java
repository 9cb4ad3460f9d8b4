package io.seatkeeper.replication.node;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.FatalHandler;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.ReplicaStatus;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.cell.CellRegistry;
import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.cluster.DiskRollbackDetector;
import io.seatkeeper.replication.cluster.MembershipStep;
import io.seatkeeper.replication.cluster.ProgressWatchdog;
import io.seatkeeper.replication.cluster.RaftGroupMember;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.cluster.ReplicationStatusReader;
import io.seatkeeper.replication.cluster.RestoredDiskHandler;
import io.seatkeeper.replication.cluster.SupersededClusterCheck;
import io.seatkeeper.replication.coordination.PeerWorkerPool;
import io.seatkeeper.replication.coordination.PlacementController;
import io.seatkeeper.replication.coordination.ShardExpansion;
import io.seatkeeper.replication.coordination.WorkerPool;
import io.seatkeeper.replication.election.EarlyElection;
import io.seatkeeper.replication.election.ElectionEligibility;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.personaldata.PersonalDataBootstrap;
import io.seatkeeper.replication.personaldata.PersonalDataLog;
import io.seatkeeper.replication.personaldata.PersonalDataSizing;
import io.seatkeeper.replication.raft.MemberNetwork;
import io.seatkeeper.replication.raft.PeerTls;
import io.seatkeeper.replication.raft.RaftMetric;
import io.seatkeeper.replication.raft.RaftNode;
import io.seatkeeper.replication.snapshot.SnapshotPacing;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import io.seatkeeper.replication.state.ShardReplicationStatus;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.Stop;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.replication.time.Scheduler;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.ClientId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One process's part in the replicated log, stored in one data directory. */
public final class Node implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(Node.class);

  private final NodeConfig config;
  private final NodeHealth health;
  private final DataDirectory directory;
  private final NodeLogs logs;
  private final RaftNode raft;
  private final @Nullable PeerTls tls;
  private final @Nullable ClusterParticipant participant;
  private final ReplicationStatusReader statusReader;
  private final @Nullable PlacementController placement;
  private final @Nullable CellRegistry cells;
  private final WorkerPool workers;
  private final @Nullable Stop lastStop;
  private final PersonalDataLog personalData;
  private final NodeLifecycle lifecycle;
  private final AtomicReference<SnapshotPacing> snapshotPacing =
      new AtomicReference<>(SnapshotPacing.NONE);

  private Node(
      NodeConfig config,
      NodeHealth health,
      DataDirectory directory,
      ReplicatedState.Factory states,
      MembershipStep.Listener steps,
      @Nullable Stop lastStop,
      CommandTrace.Source traces)
      throws IOException {
    this.config = config;
    this.health = health;
    this.directory = directory;
    this.lastStop = lastStop;
    ClusterConfig cluster = config.cluster();
    NodeIdentity identity = directory.identity();
    ClientId clientId = ClientId.randomId();
    this.tls = PeerTls.open(cluster);
    PeerChannels peers =
        cluster == null ? null : new PeerChannels(tls == null ? null : tls.clientContext());
    PeerTls.warnIfPlainText(cluster);
    this.logs =
        new NodeLogs(
            directory,
            files -> {
              ReplicatedState.Factory state = NodeLogs.stateFactoryOf(files.group(), states);
              Replica replica =
                  new Replica(files, identity, config, state, clientId, peers, traces, health);
              replica.setSnapshotPacing(snapshotPacing::get);
              return replica;
            });
    Supplier<List<Replica>> replicas = logs::all;
    health.onFailure(this::abortRequests);
    PeerService service = new PeerService();
    DiskRollbackDetector ages = DiskRollbackDetector.of(directory, replicas, health, config.time());
    this.raft =
        RaftNode.create(
            directory,
            peers == null || cluster == null
                ? null
                : new MemberNetwork(cluster, peers, service, tls),
            clientId,
            log -> logs.find(log).map(Replica::stateMachine).orElse(null),
            health,
            ages,
            RestoredDiskHandler.markerRenewalStep(directory));
    logs.onEveryReplica(replica -> replica.attachToLog(new RaftGroupMember(raft, replica.group())));
    this.participant =
        cluster == null || peers == null
            ? null
            : new ClusterParticipant(
                identity,
                config,
                raft,
                replicas,
                peers,
                service,
                ages,
                steps,
                logs.router()::cells);
    ShardExpansion expansion = null;
    if (participant == null || peers == null) {
      this.placement = null;
      this.cells = null;
      this.workers = WorkerPool.NONE;
    } else {
      ClusterAdminClient admin = participant.adminClient();
      this.placement = new PlacementController(admin, shard(), service, config.scheduler());
      this.cells =
          new CellRegistry(
              identity, config, logs.catalogue(), logs.router(), admin, peers, service);
      this.workers = new PeerWorkerPool(admin, replicas, peers, service, config.time());
      expansion = new ShardExpansion(identity, logs.catalogue(), admin, service, config.time());
    }
    ShardLoader loader =
        new ShardLoader(identity, logs, raft, expansion, health, config.scheduler());
    new NodeRpcHandler(directory, health, config.time()).registerWith(service);
    this.statusReader =
        new ReplicationStatusReader(replicas, participant == null ? id -> id : participant::nameOf);
    ElectionEligibility electionEligibility =
        new ElectionEligibility(logs::members, config.scheduler());
    EarlyElection election =
        cluster == null || peers == null
            ? null
            : new EarlyElection(peers, service, cluster.electionTimeoutMillis());
    BooleanSupplier member = participant == null ? () -> true : participant::isMember;
    ProgressWatchdog progress =
        new ProgressWatchdog(replicas, member, config.stallTimeouts(), health);
    this.personalData =
        new PersonalDataLog(
            logs.replicaNamed(NodeIdentity.PEOPLE),
            new PersonalDataBootstrap(identity, raft, logs.catalogue()),
            PersonalDataSizing.of(
                logs.catalogue().shard(), participant == null ? null : participant.adminClient()),
            config.erasureMillis(),
            config.batching().batchBytes(),
            config.scheduler(),
            health);
    List<DurableMarkerTask.Marker> markers =
        List.of(logs::advanceDurableMarkers, ages::savePeerAges);
    DurableMarkerTask marker =
        new DurableMarkerTask(markers, config.maintenance(), config.scheduler(), health);
    this.lifecycle =
        new NodeLifecycle(
            config,
            health,
            directory,
            logs,
            raft,
            tls,
            participant,
            loader,
            electionEligibility,
            election,
            progress,
            placement,
            personalData,
            marker,
            cells);
  }

  /**
   * Opens the directory, loads the newest snapshots, replays the logs, and returns once every shard
   * that has a leader takes requests. A node without a cluster creates the directory when it is
   * empty; a cluster's node must have been founded or joined before, and waits for a majority.
   *
   * @param fatalHandler called when the node breaks later on
   * @throws NodeStartException when the directory cannot be opened as it is; what was opened is
   *     closed again
   */
  public static Node open(NodeConfig config, FatalHandler fatalHandler) {
    return open(config, fatalHandler, CommandTrace.Source.NONE);
  }

  /**
   * Opens a node that continues the traces of forwarded commands.
   *
   * @throws NodeStartException when the directory cannot be opened as it is
   */
  public static Node open(
      NodeConfig config, FatalHandler fatalHandler, CommandTrace.Source traces) {
    return open(
        config, fatalHandler, SeatEngineStateMachine.FACTORY, MembershipStep.Listener.NONE, traces);
  }

  public static Node open(
      NodeConfig config, FatalHandler fatalHandler, ReplicatedState.Factory states) {
    return open(
        config, fatalHandler, states, MembershipStep.Listener.NONE, CommandTrace.Source.NONE);
  }

  public static Node open(
      NodeConfig config,
      FatalHandler fatalHandler,
      ReplicatedState.Factory states,
      MembershipStep.Listener steps) {
    return open(config, fatalHandler, states, steps, CommandTrace.Source.NONE);
  }

  private static Node open(
      NodeConfig config,
      FatalHandler fatalHandler,
      ReplicatedState.Factory states,
      MembershipStep.Listener steps,
      CommandTrace.Source traces) {
    NodeHealth health = new NodeHealth(fatalHandler);
    DataDirectory directory;
    try {
      directory =
          config.cluster() == null
              ? DataDirectory.open(config.dataDirectory())
              : DataDirectory.openMember(config.dataDirectory());
    } catch (StorageException e) {
      throw StartFailure.of(config, e);
    }
    Node node = null;
    Stop lastStop = null;
    try {
      directory = RestoredDiskHandler.resetIfCopied(config, directory);
      lastStop = PreviousShutdown.readAndRecover(config, directory, states);
      try (SupersededClusterCheck clusterCheck =
          SupersededClusterCheck.start(config, directory.identity())) {
        node = new Node(config, health, directory, states, steps, lastStop, traces);
        node.lifecycle.start(clusterCheck);
      }
      return node;
    } catch (IOException | RuntimeException e) {
      cleanUpFailedStart(node, directory, health, lastStop);
      throw StartFailure.of(config, e);
    }
  }

  private static void cleanUpFailedStart(
      @Nullable Node node, DataDirectory directory, NodeHealth health, @Nullable Stop lastStop) {
    health.markClosing();
    try {
      Stop stop = health.fatalStop().orElse(lastStop);
      if (stop != null) {
        directory.stopFile().write(stop);
      }
      if (node == null) {
        directory.close();
      } else {
        node.lifecycle.releaseResources();
      }
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Could not clean up after a failed start", e);
    }
  }

  /** The shard of a node that has one; the catalogue's of one that has several. */
  public Shard shard() {
    return logs.catalogue().shard();
  }

  public Shard shard(String name) {
    return replica(name).shard();
  }

  /** Replaces what paces the snapshots of all logs, including those that are added later. */
  public void setSnapshotPacing(SnapshotPacing pacing) {
    snapshotPacing.set(pacing);
  }

  public PersonalDataLog personalData() {
    return personalData;
  }

  /** Every sales log of the node, the catalogue's first. */
  public List<Shard> shards() {
    return router().shards();
  }

  /** Runs the node's periodic tasks, and has its time source. */
  public Scheduler scheduler() {
    return config.scheduler();
  }

  public NodeIdentity identity() {
    return directory.identity();
  }

  /** The node's part in its cluster; empty for a standalone node. */
  public Optional<ClusterParticipant> cluster() {
    return Optional.ofNullable(participant);
  }

  /** Places the cluster's voters and leaders; empty for a standalone node. */
  public Optional<PlacementController> placement() {
    return Optional.ofNullable(placement);
  }

  /** Empty for a standalone node. */
  public Optional<CellRegistry> cells() {
    return Optional.ofNullable(cells);
  }

  /** The nodes that share background work with this one. */
  public WorkerPool workers() {
    return workers;
  }

  /** The expiry of the node's certificate; empty without TLS. */
  public Optional<Instant> certificateNotAfter() {
    return Optional.ofNullable(tls).map(PeerTls::notAfter);
  }

  /** The fatal failure; empty while the node is healthy. */
  public Optional<Stop> fatalStop() {
    return health.fatalStop();
  }

  /** The reason why the previous process on this directory ended; empty if unknown or none. */
  public Optional<Stop> lastStop() {
    return Optional.ofNullable(lastStop);
  }

  /** The earliest expiry among the certificates in use, including the CAs'. */
  public Optional<Instant> firstCertificateExpiry() {
    return Optional.ofNullable(tls).map(PeerTls::firstExpiry);
  }

  public List<ShardReplicationStatus> replicationStatuses() {
    return statusReader.readAll();
  }

  public List<QuorumStatus> quorumStatuses() {
    return participant == null ? logs.standaloneQuorums() : participant.quorumStatuses();
  }

  public List<RaftMetric> raftMetrics() {
    return logs.metricsReader().read();
  }

  /** The time of the last backup reported to this node, by its clock; 0 for never. */
  public long backupWallMillis() {
    return directory.lastBackupFile().finishedWallMillis();
  }

  public boolean isBackingUp() {
    return directory.lastBackupFile().isRunning(config.time().millis());
  }

  public void recordBackup() throws IOException {
    directory.lastBackupFile().recordFinished(config.time().millis());
  }

  /** For tests that inject faults. */
  public RaftGroupMember member(String group) {
    return replica(group).member();
  }

  /** The replicas of all logs, the catalogue's first. */
  public List<Replica> logs() {
    return logs.all();
  }

  public Replica replica(String group) {
    return logs.replicaNamed(group);
  }

  /** The status of each open log. */
  public List<ReplicaStatus> replicaStatuses() {
    return logs.statuses();
  }

  public ShardRouter router() {
    return logs.router();
  }

  /**
   * Hands its leaderships over, takes no more requests, answers those in flight, writes snapshots
   * and markers, and closes the logs. Does nothing the second time.
   */
  @Override
  public void close() {
    lifecycle.close();
  }

  /** Fails all waiting requests so that they are retried elsewhere, and lets another node lead. */
  private void abortRequests() {
    logs.all().forEach(replica -> replica.batcher().abortRequests());
    if (participant != null) {
      raft.closeInBackground();
    }
  }
}
