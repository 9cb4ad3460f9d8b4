package io.seatkeeper.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A port that cannot be listened on ends {@code serve} before it opens anything. */
final class ServePortsTest {
  @TempDir private Path folder;
  private HttpServer taken;

  @BeforeEach
  void take() throws IOException {
    taken = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    taken.start();
  }

  @AfterEach
  void giveBack() {
    taken.stop(0);
  }

  @Test
  void shouldReportThatThePortForBuyersIsInUse() throws IOException {
    assertThat(rejection(taken.getAddress().getPort(), FreePort.any(), 0))
        .contains("the port is in use", "'host' or 'port'");
  }

  @Test
  void shouldReportThatThePortForNodesIsInUse() throws IOException {
    assertThat(rejection(0, taken.getAddress().getPort(), 0))
        .contains("the port is in use", "'cluster.address'");
  }

  @Test
  void shouldReportThatThePortForGatewaysIsInUse() throws IOException {
    assertThat(rejection(0, FreePort.any(), taken.getAddress().getPort()))
        .contains("the port is in use", "'cluster.gateway-port'");
  }

  private String rejection(int port, int peerPort, int gatewayPort) throws IOException {
    Path data = folder.resolve("data");
    Path config =
        Files.writeString(
            folder.resolve("node.yaml"),
            """
            data: %s
            port: %d
            node:
              name: n1
            cluster:
              address: 127.0.0.1:%d
              gateway-port: %d
              plain-text: true
            """
                .formatted(data, port, peerPort, gatewayPort));
    ServeCommand serve = new ServeCommand();
    new CommandLine(serve).parseArgs("--config", config.toString());

    CommandException rejected = catchThrowableOfType(CommandException.class, serve::call);

    assertThat(rejected.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(data).doesNotExist();
    return String.valueOf(rejected.getMessage());
  }
}
