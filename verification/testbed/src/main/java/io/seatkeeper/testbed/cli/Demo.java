package io.seatkeeper.testbed.cli;

import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.LoadReport;
import io.seatkeeper.testbed.load.MultiEventLoadRun;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.OnSaleOptions;
import io.seatkeeper.testbed.load.SaleConsistencyCount;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A demo run: sells events to simulated buyers while the user watches and kills nodes. */
abstract sealed class Demo permits ClusterDemo, SingleNodeDemo {
  static final String CHART = "demo";
  static final String TITLE = "Neon Tides";
  static final long REDRAW_MILLIS = 200;
  private static final int MAX_EVENT_NUMBER = 1_000;
  private static final long SLACK_SECONDS = 3_600;

  final Options options;
  final TerminalDisplay display;
  private final byte[] drawing;
  boolean quit;

  /**
   * The options of the sale.
   *
   * @param seconds the target time to sell out; with {@code exitWhenSoldOut}, the time limit
   * @param exitWhenSoldOut whether to sell as fast as possible and then exit
   * @param killEverySeconds 0 for never
   * @param seed chooses the nodes to kill
   * @param history the file for the buyers' requests and responses; null for none
   * @param boxOffice whether to add sample data, and let the buyers order and pay
   */
  record Options(
      int fans,
      int events,
      long seconds,
      boolean exitWhenSoldOut,
      long killEverySeconds,
      long seed,
      @Nullable Path history,
      boolean waitingRoom,
      boolean boxOffice) {}

  @FunctionalInterface
  interface Keys {
    /** Returns the next key press in lower case, or 0 on timeout. */
    char pollKey(long millis) throws InterruptedException;
  }

  Demo(byte[] drawing, Options options, TerminalDisplay display) {
    this.drawing = drawing;
    this.options = options;
    this.display = display;
  }

  /** Returns the new event's key, or null if the number is taken. */
  abstract @Nullable String createEvent(EventSetup setup, int number)
      throws OnSaleException, InterruptedException;

  /** The nodes that an event's buyers use. */
  List<URI> urlsFor(String event, List<URI> allUrls) {
    return allUrls;
  }

  /** The region of the sample venue's other events; null if there is only one cell. */
  @Nullable String venueRegion() {
    return null;
  }

  /** Handles a key that only this kind of demo has. */
  void handleKey(char key, MultiEventLoadRun sale) {}

  /** Starts the countdown, unless there is a waiting room. */
  void scheduleSale(String event) throws OnSaleException, IOException, InterruptedException {}

  /** Waits for the end of the countdown. */
  void awaitSale(String event, Keys keys)
      throws OnSaleException, IOException, InterruptedException {}

  /** Redraws the progress and calls {@link #handleNextKey}. */
  abstract void refresh(MultiEventLoadRun sale, Keys keys)
      throws OnSaleException, IOException, InterruptedException;

  abstract void killNode(MultiEventLoadRun sale)
      throws OnSaleException, IOException, InterruptedException;

  abstract void checkNodes(MultiEventLoadRun sale) throws OnSaleException, InterruptedException;

  abstract void printClosingLines(LoadReport report, String eventUrl);

  /**
   * Creates the events, sells them and returns the exit code.
   *
   * @param front the URL for browsers
   * @param folderTerm the term for the data directory in error messages
   */
  final int sellEvents(List<URI> urls, URI front, Path keysFile, String folderTerm, Keys keys)
      throws OnSaleException, IOException, InterruptedException {
    String secretKey = KeysFile.secretKey(keysFile);
    List<String> events = createEvents(urls, secretKey, folderTerm);
    if (options.boxOffice()) {
      try (EventSetup setup = new EventSetup(urls.getFirst(), secretKey)) {
        DemoVenue venue = new DemoVenue(setup);
        venue.setProfile();
        venue.describeArena(events);
      }
    }
    OnSaleOptions saleOptions =
        new OnSaleOptions(
            urls,
            events.getFirst(),
            secretKey,
            options.fans(),
            options.exitWhenSoldOut() ? options.seconds() : options.seconds() + SLACK_SECONDS,
            options.exitWhenSoldOut() ? 0 : options.seconds(),
            options.waitingRoom() ? DemoWaitingRoom.CONNECTIONS : OnSaleOptions.ONE_EACH,
            1,
            options.history(),
            OnSaleOptions.USUAL_FAVOUR,
            options.boxOffice());
    try (MultiEventLoadRun sale =
        MultiEventLoadRun.open(saleOptions, events, event -> urlsFor(event, urls))) {
      if (!options.waitingRoom()) {
        // Before the link is printed, because nobody can see a draft.
        scheduleSale(events.getFirst());
      }
      int fansEach = options.fans() / events.size();
      for (String event : events) {
        URI page = urlsFor(event, List.of(front)).getFirst();
        display.println("Watch it sell out: " + page + "/e/" + event + "#fans=" + fansEach);
      }
      display.println(
          "The box office: " + front + "/admin (the secret key is in " + keysFile + ")");
      if (options.waitingRoom()) {
        display.println(DemoWaitingRoom.invitationText(options.fans(), urls.size()));
      }
      if (options.boxOffice()) {
        // During the countdown, where it delays nothing. One node sees all its own writes.
        try (EventSetup setup = new EventSetup(urls.getFirst(), secretKey)) {
          new DemoVenue(setup).addProgramme(venueRegion());
        }
        display.println("What's on: " + front + "/");
      }
      if (!options.waitingRoom()) {
        awaitSale(events.getFirst(), keys);
      }
      MultiEventLoadRun.Result result = watchSale(sale, keys);
      LoadReport report =
          options.exitWhenSoldOut() ? result.total().requiringSoldOut() : result.total();
      display.println(LoadReportFormatter.of(report));
      if (events.size() > 1) {
        display.println(LoadReportFormatter.formatByEvent(result.byEvent()));
      }
      printClosingLines(report, front + "/e/" + events.getFirst());
      while (!options.exitWhenSoldOut() && !quit) {
        handleNextKey(sale, keys);
      }
      return report.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
    }
  }

  private List<String> createEvents(List<URI> urls, String secretKey, String folderTerm)
      throws OnSaleException, InterruptedException {
    List<String> events = new ArrayList<>();
    try (EventSetup setup = new EventSetup(urls, secretKey)) {
      setup.importDrawing(CHART, drawing);
      for (int number = 1; events.size() < options.events(); number++) {
        if (number > MAX_EVENT_NUMBER) {
          throw new OnSaleException(
              "The " + folderTerm + " holds too many demo events. Use another one.");
        }
        String event = createEvent(setup, number);
        if (event != null) {
          events.add(event);
        }
      }
      for (String event : events) {
        setup.awaitEverywhere(event);
        if (options.waitingRoom()) {
          DemoWaitingRoom.open(setup, event, urls.size(), options.exitWhenSoldOut());
        }
      }
    }
    return events;
  }

  private MultiEventLoadRun.Result watchSale(MultiEventLoadRun sale, Keys keys)
      throws OnSaleException, IOException, InterruptedException {
    CompletableFuture<MultiEventLoadRun.Result> result = sale.start();
    while (!result.isDone()) {
      refresh(sale, keys);
      if (quit) {
        sale.stop();
      }
    }
    return MultiEventLoadRun.await(result);
  }

  final void handleNextKey(MultiEventLoadRun sale, Keys keys)
      throws OnSaleException, IOException, InterruptedException {
    char key = keys.pollKey(REDRAW_MILLIS);
    if (key == 'q') {
      quit = true;
    } else if (key == 'k') {
      killNode(sale);
    } else {
      handleKey(key, sale);
    }
    checkNodes(sale);
  }

  /** Prints a node's downtime. Also verifies the sale, unless nodes are killed on a schedule. */
  final void reportRecovery(String prefix, long killedNanos, MultiEventLoadRun sale)
      throws OnSaleException, InterruptedException {
    double seconds = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killedNanos) / 1000.0;
    String recovery = String.format(Locale.ROOT, "%s after %.1f s", prefix, seconds);
    if (options.killEverySeconds() > 0) {
      display.println(recovery + ".");
      return;
    }
    SaleConsistencyCount count = sale.check();
    display.println(
        String.format(
            Locale.ROOT,
            "%s: %,d orders acknowledged so far, %,d of them lost, %,d seats sold twice: %s.",
            recovery,
            count.acknowledged(),
            count.lostAcks(),
            count.doubleSold(),
            count.ok() ? "every sale is still there" : "NOT WELL"));
    count.faults().forEach(fault -> display.println("  - " + fault));
  }
}
