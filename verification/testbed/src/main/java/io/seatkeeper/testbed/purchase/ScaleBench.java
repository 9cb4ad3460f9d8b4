package io.seatkeeper.testbed.purchase;

import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.harness.CpuMeter;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Measures each node's CPU time per purchase in a cluster of one size.
 *
 * @param purchases in each turn
 */
public record ScaleBench(int shards, int warmPurchases, int purchases, int turns, Duration settle) {
  private static final int EVENTS = 8;

  private static final int CLIENTS = 96;
  private static final Duration REST = Duration.ofSeconds(5);
  private static final double MICROS_PER_MILLI = 1e3;

  /** Nodes that share a few cores must not take each other for dead. */
  private static final String SETTINGS = "  election-timeout-millis: 5000\n";

  /** With only the quick compiler, every size is equally warm. */
  private static final NodeProcess.Surroundings JVM =
      new NodeProcess.Surroundings(
          List.of(), Map.of("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1"));

  /** Returns each node's milliseconds per purchase, for each turn. */
  public List<double[]> measure(int size)
      throws IOException, OnSaleException, InterruptedException {
    try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
      SeatkeeperDeployment nodes =
          SeatkeeperDeployment.start(
              size, shards, JVM, SETTINGS, ProgramClasspath.STARTERS, cleanup);
      PurchaseTarget target = nodes.target(cleanup);
      List<Purchase> allPurchases = nodes.prepareAcross(EVENTS, warmPurchases + turns * purchases);
      Thread.sleep(size == 1 ? Duration.ZERO : settle);
      sell(nodes, target, allPurchases.subList(0, warmPurchases));

      List<CpuMeter> resting = meters(nodes);
      Thread.sleep(REST);
      double[] idle =
          resting.stream()
              .mapToDouble(meter -> meter.microsEach(purchases) / meter.elapsedSeconds())
              .toArray();

      List<double[]> samples = new ArrayList<>();
      for (int first = warmPurchases; first < allPurchases.size(); first += purchases) {
        List<CpuMeter> selling = meters(nodes);
        sell(nodes, target, allPurchases.subList(first, first + purchases));
        samples.add(millisAboveIdle(selling, idle));
      }
      return samples;
    }
  }

  private double[] millisAboveIdle(List<CpuMeter> selling, double[] idle) {
    return IntStream.range(0, idle.length)
        .mapToDouble(
            i -> selling.get(i).microsEach(purchases) - idle[i] * selling.get(i).elapsedSeconds())
        .map(micros -> micros / MICROS_PER_MILLI)
        .toArray();
  }

  private static List<CpuMeter> meters(SeatkeeperDeployment nodes) {
    return nodes.processes().stream().map(process -> new CpuMeter(List.of(process))).toList();
  }

  private static void sell(SeatkeeperDeployment nodes, PurchaseTarget target, List<Purchase> batch)
      throws IOException, InterruptedException {
    List<PurchaseStep> steps = new ArrayList<>(PurchaseStep.TWO_REQUESTS);
    steps.add(PurchaseStep.TICKETS);
    try (PurchaseLoad load = new PurchaseLoad(target, CLIENTS)) {
      load.run(batch, steps);
    }
    nodes.webhooks().await(batch.getLast().number + 1);
    nodes.mails().await(batch.getLast().number + 1);
    // Indexing is part of a purchase's cost, and follows it.
    Thread.sleep(REST);
  }
}
