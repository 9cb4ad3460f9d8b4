package io.seatkeeper.replication.cluster;

import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.cluster.PeerMonitor.Neighbour;
import io.seatkeeper.replication.entry.VoterClocks;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.placement.FaultTolerance;
import io.seatkeeper.replication.placement.Topology;
import io.seatkeeper.replication.raft.RaftMemberRpcClient;
import io.seatkeeper.replication.raft.RaftNode;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.thread.ProcessLoad;
import io.seatkeeper.replication.time.PeerLivenessWindow;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's role in its cluster: responds to its peers and tracks their status. */
public final class ClusterParticipant implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ClusterParticipant.class);
  private static final long CLOCK_AGREES_MILLIS = 1_000;

  private final NodeIdentity identity;
  private final Supplier<CellDirectory> cells;
  private final ClusterConfig cluster;
  private final TimeSource time;
  private final Supplier<List<Replica>> replicas;
  private final PeerChannels peers;
  private final PeerMonitor peerMonitor;
  private final MembershipController controller;
  private final NodeRemoval removal;
  private final HungDiskDetector disk;
  private final RaftMemberRpcClient calls;
  private final MembershipTask admission;
  private final DiskRollbackDetector rollbackDetector;
  private final Map<String, String> callers = new ConcurrentHashMap<>();
  private final ClusterAdminClient clusterAdminClient;
  private final QuorumTracker quorumTracker;
  private final ProcessLoad load;
  private volatile List<String> registeredAddresses = List.of();
  private volatile boolean draining;
  private volatile @Nullable Mover mover;
  private volatile @Nullable Long openedNanos;

  public ClusterParticipant(
      NodeIdentity identity,
      NodeConfig config,
      RaftNode raft,
      Supplier<List<Replica>> replicas,
      PeerChannels peers,
      PeerService service,
      DiskRollbackDetector rollbackDetector,
      MembershipStep.Listener steps,
      Supplier<CellDirectory> cells) {
    this.cells = cells;
    this.identity = identity;
    this.cluster = Objects.requireNonNull(config.cluster());
    this.time = config.time();
    this.load = new ProcessLoad(time::nanos);
    this.replicas = replicas;
    this.peers = peers;
    this.rollbackDetector = rollbackDetector;
    PeerStatusRequest self =
        new PeerStatusRequest(
            identity.cluster().toString(), identity.node().toString(), cluster.address());
    this.peerMonitor =
        new PeerMonitor(
            peers,
            self,
            this::peerAddresses,
            config.scheduler(),
            this::onPeerStatus,
            this::acceptPeer);
    this.quorumTracker =
        new QuorumTracker(identity, cluster, replicas, peerMonitor, rollbackDetector::nameOf);
    this.calls = raft.rpcClient();
    this.admission =
        new MembershipTask(
            identity, cluster, replicas, peers, peerMonitor, this::peerAddresses, time);
    Supplier<List<RaftGroupMember>> groups =
        () -> replicas.get().stream().map(Replica::member).toList();
    this.controller =
        new MembershipController(
            raft,
            cluster,
            groups,
            peerMonitor,
            rollbackDetector::nameOf,
            this::topology,
            config.scheduler(),
            steps);
    this.removal =
        new NodeRemoval(replicas.get().getFirst(), controller, peerMonitor, this::nameOf, peers);
    this.disk =
        new HungDiskDetector(groups, peerMonitor, config.stallTimeouts().hungDiskMillis(), time);
    this.clusterAdminClient =
        new ClusterAdminClient(
            identity.cluster().toString(),
            peers,
            service,
            peerMonitor,
            this::hello,
            this::members,
            time);
    service.register(PeerMethod.HELLO, this::handleStatusRequest);
    service.registerBlocking(PeerMethod.DRAIN, request -> handleDrain(new PeerReader(request)));
    service.registerBlocking(PeerMethod.MOVE, request -> handleMove(new PeerReader(request)));
    new LogRpcHandler(
            identity, replicas, controller, removal, new FeatureVersionSwitch(peers, this::hello))
        .registerWith(service);
  }

  public void start() {
    updateVoterClocks();
    peerMonitor.start();
    controller.start();
    disk.start();
  }

  public ClusterAdminClient adminClient() {
    return clusterAdminClient;
  }

  private Collection<PeerStatus.Peer> members() {
    return replicas.get().stream().flatMap(replica -> replica.member().peers().stream()).toList();
  }

  /** The number of members of the catalogue's log, including non-voters. */
  public int memberCount() {
    return replicas.get().getFirst().member().peers().size();
  }

  /** Hands over every log that this node leads; for a node that is about to stop. */
  public void handOverAll() {
    // Others that stop, too, are not to hand theirs to this node.
    openedNanos = null;
    controller.transferLeaderships();
  }

  public PeerStatus hello() {
    return hello(PeerStatus.Ages.UNKNOWN);
  }

  private PeerStatus hello(PeerStatus.Ages ages) {
    List<PeerStatus.Log> logs = new ArrayList<>();
    for (Replica replica : replicas.get()) {
      if (!replica.hasLog()) {
        continue;
      }
      try {
        RaftServer.Division division = replica.member().division();
        DivisionInfo info = division.getInfo();
        AppliedShard.IndexAndHash position = replica.appliedState().indexAndHash();
        logs.add(
            new PeerStatus.Log(
                replica.group(),
                replica.member().role(),
                info.getCurrentTerm(),
                position.index(),
                position.stateHash(),
                replica.shard().logMillis(),
                info.getLeaderId() == null ? "" : info.getLeaderId().toString(),
                replica.member().peers(),
                replica.appliedState().readState(StateMachineProgressView::featureVersion)));
      } catch (IOException e) {
        LOGGER.debug("{} is not open yet", replica.group(), e);
      }
    }
    return new PeerStatus(
        identity.node().toString(),
        identity.cluster().toString(),
        identity.incarnation(),
        identity.shards(),
        cluster.name(),
        cluster.region(),
        cluster.address(),
        cluster.votes(),
        draining,
        time.millis(),
        peerClocks(),
        logs,
        NodeBuildInfo.current(),
        disk.isTrusted(),
        ages,
        openMillis(),
        new PeerStatus.Profile(
            cluster.locality().zone(),
            load.permille(),
            replicas.get().stream().filter(Replica::isServed).count(),
            Runtime.getRuntime().maxMemory(),
            cluster.locality().cell(),
            cells.get()));
  }

  public void markOpen() {
    openedNanos = time.nanos();
  }

  private long openMillis() {
    Long startNanos = openedNanos;
    return startNanos == null ? 0 : 1 + (time.nanos() - startNanos) / 1_000_000;
  }

  private List<PeerStatus.Clock> peerClocks() {
    return peerMonitor.knownPeers().stream()
        .filter(Neighbour::isFresh)
        .map(other ->
            new PeerStatus.Clock(
                other.status().name(),
                other.clockOffsetMillis(),
                (other.roundTripMillis() + 1) / 2))
        .toList();
  }

  /**
   * The offset of each reachable node's wall clock from this one's, by name, in milliseconds and
   * less the measurement error. Positive if the other is ahead.
   */
  public Map<String, Long> clockOffsets() {
    Map<String, Long> offsets = new TreeMap<>();
    for (PeerStatus.Clock clock : peerClocks()) {
      long minOffset = Math.max(0, Math.abs(clock.offsetMillis()) - clock.errorMillis());
      offsets.put(clock.node(), clock.offsetMillis() < 0 ? -minOffset : minOffset);
    }
    return offsets;
  }

  /** The name of a node by its id; the id itself if the name is unknown. */
  public String nameOf(String node) {
    String ownId = identity.node().toString();
    String name = node.equals(ownId) ? cluster.name() : rollbackDetector.nameOf(node);
    return name.isEmpty() ? node : name;
  }

  public List<QuorumStatus> quorumStatuses() {
    return quorumTracker.statuses();
  }

  private Topology topology() {
    return TopologyReader.read(clusterAdminClient.reachableNodes());
  }

  /** The largest failure that the cluster survives, as this node sees it. */
  public FaultTolerance faultTolerance() {
    return FaultTolerance.of(topology(), cluster.voters());
  }

  /** Whether this node's wall clock agrees, within a second, with those of a majority. */
  public boolean isClockTrusted() {
    List<PeerStatus.Clock> clocks = peerClocks();
    long agreeing =
        clocks.stream()
            .filter(clock ->
                Math.abs(clock.offsetMillis()) <= CLOCK_AGREES_MILLIS + clock.errorMillis())
            .count();
    return 2 * (agreeing + 1) > replicas.get().getFirst().member().peers().size();
  }

  private CompletableFuture<byte[]> handleStatusRequest(byte[] question) {
    PeerStatusRequest caller = PeerStatusRequest.decode(question);
    if (caller != null
        && caller.cluster().equals(identity.cluster().toString())
        && members().stream().anyMatch(member -> member.id().equals(caller.node()))) {
      callers.put(caller.node(), caller.address());
    }
    return CompletableFuture.completedFuture(
        hello(rollbackDetector.agesReportedTo(caller == null ? "" : caller.node())).toBytes());
  }

  /**
   * All known addresses of other nodes, from any source, so that a node that has moved is found.
   */
  private Collection<String> peerAddresses() {
    Set<String> addresses = new LinkedHashSet<>(cluster.seeds());
    addresses.addAll(callers.values());
    addresses.addAll(registeredAddresses);
    replicas
        .get()
        .forEach(
            replica -> replica.member().peers().forEach(peer -> addresses.add(peer.address())));
    for (Neighbour neighbour : peerMonitor.knownPeers()) {
      addresses.add(neighbour.status().address());
      neighbour
          .status()
          .groups()
          .forEach(log -> log.peers().forEach(peer -> addresses.add(peer.address())));
    }
    addresses.remove(cluster.address());
    addresses.remove("nowhere:0");
    return addresses;
  }

  /** A seed in another cell is no peer, but knows where the peers are. */
  private boolean acceptPeer(PeerStatus status) {
    if (isSameCluster(status) || status.cells().self() == cells.get().self()) {
      return true;
    }
    status
        .cells()
        .find(identity.cluster())
        .ifPresent(cell -> registeredAddresses = cell.addresses());
    return false;
  }

  private void onPeerStatus(
      PeerStatus status, long askedNanos, PeerLivenessWindow sinceAsked, boolean again) {
    if (!isSameCluster(status)) {
      // Another cluster stands where one of this one's nodes stood: its log times say nothing here.
      return;
    }
    rollbackDetector.onPeerStatus(status);
    calls.updateAddress(RaftNode.peer(status.node(), status.address()), again);
    admission.requestMembership();
    updateVoterClocks();
    for (PeerStatus.Log log : status.groups()) {
      if (log.leads()) {
        for (Replica replica : replicas.get()) {
          if (replica.group().equals(log.group())) {
            replica
                .shard()
                .time()
                .onLeaderReport(log.logMillis(), log.appliedIndex(), askedNanos, sinceAsked);
          }
        }
      }
    }
  }

  private void updateVoterClocks() {
    replicas.get().forEach(replica -> replica.batcher().setVoterClocks(voterClocks(replica)));
  }

  private VoterClocks voterClocks(Replica replica) {
    List<VoterClocks.Reading> readings = new ArrayList<>();
    int unknownCount = 0;
    for (PeerStatus.Peer peer : replica.member().peers()) {
      if (peer.voter() && !peer.id().equals(identity.node().toString())) {
        Neighbour voter = peerMonitor.byId(peer.id());
        if (voter == null) {
          unknownCount++;
        } else {
          readings.add(voter.clock());
        }
      }
    }
    return new VoterClocks(readings, unknownCount);
  }

  private boolean isSameCluster(PeerStatus status) {
    return status.cluster().equals(identity.cluster().toString());
  }

  /** Whether every log has this node as a member, at its address. */
  public boolean isMember() {
    return admission.isMember();
  }

  public void requestMembership() {
    admission.requestMembership();
  }

  public String describeStartupWait() {
    return admission.describeStartupWait();
  }

  public boolean isDraining() {
    return draining;
  }

  private byte[] handleDrain(PeerReader request) {
    draining = request.bool();
    if (draining) {
      LOGGER.info("Draining: this node is transferring its leaderships and reports not ready");
      controller.transferLeaderships();
    } else {
      LOGGER.info("Draining has ended");
    }
    return new byte[0];
  }

  /** Executes an operator's command to move a placement group. */
  @FunctionalInterface
  public interface Mover {
    /**
     * Moves a group and returns once it is active there.
     *
     * @throws PeerRejectedException when that is not possible, saying why
     */
    void move(String group, String toShard) throws InterruptedException;
  }

  public void setMover(Mover carriesOut) {
    mover = carriesOut;
  }

  private byte[] handleMove(PeerReader request) throws InterruptedException {
    Mover carriesOut = mover;
    if (carriesOut == null) {
      throw new PeerRejectedException("The node is starting. Try again in a second.");
    }
    carriesOut.move(request.text(), request.text());
    return new byte[0];
  }

  @Override
  public void close() {
    disk.close();
    controller.close();
    peerMonitor.close();
    peers.close();
  }
}
