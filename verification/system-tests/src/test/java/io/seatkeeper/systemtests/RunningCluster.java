package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A cluster with one shard, each node a process in surroundings of its own, and what an operator
 * sees of it and does to it.
 */
final class RunningCluster implements AutoCloseable {
  /** Stands for each node's own address in the settings. */
  static final String OWN_ADDRESS = "OWN_ADDRESS";

  /** A long election timeout. It continues the section {@code cluster}, so it must come first. */
  static final String STABLE = "  election-timeout-millis: 3000\n";

  private static final String SHARD = "main";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration HEALTH_ANSWER = Duration.ofSeconds(5);

  /** Several JVMs on a few cores: compiling less makes them ready sooner. */
  static final String QUICK_START = "-XX:TieredStopAtLevel=1";

  private final Path folder;
  private final Map<String, RunningNode> nodes = new LinkedHashMap<>();
  private final ClusterClient health;
  private final ClusterSetup operator;
  private final List<String> gatewayAddresses;

  /**
   * Where a node runs.
   *
   * @param address an IP address of its own, or one that it shares
   */
  record Place(String name, String address, Surroundings surroundings) {}

  /** How the shard's log is on a node. */
  record Log(String node, String role, long index, String stateHash) {}

  private RunningCluster(Path folder, ClusterSetup operator, List<String> gatewayAddresses) {
    this.folder = folder;
    this.operator = operator;
    this.gatewayAddresses = List.copyOf(gatewayAddresses);
    this.health = new ClusterClient(List.of(), "", HEALTH_ANSWER);
  }

  /**
   * Founds a cluster on the first place and joins the others to it; returns once all are ready.
   *
   * @param settings more sections of every node's configuration
   */
  static RunningCluster start(Path folder, String settings, List<Place> places)
      throws IOException, InterruptedException {
    Map<String, String> addresses = new LinkedHashMap<>();
    places.forEach(place -> addresses.put(place.name(), place.address() + ":" + FreePort.any()));
    List<String> gateways = new ArrayList<>();
    for (Place place : places) {
      Path own = Files.createDirectories(folder.resolve(place.name()));
      int gatewayPort = FreePort.any();
      gateways.add(place.address() + ":" + gatewayPort);
      Files.writeString(
          own.resolve("node.yaml"),
          yaml(own, place, addresses, gatewayPort)
              + settings.replace(OWN_ADDRESS, place.address()));
    }
    List<String> seeds = List.copyOf(addresses.values());
    RunningCluster cluster =
        new RunningCluster(folder, setup(folder, "operator", seeds.getFirst(), seeds), gateways);
    try {
      for (Place place : places) {
        String address = Objects.requireNonNull(addresses.get(place.name()));
        try (ClusterSetup own = setup(folder, place.name(), address, seeds)) {
          cluster.begin(place, own);
        }
      }
      cluster.awaitReady();
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
  }

  /**
   * Three nodes on one address for tests that are not about failure detection: a leader on a busy
   * machine is not taken for a dead one.
   */
  static RunningCluster stable(Path folder, String settings)
      throws IOException, InterruptedException {
    return start(folder, STABLE + settings, threePlaces());
  }

  /** Three nodes on the loopback address. */
  static List<Place> threePlaces() {
    return Stream.of("n1", "n2", "n3")
        .map(name -> new Place(name, "127.0.0.1", Surroundings.NONE))
        .toList();
  }

  private static ClusterSetup setup(Path folder, String name, String address, List<String> seeds) {
    return new ClusterSetup(
        NodeConfig.in(folder.resolve(name).resolve("data"))
            .inCluster(ClusterConfig.of(name, address, seeds)));
  }

  private static String yaml(
      Path own, Place place, Map<String, String> addresses, int gatewayPort) {
    return """
    data: '%s'
    host: %s
    node:
      name: %s
      end-millis: 5000
    cluster:
      address: %s
      gateway-port: %d
      seeds: [%s]
      plain-text: true
    """
        .formatted(
            own.resolve("data"),
            place.address(),
            place.name(),
            addresses.get(place.name()),
            gatewayPort,
            String.join(", ", addresses.values()));
  }

  /** Founds or joins as {@code admin init} and {@code admin join} do, and starts. */
  private void begin(Place place, ClusterSetup own) throws IOException, InterruptedException {
    if (nodes.isEmpty()) {
      own.init(1);
    } else {
      own.join();
    }
    Map<String, String> environment = new HashMap<>(place.surroundings().environment());
    environment.put("JAVA_TOOL_OPTIONS", QUICK_START);
    nodes.put(
        place.name(),
        RunningNode.start(
            folder.resolve(place.name()),
            new Surroundings(
                place.surroundings().prefix(), environment, place.surroundings().classes()),
            "--config",
            config(place.name())));
  }

  private String config(String node) {
    return folder.resolve(node).resolve("node.yaml").toString();
  }

  /** Runs a command of {@code admin} with a node's configuration; what it prints. */
  String admin(String command, String node, String... options) {
    List<String> arguments = new ArrayList<>(List.of("admin", command, "--config", config(node)));
    arguments.addAll(List.of(options));
    Path own = folder.resolve("admin");
    try (Program program = Program.start(own, arguments.toArray(String[]::new))) {
      program.awaitEnd(0);
      return program.output();
    } catch (IOException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }

  List<String> names() {
    return List.copyOf(nodes.keySet());
  }

  URI url(String node) {
    return node(node).url();
  }

  List<URI> urls() {
    return nodes.values().stream().map(RunningNode::url).toList();
  }

  String secretKey() throws IOException {
    return nodes.values().iterator().next().secretKey();
  }

  String publicKey() throws IOException {
    return nodes.values().iterator().next().publicKey();
  }

  /** Where gateways reach the nodes. */
  List<String> gatewayAddresses() {
    return gatewayAddresses;
  }

  private RunningNode node(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  /** Puts a venue on sale, and waits until every node shows it. */
  void putOnSale(String event, GeneratedVenue venue)
      throws IOException, OnSaleException, InterruptedException {
    try (EventSetup setup = new EventSetup(urls(), secretKey())) {
      setup.importDrawing(event, venue.drawing());
      setup.createEvent(event, event, "Test night");
      setup.awaitEverywhere(event);
    }
  }

  /** No process has ended by itself. */
  void assertAllRun() {
    nodes.forEach((name, node) ->
        assertThat(node.process().alive())
            .as("%s runs. %s", name, node.process().lastOutput())
            .isTrue());
  }

  /** The node that leads, once one of all nodes says so of itself. */
  String leader() {
    return leaderAmong(names());
  }

  /** The node that leads, once exactly one of some nodes says so of itself. */
  String leaderAmong(List<String> some) {
    List<String> leading = new ArrayList<>();
    Until.holds(
        "one of " + some + " leads",
        TIMEOUT,
        () -> {
          leading.clear();
          some.stream().filter(this::leads).forEach(leading::add);
          return leading.size() == 1;
        });
    return leading.getFirst();
  }

  private boolean leads(String node) {
    ClusterClient.Answer answer = health.get(url(node), "/health/ready", "");
    return answer.body().contains("\"leader\":true");
  }

  /** Whether a node calls itself ready. */
  boolean isReady(String node) {
    return health.get(url(node), "/health/ready", "").status() == 200;
  }

  /** Waits until every node calls itself ready. */
  void awaitReady() {
    for (String name : names()) {
      Until.holds(name + " is ready", TIMEOUT, () -> isReady(name));
    }
  }

  /** The value of a meter of a node, with or without the shard's name; NaN where it says none. */
  double meter(String node, String meter) {
    return health
        .get(url(node), "/metrics", "")
        .body()
        .lines()
        .filter(line -> line.startsWith(meter + " ") || line.startsWith(meter + "{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .findFirst()
        .orElse(Double.NaN);
  }

  /** Hands the leadership to a node, and waits until it has it. */
  void transfer(String to) {
    operator.transferLeadership(SHARD, to);
    Until.holds(to + " leads", TIMEOUT, () -> leader().equals(to));
  }

  /** SIGKILL. */
  void kill(String node) {
    node(node).process().kill();
  }

  /** Starts a node that was killed, and waits until it is ready. */
  void startAgain(String node) throws IOException, InterruptedException {
    node(node).startAgain();
    Until.holds(node + " is ready", TIMEOUT, () -> isReady(node));
  }

  /**
   * Starts a node that has ended again with this program's own classes, and waits until it is
   * ready.
   */
  void startMended(String node) throws IOException, InterruptedException {
    node(node).startMended();
    Until.holds(node + " is ready", TIMEOUT, () -> isReady(node));
  }

  /** The process of a node. */
  NodeProcess process(String node) {
    return node(node).process();
  }

  /** How the log is on every node that answers, all asked at one time. */
  List<Log> logs() {
    List<Log> logs = new ArrayList<>();
    for (PeerStatus node : operator.hellos()) {
      for (PeerStatus.Log log : node.groups()) {
        if (log.group().equals(SHARD)) {
          logs.add(
              new Log(
                  node.name(),
                  log.role().word(),
                  log.appliedIndex(),
                  "%016x".formatted(log.stateHash())));
        }
      }
    }
    return logs;
  }

  /** Waits until all nodes are at the same entry of the log under one leader, and says how. */
  List<Log> settled() {
    List<Log> last = new ArrayList<>();
    Until.holds(
        "all nodes are at one index",
        TIMEOUT,
        () -> {
          last.clear();
          last.addAll(logs());
          return last.size() == nodes.size()
              && last.stream().map(Log::index).distinct().count() == 1
              && last.stream().filter(log -> log.role().equals("leader")).count() == 1;
        });
    return last;
  }

  /** The others than one. */
  List<String> others(String node) {
    return names().stream().filter(name -> !name.equals(node)).toList();
  }

  /** Kills what runs. */
  @Override
  public void close() {
    nodes.values().forEach(node -> node.process().kill());
    operator.close();
    health.close();
  }
}
