package io.seatkeeper.testbed.cli;

import io.seatkeeper.server.cli.CommandException;
import io.seatkeeper.server.cli.ExitCode;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.testbed.bench.ContinuousSaleVerifier;
import io.seatkeeper.testbed.cluster.FsyncProbe;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.LoadReport;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.OnSaleLoadRun;
import io.seatkeeper.testbed.load.OnSaleOptions;
import io.seatkeeper.testbed.load.SaleConsistencyCount;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A demo run: a node in its own process, one event, and simulated buyers. */
final class Demo {
  private static final String CHART = "demo";
  private static final int EVENTS_TRIED = 1_000;
  private static final long REDRAW_MILLIS = 200;
  private static final Duration DOORS_CLOSED = Duration.ofSeconds(5);
  private static final long SLACK_SECONDS = 3_600;

  private final byte[] drawing;
  private final Options options;
  private final Path data;
  private final Path keysFile;
  private final Path log;
  private final TerminalDisplay terminalDisplay =
      new TerminalDisplay(System.out, TerminalKeyReader.onTerminal());
  private volatile @Nullable NodeProcess node;
  private boolean quit;

  /**
   * What to show.
   *
   * @param port where the node answers, also after it was killed
   * @param seconds how long selling out should take, or the most it may take when it exits then
   * @param data the node's data directory; null for a temporary one
   * @param exitWhenSoldOut whether to sell as fast as possible and then end
   * @param history the file for what the fans asked and saw; null for none
   * @param waitingRoom whether everybody comes through one
   * @param pages the folder of the pages that a developer edits; null for the program's own
   */
  record Options(
      int fans,
      int port,
      long seconds,
      @Nullable Path data,
      boolean exitWhenSoldOut,
      @Nullable Path history,
      boolean waitingRoom,
      @Nullable Path pages) {}

  private Demo(byte[] drawing, Options options, Path folder) {
    this.drawing = drawing;
    this.options = options;
    this.data = options.data() == null ? folder.resolve("data") : options.data().toAbsolutePath();
    // The keys are told once, at the first start: kept data need kept keys.
    this.keysFile = data.resolveSibling(data.getFileName() + ".keys");
    this.log = folder.resolve("node.log");
  }

  /**
   * Runs a demonstration to its end.
   *
   * @param drawing the house
   * @return the exit code
   */
  static int run(byte[] drawing, Options options) throws InterruptedException {
    TemporaryFolder folder = TemporaryFolder.create("seatkeeper-demo-");
    Demo demo = new Demo(drawing, options, folder.path());
    Thread ending =
        Thread.ofPlatform()
            .unstarted(
                () -> {
                  demo.endNode();
                  folder.close();
                });
    Runtime.getRuntime().addShutdownHook(ending);
    try {
      return demo.run();
    } catch (OnSaleException | IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    } finally {
      demo.endNode();
    }
  }

  private int run() throws OnSaleException, IOException, InterruptedException {
    terminalDisplay.say(
        String.format(
            Locale.ROOT,
            "Starting a node ... (its disk makes %,d small writes a second durable)",
            FsyncProbe.durableWritesPerSecond(keysFile.resolveSibling(""))));
    URI url = startNode().url();
    String key = KeysFile.secretKey(keysFile);
    String event;
    try (EventSetup setup = new EventSetup(url, key)) {
      event = createEvent(setup);
    }
    OnSaleOptions sale =
        new OnSaleOptions(
            url,
            event,
            key,
            options.fans(),
            options.exitWhenSoldOut() ? options.seconds() : options.seconds() + SLACK_SECONDS,
            options.exitWhenSoldOut() ? 0 : options.seconds(),
            options.waitingRoom() ? DemoWaitingRoom.CONNECTIONS : OnSaleOptions.ONE_EACH,
            1,
            options.history());
    try (TerminalKeyReader keys = TerminalKeyReader.read();
        OnSaleLoadRun onSaleLoadRun = OnSaleLoadRun.open(sale)) {
      terminalDisplay.say("Watch it sell out: " + url + "/e/" + event + "#fans=" + options.fans());
      if (options.waitingRoom()) {
        terminalDisplay.say(DemoWaitingRoom.invitation(options.fans()));
      } else if (!options.exitWhenSoldOut()) {
        try (EventSetup setup = new EventSetup(url, key)) {
          openDoors(setup, url, event, keys);
        }
      }
      LoadReport report = watch(onSaleLoadRun, keys);
      if (options.exitWhenSoldOut()) {
        report = report.demandingAll();
      }
      terminalDisplay.say(LoadReportFormatter.of(report));
      if (options.exitWhenSoldOut()) {
        terminalDisplay.say(report.json());
      } else if (!quit) {
        terminalDisplay.say("The node keeps serving " + url + "/e/" + event);
        terminalDisplay.say("k kills it and starts it again, q quits.");
        keepServing(onSaleLoadRun, keys);
      }
      return report.ok() ? ExitCode.WELL : ExitCode.NOT_VERIFIED;
    }
  }

  /** Creates the event {@code demo}, or the next free name like it in a used data directory. */
  private String createEvent(EventSetup setup) throws OnSaleException, InterruptedException {
    boolean draft = options.waitingRoom() || !options.exitWhenSoldOut();
    setup.importDrawing(CHART, drawing);
    for (int number = 1; number <= EVENTS_TRIED; number++) {
      String event = number == 1 ? CHART : CHART + "-" + number;
      if (setup.createEvent(event, CHART, "Demo night " + number, draft)) {
        setup.setPrices(event);
        if (options.waitingRoom()) {
          DemoWaitingRoom.open(setup, event, options.exitWhenSoldOut());
        }
        return event;
      }
    }
    throw new OnSaleException("The data directory holds too many demo events. Use another one.");
  }

  /** Announces the sale, and waits before the closed doors like everybody else. */
  private void openDoors(EventSetup setup, URI url, String event, TerminalKeyReader keys)
      throws OnSaleException, InterruptedException {
    terminalDisplay.say(
        String.format(
            Locale.ROOT,
            "The doors open in %d seconds: can you win two seats against %,d fans?",
            DOORS_CLOSED.toSeconds(),
            options.fans()));
    terminalDisplay.say(
        "The box office: " + url + "/admin (the secret key is in " + keysFile + ")");
    setup.announce(event, Instant.now().plus(DOORS_CLOSED));
    while (!quit && !setup.onSale(event)) {
      quit = keys.next(REDRAW_MILLIS) == 'q';
    }
  }

  /** Shows the sale until it has been counted, doing what keys say. */
  private LoadReport watch(OnSaleLoadRun sale, TerminalKeyReader keys)
      throws OnSaleException, IOException, InterruptedException {
    CompletableFuture<LoadReport> result = sale.start();
    String help =
        TerminalKeyReader.onTerminal() ? "k kills the node and starts it again   q quits" : "";
    ContinuousSaleVerifier count = new ContinuousSaleVerifier(sale::check);
    while (!result.isDone()) {
      terminalDisplay.show(sale.progress(), options.fans(), lines(sale, count), help);
      act(keys.next(REDRAW_MILLIS), sale);
      if (quit) {
        sale.stop();
      }
    }
    try {
      return result.join();
    } catch (CompletionException e) {
      throw new OnSaleException("The sale broke off: " + e.getCause(), e);
    }
  }

  private static List<String> lines(OnSaleLoadRun sale, ContinuousSaleVerifier count) {
    String line = sale.lineWords();
    return line.isEmpty() ? List.of(count.line()) : List.of("  " + line, count.line());
  }

  private void keepServing(OnSaleLoadRun sale, TerminalKeyReader keys)
      throws OnSaleException, IOException, InterruptedException {
    while (!quit) {
      act(keys.next(REDRAW_MILLIS), sale);
    }
  }

  private void act(char key, OnSaleLoadRun sale)
      throws OnSaleException, IOException, InterruptedException {
    if (key == 'q') {
      quit = true;
    } else if (key == 'k') {
      killAndRestart(sale);
    }
    NodeProcess running = node;
    if (running != null && !running.alive()) {
      throw new OnSaleException("The node has ended by itself. " + running.lastWords());
    }
  }

  private void killAndRestart(OnSaleLoadRun sale)
      throws OnSaleException, IOException, InterruptedException {
    NodeProcess running = node;
    if (running == null) {
      return;
    }
    long killedNanos = System.nanoTime();
    sale.expectOutage(true);
    running.kill();
    terminalDisplay.say(
        "Killed the node, process " + running.pid() + ", with SIGKILL. Starting it again ...");
    startNode();
    sale.expectOutage(false);
    double seconds = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killedNanos) / 1000.0;
    SaleConsistencyCount count = sale.check();
    terminalDisplay.say(
        String.format(
            Locale.ROOT,
            "Back after %.1f s: %,d orders acknowledged so far, %,d of them lost, %,d seats sold"
                + " twice: %s.",
            seconds,
            count.acknowledged(),
            count.lostAcks(),
            count.doubleSold(),
            count.ok() ? "every sale is still there" : "NOT WELL"));
    count.faults().forEach(fault -> terminalDisplay.say("  - " + fault));
  }

  private NodeProcess startNode() throws IOException, InterruptedException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--data", data.toString(),
                "--port", String.valueOf(options.port()),
                "--keys-file", keysFile.toString()));
    if (options.pages() != null) {
      arguments.addAll(List.of("--pages", options.pages().toString()));
    }
    NodeProcess started = NodeProcess.start(log, arguments);
    node = started;
    return started;
  }

  private void endNode() {
    NodeProcess running = node;
    if (running != null) {
      running.close();
    }
  }
}
