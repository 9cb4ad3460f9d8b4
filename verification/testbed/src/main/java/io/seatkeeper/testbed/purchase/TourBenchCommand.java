package io.seatkeeper.testbed.purchase;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.cluster.ClusterProcessFactory;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.comparison.BenchVenueLayout;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.harness.NodeMemoryProbe;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Sells out a stadium tour on two cells, to show what each must store. */
@Command(
    name = "tour",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Sells out a tour on two cells of one node each, two seats to a buyer, and then fills its"
          + " waiting lists. No mail server responds, so every email stays queued.",
      "Reports the time, and each node's heap and disk. The full tour needs 16 GB of memory."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:sold out", "2:invalid usage, or a request was rejected"})
public final class TourBenchCommand implements Callable<Integer> {
  private static final List<String> REGIONS = List.of("europe", "america");
  private static final String CHART = "stadium";
  private static final int SHARDS = 2;
  private static final int CLIENTS = 128;
  private static final Pattern LIMIT =
      Pattern.compile("seatkeeper_(limit_.*personal_.*|mail_waiting[{ ].*)");

  @Option(
      names = "--dates",
      defaultValue = "52",
      description = "Number of dates (default: ${DEFAULT-VALUE}).")
  private int dates;

  @Option(
      names = "--rows",
      defaultValue = "385",
      description = "Rows of 100 seats (default: ${DEFAULT-VALUE}).")
  private int rows;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--dates", dates, REGIONS.size(), 1000);
    NumberBounds.check("--rows", rows, 1, BenchVenueLayout.SEATS / BenchVenueLayout.SEATS_A_ROW);
    return NodeLauncher.runCommand("seatkeeper-tour-", this::run);
  }

  private int run(NodeLauncher launcher) throws IOException, OnSaleException, InterruptedException {
    LocalCluster cluster =
        launcher.prepareCluster(
            REGIONS.size(),
            SHARDS,
            ClusterProcessFactory.processes(NodeProcess.Surroundings.NONE),
            _ -> {});
    String mail =
        "mail: {host: 127.0.0.1, port: %d, security: none, from: tickets@example.org, pages: 'https://tickets.example.org'}\n"
            .formatted(FreePort.any());
    for (int cell = 0; cell < REGIONS.size(); cell++) {
      cluster
          .nodes()
          .get(cell)
          .configure(cluster.nodes().subList(0, 1), REGIONS.get(cell), REGIONS.get(cell), mail);
    }
    cluster.start();
    int seats = rows * BenchVenueLayout.SEATS_A_ROW;
    try (EventSetup setup = new EventSetup(cluster.urls(), cluster.secretKey())) {
      setup.importDrawing(CHART, BenchVenueLayout.chartJson(seats));
      for (int date = 0; date < dates; date++) {
        String event = HttpPurchaseProtocol.eventKey((long) date * Purchase.PER_EVENT);
        setup.createEventIn(REGIONS.get(date % REGIONS.size()), event, CHART, "The Summer Tour");
        setup.setPrices(event);
        setup.replace("/v1/events/" + event + "/resale", JsonObject.of("waitingList", true));
      }
    }
    send(
        "purchases",
        cluster,
        KeysFile.publicKey(cluster.keysFile()),
        seats / 2,
        PurchaseStep.TWO_REQUESTS);
    send(
        "waiting-list entries",
        cluster,
        cluster.secretKey(),
        seats / 4,
        List.of(PurchaseStep.WAIT));
    for (LocalNode node : cluster.nodes()) {
      report(cluster, node);
    }
    return ExitCode.OK;
  }

  /** Sends each date's requests to its home, one date after the other. */
  private void send(
      String label, LocalCluster cluster, String key, int perDate, List<PurchaseStep> steps)
      throws IOException {
    long beganNanos = System.nanoTime();
    for (int date = 0; date < dates; date++) {
      URI home = cluster.urls().get(date % REGIONS.size());
      InetSocketAddress address = new InetSocketAddress(home.getHost(), home.getPort());
      long first = (long) date * Purchase.PER_EVENT;
      try (PurchaseLoad load =
          new PurchaseLoad(
              "A node", address, new HttpPurchaseProtocol(address, key), CLIENTS, CLIENTS)) {
        var _ =
            load.run(
                LongStream.range(first, first + perDate)
                    .mapToObj(pair -> new Purchase(pair, pair))
                    .toList(),
                steps);
      }
      System.out.printf(
          Locale.ROOT,
          "%,d %s in %d s%n",
          (date + 1L) * perDate,
          label,
          Duration.ofNanos(System.nanoTime() - beganNanos).toSeconds());
    }
  }

  private static void report(LocalCluster cluster, LocalNode node)
      throws IOException, OnSaleException, InterruptedException {
    System.out.println(node.name());
    try (EventSetup setup = new EventSetup(node.url(), cluster.secretKey())) {
      setup
          .read("/metrics")
          .lines()
          .filter(LIMIT.asMatchPredicate())
          .forEach(line -> System.out.println("  " + line));
    }
    // Last, because the full collection pauses the node.
    long heap =
        NodeMemoryProbe.liveHeapBytes(
            cluster.status().member(node.name()).orElseThrow().process().pid());
    System.out.printf(
        Locale.ROOT,
        "  %,d MB of live heap, %,d MB on disk%n",
        heap / 1_000_000,
        sizeOf(node.data().toFile()) / 1_000_000);
  }

  /** Counts nothing for a file that the node deletes meanwhile. */
  private static long sizeOf(File file) {
    File[] children = file.listFiles();
    return children == null
        ? file.length()
        : Stream.of(children).mapToLong(TourBenchCommand::sizeOf).sum();
  }
}
