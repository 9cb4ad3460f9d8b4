package io.seatkeeper.testbed.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.charts.DemoArena;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node in its own process, with an event whose queue can be joined without proof of work. */
record QueueBenchNode(NodeProcess process) implements ShutdownCleanup.Part {
  static final String EVENT = "line";

  private static final Duration DOORS = Duration.ofHours(12);
  private static final Duration INSIDE = Duration.ofMinutes(10);
  private static final Pattern LOG_INDEX =
      Pattern.compile("(?m)^seatkeeper_log_index\\{[^}]*} ([0-9.E+]+)$");

  /** Starts it on an empty folder. */
  static QueueBenchNode start(Path folder)
      throws OnSaleException, IOException, InterruptedException {
    Path config = folder.resolve("node.yaml");
    // Everybody comes from this machine's one address.
    Files.writeString(config, "http:\n  live-address-requests: 0\n", UTF_8);
    NodeProcess node =
        NodeProcess.start(
            folder.resolve("node.log"),
            new NodeProcess.Surroundings(List.of(), Map.of("JDK_JAVA_OPTIONS", "-Xmx1g")),
            List.of(
                "--config", config.toString(),
                "--data", folder.resolve("data").toString(),
                "--port", "0",
                "--keys-file", folder.resolve("keys").toString()));
    try (EventSetup setup =
        new EventSetup(node.url(), KeysFile.secretKey(folder.resolve("keys")))) {
      setup.importDrawing(EVENT, DemoArena.drawing());
      setup.createEvent(EVENT, EVENT, "Line", true);
      setup.openWaitingRoom(EVENT, DOORS.multipliedBy(2), Duration.ofMinutes(2), INSIDE);
      setup.announce(EVENT, Instant.now().plus(DOORS));
      return new QueueBenchNode(node);
    } catch (OnSaleException | IOException | InterruptedException | RuntimeException e) {
      node.close();
      throw e;
    }
  }

  InetSocketAddress address() {
    URI url = process.url();
    return new InetSocketAddress(url.getHost(), url.getPort());
  }

  /** What a collection leaves on its heap. */
  long heapBytes() throws IOException, InterruptedException {
    return NodeMemoryProbe.liveHeapBytes(process.pid());
  }

  /** How many entries its log has had. */
  long logEntries() throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest scrape =
          HttpRequest.newBuilder(process.url().resolve("/metrics"))
              .timeout(Duration.ofSeconds(10))
              .build();
      Matcher index = LOG_INDEX.matcher(client.send(scrape, BodyHandlers.ofString(UTF_8)).body());
      if (!index.find()) {
        throw new IOException("the node does not say how long its log is");
      }
      return (long) Double.parseDouble(index.group(1));
    }
  }

  @Override
  public void close() {
    process.close();
  }
}
