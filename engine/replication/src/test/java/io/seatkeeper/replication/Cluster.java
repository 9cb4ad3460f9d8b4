package io.seatkeeper.replication;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.NodeConfig.Batching;
import io.seatkeeper.replication.NodeConfig.Maintenance;
import io.seatkeeper.replication.NodeConfig.StallTimeouts;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.MembershipStep;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/** Nodes of one cluster in this process, each on a port of its own. */
public final class Cluster implements AutoCloseable {
  /** Longer than a busy machine keeps a node from running. */
  private static final long STABLE_MILLIS = 20_000;

  private static final long FOUNDER_ELECTION_MILLIS = 100;
  private static final Batching PATIENT_BATCHING =
      new Batching(
          Batching.DEFAULT.queueCommands(),
          Batching.DEFAULT.queueBytes(),
          Batching.DEFAULT.batchBytes(),
          Batching.DEFAULT.entriesInFlight(),
          Nodes.TIMEOUT_SECONDS * 1000);

  private final Path root;
  private final int shards;
  private final ReplicatedState.Factory states;
  private final Maintenance maintenance;
  private long erasureMillis = NodeConfig.ERASURE_MILLIS;
  private TimeSource time = TimeSource.SYSTEM;
  private boolean stable;
  private StallTimeouts stallTimeouts =
      new StallTimeouts(
          StallTimeouts.DEFAULT.stuckMillis(),
          StallTimeouts.DEFAULT.standstillMillis(),
          STABLE_MILLIS);
  private Shaping shaping = (_, usual) -> usual;
  private final List<String> addresses = new ArrayList<>();
  private final Map<Integer, Node> running = new ConcurrentSkipListMap<>();
  private final List<String> broken = new CopyOnWriteArrayList<>();
  private final Set<Integer> killed = ConcurrentHashMap.newKeySet();
  private final AtomicInteger passed = new AtomicInteger();
  private final AtomicReference<@Nullable Moment> awaited = new AtomicReference<>();

  /** Something to be done once a change of members has come so far. */
  private record Moment(String group, MembershipStep step, IntConsumer then) {}

  /** Nodes over ledgers, none of them begun. */
  Cluster(Path root, int nodes, int shards) {
    this(root, nodes, shards, LedgerState.FACTORY, Nodes.RARE_MAINTENANCE);
  }

  private Cluster(
      Path root, int nodes, int shards, ReplicatedState.Factory states, Maintenance maintenance) {
    this.root = root;
    this.shards = shards;
    this.states = states;
    this.maintenance = maintenance;
    for (int node = 0; node < nodes; node++) {
      addresses.add("127.0.0.1:" + FreePort.any());
    }
  }

  /** Makes a node's part in the cluster another than usual. */
  interface Shaping {
    ClusterConfig shape(int node, ClusterConfig usual);
  }

  /** The same, none of it begun, with other parts in it. */
  Cluster shaped(Shaping other) {
    shaping = other;
    return this;
  }

  /** The same for a test that is not about failover: a slow leader is not taken for a dead one. */
  public Cluster stable() {
    stable = true;
    return this;
  }

  /** The same with the production watchdog: a leader whose disk hangs for a second hands over. */
  Cluster watchingDisks() {
    stallTimeouts = StallTimeouts.DEFAULT;
    return this;
  }

  /** The same with one time source for all nodes. */
  Cluster withTime(TimeSource other) {
    time = other;
    return this;
  }

  /** A {@linkplain #stable stable} cluster over ledgers, all running. */
  public static Cluster stableOf(Path root, int nodes, int shards) {
    return new Cluster(root, nodes, shards).stable().begun();
  }

  /** A {@linkplain #stable stable} cluster that sells seats, all running. */
  public static Cluster stableOfSeats(Path root, int nodes, int snapshotEntries) {
    return sellingSeats(root, nodes, 1, snapshotEntries).stable().begun();
  }

  /** A cluster of so many nodes over ledgers, all running. */
  public static Cluster of(Path root, int nodes, int shards) {
    return new Cluster(root, nodes, shards).begun();
  }

  /** A cluster of so many nodes that sell seats and take a snapshot after some entries. */
  public static Cluster ofSeats(Path root, int nodes, int snapshotEntries) {
    return sellingSeats(root, nodes, 1, snapshotEntries).begun();
  }

  /** Nodes that sell seats in several shards, none of them begun. */
  static Cluster sellingSeats(Path root, int nodes, int shards, int snapshotEntries) {
    Maintenance maintenance =
        new Maintenance(snapshotEntries, 1L << 40, 1_000_000, 1_000_000, 1000, 100);
    return new Cluster(root, nodes, shards, SeatEngineStateMachine.FACTORY, maintenance);
  }

  /** Nodes that sell seats and soon clean their disks of personal data, none of them begun. */
  static Cluster forgetting(Path root, int nodes, long erasureMillis) {
    Cluster cluster =
        new Cluster(root, nodes, 1, SeatEngineStateMachine.FACTORY, Nodes.RARE_MAINTENANCE);
    cluster.erasureMillis = erasureMillis;
    return cluster;
  }

  /** A cluster of so many nodes over ledgers that take a snapshot after some entries. */
  public static Cluster ofLedgers(Path root, int nodes, int snapshotEntries) {
    Maintenance maintenance =
        new Maintenance(snapshotEntries, 1L << 40, 1_000_000, 1_000_000, 1000, 100);
    return new Cluster(root, nodes, 1, LedgerState.FACTORY, maintenance).begun();
  }

  /** A cluster that sells seats and goes on from a backup; one node of it runs. */
  static Cluster restored(Path root, int nodes, Path backup) throws IOException {
    Cluster cluster =
        new Cluster(root, nodes, 1, SeatEngineStateMachine.FACTORY, Nodes.RARE_MAINTENANCE)
            .stable();
    try (ClusterSetup setup = new ClusterSetup(cluster.config(0))) {
      setup.restore(backup);
    }
    cluster.start(0);
    return cluster;
  }

  /** All of its nodes run. */
  Cluster begun() {
    found();
    for (int node = 1; node < addresses.size(); node++) {
      join(node);
    }
    // Until the last change of members is decided, the cluster survives no loss and no handover.
    node(0).shards().forEach(shard -> last(shard.name()));
    return this;
  }

  public NodeConfig config(int node) {
    ClusterConfig usual = ClusterConfig.of("n" + (node + 1), addresses.get(node), addresses);
    ClusterConfig shaped = shaping.shape(node, usual);
    if (stable) {
      shaped = shaped.withElectionTimeouts(shaped.firstElectionMillis(), STABLE_MILLIS);
    }
    return NodeConfig.in(root.resolve("n" + (node + 1)))
        .withBatching(stable ? PATIENT_BATCHING : Batching.DEFAULT)
        .withMaintenance(maintenance)
        .inCluster(shaped)
        .withErasureMillis(erasureMillis)
        .withStallTimeouts(stallTimeouts)
        .withTime(time);
  }

  Node found() {
    try (ClusterSetup setup = new ClusterSetup(config(0))) {
      setup.init(shards);
    }
    NodeConfig config = config(0);
    if (states.equals(LedgerState.FACTORY)) {
      // Its only vote is its own. With seats, a later first election may need the others' votes.
      ClusterConfig usual = Objects.requireNonNull(config.cluster());
      config =
          config.inCluster(
              usual.withElectionTimeouts(FOUNDER_ELECTION_MILLIS, usual.electionTimeoutMillis()));
    }
    return start(0, config);
  }

  Node join(int node) {
    try (ClusterSetup setup = new ClusterSetup(config(node))) {
      setup.join();
    }
    return start(node);
  }

  public Node start(int node) {
    return start(node, config(node));
  }

  Node start(int node, NodeConfig config) {
    killed.remove(node);
    Node opened =
        Node.open(
            config,
            (stop, _) -> {
              if (!killed.contains(node)) {
                broken.add("n" + (node + 1) + ": " + stop.line());
              }
            },
            states,
            (group, step) -> done(node, group, step));
    running.put(node, opened);
    return opened;
  }

  private void done(int node, String group, MembershipStep step) {
    Moment moment = awaited.get();
    if (moment != null
        && (moment.group().isEmpty() || moment.group().equals(group))
        && moment.step() == step
        && passed.getAndDecrement() == 0
        && awaited.compareAndSet(moment, null)) {
      Nodes.await("the node is open", () -> running.containsKey(node));
      moment.then().accept(node);
    }
  }

  /**
   * Has something done, once, by the node that leads the next such change of members.
   *
   * @param group empty for any log
   */
  void at(String group, MembershipStep step, IntConsumer then) {
    at(group, 0, step, then);
  }

  /** The same, once so many such changes have passed it. */
  void at(String group, int later, MembershipStep step, IntConsumer then) {
    passed.set(later);
    awaited.set(new Moment(group, step, then));
  }

  /** Loses the node that leads the next such change of members; completes with its number. */
  CompletableFuture<Integer> loseAt(String group, MembershipStep step) {
    return loseAt(group, 0, step);
  }

  /** The same, once so many such changes have passed it. */
  CompletableFuture<Integer> loseAt(String group, int later, MembershipStep step) {
    CompletableFuture<Integer> lost = new CompletableFuture<>();
    at(
        group,
        later,
        step,
        node -> {
          crash(node);
          lost.complete(node);
          throw new IllegalStateException("the leader is lost after " + step + " in " + group);
        });
    return lost;
  }

  /** Ends a node's logs at once: nothing is handed over, no snapshot or marker is written. */
  public void crash(int node) {
    killed.add(node);
    for (ReplicaStatus log : node(node).replicaStatuses()) {
      try {
        node(node).member(log.shard()).division().close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** The same, and nobody answers there any more. */
  public void kill(int node) {
    crash(node);
    stop(node);
  }

  /** Starts a node again that has crashed. */
  public Node revive(int node) {
    stop(node);
    return start(node);
  }

  /** The same for several at one time: none of them is missed by those that are back. */
  public void reviveTogether(int... nodes) {
    IntStream.of(nodes).forEach(this::stop);
    startTogether(nodes);
  }

  /** Starts several nodes at one time: none is ready without another. */
  void startTogether(int... nodes) {
    List<CompletableFuture<Void>> starts =
        IntStream.of(nodes)
            .mapToObj(
                node -> CompletableFuture.runAsync(() -> start(node), Thread::startVirtualThread))
            .toList();
    starts.forEach(CompletableFuture::join);
  }

  /** Deletes the data directory of a stopped node. */
  void emptyDirectory(int node) throws IOException {
    DurableFiles.deleteTree(config(node).dataDirectory());
  }

  public Node node(int node) {
    return Objects.requireNonNull(running.get(node));
  }

  /** Has a node stand at another address from its next start on. */
  void move(int node) {
    addresses.set(node, "127.0.0.1:" + FreePort.any());
  }

  /** Has two nodes stand where the other one stood, from their next start on. */
  void swap(int one, int other) {
    Collections.swap(addresses, one, other);
  }

  /** Stops a node in order. */
  public void stop(int node) {
    Objects.requireNonNull(running.remove(node)).close();
  }

  /** The number of the node that leads a shard. */
  public int leader(String shard) {
    int[] nodeNumber = {-1};
    Nodes.await(
        "a leader of " + shard,
        () -> {
          running.forEach((number, node) -> {
            if (node.shard(shard).status().leader() && node.shard(shard).status().ready()) {
              nodeNumber[0] = number;
            }
          });
          return nodeNumber[0] >= 0;
        });
    return nodeNumber[0];
  }

  /** The number of a node that votes in a shard and does not lead it. */
  public int aFollowingVoter(String shard) {
    int leader = leader(shard);
    Set<String> voters = voters(node(leader), shard);
    return running.entrySet().stream()
        .filter(entry -> entry.getKey() != leader && voters.contains(id(entry.getValue())))
        .mapToInt(Map.Entry::getKey)
        .findFirst()
        .orElseThrow();
  }

  /** An order under a key of its own, which may arrive twice. */
  public static Request book(String order) {
    return new Request(
        Nodes.book(order).command(), new RequestKey(order.hashCode(), order.length(), 1, 2));
  }

  /** Waits until every running node has applied the same, and says what. */
  public Map<String, Long> settled(String shard) {
    return settled(shard, LedgerView::orders);
  }

  /** Waits until every running node has applied the same, and says what they all show. */
  public <T> T settled(String shard, Function<? super ShardView, T> reader) {
    Nodes.await(
        "all nodes show the same",
        () ->
            running.values().stream()
                    .map(node -> node.shard(shard).status().index())
                    .distinct()
                    .count()
                == 1);
    List<T> shown =
        running.values().stream()
            .map(node -> node.shard(shard).<T>read(reader))
            .distinct()
            .toList();
    if (shown.size() != 1) {
      throw new AssertionError("the nodes differ: " + shown);
    }
    return shown.getFirst();
  }

  /** Waits until no entry is on its way, and says which one is the last. */
  public long last(String shard) {
    long[] last = {-1};
    Nodes.await("every node has applied every entry", () -> (last[0] = lastAtRest(shard)) >= 0);
    return last[0];
  }

  /** A change of members is two entries, and the second one follows when the first is agreed on. */
  private long lastAtRest(String shard) {
    Set<Long> indexes = new TreeSet<>();
    try {
      for (Node node : running.values()) {
        RaftServer.Division division = node.member(shard).division();
        if (!division.getRaftConf().getPreviousPeers().isEmpty()) {
          return -1;
        }
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        indexes.add(last == null ? -1 : last.getIndex());
        indexes.add(node.shard(shard).status().index());
      }
      return indexes.size() == 1 ? indexes.iterator().next() : -1;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The ids of those that vote in a log, as a running node knows it. */
  static Set<String> voters(Node node, String shard) {
    return ids(node, shard, RaftPeerRole.FOLLOWER);
  }

  /** The ids of those that follow a log without a vote, as a running node knows it. */
  public static Set<String> listeners(Node node, String shard) {
    return ids(node, shard, RaftPeerRole.LISTENER);
  }

  private static Set<String> ids(Node node, String shard, RaftPeerRole role) {
    Set<String> ids = new TreeSet<>();
    try {
      for (RaftPeer peer : node.member(shard).members().getCurrentPeers(role)) {
        if (!ids.add(peer.getId().toString())) {
          throw new AssertionError(peer + " is a member of " + shard + " twice");
        }
      }
      return ids;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static String id(Node node) {
    return node.identity().node().toString();
  }

  public List<String> broken() {
    return broken;
  }

  /** Stops all together. */
  @Override
  public void close() {
    List<CompletableFuture<Void>> closing = new ArrayList<>();
    for (Node node : running.values()) {
      closing.add(CompletableFuture.runAsync(node::close, Thread::startVirtualThread));
    }
    closing.forEach(CompletableFuture::join);
  }
}
