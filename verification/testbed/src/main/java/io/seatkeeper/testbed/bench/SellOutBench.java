package io.seatkeeper.testbed.bench;

import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.LoadReport;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.OnSaleLoadRun;
import io.seatkeeper.testbed.load.OnSaleOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sells out the same venue on several clusters in turn. All of them keep running, so that none
 * starts its second turn cold.
 */
public final class SellOutBench {
  private static final String NAME = "nodes";
  private static final int CONNECTIONS = 128;
  private static final int MAX_SALE_SECONDS = 300;

  private final byte[] drawing;
  private final int buyers;
  private final Consumer<String> progress;
  private int events;

  public SellOutBench(byte[] drawing, int buyers, Consumer<String> progress) {
    this.drawing = drawing;
    this.buyers = buyers;
    this.progress = progress;
  }

  /**
   * Returns each running cluster's sales.
   *
   * @throws IOException if a sale does not sell out, or fails verification
   */
  public List<List<LoadReport>> measure(List<LocalCluster> clusters, int turns, long warmSeconds)
      throws OnSaleException, IOException, InterruptedException {
    List<List<LoadReport>> sales = new ArrayList<>();
    for (LocalCluster cluster : clusters) {
      try (EventSetup setup = new EventSetup(cluster.urls(), cluster.secretKey())) {
        setup.importDrawing(NAME, drawing);
      }
      progress.accept("Warming up for " + warmSeconds + " s ...");
      long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmSeconds);
      for (long left = secondsLeft(endNanos); left > 0; left = secondsLeft(endNanos)) {
        sell(cluster, left);
      }
      sales.add(new ArrayList<>());
    }
    for (int turn = 1; turn <= turns; turn++) {
      progress.accept("Turn " + turn + " of " + turns + " ...");
      for (int index = 0; index < clusters.size(); index++) {
        LoadReport sale = sell(clusters.get(index), MAX_SALE_SECONDS).requiringSoldOut();
        if (!sale.ok()) {
          throw new IOException("A sale has failed: " + String.join("; ", sale.faults()));
        }
        sales.get(index).add(sale);
      }
    }
    return sales;
  }

  private static long secondsLeft(long endNanos) {
    return Math.ceilDiv(endNanos - System.nanoTime(), TimeUnit.SECONDS.toNanos(1));
  }

  private LoadReport sell(LocalCluster cluster, long maxSeconds)
      throws OnSaleException, IOException, InterruptedException {
    String event = NAME + "-" + ++events;
    String key = cluster.secretKey();
    try (EventSetup setup = new EventSetup(cluster.urls(), key)) {
      setup.createEvent(event, NAME, event);
      setup.awaitEverywhere(event);
    }
    OnSaleOptions options =
        new OnSaleOptions(cluster.urls(), event, key, buyers, maxSeconds, 0, CONNECTIONS, 1, null);
    try (OnSaleLoadRun sale = OnSaleLoadRun.open(options)) {
      return sale.run();
    }
  }
}
