package io.seatkeeper.testbed.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.charts.DemoArena;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.HoldBench;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A node in its own process, with or without metrics, that is scraped during the benchmark. */
final class MetricsBenchNode implements MetricsBench.Subject, ShutdownCleanup.Part {
  private static final String EVENT = "metered";
  private static final String HEAP_MEGABYTES = "1024";

  /** Each run makes more outcomes than fit for a day: they may be forgotten soon. */
  private static final long RETRY_MILLIS = 5_000;

  /** As often as an eager monitoring would. */
  private static final long SCRAPE_MILLIS = 5_000;

  private final NodeProcess node;
  private final String key;
  private final Load load;
  private final HttpClient client = HttpClient.newHttpClient();

  /**
   * How to measure.
   *
   * @param connections how many hold and release at once
   * @param seconds how long a run lasts, after one second that does not count
   */
  record Load(int connections, long seconds) {}

  private MetricsBenchNode(NodeProcess node, String key, Load load) {
    this.node = node;
    this.key = key;
    this.load = load;
  }

  /**
   * Starts a node with a house on sale.
   *
   * @param folder an empty one for all that is its own
   */
  static MetricsBenchNode start(Path folder, boolean metered, PinnedCpuCore core, Load load)
      throws OnSaleException, IOException, InterruptedException {
    Files.createDirectories(folder);
    Path config = folder.resolve("node.yaml");
    Files.writeString(
        config,
        "metrics:\n  enabled: " + metered + "\nretries:\n  window-millis: " + RETRY_MILLIS + "\n",
        UTF_8);
    NodeProcess node =
        NodeProcess.start(
            folder.resolve("node.log"),
            new NodeProcess.Surroundings(
                core.prefix(), Map.of("JDK_JAVA_OPTIONS", "-Xmx" + HEAP_MEGABYTES + "m")),
            List.of(
                "--config", config.toString(),
                "--data", folder.resolve("data").toString(),
                "--port", "0",
                "--keys-file", folder.resolve("keys").toString()));
    try {
      String key = KeysFile.secretKey(folder.resolve("keys"));
      try (EventSetup setup = new EventSetup(node.url(), key)) {
        setup.importDrawing(EVENT, DemoArena.drawing());
        setup.createEvent(EVENT, EVENT, "What meters cost");
      }
      return new MetricsBenchNode(node, key, load);
    } catch (OnSaleException | IOException | InterruptedException | RuntimeException e) {
      node.close();
      throw e;
    }
  }

  /** Does as much as it can; nothing of it counts. */
  void warm(long seconds) throws OnSaleException, InterruptedException {
    hold(0, seconds);
  }

  @Override
  public double run() throws OnSaleException, InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    Thread scraper = Thread.ofVirtual().name("scraper").start(() -> scrapeUntil(done));
    try {
      return hold(1, load.seconds());
    } finally {
      done.countDown();
      scraper.join();
    }
  }

  private double hold(long warmSeconds, long seconds) throws OnSaleException, InterruptedException {
    return HoldBench.measure(
            new HoldBench.Options(
                List.of(node.url()), EVENT, key, load.connections(), warmSeconds, seconds))
        .perSecond();
  }

  private void scrapeUntil(CountDownLatch done) {
    try {
      do {
        scrape();
      } while (!done.await(SCRAPE_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** What {@code /metrics} says; empty when the node does not answer. */
  String scrape() throws InterruptedException {
    try {
      return client
          .send(
              HttpRequest.newBuilder(node.url().resolve("/metrics"))
                  .timeout(Duration.ofSeconds(10))
                  .build(),
              BodyHandlers.ofString(UTF_8))
          .body();
    } catch (IOException e) {
      return "";
    }
  }

  @Override
  public void close() {
    client.close();
    node.close();
  }
}
