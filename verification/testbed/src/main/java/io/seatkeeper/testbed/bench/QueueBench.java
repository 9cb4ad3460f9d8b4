package io.seatkeeper.testbed.bench;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.charts.demo.DemoArena;
import io.seatkeeper.testbed.cluster.AttachedProcess;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.comparison.BaselineHttpPeer;
import io.seatkeeper.testbed.driver.ClosedLoopDriver.Measurement;
import io.seatkeeper.testbed.harness.BenchNode;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.harness.NodeMemoryProbe;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures queue joins and polls on a node, alternating with a baseline handler. */
public final class QueueBench {
  private static final String EVENT = "line";
  private static final Duration UNTIL_SALE = Duration.ofHours(12);
  private static final Duration SESSION = Duration.ofMinutes(10);
  private static final Pattern LOG_INDEX =
      Pattern.compile("(?m)^seatkeeper_log_index\\{[^}]*} ([0-9.E+]+)$");

  private final Options options;
  private final Consumer<String> progress;

  /**
   * The benchmark's options. Windows and warm-up are per server, for joins and for polls.
   *
   * @param joiners concurrent joins on the node, which batches them
   * @param seconds the duration of a window
   * @param people the minimum number of joins between the two heap measurements
   */
  public record Options(
      int clients, int joiners, long seconds, int windows, long warmSeconds, long people) {}

  public QueueBench(Options options, Consumer<String> progress) {
    this.options = options;
    this.progress = progress;
  }

  public QueueBenchReport measure(NodeLauncher launcher)
      throws OnSaleException, IOException, InterruptedException {
    progress.accept("Starting a node and the bare handler ...");
    // All clients share one address.
    BenchNode node = launcher.startNode(List.of(), "-Xmx1g", "http:\n  live-address-requests: 0\n");
    try (EventSetup setup = node.openSetup()) {
      setup.importDrawing(EVENT, DemoArena.drawing());
      setup.createEvent(EVENT, EVENT, "Line", true);
      setup.openWaitingRoom(EVENT, UNTIL_SALE.multipliedBy(2), Duration.ofMinutes(2), SESSION);
      setup.scheduleSale(EVENT, Instant.now().plus(UNTIL_SALE));
    }
    URI url = node.process().url();
    Path folder = launcher.folder();
    ShutdownCleanup cleanup = launcher.cleanup();
    try (QueueLoadGenerator atNode =
        new QueueLoadGenerator(
            new InetSocketAddress(url.getHost(), url.getPort()),
            node.process().pid(),
            EVENT,
            options.clients(),
            options.joiners())) {
      atNode.run(true, options.warmSeconds());
      byte[] joinResponse = atNode.lastResponse();
      atNode.run(false, options.warmSeconds());
      int port = FreePort.any();
      AttachedProcess baseline =
          cleanup.add(
              BaselineHttpPeer.startProcess(
                  BaselineQueueHandler.class,
                  port,
                  folder.resolve("bare.log"),
                  Files.write(folder.resolve("line"), atNode.lastResponse()),
                  Files.write(folder.resolve("joined"), joinResponse)));
      try (QueueLoadGenerator atBare =
          new QueueLoadGenerator(
              BaselineHttpPeer.addressOf(port),
              baseline.pid(),
              EVENT,
              options.clients(),
              options.clients())) {
        atBare.run(true, options.warmSeconds());
        atBare.run(false, options.warmSeconds());
        return measure(node, atNode, atBare);
      }
    }
  }

  private QueueBenchReport measure(
      BenchNode node, QueueLoadGenerator atNode, QueueLoadGenerator atBare)
      throws OnSaleException, IOException, InterruptedException {
    long heapBytes = NodeMemoryProbe.liveHeapBytes(node.process().pid());
    long logEntries = readLogIndex(node);
    long joinedBefore = atNode.joinCount();
    QueueBenchReport.Pair polls = measureAlternately("look", false, atNode, atBare);
    QueueBenchReport.Pair joins = measureAlternately("join", true, atNode, atBare);
    progress.accept("Until " + options.people() + " have joined ...");
    atNode.joinUpTo(joinedBefore + options.people());
    return new QueueBenchReport(
        joins,
        polls,
        new QueueBenchReport.Growth(
            atNode.joinCount() - joinedBefore,
            NodeMemoryProbe.liveHeapBytes(node.process().pid()) - heapBytes,
            readLogIndex(node) - logEntries));
  }

  private QueueBenchReport.Pair measureAlternately(
      String activity, boolean join, QueueLoadGenerator atNode, QueueLoadGenerator atBare)
      throws IOException {
    progress.accept("People " + activity + " ...");
    List<Measurement> ofNode = new ArrayList<>();
    List<Measurement> ofBare = new ArrayList<>();
    for (int window = 0; window < options.windows(); window++) {
      ofNode.add(atNode.run(join, options.seconds()));
      ofBare.add(atBare.run(join, options.seconds()));
    }
    return new QueueBenchReport.Pair(ofNode, ofBare);
  }

  private static long readLogIndex(BenchNode node)
      throws OnSaleException, IOException, InterruptedException {
    try (EventSetup setup = node.openSetup()) {
      Matcher index = LOG_INDEX.matcher(setup.read("/metrics"));
      if (!index.find()) {
        throw new IOException("the node does not say how long its log is");
      }
      return (long) Double.parseDouble(index.group(1));
    }
  }
}
