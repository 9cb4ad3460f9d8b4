package io.seatkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.BeginMove;
import io.seatkeeper.core.command.Command.PlaceGroup;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.Configuration;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CommandLineFactoryTest {
  private final StringWriter output = new StringWriter();
  private final StringWriter errors = new StringWriter();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--help",
        "serve --help",
        "health --help",
        "demo --help",
        "onsale --help",
        "check --help",
        "cluster --help",
        "bench --help",
        "bench failover --help",
        "bench report --help",
        "bench years --help",
        "admin upgrade --help",
        "admin behaviour --help",
        "--version"
      })
  void shouldPrintHelp(String arguments) {
    assertThat(run(arguments)).isZero();
    assertThat(output.toString()).contains("seatkeeper");
    assertThat(errors.toString()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "sell",
        "serve --prot 80",
        "serve --port eighty",
        "serve --port 70000",
        "serve --config absent.yaml",
        "check",
        "check absent.jsonl",
        "onsale --url http://localhost:1",
        "onsale --url http://localhost:1 --event e --key sk_test_x --fans 0",
        "onsale --url http://localhost:1 --event e --key sk_live_x",
        "onsale --url ftp://localhost:1 --event e --key sk_test_x",
        "demo --chart absent.json",
        "demo --port 0",
        "demo --seconds 0",
        "demo --nodes 0",
        "demo --nodes 10",
        "demo --shards 2",
        "demo --kill-every 5",
        "demo --nodes 3 --kill-every 0",
        "demo --nodes 3 --shards 17",
        "onsale --url http://localhost:1,ftp://localhost:2 --event e --key sk_test_x",
        "onsale --url http://localhost:1 --event e,f --key sk_live_x",
        "bench",
        "bench failover --runs 0",
        "bench report zoo",
        "bench years --scenario zoo",
        "admin upgrade",
        "admin upgrade --data absent",
        "admin upgrade --data absent --build absent.jar",
        "admin upgrade --data absent --config node.yaml",
        "admin upgrade --config node.yaml --restart true",
        "admin upgrade --data absent --ready-seconds 0",
        "rehearse --upgrade-to absent.jar",
        "rehearse --upgrade-from absent.jar",
        "cluster --nodes 10",
        "cluster --shards 0",
        "cluster --port 0"
      })
  void shouldRejectAWrongCallInOneLine(String arguments) {
    assertThat(run(arguments)).isEqualTo(ExitCode.USAGE);
    assertThat(errors.toString()).startsWith("seatkeeper: ").doesNotContain("\tat ");
    assertThat(errors.toString().lines().filter(line -> !line.startsWith("Try "))).hasSize(1);
  }

  @Test
  void shouldRejectABackupWhileAGroupMoves(@TempDir Path folder) throws IOException {
    String address = "127.0.0.1:" + FreePort.any();
    Path yaml =
        Files.writeString(
            folder.resolve("n1.yaml"),
            """
            data: '%s'
            cluster:
              address: %s
              seeds: [%s]
              plain-text: true
            """
                .formatted(folder.resolve("data"), address, address));
    assertThat(run("admin init --shards 2 --config " + yaml)).isZero();
    NodeConfig config = Configuration.read(yaml).node();
    try (Node node = Node.open(config, (stop, cause) -> errors.append(stop.line()))) {
      node.shard().submit(Request.unkeyed(new PlaceGroup("opera", "s1"))).join();
      node.shard().submit(Request.unkeyed(new BeginMove("opera", "s2"))).join();

      assertThat(run("admin backup --config " + yaml + " --to " + folder.resolve("backup")))
          .isEqualTo(ExitCode.NOT_VERIFIED);
    }
    assertThat(errors.toString())
        .isEqualToIgnoringNewLines(
            "seatkeeper: Group opera is moving. The backup was not finished; try again when the"
                + " move is complete.");
    assertThat(folder.resolve("backup")).doesNotExist();
  }

  private int run(String arguments) {
    CommandLine commandLine = CommandLineFactory.seatkeeper();
    commandLine.setOut(new PrintWriter(output, true));
    commandLine.setErr(new PrintWriter(errors, true));
    return commandLine.execute(arguments.isEmpty() ? new String[0] : arguments.split(" "));
  }
}
