package io.seatkeeper.replication.cluster;

import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.backupfile.FullBackupWriter;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.peer.ShardPlacementsMessage;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.raft.EmptySeeds;
import io.seatkeeper.replication.raft.PeerTls;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.Stop;
import io.seatkeeper.replication.storage.StopReason;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Explicit operator actions: bootstraps clusters, joins nodes to them and transfers leaderships.
 * Talks to nodes as a peer would.
 */
public final class ClusterSetup implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ClusterSetup.class);
  private static final long REPORT_MILLIS = 3_000;
  private static final long GROUPS_MILLIS = 10_000;
  private static final long MOVE_MILLIS = 70_000;
  private static final long CELL_MOVE_MILLIS = 1_800_000;

  private final NodeConfig config;
  private final ClusterConfig cluster;
  private final @Nullable PeerTls tls;
  private final PeerChannels peers;
  private final OperatorCommandRouter router;

  /**
   * Prepares to set up the node with this configuration.
   *
   * @throws NodeStartException when its certificates are invalid
   */
  public ClusterSetup(NodeConfig config) {
    this.config = config;
    this.cluster = Objects.requireNonNull(config.cluster(), "a standalone node needs no setup");
    this.tls = PeerTls.open(cluster);
    this.peers = new PeerChannels(tls == null ? null : tls.clientContext());
    this.router =
        new OperatorCommandRouter(
            (node, method, request, deadlineMillis) ->
                peers.call(node.address(), method, request, deadlineMillis),
            config.time());
  }

  public String nodeName() {
    return cluster.name();
  }

  public Path dataDirectory() {
    return config.dataDirectory();
  }

  public boolean isInitialised() {
    return DataDirectory.isInitialised(config.dataDirectory());
  }

  /**
   * Initialises an empty data directory as the first node of a new cluster.
   *
   * @param shards how many shards keep its events, 1 to {@link NodeIdentity#MAX_SHARDS}
   * @throws StorageException when the directory is not empty or cannot be written
   */
  public NodeIdentity init(int shards) {
    NodeIdentity identity = NodeIdentity.founder(shards);
    DataDirectory.initialise(config.dataDirectory(), identity);
    return identity;
  }

  /**
   * Tells the other seeds that this node is empty, and asks them the same.
   *
   * @throws IOException when the peer port cannot be bound
   */
  public EmptySeeds openEmptySeedsCheck() throws IOException {
    return new EmptySeeds(cluster, peers, tls);
  }

  /**
   * Initialises an empty data directory as a new node of the cluster that the seeds belong to. A
   * new value of {@code node.cell} adds a cell.
   *
   * @throws PeerUnreachableException when no seed responds; nothing was written
   * @throws PeerRejectedException when the seeds belong to several clusters; nothing was written
   * @throws StorageException when the directory is not empty or cannot be written
   */
  public NodeIdentity join() {
    NodeDiscovery discovery = discover(cluster.locality().cell());
    NodeIdentity identity;
    try {
      identity =
          discovery.needsRegistration() ? registerCell() : identityAmong(discovery.requireNodes());
    } catch (PeerUnreachableException e) {
      // If any node responds, 'admin enter' must not found another cluster.
      throw discovery.hasResponses()
          ? new PeerRejectedException(String.valueOf(e.getMessage()))
          : e;
    }
    DataDirectory.initialise(config.dataDirectory(), identity);
    return identity;
  }

  /** The primary cell decides which of several nodes that join at once founds their cell. */
  private NodeIdentity registerCell() {
    if (isInitialised()) {
      throw new StorageException(
          config.dataDirectory()
              + " already belongs to a node. A new cell needs empty data directories.");
    }
    PeerWriter request =
        new PeerWriter()
            .text(cluster.locality().cell())
            .text(cluster.region())
            .text(cluster.address());
    Cell cell = Cell.parse(callCell("", PeerMethod.ADD_CELL, request).text());
    if (cell.active()) {
      // It may be being restored, and then has another cluster id than the registered one.
      throw new PeerRejectedException(
          "No node of the cell " + cell.name() + " responds. Start or restore one first.");
    }
    boolean founds = cell.addresses().equals(List.of(cluster.address()));
    return new NodeIdentity(
        UUID.randomUUID(),
        cell.cluster(),
        cell.incarnation(),
        cell.shards(),
        founds ? NodeIdentity.Origin.FOUNDED : NodeIdentity.Origin.JOINED,
        null,
        cell.number());
  }

  private NodeIdentity identityAmong(List<PeerStatus> nodes) {
    List<PeerStatus> statuses = SupersededClusterCheck.withoutSuperseded(peers, nodes);
    PeerStatus first = statuses.getFirst();
    for (PeerStatus other : statuses) {
      if (!other.cluster().equals(first.cluster()) || other.incarnation() != first.incarnation()) {
        throw new PeerRejectedException(
            "The seeds %s and %s belong to different clusters. List the seeds of one cluster only."
                .formatted(first.address(), other.address()));
      }
      if (other.name().equals(cluster.name()) && !other.address().equals(cluster.address())) {
        throw new PeerRejectedException(
            "A node named %s already exists at %s. Choose another name."
                .formatted(other.name(), other.address()));
      }
    }
    return NodeIdentity.joining(
            UUID.fromString(first.cluster()),
            first.incarnation(),
            first.shards(),
            SupersededClusterCheck.clusterReplacedBy(peers, first.address()))
        .inCell(first.cells().self());
  }

  /**
   * Confirms that the whole cluster was shut down cleanly and its directories were moved. The node
   * keeps its identity and its data.
   *
   * @throws StorageException when it was not shut down cleanly, or is in use; nothing was changed
   * @throws PeerRejectedException when its cluster has a leader, so that the node can rejoin
   */
  public NodeIdentity confirmMoved() throws IOException {
    Path place = config.dataDirectory();
    try (DataDirectory directory = DataDirectory.openMember(place)) {
      if (directory.stopFile().read().map(Stop::reason).orElse(null) != StopReason.ORDERLY) {
        throw new StorageException(
            place
                + " is not from a node that shut down cleanly: it may lack acknowledged entries."
                + " Move the directory again after 'seatkeeper serve' has exited cleanly, or start"
                + " with an empty one. If no node has a later copy, run 'seatkeeper admin"
                + " recover'.");
      }
      if (RestoredDiskHandler.clusterHasLeader(this, directory.identity())) {
        throw new PeerRejectedException(
            "The cluster is running without this node, so this copy is out of date. Start the node:"
                + " it will join as a new node.");
      }
      directory.invalidateCopies();
      directory.peerAges().clearAges();
      return directory.identity();
    }
  }

  /**
   * The status of every reachable node of this node's cell; at least one.
   *
   * @throws PeerUnreachableException when no node responds
   */
  public List<PeerStatus> hellos() {
    return discover(cluster.locality().cell()).requireNodes();
  }

  /** Like {@link #hellos()}, for any cell. */
  public List<PeerStatus> nodesOf(Cell cell) {
    return discover(cell.name()).requireNodes();
  }

  private NodeDiscovery discover(String cell) {
    return NodeDiscovery.run(cluster, peers, cell);
  }

  /**
   * Removes a stopped cell.
   *
   * @param force whether to give up its events
   * @throws PeerRejectedException when that is not possible, saying why
   */
  public void removeCell(String name, boolean force) {
    callCell("", PeerMethod.REMOVE_CELL, new PeerWriter().text(name).bool(force));
  }

  /** Makes this restored cell take its predecessor's place among the cells. */
  public void attachCell() {
    attachCell(false);
  }

  /** The same, optionally although it lacks events that the other cells expect in it. */
  public void attachCell(boolean acceptLoss) {
    callCatalogue(hellos(), PeerMethod.ATTACH_CELL, new PeerWriter().bool(acceptLoss), MOVE_MILLIS);
  }

  /**
   * Moves a placement group to a cell, wherever it is, and waits until it is active there.
   *
   * @throws PeerRejectedException when that is not possible, saying why
   */
  public void moveToCell(String group, String cell) {
    String home = cluster.locality().cell();
    for (int attempt = 0; attempt < Cell.MAX_CELLS; attempt++) {
      home =
          callCell(home, PeerMethod.MOVE_TO_CELL, new PeerWriter().text(group).text(cell)).text();
      if (home.isEmpty()) {
        return;
      }
    }
    throw new PeerRejectedException("The cells do not agree yet where the group is. Try again.");
  }

  /** Starts or cancels a cell's retirement, and describes its progress. */
  public String retireCell(String name, boolean retiring) {
    return callCell(name, PeerMethod.RETIRE_CELL, new PeerWriter().bool(retiring)).text();
  }

  /**
   * @param cell empty for the primary cell
   */
  private PeerReader callCell(String cell, PeerMethod method, PeerWriter request) {
    long deadlineMillis = method == PeerMethod.MOVE_TO_CELL ? CELL_MOVE_MILLIS : MOVE_MILLIS;
    return new PeerReader(
        callCatalogue(discover(cell).requireNodes(), method, request, deadlineMillis));
  }

  /**
   * Returns the first report that a node gives on a subject.
   *
   * @param nodes tried in order
   * @return empty if all are starting or do not support the subject
   */
  public Optional<byte[]> fetchReport(List<PeerStatus> nodes, String subject) {
    byte[] request = new PeerWriter().text(subject).number(0).toBytes();
    for (PeerStatus node : nodes) {
      try {
        return Optional.of(
            OperatorCommandRouter.awaitResponse(
                peers.call(node.address(), PeerMethod.REPORT, request, REPORT_MILLIS)));
      } catch (PeerUnreachableException | PeerRejectedException e) {
        LOGGER.debug("{} did not report on {}", node.name(), subject, e);
      }
    }
    return Optional.empty();
  }

  TimeSource time() {
    return config.time();
  }

  public PeerChannels peers() {
    return peers;
  }

  /**
   * Starts or ends draining: the node transfers its leaderships and reports not ready.
   *
   * @param name the node's name
   * @throws PeerRejectedException when no such node responds
   */
  public void drain(String name, boolean draining) {
    router.drain(hellos(), name, draining);
  }

  /**
   * Removes a node permanently: a caught-up node gets its vote, and it stops.
   *
   * @param name the node's name, or its id
   * @param successor the name of the node that must get its votes; empty for any that has caught up
   * @throws PeerRejectedException when the reachable voters are no majority without it, or the
   *     successor has not caught up; safe to retry
   */
  public void removeNode(String name, String successor) {
    router.removeNode(this::hellos, name, successor);
  }

  /**
   * Copies the cluster while it sells.
   *
   * @param target an empty directory, or none yet
   * @throws PeerRejectedException when a shard has no leader, or a group moves; what was copied has
   *     no manifest then
   * @throws StorageException when the directory is not empty
   */
  public BackupManifest backup(Path target) throws IOException {
    return backup(FullBackupWriter.unencrypted(target), _ -> "");
  }

  /** The same through a writer that may encrypt, and with a signature of the manifest's hash. */
  public BackupManifest backup(FullBackupWriter target, UnaryOperator<String> signer)
      throws IOException {
    return ClusterBackup.take(this, target, signer);
  }

  /**
   * Initialises an empty data directory as the first node of a new cluster that continues from a
   * backup: in another history, so that causal tokens of the old one are rejected.
   *
   * @throws StorageException when the backup is damaged, mixed or incomplete, or the directory is
   *     not empty
   */
  public NodeIdentity restore(Path backup) throws IOException {
    return ClusterBackup.restore(backup, config.dataDirectory());
  }

  /**
   * Transfers the leadership of a shard to a node.
   *
   * @param name the node's name
   * @throws PeerRejectedException when that is not possible, saying why
   */
  public void transferLeadership(String shard, String name) {
    router.transferLeadership(hellos(), shard, name);
  }

  /**
   * Moves a placement group to another shard and waits until it is active there.
   *
   * @throws PeerRejectedException when that is not possible, saying why
   */
  public void move(String group, String toShard) {
    PeerWriter request = new PeerWriter().text(group).text(toShard);
    callCatalogue(hellos(), PeerMethod.MOVE, request, MOVE_MILLIS);
  }

  /**
   * Switches a shard to a feature version, permanently.
   *
   * @throws PeerRejectedException naming a member that is unreachable or does not support it
   */
  public void switchFeatureVersion(String shard, int version) {
    switchFeatureVersion(hellos(), shard, version);
  }

  /** The same through the shard's leader among the given nodes. */
  public void switchFeatureVersion(List<PeerStatus> nodes, String shard, int version) {
    router.switchFeatureVersion(nodes, shard, version);
  }

  /**
   * Sets the region in which a log should be led.
   *
   * @param region empty for any
   * @throws PeerRejectedException when there is no such log or region
   */
  public void preferRegion(String log, String region) {
    PeerWriter request = new PeerWriter().text(log).text(region);
    callCatalogue(hellos(), PeerMethod.PREFER_REGION, request, GROUPS_MILLIS);
  }

  /**
   * Adds shards, and returns their names once they accept events.
   *
   * @throws PeerRejectedException when that is not possible, saying why
   */
  public List<String> addShards(int count) {
    PeerWriter request = new PeerWriter().number(count);
    byte[] response = callCatalogue(hellos(), PeerMethod.ADD_SHARDS, request, MOVE_MILLIS);
    return new PeerReader(response).list(PeerReader::text);
  }

  /** A sentence for each added shard that is not active yet; none if the node cannot tell. */
  public List<String> pendingShards(PeerStatus node) {
    return peers
        .call(node.address(), PeerMethod.PENDING_SHARDS, new byte[0], REPORT_MILLIS)
        .thenApply(response -> new PeerReader(response).list(PeerReader::text))
        .exceptionally(_ -> List.of())
        .join();
  }

  /** Fetches the groups' placements from the catalogue's leader. */
  public List<ShardPlacementView> placements() {
    return ShardPlacementsMessage.decode(
        callCatalogue(hellos(), PeerMethod.GROUPS, new PeerWriter(), GROUPS_MILLIS));
  }

  /** Calls the catalogue's leader among some nodes, and waits for its response. */
  private byte[] callCatalogue(
      List<PeerStatus> nodes, PeerMethod method, PeerWriter request, long deadlineMillis) {
    for (PeerStatus node : nodes) {
      if (!node.groups().isEmpty() && node.groups().getFirst().leads()) {
        return OperatorCommandRouter.awaitResponse(
            peers.call(node.address(), method, request.toBytes(), deadlineMillis));
      }
    }
    throw new PeerRejectedException(
        "The catalogue has no leader now. Check 'admin shards' and try again.");
  }

  @Override
  public void close() {
    peers.close();
    if (tls != null) {
      tls.close();
    }
  }
}
