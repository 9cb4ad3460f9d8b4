package io.seatkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.Configuration;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("integration")
class EnterCommandTest {
  @TempDir private Path folder;

  private final StringWriter errors = new StringWriter();
  private List<String> addresses = List.of();
  private String cell = "";

  @BeforeEach
  void chooseAddresses() {
    addresses = Stream.generate(() -> "127.0.0.1:" + FreePort.any()).limit(2).toList();
  }

  @Test
  void shouldBootstrapOnceWhenRepeated() throws IOException {
    assertThat(enter("n1", "--founder n1 --shards 2")).isEqualTo(ExitCode.OK);
    byte[] identity = identity("n1");

    assertThat(enter("n1", "--founder n1 --shards 2")).isEqualTo(ExitCode.OK);

    assertThat(identity("n1")).isEqualTo(identity);
  }

  @Test
  void shouldNotBootstrapWhenAnotherNodeIsTheFounder() throws IOException {
    assertThat(enter("n2", "--founder n1")).isEqualTo(ExitCode.NOT_VERIFIED);

    assertThat(errors.toString()).contains("No node responds at").contains("Nothing was done");
    assertThat(data("n2")).doesNotExist();
  }

  @Test
  void shouldBootstrapANamedPrimaryCellBeforeItsOtherSeedsStart() throws IOException {
    cell = "eu";

    assertThat(enter("n1", "--founder n1")).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldBootstrapANamedPrimaryCellWhenAllSeedsAreEmpty() throws IOException {
    cell = "eu";

    try (ClusterSetup other = new ClusterSetup(Configuration.read(yaml("n2")).node());
        var _ = other.openEmptySeedsCheck()) {
      assertThat(enter("n1", "--founder n1 --require-empty-seeds")).isEqualTo(ExitCode.OK);
    }
  }

  @Test
  void shouldNotBootstrapWithoutAFounder() throws IOException {
    assertThat(enter("n1", "")).isEqualTo(ExitCode.NOT_VERIFIED);

    assertThat(data("n1")).doesNotExist();
  }

  @Test
  void shouldJoinRatherThanBootstrapWhenTheFounderLostItsDirectory() throws IOException {
    assertThat(enter("n2", "--founder n2")).isEqualTo(ExitCode.OK);
    NodeConfig other = Configuration.read(yaml("n2")).node();
    try (Node node = Node.open(other, (stop, _) -> errors.append(String.valueOf(stop)))) {
      assertThat(enter("n1", "--founder n1")).isEqualTo(ExitCode.OK);

      assertThat(Files.readString(data("n1").resolve("node.id.new")))
          .contains(node.identity().cluster().toString());
    }
  }

  @Test
  void shouldBootstrapWhenTheOtherSeedConfirmsThatItIsEmpty() throws IOException {
    try (ClusterSetup other = new ClusterSetup(Configuration.read(yaml("n2")).node());
        var _ = other.openEmptySeedsCheck()) {
      assertThat(enter("n1", "--founder n1 --require-empty-seeds")).isEqualTo(ExitCode.OK);
    }

    assertThat(identity("n1")).isNotEmpty();
  }

  @Test
  void shouldJoinARunningSeedWhenEmptySeedsAreRequired() throws IOException {
    assertThat(enter("n2", "--founder n2")).isEqualTo(ExitCode.OK);
    NodeConfig other = Configuration.read(yaml("n2")).node();
    try (Node node = Node.open(other, (stop, _) -> errors.append(String.valueOf(stop)))) {
      assertThat(enter("n1", "--founder n1 --require-empty-seeds")).isEqualTo(ExitCode.OK);

      assertThat(Files.readString(data("n1").resolve("node.id.new")))
          .contains(node.identity().cluster().toString());
    }
  }

  @Test
  void shouldNotAdviseABackupOfOneDirectoryOfACluster() throws IOException {
    Files.createDirectories(data("n1").resolve("raft"));

    assertThat(enter("n1", "--founder n1")).isEqualTo(ExitCode.BROKEN);

    assertThat(errors.toString())
        .contains("Start this node with an empty data directory")
        .doesNotContain("backup");
  }

  private int enter(String name, String options) throws IOException {
    CommandLine commandLine = CommandLineFactory.seatkeeper();
    commandLine.setErr(new PrintWriter(errors, true));
    String order = "admin enter --seconds 2 --config " + yaml(name) + " " + options;
    return commandLine.execute(order.strip().split(" "));
  }

  private Path yaml(String name) throws IOException {
    return Files.writeString(
        folder.resolve(name + ".yaml"),
        """
        data: '%s'
        node:
          name: %s
          cell: '%s'
        cluster:
          address: %s
          seeds: [%s]
          plain-text: true
        """
            .formatted(
                data(name),
                name,
                cell,
                addresses.get(name.equals("n1") ? 0 : 1),
                String.join(", ", addresses)));
  }

  private Path data(String name) {
    return folder.resolve(name).resolve("data");
  }

  private byte[] identity(String name) throws IOException {
    return Files.readAllBytes(data(name).resolve("node.id.new"));
  }
}
