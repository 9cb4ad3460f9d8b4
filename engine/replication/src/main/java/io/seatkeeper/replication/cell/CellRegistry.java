package io.seatkeeper.replication.cell;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.coordination.ShardSetup;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.state.ClusterDocuments;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StopReason;
import io.seatkeeper.replication.time.ScheduledTask;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Maintains the {@link CellDirectory}. The leader of the primary cell's catalogue changes it, and
 * the other cells store copies.
 */
public final class CellRegistry implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final String UNNAMED = "default";

  /** Followed by a number that is never reused, because events that have moved away keep theirs. */
  private static final String REMOVED = "log/removed-cell.";

  private final NodeIdentity identity;
  private final CellOperations operations;
  private final CellAttachment attachment;
  private final ClusterConfig config;
  private final Replica catalogue;
  private final ShardRouter router;
  private final ClusterAdminClient members;
  private final CellChannels channels;
  private final ScheduledTask task;
  private final Object refreshLock = new Object();

  public CellRegistry(
      NodeIdentity identity,
      NodeConfig node,
      Replica catalogue,
      ShardRouter router,
      ClusterAdminClient members,
      PeerChannels peers,
      PeerService service) {
    this.identity = identity;
    this.config = Objects.requireNonNull(node.cluster());
    this.catalogue = catalogue;
    this.router = router;
    this.members = members;
    this.channels = new CellChannels(identity.cluster(), config.seeds(), router, peers, service);
    this.task =
        node.scheduler()
            .newTask(
                () -> INTERVAL,
                "cells",
                () -> {
                  refresh();
                  channels.checkHealth();
                });
    router.setCells(new CellDirectory(identity.cell(), List.of()));
    refresh();
    service.registerBlocking(PeerMethod.ADD_CELL, request -> add(new PeerReader(request)));
    service.registerBlocking(PeerMethod.REMOVE_CELL, request -> remove(new PeerReader(request)));
    this.attachment = new CellAttachment(this, router, service);
    this.operations = new CellOperations(router, channels, service);
  }

  /**
   * Starts once the catalogue has caught up.
   *
   * @throws NodeStartException if the node's configuration would direct admin commands at another
   *     cell
   */
  public void start() {
    refresh();
    CellDirectory directory = router.cells();
    if (!directory.isEmpty()
        && !directory.find(config.locality().cell()).equals(Optional.of(directory.own()))) {
      throw NodeStartException.permanent(
          StopReason.LOG,
          "This node belongs to the cell %1$s. Set 'node.cell: %1$s', or join another cell with an empty data directory."
              .formatted(directory.own().name()));
    }
    task.startNow();
  }

  public CellAttachment attachment() {
    return attachment;
  }

  public CellOperations operations() {
    return operations;
  }

  public UUID clusterId() {
    return identity.cluster();
  }

  public CellChannels channels() {
    return channels;
  }

  private CellDirectory stored() {
    return catalogue
        .appliedState()
        .readState(view ->
            view instanceof ShardView state ? CellDirectory.readFrom(state) : CellDirectory.NONE);
  }

  /** Publishes the stored directory on this node. */
  public void refresh() {
    synchronized (refreshLock) {
      CellDirectory storedDirectory = stored();
      if (!storedDirectory.isEmpty()) {
        router.setCells(storedDirectory);
      }
    }
  }

  /** Whether this cell has the global data, which is copied before the directory is stored. */
  public boolean isInitialised() {
    return router.cells().isPrimary() || !stored().isEmpty();
  }

  /** Prepares the logs of a new cell, and finds the primary cell through the seeds. */
  public void prepareCell() throws InterruptedException {
    ShardSetup.initialiseCell(identity.cell(), router.shards());
    router.setCells(new CellDirectory(identity.cell(), channels.discover().all()));
  }

  /** This cell's current entry for the directory. */
  public Cell describeOwnCell() {
    Cell knownCell = router.cells().own();
    return describeOwnCell(
        knownCell.name(),
        knownCell.incarnations().stream()
            .filter(incarnation -> incarnation != identity.incarnation())
            .toList());
  }

  private Cell describeOwnCell(String name, List<Long> incarnations) {

    // A founder's own entry in its log may predate its address.
    List<String> addresses =
        catalogue.member().peers().stream()
            .map(peer ->
                peer.id().equals(identity.node().toString()) ? config.address() : peer.address())
            .toList();
    return new Cell(
        router.cells().self(),
        name,
        identity.cluster(),
        identity.incarnation(),
        identity.shards(),
        isInitialised(),
        regions(),
        addresses,
        incarnations);
  }

  /** The regions of this cell's nodes. */
  public List<String> regions() {
    return members.nodes().stream().map(node -> node.status().region()).toList();
  }

  /** In the primary cell: records the current nodes of another cell and of this one. */
  public synchronized CellDirectory update(Cell reportedCell) {
    CellDirectory directory = latest();
    Cell knownCell =
        directory
            .find(reportedCell.cluster())
            .orElseThrow(() -> new PeerRejectedException("The cell was removed."));
    // A delayed report must not deactivate it.
    store(directory.with(reportedCell.active() ? reportedCell : knownCell).with(describeOwnCell()));
    return router.cells();
  }

  /** Replaces one entry of this cell's directory. */
  synchronized void replace(Cell cell) {
    store(stored().with(cell));
  }

  /** Stores a directory as this cell's. */
  public synchronized void store(CellDirectory directory) {
    CellDirectory newDirectory = new CellDirectory(router.cells().self(), directory.all());
    if (!newDirectory.equals(stored())) {
      new ClusterDocuments(catalogue.shard()).store(CellDirectory.DOCUMENT, newDirectory.toText());
    }
    refresh();
  }

  /** In the primary cell: places a group in another cell, unless it has a home already. */
  public synchronized void place(String group, Cell cell) {
    if (latest().find(cell.cluster()).isEmpty()) {
      throw new PeerRejectedException("The cell " + cell.name() + " was removed.");
    }
    Reply reply =
        catalogue
            .shard()
            .submit(Request.unkeyed(new Command.PlaceGroup(group, cell.placementName())))
            .join();
    catalogue.shard().await(reply.token(), TIMEOUT).join();
  }

  private CellDirectory latest() {
    if (!router.cells().isPrimary() || !catalogue.shard().isLedHere()) {
      throw new PeerRejectedException("The catalogue's leader has changed. Try again.");
    }
    catalogue.shard().awaitLatest(TIMEOUT).join();
    return stored();
  }

  private synchronized byte[] add(PeerReader request) throws InterruptedException {
    String name = request.text();
    CellDirectory oldDirectory = latest();
    ShardSetup.requireMinimumVersion(catalogue.shard());
    CellDirectory directory = oldDirectory.others().isEmpty() ? becomePrimary() : oldDirectory;
    if (directory.find(identity.cluster()).isEmpty()) {
      throw new PeerRejectedException(
          "The primary cell was restored. Run 'admin cells --attach' on it first.");
    }
    Cell cell = directory.find(name).orElse(null);
    if (cell == null) {
      Set<String> removedCells = new ClusterDocuments(catalogue.shard()).read(REMOVED).keySet();
      int number =
          IntStream.range(1, Cell.MAX_CELLS)
              .filter(candidate ->
                  directory.find(candidate).isEmpty()
                      && !hasGroups(candidate)
                      && !removedCells.contains(Integer.toString(candidate)))
              .findFirst()
              .orElseThrow(() ->
                  new PeerRejectedException(
                      "A cluster can have up to " + Cell.MAX_CELLS + " cells."));
      NodeIdentity newIdentity = NodeIdentity.founder(identity.shards());
      cell =
          new Cell(
              number,
              name,
              newIdentity.cluster(),
              newIdentity.incarnation(),
              newIdentity.shards(),
              false,
              List.of(request.text()),
              List.of(request.text()),
              List.of());
      store(directory.with(cell));
    }
    return new PeerWriter().text(cell.toLine()).toBytes();
  }

  private CellDirectory becomePrimary() throws InterruptedException {
    List<String> names =
        members.nodes().stream()
            .map(node -> node.status().cell())
            .filter(name -> !name.isEmpty())
            .distinct()
            .sorted()
            .toList();
    if (names.size() > 1) {
      throw new PeerRejectedException(
          "The existing nodes are one cell, but their 'node.cell' differs: "
              + String.join(", ", names)
              + ". Give them one name first.");
    }
    if (router.shards().size() == 1) {
      ShardSetup.prepareSoleShard(catalogue.shard());
    }
    return CellDirectory.NONE.with(
        describeOwnCell(names.isEmpty() ? UNNAMED : names.getFirst(), List.of()));
  }

  private synchronized byte[] remove(PeerReader request) throws InterruptedException {
    String name = request.text();
    boolean force = request.bool();
    CellDirectory directory = latest();
    Cell cell =
        directory
            .find(name)
            .orElseThrow(() ->
                new PeerRejectedException("There is no cell " + name + ". See 'admin cells'."));
    if (cell.number() == Cell.PRIMARY) {
      throw new PeerRejectedException("The primary cell cannot be removed.");
    }
    if (!force && (hasGroups(cell.number()) || operations.isDestination(cell))) {
      throw new PeerRejectedException(
          "The cell "
              + name
              + " is the home of events: see 'admin groups'. Retire it first. To give them up for"
              + " good, add --force.");
    }
    if (channels.isAttached()
        && channels.isLed(cell)
        && (hasGroups(cell.number()) || !operations.isRetired(cell))) {
      throw new PeerRejectedException(
          "The cell " + name + " is running. Stop its nodes first, or finish retiring it.");
    }
    if (cell.active()) {
      new ClusterDocuments(catalogue.shard()).store(REMOVED + cell.number(), name);
    }
    store(directory.without(cell));
    return new byte[0];
  }

  private boolean hasGroups(int cell) {
    return catalogue.shard().read(view -> view.indexes().placementsOn(Cell.placementName(cell)))
        > 0;
  }

  @Override
  public void close() {
    task.stop();
  }
}
