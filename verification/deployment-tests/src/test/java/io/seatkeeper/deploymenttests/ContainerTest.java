package io.seatkeeper.deploymenttests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The image, built and run by an engine on a base that has no more than the real one: what it
 * calls, its health check above all, must be in there.
 */
@Timeout(300)
@Tag("slow")
class ContainerTest {
  private static final Path DOCKERFILE = Repository.path("deploy/image/Dockerfile");
  private static final Path BASE = Path.of("src", "test", "resources", "base-image.sh");
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String IMAGE = "localhost/seatkeeper";

  @TempDir private static Path engine;
  private static Podman podman;

  @TempDir private Path folder;

  private final int port = FreePort.any();

  @BeforeAll
  static void build() throws Exception {
    podman = new Podman(engine);
    Path tar = engine.resolve("base.tar");
    String java = System.getProperty("java.home");
    Ran made = Ran.of(engine, Map.of(), List.of("sh", BASE.toString(), java, tar.toString()));
    assertThat(made.exitCode()).as(made.errors()).isZero();
    podman.makeBase("localhost/base", tar, "/opt/java/bin:/usr/local/bin:/usr/bin:/bin");
    podman.well(
        "build",
        "--format=docker",
        "--layers=false",
        "--pull=never",
        "--build-arg=JAVA=localhost/base",
        "--file=" + withoutTraining(),
        "--tag=" + IMAGE,
        Repository.root().toString());
  }

  @AfterAll
  static void end() throws Exception {
    if (podman != null) {
      podman.end();
    }
  }

  @Test
  void shouldBeHealthyAndKeepItsSalesOnItsVolume() throws Exception {
    start("node", "data: /var/lib/seatkeeper/data\nkeys-file: /var/lib/seatkeeper/keys\n");
    awaitHealth("node");
    String keys = podman.well("exec", "node", "cat", "/var/lib/seatkeeper/keys");
    try (SoldSeat seat = new SoldSeat(URI.create("http://127.0.0.1:" + port), keys)) {
      seat.sell();

      podman.well("stop", "node");
      assertThat(podman.well("inspect", "--format={{.State.ExitCode}}", "node")).isEqualTo("0");
      podman.well("start", "node");
      awaitHealth("node");

      assertThat(seat.read()).contains("\"status\":\"booked\"");
    }
  }

  @Test
  void shouldReportAHangingGatewayAsUnhealthy() throws Exception {
    start(
        "gateway",
        """
        node: {roles: [gateway]}
        gateway: {nodes: ["127.0.0.1:%d"], plain-text: true}
        """
            .formatted(FreePort.any()));
    awaitHealth("gateway");

    podman.well("kill", "--signal=STOP", "gateway");

    assertThat(health("gateway").exitCode()).isEqualTo(1);
  }

  /** The Dockerfile but for what only makes starts quicker, and takes the longest. */
  private static Path withoutTraining() throws IOException {
    List<String> lines =
        Files.readAllLines(DOCKERFILE).stream().filter(line -> !line.startsWith("RUN ")).toList();
    return Files.write(engine.resolve("Dockerfile"), lines, UTF_8);
  }

  private void start(String name, String configuration) throws Exception {
    Path file = folder.resolve("seatkeeper.yaml");
    Files.writeString(file, "port: " + port + "\n" + configuration, UTF_8);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    Ran ran =
        podman.start(
            "--detach",
            "--name=" + name,
            "--read-only",
            "--tmpfs=/tmp:exec",
            "--cap-drop=ALL",
            "--security-opt=no-new-privileges",
            "--stop-timeout=60",
            "--volume=" + name + ":/var/lib/seatkeeper",
            "--volume=" + file + ":/etc/seatkeeper/seatkeeper.yaml:ro",
            IMAGE);
    assertThat(ran.exitCode()).as(ran.errors()).isZero();
  }

  private static void awaitHealth(String name) {
    Until.holds(name + " is healthy", TIMEOUT, () -> health(name).exitCode() == 0);
  }

  /** What the image's own check finds. */
  private static Ran health(String name) {
    try {
      return podman.run(List.of("healthcheck", "run", name));
    } catch (IOException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }
}
