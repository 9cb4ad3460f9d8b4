package io.seatkeeper.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.Configuration;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.testsupport.Until;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The admin commands on a cell whose three nodes entered at once, as an orchestrator starts them.
 */
@Tag("integration")
@Isolated
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CellCommandsTest {
  private final Map<String, String> addresses = new ConcurrentHashMap<>();
  private final List<TestServer> us = new CopyOnWriteArrayList<>();
  private Path folder;
  private TestServer eu;

  @BeforeAll
  @Timeout(180)
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    assertThat(admin("init", "--config", config("eu", 0))).isZero();
    eu = TestServer.start(server(config("eu", 0)));
    List<Callable<Boolean>> pods =
        IntStream.range(0, 3)
            .<Callable<Boolean>>mapToObj(pod -> () -> us.add(enter("us", pod)))
            .toList();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<Boolean> pod : threads.invokeAll(pods)) {
        pod.get();
      }
    }
    awaitActive("us");
  }

  @AfterAll
  void stop() {
    us.forEach(TestServer::close);
    eu.close();
  }

  @Test
  void shouldFormOneCell() {
    List<PeerStatus> nodes = us.getFirst().admin(ClusterSetup::hellos);

    assertThat(nodes)
        .hasSize(3)
        .extracting(PeerStatus::cluster)
        .containsOnly(eu.router().cells().find("us").orElseThrow().cluster().toString());
  }

  @Test
  void shouldListTheVersionsOfOtherCells() throws IOException {
    NodeBuildInfo build = NodeBuildInfo.current();

    assertThat(output("behaviour", "--config", config("eu", 0)))
        .contains(
            "only to the cell eu",
            "us: build %s, feature version %d.".formatted(build.version(), build.featureVersion()));
  }

  @Test
  void shouldNameTheCellOfABackup() throws IOException {
    String backup = folder.resolve("backup").toString();
    String scope = "only the cell us. Back up and drill the others separately: eu";

    assertThat(output("backup", "--config", config("us", 0), "--to", backup)).contains(scope);
    assertThat(output("drill", "--from", backup)).contains(scope);
    assertThat(output("restore", "--config", config("us", 3), "--from", backup, "--quarantine"))
        .contains("Only the cell us", "--attach");
  }

  /** It may come back from a backup, with another cluster id. */
  @Test
  void shouldNotJoinACellWhileAllOfItIsDown() throws IOException {
    try (var _ = enter("asia", 0)) {
      awaitActive("asia");
    }

    assertThat(admin("enter", "--config", config("asia", 1), "--seconds", "1"))
        .isEqualTo(ExitCode.NOT_VERIFIED);
    assertThat(folder.resolve("asia1")).doesNotExist();
  }

  private TestServer enter(String cell, int pod) throws IOException {
    String config = config(cell, pod);
    assertThat(admin("enter", "--config", config, "--require-empty-seeds")).isZero();
    return eu.joinedBy(server(config));
  }

  private void awaitActive(String cell) {
    Until.holds(
        cell + " is active", () -> eu.router().cells().find(cell).filter(Cell::active).isPresent());
  }

  private static ServerConfig server(String config) {
    NodeConfig node = Configuration.read(Path.of(config)).node();
    return TestServer.config(node.dataDirectory())
        .withNode(
            TestServer.stableMember(node.dataDirectory(), Objects.requireNonNull(node.cluster())));
  }

  /** Node names repeat in every cell, as with the Helm chart and the Nomad job. */
  private String config(String cell, int pod) throws IOException {
    List<String> seeds =
        Stream.of(cell + 0, cell + 1, cell + 2, "eu0").distinct().map(this::address).toList();
    String text =
        """
        data: '%s'
        node: {name: n%d, cell: %s}
        cluster:
          address: %s
          seeds: %s
          plain-text: true
        """
            .formatted(folder.resolve(cell + pod), pod, cell, address(cell + pod), seeds);
    return Files.writeString(folder.resolve(cell + pod + ".yaml"), text).toString();
  }

  private String address(String node) {
    return addresses.computeIfAbsent(node, _ -> "127.0.0.1:" + FreePort.any());
  }

  private static int admin(String... arguments) {
    return CommandLineFactory.seatkeeper()
        .execute(Stream.concat(Stream.of("admin"), Stream.of(arguments)).toArray(String[]::new));
  }

  private static String output(String... arguments) {
    PrintStream original = System.out;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    try {
      assertThat(admin(arguments)).isZero();
    } finally {
      System.setOut(original);
    }
    return output.toString(UTF_8);
  }
}
