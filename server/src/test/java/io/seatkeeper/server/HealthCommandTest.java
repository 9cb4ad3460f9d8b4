package io.seatkeeper.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.replication.peer.FreePort;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class HealthCommandTest {
  @TempDir private Path folder;

  private final StringWriter errors = new StringWriter();
  private HttpServer node;
  private volatile int status = 200;
  private volatile int missingBytes;

  @BeforeEach
  void start() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/health/live",
        exchange -> {
          byte[] body = "{\"reason\":\"disk\"}".getBytes(UTF_8);
          exchange.sendResponseHeaders(status, body.length + missingBytes);
          exchange.getResponseBody().write(body);
          exchange.getResponseBody().flush();
          exchange.close();
        });
    node.start();
  }

  @AfterEach
  void end() {
    node.stop(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "localhost", "0.0.0.0", "'::'"})
  void shouldProbeTheAddressWhereTheNodeListens(String host) throws IOException {
    assertThat(health("host: " + host + "\nport: " + node.getAddress().getPort())).isZero();
  }

  @Test
  void shouldExplainWhyANodeIsNotLive() throws IOException {
    status = 503;

    assertThat(health("port: " + node.getAddress().getPort())).isEqualTo(1);
    assertThat(errors.toString()).contains("responded with 503 {\"reason\":\"disk\"}");
  }

  /** As when it is ended meanwhile. */
  @Test
  void shouldReportTheStatusOfANodeThatDisconnectsBeforeItsReason() throws IOException {
    status = 503;
    missingBytes = 1;

    assertThat(health("port: " + node.getAddress().getPort())).isEqualTo(1);
    assertThat(errors.toString()).contains("responded with 503 and no reason");
  }

  @Test
  void shouldNotMistakeSilenceForHealth() throws IOException {
    assertThat(health("port: " + FreePort.any())).isEqualTo(1);
    assertThat(errors.toString()).contains("does not respond");
  }

  /** Engines of containers keep 2 for themselves, which is this program's code elsewhere. */
  @Test
  void shouldReportUnhealthyForAnUnreadableFile() throws IOException {
    assertThat(health("port: many")).isEqualTo(1);
    assertThat(errors.toString()).contains("port");
  }

  private int health(String configuration) throws IOException {
    Path file = Files.writeString(folder.resolve("seatkeeper.yaml"), configuration, UTF_8);
    CommandLine seatkeeper = CommandLineFactory.seatkeeper();
    seatkeeper.setErr(new PrintWriter(errors, true));
    return seatkeeper.execute("health", "--config", file.toString());
  }
}
