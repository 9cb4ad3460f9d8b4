package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.ReplicaRole;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.cluster.TopologyReader;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.placement.PlacementPlanner;
import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.testbed.cluster.ClusterProcessFactory;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.MultiEventLoadRun;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.OnSaleOptions;
import io.seatkeeper.testbed.load.SteadyHoldWorkload;
import io.seatkeeper.testsupport.TestSeed;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Clusters that grow to six nodes during a sale. {@code -Dseatkeeper.previous=JAR} starts with an
 * earlier build, so that the restart is an upgrade.
 */
@Isolated
@Tag("long")
@Timeout(900)
class GrowingClusterTest {
  private static final List<String> REGIONS = List.of("a", "a", "b", "b", "c", "c");
  private static final List<String> EVENTS = List.of("e1", "e2", "e3", "e4");
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private final Map<LocalNode, NodeProcess> running = new ConcurrentHashMap<>();
  private final List<SteadyHoldWorkload> sales = new ArrayList<>();
  private final ClusterClient health = new ClusterClient(List.of(), "", Duration.ofSeconds(5));
  private final ProgramClasspath previous =
      new ProgramClasspath(System.getProperty("seatkeeper.previous", ""));
  private List<LocalNode> nodes = List.of();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @AfterEach
  void stop() {
    sales.forEach(SteadyHoldWorkload::close);
    running.values().forEach(NodeProcess::kill);
    health.close();
  }

  @BeforeEach
  void configure() throws IOException {
    nodes = LocalNode.plan(folder, REGIONS.size(), FreePort.any(), _ -> LocalNode.LOOPBACK);
    for (LocalNode node : nodes) {
      node.configure(nodes.subList(0, 3), "keys-file: '" + folder.resolve("keys") + "'\n");
      Files.writeString(
          node.config(),
          Files.readString(node.config()).replace("region: local", "region: " + regionOf(node)));
    }
  }

  @Test
  void shouldGrowFromAStandaloneNodeToSixNodesAndFourShards() throws Exception {
    LocalNode first = nodes.getFirst();
    String clustered = Files.readString(first.config());
    Files.writeString(first.config(), clustered.replaceFirst("(?s)node:.*plain-text: true\n", ""));
    start(List.of(first), previous);
    List<URI> urls = List.of(first.url());
    sell(urls);
    try (EventSetup setup = new EventSetup(urls, secretKey())) {
      setup.importDrawing("arena", BenchmarkVenue.drawing("Arena", 3_000));
      for (String event : List.of("tour", "quiet1", "quiet2", "quiet3")) {
        setup.createEvent(event, "arena", "Test night");
      }
    }
    Path history = folder.resolve("history");
    OnSaleOptions fans =
        new OnSaleOptions(urls, "tour", secretKey(), 20, 800, 500, 8, TestSeed.first(), history);

    try (MultiEventLoadRun tour = MultiEventLoadRun.open(fans, List.of("tour"));
        ClusterSetup operator = new ClusterSetup(configOf(first))) {
      var result = tour.start();
      Files.writeString(first.config(), clustered);
      restart(first);
      report("restarting with a cluster section");
      // One by one: five starting JVMs would starve each other on a small machine.
      for (LocalNode node : nodes.subList(1, 6)) {
        start(List.of(node), ProgramClasspath.STARTERS);
        report("joining " + node.name());
      }
      assertThat(admin("shards", "--add", "3")).contains("Added s1, s2, s3.");
      report("adding three shards");
      Map.of("tour", "s1", "e2", "s2", "e3", "s3").forEach(operator::move);
      report("moving events that sell");
      Until.holds(
          "each shard has two groups, and each log its own leader",
          TIMEOUT,
          () -> isSpread(operator));
      report("rebalancing");
      tour.stop();
      assertThat(result.get().total().faults()).isEmpty();
      assertThat(result.get().total().bookings()).isPositive();
    }

    assertThat(admin("members")).contains("survives the loss of any region");
    try (Program check = Program.start(folder.resolve("check"), "check", history.toString())) {
      check.awaitEnd(0);
      System.out.println(check.output());
    }
  }

  private static boolean isSpread(ClusterSetup operator) {
    List<PeerStatus> all = operator.hellos();
    return all.stream()
                .filter(node -> node.groups().stream().anyMatch(PeerStatus.Log::leads))
                .count()
            == 5
        && new PlacementPlanner(TopologyReader.read(all), Map.of()).next().isEmpty()
        && operator.placements().stream()
            .collect(Collectors.groupingBy(ShardPlacementView::shard))
            .values()
            .stream()
            .allMatch(groups -> groups.size() == 2);
  }

  @Test
  void shouldSpreadOverNewNodesAndSurviveEachRegion() throws Exception {
    admin("init", "--shards", "4");
    start(nodes.subList(0, 1), previous);
    start(nodes.subList(1, 3), previous);
    sell(nodes.subList(0, 3).stream().map(LocalNode::url).toList());
    for (LocalNode node : nodes.subList(0, 3)) {
      restart(node);
    }
    report("restarting three nodes");

    start(nodes.subList(3, 6), ProgramClasspath.STARTERS);
    report("joining three nodes");
    assertThat(admin("members")).contains("survives the loss of any node", "a region failure");
    admin("prefer", "--shard", "s1", "--region", "c");
    try (ClusterSetup operator = new ClusterSetup(configOf(nodes.getFirst()))) {
      Until.holds("each node leads one log and votes in three", TIMEOUT, () -> isEven(operator));
      assertThat(operator.hellos())
          .filteredOn(node -> node.groups().get(1).leads())
          .extracting(PeerStatus::region)
          .containsExactly("c");
    }
    report("moving voters and leaders");
    assertThat(admin("members")).contains("survives the loss of any region");

    for (String region : new TreeSet<>(REGIONS)) {
      List<LocalNode> lost = nodes.stream().filter(node -> regionOf(node).equals(region)).toList();
      lost.forEach(node -> Objects.requireNonNull(running.remove(node)).kill());
      report("losing region " + region);
      start(lost, ProgramClasspath.STARTERS);
      report("regaining region " + region);
    }
    admin("behaviour", "--switch");
    assertThat(admin("shards", "--add")).contains("Added s5.");
    admin("move", "--group", "e1", "--to", "s5");
    report("adding a shard");
    assertThat(running.values()).hasSize(6).allMatch(NodeProcess::alive);
  }

  private void restart(LocalNode node) throws Exception {
    Objects.requireNonNull(running.remove(node)).close();
    start(List.of(node), ProgramClasspath.STARTERS);
  }

  private String secretKey() throws IOException {
    return KeysFile.secretKey(folder.resolve("keys"));
  }

  private String regionOf(LocalNode node) {
    return REGIONS.get(nodes.indexOf(node));
  }

  private static boolean isEven(ClusterSetup operator) {
    return operator.hellos().stream()
        .map(node -> node.groups().stream().map(PeerStatus.Log::role).toList())
        .allMatch(roles ->
            Collections.frequency(roles, ReplicaRole.LEADER) == 1
                && Collections.frequency(roles, ReplicaRole.FOLLOWER) == 2);
  }

  private NodeConfig configOf(LocalNode node) {
    Function<LocalNode, String> address = each -> each.host() + ":" + each.clusterPort();
    return NodeConfig.in(node.data())
        .inCluster(
            ClusterConfig.of(
                node.name(), address.apply(node), List.of(address.apply(nodes.getFirst()))));
  }

  private String admin(String... words) throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of("admin"));
    arguments.addAll(List.of(words));
    arguments.addAll(List.of("--config", nodes.getFirst().config().toString()));
    try (Program program =
        Program.start(folder.resolve("admin"), arguments.toArray(String[]::new))) {
      program.awaitEnd(0);
      return program.output();
    }
  }

  /** Starts nodes all at once, and waits until every running node is ready. */
  private void start(List<LocalNode> some, ProgramClasspath build) throws Exception {
    ClusterProcessFactory factory = ClusterProcessFactory.forNodes(nodes.size());
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> starts = new ArrayList<>();
      for (LocalNode node : some) {
        if (!node.isMember() && !node.equals(nodes.getFirst())) {
          try (ClusterSetup setup = new ClusterSetup(configOf(node))) {
            setup.join();
          }
        }
        List<String> options = List.of("--config", node.config().toString());
        starts.add(
            threads.submit(
                () -> running.put(node, (NodeProcess) factory.serve(node, build, options))));
      }
      for (Future<?> start : starts) {
        start.get();
      }
    }
    for (LocalNode node : running.keySet()) {
      Until.holds(
          node.name() + " is ready",
          TIMEOUT,
          () -> health.get(node.url(), "/health/ready", "").status() == 200);
    }
  }

  /** One workload per shard, so that no shard hides another's pause. */
  private void sell(List<URI> urls) throws Exception {
    String key = secretKey();
    try (EventSetup setup = new EventSetup(urls, key)) {
      setup.importDrawing("hall", new GeneratedVenue(2, 10, 0, 0, 0).drawing());
      for (String event : EVENTS) {
        setup.createEvent(event, "hall", "Test night");
        setup.awaitEverywhere(event);
        sales.add(
            SteadyHoldWorkload.start(new SteadyHoldWorkload.Options(urls, event, key, 1, 150)));
      }
    }
    report("starting the sale");
  }

  /** Fails if any shard has stopped selling. */
  private void report(String phase) throws OnSaleException, InterruptedException {
    double longest = 0;
    for (SteadyHoldWorkload sale : sales) {
      sale.awaitEveryClient(30_000);
      longest = Math.max(longest, sale.longestGapMillis());
      sale.mark();
    }
    System.out.printf(Locale.ROOT, "Longest gap between holds while %s: %.0f ms%n", phase, longest);
  }
}
