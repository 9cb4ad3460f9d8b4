package io.seatkeeper.testbed.cli;

import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.testbed.cluster.FsyncProbe;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.LoadReport;
import io.seatkeeper.testbed.load.MultiEventLoadRun;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A demo run with one event, on one node in its own process. */
final class SingleNodeDemo extends Demo {
  private static final Duration UNTIL_SALE = Duration.ofSeconds(5);

  private final NodeLauncher launcher;
  private final Path keysFile;
  private final List<String> arguments = new ArrayList<>();
  private NodeProcess node;
  private @Nullable ContinuousSaleVerifier verifier;

  /**
   * Starts the node.
   *
   * @param pages a folder of pages that a developer edits; null for the built-in ones
   */
  SingleNodeDemo(
      byte[] drawing,
      Options options,
      NodeLauncher launcher,
      int port,
      Path data,
      @Nullable Path pages)
      throws IOException, InterruptedException {
    super(drawing, options, new TerminalDisplay(System.out, TerminalKeyReader.onTerminal()));
    this.launcher = launcher;
    // The keys are issued only at the first start, so they must be kept with the data.
    this.keysFile = data.resolveSibling(data.getFileName() + ".keys");
    arguments.addAll(List.of("--data", data.toString(), "--port", String.valueOf(port)));
    arguments.addAll(List.of("--keys-file", keysFile.toString()));
    if (pages != null) {
      arguments.addAll(List.of("--pages", pages.toString()));
    }
    display.println(
        String.format(
            Locale.ROOT,
            "Starting a node ... (its disk makes %,d small writes a second durable)",
            FsyncProbe.durableWritesPerSecond(keysFile.resolveSibling(""))));
    this.node = startNode();
  }

  private NodeProcess startNode() throws IOException, InterruptedException {
    return launcher.serve(launcher.folder().resolve("node.log"), List.of(), "", arguments);
  }

  /** Returns the exit code. */
  int run() throws OnSaleException, IOException, InterruptedException {
    try (TerminalKeyReader keys = TerminalKeyReader.start()) {
      return sellEvents(List.of(node.url()), node.url(), keysFile, "data directory", keys::pollKey);
    }
  }

  @Override
  @Nullable String createEvent(EventSetup setup, int number)
      throws OnSaleException, InterruptedException {
    String event = number == 1 ? CHART : CHART + "-" + number;
    boolean draft = options.waitingRoom() || !options.exitWhenSoldOut();
    if (!setup.createEvent(event, CHART, TITLE, draft)) {
      return null;
    }
    setup.setPrices(event);
    return event;
  }

  @Override
  void scheduleSale(String event) throws OnSaleException, IOException, InterruptedException {
    if (options.exitWhenSoldOut()) {
      return;
    }
    display.println(
        String.format(
            Locale.ROOT,
            "The doors open in %d seconds: can you win two seats against %,d fans?",
            UNTIL_SALE.toSeconds(),
            options.fans()));

    try (EventSetup setup = new EventSetup(node.url(), KeysFile.secretKey(keysFile))) {
      setup.scheduleSale(event, Instant.now().plus(UNTIL_SALE));
    }
  }

  @Override
  void awaitSale(String event, Keys keys)
      throws OnSaleException, IOException, InterruptedException {
    try (EventSetup setup = new EventSetup(node.url(), KeysFile.secretKey(keysFile))) {
      while (!quit && !setup.isOnSale(event)) {
        quit = keys.pollKey(REDRAW_MILLIS) == 'q';
      }
    }
  }

  @Override
  void refresh(MultiEventLoadRun sale, Keys keys)
      throws OnSaleException, IOException, InterruptedException {
    if (verifier == null) {
      verifier = new ContinuousSaleVerifier(sale::check);
    }
    String count = verifier.pollStatusLine();
    String queue = sale.firstRun().describeQueue();
    display.showProgress(
        sale.firstRun().progress(),
        options.fans(),
        queue.isEmpty() ? List.of(count) : List.of("  " + queue, count),
        "k kills the node and starts it again   q quits");
    handleNextKey(sale, keys);
  }

  @Override
  void killNode(MultiEventLoadRun sale) throws OnSaleException, IOException, InterruptedException {
    long killedNanos = System.nanoTime();
    sale.expectOutage(true);
    node.kill();
    display.println(
        "Killed the node, process " + node.pid() + ", with SIGKILL. Starting it again ...");
    node = startNode();
    sale.expectOutage(false);
    reportRecovery("Back", killedNanos, sale);
  }

  @Override
  void checkNodes(MultiEventLoadRun sale) throws OnSaleException {
    if (!node.alive()) {
      throw new OnSaleException("The node has ended by itself. " + node.lastOutput());
    }
  }

  @Override
  void printClosingLines(LoadReport report, String eventUrl) {
    if (options.exitWhenSoldOut()) {
      display.println(report.json());
    } else if (!quit) {
      display.println("The node keeps serving " + eventUrl);
      display.println("k kills it and starts it again, q quits.");
    }
  }
}
