package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.cluster.AttachedProcess;
import io.seatkeeper.testbed.load.Median;
import io.seatkeeper.testbed.load.OnSaleException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Has k6 and this benchmark's load generator make the same number of purchases, in turns. */
final class K6CrossCheck {
  private static final List<PurchaseStep> STEPS =
      Stream.concat(PurchaseStep.TWO_REQUESTS.stream(), Stream.of(PurchaseStep.TICKETS)).toList();
  private static final int MAX_PURCHASES = 1_000;
  private static final double THOUSAND = 1e3;

  private final Path k6;
  private final Path script;
  private final int purchases;
  private final PurchaseBench.Options options;

  K6CrossCheck(Path k6, Path script, PurchaseBench.Options options) {
    this.k6 = k6;
    this.script = script;
    this.options = options;
    this.purchases = Math.min(MAX_PURCHASES, options.purchases());
  }

  /**
   * Measures with one client, where k6 does not compete with the node for processors, and with all.
   *
   * @throws IOException if a purchase fails, or an email or a webhook does not arrive
   */
  String measure(PurchaseTarget target, SeatkeeperDeployment nodes)
      throws IOException, OnSaleException, InterruptedException {
    List<String> lines = new ArrayList<>();
    lines.add("%n%s: purchases per second, and each step's p50 (ms)".formatted(target.system()));
    lines.add(
        PurchaseReport.formatRow(
            "",
            Stream.concat(Stream.of("clients", "purchases/s"), STEPS.stream().map(String::valueOf))
                .toArray(String[]::new)));
    for (int clients : List.of(1, Math.min(purchases, options.clients()))) {
      List<List<Double>> own = new ArrayList<>();
      List<List<Double>> byK6 = new ArrayList<>();
      for (int turn = 0; turn < options.turns(); turn++) {
        own.add(runOwn(target, nodes, clients));
        nodes.finishPurchases();
        byK6.add(runK6(target, nodes, clients));
        nodes.finishPurchases();
      }
      lines.add(medians("  own", clients, own));
      lines.add(medians("  k6", clients, byK6));
    }
    return String.join(System.lineSeparator(), lines);
  }

  private List<Double> runOwn(PurchaseTarget target, SeatkeeperDeployment nodes, int clients)
      throws IOException, OnSaleException, InterruptedException {
    List<Purchase> prepared = nodes.prepare(purchases, PurchaseWorkload.BEST);
    try (PurchaseLoad load = new PurchaseLoad(target, clients)) {
      long beganNanos = System.nanoTime();
      Map<PurchaseStep, Histogram> micros = load.run(prepared, STEPS);
      List<Double> figures = new ArrayList<>();
      figures.add(purchases * 1e9 / (System.nanoTime() - beganNanos));
      for (PurchaseStep step : STEPS) {
        figures.add(Objects.requireNonNull(micros.get(step)).getValueAtPercentile(50) / THOUSAND);
      }
      return figures;
    }
  }

  private List<Double> runK6(PurchaseTarget target, SeatkeeperDeployment nodes, int clients)
      throws IOException, OnSaleException, InterruptedException {
    Path summary = nodes.folder().resolve("k6.json");
    Files.deleteIfExists(summary);
    List<String> command =
        List.of(
            k6.toString(),
            "run",
            "--quiet",
            "--no-usage-report",
            "--address=",
            "--summary-export=" + summary,
            "--env=URL=http://"
                + target.address().getHostString()
                + ":"
                + target.address().getPort(),
            "--env=KEY=" + nodes.publicKey(),
            "--env=EVENT=" + nodes.prepareEvent(purchases),
            "--env=CLIENTS=" + clients,
            "--env=PURCHASES=" + purchases,
            "--env=MAIL=buyer-*@example.org",
            script.toString());
    try (AttachedProcess process =
        AttachedProcess.start(command, nodes.folder().resolve("k6.log"))) {
      process.onExit().join();
      JsonObject metrics =
          Files.exists(summary)
              ? new JsonObject(Files.readString(summary)).getJsonObject("metrics")
              : JsonObject.of();
      JsonObject made = metrics.getJsonObject("purchases", JsonObject.of());
      if (made.getInteger("count", 0) != purchases) {
        throw new IOException("k6 did not complete its purchases: " + process.lastOutput());
      }
      List<Double> figures = new ArrayList<>(List.of(made.getDouble("rate")));
      for (PurchaseStep step : STEPS) {
        figures.add(metrics.getJsonObject("step_duration{step:" + step + "}").getDouble("med"));
      }
      return figures;
    }
  }

  private static String medians(String name, int clients, List<List<Double>> turns) {
    Stream<String> cells =
        IntStream.rangeClosed(0, STEPS.size())
            .mapToObj(column -> Median.of(turns.stream().map(turn -> turn.get(column)).toList()))
            .map(median -> String.format(Locale.ROOT, "%,.2f", median));
    return PurchaseReport.formatRow(
        name, Stream.concat(Stream.of(String.valueOf(clients)), cells).toArray(String[]::new));
  }
}
