package io.seatkeeper.server.cluster.upgrade;

import static io.seatkeeper.replication.NodeBuildInfo.MINIMUM_VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.coordination.InitialVoters;
import io.seatkeeper.replication.coordination.ShardSetup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerPort;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.placement.Locality;
import io.seatkeeper.replication.state.ClusterDocuments;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.workspace.golive.NewWorkspace;
import io.seatkeeper.testsupport.Until;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster below the minimum feature version is stopped once, and then reaches it by itself. */
@Tag("integration")
@Timeout(240)
class MinimumVersionTest {
  private static final int OLD = VersionedFeature.RESALE.sinceVersion();
  private static final int OLD_WITH_CELLS = VersionedFeature.CELL_MOVES.sinceVersion();

  @TempDir private Path directory;
  private final WorkspaceKeys keys = WorkspaceKeys.random("main", Mode.TEST, new SecureRandom());
  private final List<Future<SeatkeeperServer>> starts = new ArrayList<>();
  private final ExecutorService starter = Executors.newCachedThreadPool();

  @AfterEach
  void stop() {
    starter.shutdownNow();
    starter.close();
    starts.stream()
        .filter(start -> start.state() == Future.State.SUCCESS)
        .parallel()
        .forEach(start -> start.resultNow().close());
  }

  @Test
  void shouldServeOnceEveryMemberRunsAndEveryShardHasTheMinimumVersion() throws Exception {
    List<ServerConfig> configs = writeOldCluster();

    start(configs.get(0));
    start(configs.get(1));
    try (ClusterSetup operator = new ClusterSetup(configs.getFirst().node())) {
      Until.holds("two of three nodes have opened their logs", () -> openNodes(operator) == 2);

      assertThatExceptionOfType(PeerRejectedException.class)
          .isThrownBy(() -> operator.switchFeatureVersion("main", MINIMUM_VERSION));
      assertThat(operator.hellos())
          .extracting(node -> node.groups().getFirst().featureVersion())
          .containsOnly(OLD);
      assertThat(starts).noneMatch(Future::isDone);
    }

    start(configs.get(2));
    for (Future<SeatkeeperServer> start : starts) {
      SeatkeeperServer server = start.get();
      Until.holds("the node is ready", server::isReady);

      assertThat(server.node().router().shards())
          .extracting(shard -> shard.<Integer>read(ShardView::featureVersion))
          .containsExactly(MINIMUM_VERSION, MINIMUM_VERSION, MINIMUM_VERSION);
      assertThat(server.freshKeys()).isNull();
      assertThat(server.node().shard().read(ShardView::workspaces))
          .extracting(WorkspaceView::publicKeyHash)
          .containsExactly(WorkspaceKeys.hash(keys.publicKey()));
    }
  }

  @Test
  void shouldServeAlthoughItsListOfCellsIsOutOfDate() throws Exception {
    ServerConfig eu = member("eu", List.of());
    ServerConfig us = member("us", List.of(addressOf(eu)));
    NodeIdentity euIdentity = NodeIdentity.founder(1);
    NodeIdentity usIdentity = NodeIdentity.founder(1).inCell(1);
    Cell primary = cell("eu", euIdentity, addressOf(eu));
    Cell moved = cell("us", usIdentity, freeAddress());
    Cell removed = cell("asia", NodeIdentity.founder(1).inCell(2), freeAddress());
    openOldCell(eu, euIdentity, List.of(primary, moved)).close();
    openOldCell(us, usIdentity, List.of(primary, moved, removed)).close();

    start(eu);
    start(us);

    for (Future<SeatkeeperServer> start : starts) {
      SeatkeeperServer server = start.get();
      assertThat(versionOf(server.node().shard())).isEqualTo(MINIMUM_VERSION);
      Until.holds(
          "the cell knows the current cells and their addresses",
          () ->
              server.node().router().cells().all().stream()
                  .flatMap(cell -> cell.addresses().stream())
                  .toList()
                  .equals(List.of(addressOf(eu), addressOf(us))));
    }
  }

  @Test
  void shouldWaitWhileAnotherCellRunsABuildWithoutTheMinimumVersion() throws Exception {
    ServerConfig eu = member("eu", List.of());
    ServerConfig us = member("us", List.of());
    NodeIdentity identity = NodeIdentity.founder(1);
    List<Cell> cells =
        List.of(
            cell("eu", identity, addressOf(eu)),
            cell("us", NodeIdentity.founder(1).inCell(1), addressOf(us)));
    CountDownLatch twoAttempts = new CountDownLatch(2);
    PeerService oldBuild = new PeerService();
    oldBuild.registerBlocking(
        PeerMethod.HELLO,
        _ -> {
          twoAttempts.countDown();
          return statusOfAnOldBuild();
        });
    InetSocketAddress address = new InetSocketAddress(clusterOf(us).host(), clusterOf(us).port());

    try (Node node = openOldCell(eu, identity, cells)) {
      Future<?> gate;
      try (PeerPort _ = new PeerPort(address, null, oldBuild)) {
        gate =
            starter.submit(() -> {
              MinimumVersionGate.await(node, eu.node());
              return null;
            });
        twoAttempts.await();

        assertThat(versionOf(node.shard())).isEqualTo(OLD_WITH_CELLS);
      }
      gate.get();
      assertThat(versionOf(node.shard())).isEqualTo(MINIMUM_VERSION);
    }
  }

  @Test
  void shouldNotSwitchAnotherClusterAtASeedAddress() throws Exception {
    ServerConfig other = member("other", List.of());
    ServerConfig own = member("own", List.of(addressOf(other)));

    try (Node stranger = openOldNode(other, NodeIdentity.founder(1));
        Node node = openOldNode(own, NodeIdentity.founder(1))) {
      MinimumVersionGate.await(node, own.node());

      assertThat(versionOf(node.shard())).isEqualTo(MINIMUM_VERSION);
      assertThat(versionOf(stranger.shard())).isEqualTo(OLD_WITH_CELLS);
    }
  }

  @Test
  void shouldServeAnAddedShardOnlyOnceItHasTheMinimumVersion() {
    try (Node node = openOldNode(member("eu", List.of()), NodeIdentity.founder(1))) {
      CompletableFuture<Integer> firstServedVersion = new CompletableFuture<>();
      node.router()
          .onEveryShard(shard -> {
            if (shard.name().equals("s1")) {
              firstServedVersion.complete(versionOf(shard));
            }
          });
      String voters = InitialVoters.fromCatalogue(node.replica("main"), node.identity()).text();
      new ClusterDocuments(node.shard()).create("log/shard.s1", voters);
      Until.holds(
          "the announced shard is initialised",
          () ->
              node.logs().stream()
                  .anyMatch(
                      log -> log.group().equals("s1") && ShardSetup.isInitialised(log.shard())));

      node.shard().submit(Request.unkeyed(new SwitchFeatureVersion(MINIMUM_VERSION))).join();

      assertThat(firstServedVersion.join()).isEqualTo(MINIMUM_VERSION);
    }
  }

  /** The only node of a cell. */
  private ServerConfig member(String cell, List<String> otherSeeds) {
    Path data = directory.resolve(cell);
    String address = freeAddress();
    List<String> seeds = Stream.concat(otherSeeds.stream(), Stream.of(address)).toList();
    ClusterConfig cluster =
        ClusterConfig.of(cell + "1", address, seeds).standing(new Locality(cell, "", cell), true);
    return TestServer.config(data).withNode(TestServer.stableMember(data, cluster));
  }

  private Node openOldNode(ServerConfig config, NodeIdentity identity) {
    DataDirectory.initialise(config.node().dataDirectory(), identity);
    Node node = Node.open(config.node(), config.fatal());
    node.shard().submit(Request.unkeyed(new SwitchFeatureVersion(OLD_WITH_CELLS))).join();
    node.shard().submit(Request.unkeyed(NewWorkspace.createCommand(keys, false))).join();
    return node;
  }

  private Node openOldCell(ServerConfig config, NodeIdentity identity, List<Cell> cells) {
    Node node = openOldNode(config, identity);
    node.cells().orElseThrow().store(new CellDirectory(identity.cell(), cells));
    return node;
  }

  private static Cell cell(String name, NodeIdentity identity, String address) {
    return new Cell(
        identity.cell(),
        name,
        identity.cluster(),
        identity.incarnation(),
        identity.shards(),
        true,
        List.of(name),
        List.of(address),
        List.of());
  }

  /** The fields of a status up to the build's newest feature version. */
  private static byte[] statusOfAnOldBuild() {
    return new PeerWriter()
        .text("id")
        .text("cluster")
        .number(1)
        .number(1)
        .text("us1")
        .text("us")
        .text("address")
        .bool(true)
        .bool(false)
        .number(0)
        .list(List.<String>of(), PeerWriter::text)
        .list(List.<String>of(), PeerWriter::text)
        .text("old")
        .number(OLD_WITH_CELLS)
        .toBytes();
  }

  private static int versionOf(Shard shard) {
    return shard.read(ShardView::featureVersion);
  }

  private static ClusterConfig clusterOf(ServerConfig config) {
    return Objects.requireNonNull(config.node().cluster());
  }

  private static String addressOf(ServerConfig config) {
    return clusterOf(config).address();
  }

  private static String freeAddress() {
    return "127.0.0.1:" + FreePort.any();
  }

  private void start(ServerConfig config) {
    starts.add(starter.submit(() -> SeatkeeperServer.start(config)));
  }

  private static long openNodes(ClusterSetup operator) {
    try {
      return operator.hellos().stream().filter(PeerStatus::isAvailable).count();
    } catch (PeerUnreachableException _) {
      return 0;
    }
  }

  /** Three voters with two shards beside the catalogue, which have all been stopped. */
  private List<ServerConfig> writeOldCluster() {
    List<String> addresses = Stream.generate(MinimumVersionTest::freeAddress).limit(3).toList();
    List<ServerConfig> configs = new ArrayList<>();
    List<Node> nodes = new ArrayList<>();
    try {
      for (String address : addresses) {
        String name = "n" + (configs.size() + 1);
        Path data = directory.resolve(name);
        ServerConfig config =
            TestServer.config(data)
                .withNode(
                    TestServer.stableMember(data, ClusterConfig.of(name, address, addresses)));
        configs.add(config);
        try (ClusterSetup setup = new ClusterSetup(config.node())) {
          var _ = nodes.isEmpty() ? setup.init(2) : setup.join();
        }
        nodes.add(Node.open(config.node(), config.fatal()));
      }
      Node founder = nodes.getFirst();
      for (Shard shard : founder.shards()) {
        shard.submit(Request.unkeyed(new SwitchFeatureVersion(OLD))).join();
      }
      founder.shard().submit(Request.unkeyed(NewWorkspace.createCommand(keys, false))).join();
      Until.holds(
          "every node votes in every log, including that for personal data",
          () ->
              nodes.stream().allMatch(node -> node.personalData().isOpen())
                  && founder.quorumStatuses().stream().allMatch(log -> log.voters().size() == 3));
    } finally {
      nodes.parallelStream().forEach(Node::close);
    }
    return configs;
  }
}
