package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.http.ConnectionPool;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.seatkeeper.testbed.http.LoadHttpResponse;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A load run of simulated buyers against one event, followed by client-side verification.
 *
 * <p>{@link #open} loads the venue and {@link #run} sells it. Any thread may read the progress or
 * stop the run.
 */
public final class OnSaleLoadRun implements AutoCloseable {
  private static final long TURN_MILLIS = 10;
  private static final long HASTY_POLL_MILLIS = 50;
  private static final long LEISURELY_POLL_MILLIS = 150;

  /** A node that is just starting answers 503 for a while. */
  private static final int FIRST_READS = 100;

  private static final long FIRST_READ_PAUSE_MILLIS = 100;

  /** The time within which a hold's expiry reaches the log. */
  private static final long LAPSE_MILLIS = 3_000;

  /** The time for which a check during the sale waits for a stable state. */
  private static final long GLANCE_MILLIS = 500;

  /** Longer than a lost node takes to come back, or to be replaced, on a busy machine. */
  private static final long STANDSTILL_MILLIS = 10_000;

  /** The states of a paid order after its cancellation. */
  private static final Set<String> CANCELLED = Set.of("refund-due", "refunded");

  private final OnSaleOptions options;
  private final String runName;
  private final String holdTokensPath;
  private final SimulatedBuyerPool simulatedBuyerPool;
  private final ConnectionPool watching;
  private final RetryingCaller caller;
  private final SeatMapPoller poller;
  private final LoadStatistics statistics = new LoadStatistics();
  private final BookingLedger ledger = new BookingLedger();
  private final NewestCausalToken newest = new NewestCausalToken();
  private final BuyerPacer buyerPacer;
  private final HistoryRecorder history;
  private final @Nullable QueuePoller queue;
  private volatile long startNanos;
  private volatile boolean stopped;
  private volatile boolean outageExpected;

  private OnSaleLoadRun(OnSaleOptions options) throws IOException, InterruptedException {
    this.options = options;
    this.runName = LoadHttpRequest.randomHex(4);
    this.simulatedBuyerPool = new SimulatedBuyerPool(options);
    this.watching =
        new ConnectionPool(options.urls(), options.secretKey(), Math.max(2, options.urls().size()));
    this.caller = new RetryingCaller(watching, BuyerRetryPolicy.PATIENT, statistics);
    String event = "/v1/events/" + options.event();
    LoadHttpResponse chart = fetch(event + "/chart");
    // Every owner is named only to the secret key: asking for one tells whether the key is right.
    fetch(event + "/owners?limit=1");
    this.holdTokensPath = event + "/hold-tokens/";
    this.queue = QueuePoller.startIfEnabled(watching, event);
    this.buyerPacer = queue == null ? newPacer() : BuyerPacer.atWaitingRoom(options.fans());
    ClientVenueModel venue = ChartResponseParser.parse(chart.body());
    LoadHttpResponse first = fetch(event + "/objects");
    this.history =
        options.history() == null
            ? HistoryRecorder.none()
            : HistoryRecorder.open(options.history(), options.event(), options.fans(), venue);
    this.poller =
        new SeatMapPoller(
            watching,
            venue,
            event + "/objects",
            first,
            isUnpaced() ? HASTY_POLL_MILLIS : LEISURELY_POLL_MILLIS,
            new SeatMapHistory(venue, history));
    this.startNanos = System.nanoTime();
  }

  /**
   * Reads the venue and checks the key.
   *
   * @throws OnSaleException when the server, the event, the key or the history's file is not right
   */
  public static OnSaleLoadRun open(OnSaleOptions options)
      throws OnSaleException, InterruptedException {
    if (!options.secretKey().startsWith("sk_test_")) {
      throw new OnSaleException(
          "Simulated fans need the secret key of a test workspace: it begins with sk_test_.");
    }
    if (!options.event().matches("[a-z0-9._-]{1,130}")) {
      throw new OnSaleException(
          "'" + options.event() + "' is not a valid event key. Check its spelling.");
    }
    try {
      return new OnSaleLoadRun(
          options.withMaxConnections(SimulatedBuyerPool.maxConnections(options.urls().size())));
    } catch (IOException | IllegalArgumentException e) {
      throw new OnSaleException(String.valueOf(e.getMessage()), e);
    } catch (DecodeException | ClassCastException | NullPointerException e) {
      throw new OnSaleException(
          formatUrls(options) + " does not answer as a Seatkeeper node does. Check the URL.", e);
    }
  }

  private BuyerPacer newPacer() {
    return new BuyerPacer(
        isUnpaced()
            ? BuyerPacer.Pace.AT_ONCE
            : BuyerPacer.Pace.evenly(TimeUnit.SECONDS.toMillis(options.paceSeconds())),
        options.fans());
  }

  private LoadHttpResponse fetch(String path) throws IOException, InterruptedException {
    LoadHttpResponse response = watching.exchange(LoadHttpRequest.get(path)).response();
    for (int attempt = 1; response.status() == 503 && attempt < FIRST_READS; attempt++) {
      Thread.sleep(FIRST_READ_PAUSE_MILLIS);
      response = watching.exchange(LoadHttpRequest.get(path)).response();
    }
    if (response.status() == 401 || response.status() == 403) {
      throw new IOException("The server does not accept the key. Use a secret one.");
    }
    if (response.status() == 404) {
      throw new IOException(
          "There is no event "
              + options.event()
              + " at "
              + formatUrls(options)
              + ". Check its key.");
    }
    if (response.status() != 200) {
      throw new IOException("GET " + path + " was answered " + response.status() + ".");
    }
    return response;
  }

  private static String formatUrls(OnSaleOptions options) {
    return String.join(", ", options.urls().stream().map(URI::toString).toList());
  }

  private boolean isUnpaced() {
    return options.paceSeconds() == 0;
  }

  /**
   * Sells until everything is sold, the time is up or somebody stops it; then verifies.
   *
   * @throws OnSaleException when verification is impossible, or the history is incomplete
   */
  public LoadReport run() throws OnSaleException, InterruptedException {
    return sellAndVerify().report();
  }

  SaleResult sellAndVerify() throws OnSaleException, InterruptedException {
    simulatedBuyerPool.startBuyers(sharedBuyerState(), runName);
    if (queue != null) {
      awaitAdmission(queue);
    }
    startNanos = System.nanoTime();
    LoadGeneratorMonitor monitor = LoadGeneratorMonitor.start();
    LongestSalePause longestSalePause = new LongestSalePause(startNanos);
    boolean soldOut = admitUntilEnd(longestSalePause);
    buyerPacer.close();
    LoadGeneratorUsage loadGeneratorUsage = monitor.stopAndReport();
    simulatedBuyerPool.awaitBuyers();
    long lastSaleNanos = statistics.lastSaleNanos(System.nanoTime());
    try {
      // What fans have walked away from still ends meanwhile.
      SaleConsistencyCount count = verifySale(history, holdMillis() + LAPSE_MILLIS);
      history.close();
      if (count.acknowledged() == 0 && !stopped && poller.latestSnapshot().free() > 0) {
        count = count.withFault("nobody was sold anything, although places are free");
      }
      long stoodMillis = TimeUnit.NANOSECONDS.toMillis(longestSalePause.nanos());
      // By then whatever was held has come back twice: what stops the sale is not one slow fan.
      if (stoodMillis >= STANDSTILL_MILLIS + 2 * holdMillis()) {
        count =
            count.withFault(
                "nothing was sold for " + stoodMillis / 1000 + " s although places were free");
      }
      return new SaleResult(
          poller.venue().totalCapacity(),
          count,
          soldOut,
          options.fans(),
          startNanos,
          lastSaleNanos,
          statistics,
          loadGeneratorUsage,
          stoodMillis);
    } catch (UncheckedIOException e) {
      throw new OnSaleException(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Runs the sale on a thread of its own; completes exceptionally with what {@link #run} throws.
   */
  public CompletableFuture<LoadReport> start() {
    return BackgroundTask.start("sale of " + options.event(), this::run);
  }

  private ShoppingLoop.Sale sharedBuyerState() {
    SeatChooser chooser = new SeatChooser(poller.venue(), options.favour());
    return new ShoppingLoop.Sale(
        poller,
        chooser,
        buyerPacer,
        buyerProfile(),
        ledger,
        newest,
        statistics,
        history,
        holdTokensPath,
        queue,
        options.withOrders());
  }

  private long holdMillis() {
    return queue == null ? buyerProfile().holdMillis() : queue.sessionMillis();
  }

  private BuyerProfile buyerProfile() {
    return isUnpaced() ? BuyerProfile.HASTY : BuyerProfile.LEISURELY;
  }

  /** Lets buyers join the queue until admission begins or the run ends. */
  private void awaitAdmission(QueuePoller queuePoller) throws InterruptedException {
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(options.seconds());
    while (!stopped
        && !queuePoller.latestStatus().isAdmitting()
        && !poller.latestSnapshot().soldOut()
        && System.nanoTime() - endNanos < 0) {
      buyerPacer.adjustPermits(poller.latestSnapshot(), 0);
      Thread.sleep(TURN_MILLIS);
    }
  }

  /** Admits buyers until the sale ends. Returns whether it sold out. */
  private boolean admitUntilEnd(LongestSalePause longestSalePause) throws InterruptedException {
    long endNanos = startNanos + TimeUnit.SECONDS.toNanos(options.seconds());
    while (!stopped && System.nanoTime() < endNanos) {
      SeatMapSnapshot snapshot = poller.latestSnapshot();
      if (snapshot.soldOut()) {
        return true;
      }
      boolean wanted =
          buyerPacer.adjustPermits(snapshot, elapsedMillis())
              && (queue == null || queue.latestStatus().isAdmitting());
      longestSalePause.sample(
          wanted && !outageExpected, statistics.lastSaleNanos(startNanos), System.nanoTime());
      Thread.sleep(TURN_MILLIS);
    }
    return poller.latestSnapshot().soldOut();
  }

  /**
   * Verifies the acknowledged bookings. Those in flight may or may not be present.
   *
   * @throws OnSaleException when the server does not report it
   */
  public SaleConsistencyCount check() throws OnSaleException, InterruptedException {
    return verifySale(HistoryRecorder.none(), GLANCE_MILLIS);
  }

  /** While the caller keeps the server down on purpose, selling nothing is not a fault. */
  public void expectOutage(boolean expected) {
    outageExpected = expected;
  }

  /** Verifies the sale, and records the read in the history. */
  private SaleConsistencyCount verifySale(HistoryRecorder recorder, long timeoutMillis)
      throws OnSaleException, InterruptedException {
    BookingLedger.Snapshot before = ledger.snapshot();
    long countNanos = System.nanoTime();
    String token = newest.token();
    try {
      FinalSeatOwnership ownership =
          FinalSeatOwnership.read(caller, poller.venue(), options.event(), newest, timeoutMillis);
      ownership.recordInHistory(recorder, token, countNanos);
      BookingLedger.Snapshot after = ledger.snapshot();
      SaleVerifier.Verdict verdict = SaleVerifier.verify(before, after, runName, ownership);
      if (!verdict.ok() && options.withOrders()) {
        Set<String> changedOrders = ordersChangedByStaff();
        verdict =
            SaleVerifier.verify(
                before.without(changedOrders), after.without(changedOrders), runName, ownership);
      }
      return new SaleConsistencyCount(
          before.acknowledged().size(),
          verdict.sold(),
          verdict.doubleSold(),
          verdict.lostAcks(),
          verdict.ok(),
          verdict.faults());
    } catch (IOException | DecodeException | ClassCastException e) {
      throw new OnSaleException("The sale cannot be counted: " + e.getMessage(), e);
    }
  }

  /** An order that somebody refunds or exchanges in the box office is not a lost sale. */
  private Set<String> ordersChangedByStaff() throws IOException, InterruptedException {
    Set<String> changedOrders = new HashSet<>();
    String path = "/v1/events/" + options.event() + "/orders?limit=1000";
    String next = null;
    do {
      JsonObject page = new JsonObject(fetch(next == null ? path : path + "&after=" + next).body());
      for (Object item : page.getJsonArray("items")) {
        JsonObject order = (JsonObject) item;
        if (order.getValue("corrected") != null || CANCELLED.contains(order.getString("state"))) {
          changedOrders.add(order.getString("order"));
        }
      }
      next = page.getString("next");
    } while (next != null);
    return changedOrders;
  }

  public SaleProgress progress() {
    SeatMapSnapshot snapshot = poller.latestSnapshot();
    return new SaleProgress(
        elapsedMillis(),
        poller.venue().totalCapacity(),
        snapshot.free(),
        snapshot.held(),
        snapshot.booked(),
        statistics.holds(),
        statistics.bookings(),
        statistics.rejectionCount(),
        statistics.retries(),
        statistics.holdMillis(50),
        statistics.holdMillis(99));
  }

  /** Returns an empty string if the event has no waiting room. */
  public String describeQueue() {
    if (queue == null) {
      return "";
    }
    QueuePoller.QueueStatus status = queue.latestStatus();
    return String.format(
        Locale.ROOT,
        "waiting room: %s, %,d people in line, %,d called",
        status.state(),
        status.queueLength(),
        status.called());
  }

  LoadStatistics statistics() {
    return statistics;
  }

  private long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  /** Ends the sale early; {@link #run} then verifies. */
  public void stop() {
    stopped = true;
  }

  @Override
  public void close() {
    stopped = true;
    buyerPacer.close();
    poller.close();
    if (queue != null) {
      queue.close();
    }
    simulatedBuyerPool.close();
    watching.close();
  }
}
