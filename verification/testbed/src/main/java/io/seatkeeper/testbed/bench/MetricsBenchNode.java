package io.seatkeeper.testbed.bench;

import io.seatkeeper.server.charts.DemoArena;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.harness.BenchNode;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.HoldBench;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A node with or without metrics, which is scraped during the benchmark.
 *
 * @param runSeconds the duration of a run, after one second of warm-up
 */
record MetricsBenchNode(BenchNode node, HttpClient client, int connections, long runSeconds)
    implements MetricsBench.Subject {
  private static final String EVENT = "metered";

  /** A run produces too many outcomes to retain them for a day. */
  private static final long RETRY_MILLIS = 5_000;

  /** As often as an eager monitoring would. */
  private static final long SCRAPE_MILLIS = 5_000;

  static MetricsBenchNode start(
      NodeLauncher launcher, boolean metered, PinnedCpuCore core, int connections, long runSeconds)
      throws OnSaleException, IOException, InterruptedException {
    String settings =
        "metrics:\n  enabled: " + metered + "\nretries:\n  window-millis: " + RETRY_MILLIS + "\n";
    BenchNode node = launcher.startNode(core.commandPrefix(), "-Xmx1024m", settings);
    try (EventSetup setup = node.openSetup()) {
      setup.importDrawing(EVENT, DemoArena.drawing());
      setup.createEvent(EVENT, EVENT, "What meters cost");
    }
    HttpClient client = HttpClient.newHttpClient();
    launcher.cleanup().add((ShutdownCleanup.Part) client::close);
    return new MetricsBenchNode(node, client, connections, runSeconds);
  }

  void warmUp(long seconds) throws OnSaleException, InterruptedException {
    measureHoldRate(0, seconds);
  }

  @Override
  public double run() throws OnSaleException, InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    Thread scraper = Thread.ofVirtual().name("scraper").start(() -> scrapeUntil(done));
    try {
      return measureHoldRate(1, runSeconds);
    } finally {
      done.countDown();
      scraper.join();
    }
  }

  private double measureHoldRate(long warmSeconds, long seconds)
      throws OnSaleException, InterruptedException {
    List<URI> urls = List.of(node.process().url());
    return HoldBench.measure(
            new HoldBench.Options(urls, EVENT, node.secretKey(), connections, warmSeconds, seconds))
        .perSecond();
  }

  private void scrapeUntil(CountDownLatch done) {
    try {
      do {
        try {
          node.scrapeMetrics(client);
        } catch (IOException _) {
          // Only the load that scraping causes matters.
        }
      } while (!done.await(SCRAPE_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
