package io.seatkeeper.testbed.load;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * An open-loop load generator: buyers of two seats each arrive at a set rate regardless of the
 * node's responses, because real buyers do not stay away when a shop is slow.
 *
 * <p>Each gets a hold token, holds two seats, thinks briefly, books them and leaves. A rejected
 * buyer retries as the shop's page does, and gives up after {@value #MAX_REFUSALS} consecutive
 * rejections.
 *
 * <p>A request occupies a connection until its response arrives. When all connections are busy,
 * buyers queue in FIFO order behind those already admitted by the node, whose browsers would have
 * kept their connections. Latency is measured from the intended send time.
 *
 * <p>Everything runs on the calling thread.
 */
public final class OpenLoopLoadGenerator implements AutoCloseable {
  static final int MAX_REFUSALS = 8;

  /** Longer than an overload phase. A buyer whose token expires gets another. */
  private static final long HOLD_MILLIS = 30_000;

  private static final long LEAST_THINKING_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long MAX_THINKING_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  /** The page's backoff (patience.js). */
  private static final long FIRST_WAIT_MILLIS = 500;

  private static final long LONGEST_WAIT_MILLIS = 30_000;

  private static final long MAX_LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final int CONFLICT = 409;
  private static final int GONE = 410;
  private static final int TOO_MANY = 429;
  private static final int UNAVAILABLE = 503;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final SplittableRandom random = new SplittableRandom();
  private final PurchaseRequestEncoder requests;
  private final LoadEventSupply loadEventSupply;
  private final RawHttpResponse answer = new RawHttpResponse();
  private final NonBlockingConnectionPool<OpenLoopBuyer> connections;
  private final BuyerTimerWheel buyerTimerWheel = new BuyerTimerWheel(System.nanoTime());
  private final ConnectionWaitQueue queue = new ConnectionWaitQueue();
  private OpenLoopRecorder recorder = new OpenLoopRecorder(0, 1, System.nanoTime());
  private Arrivals arrivals = new Arrivals(0, 0);
  private long people;

  /** Buyers with a lower number are dropped unless they hold seats. */
  private long firstOfRun;

  /** Either an arrival rate or a fixed concurrency. */
  private record Arrivals(double perSecond, int atOnce) {}

  private OpenLoopLoadGenerator(
      InetSocketAddress address, String secretKey, String run, LoadEventSupply loadEventSupply)
      throws IOException {
    this.requests = new PurchaseRequestEncoder(address, secretKey, run, HOLD_MILLIS);
    this.loadEventSupply = loadEventSupply;
    this.connections = new NonBlockingConnectionPool<>(address, answer, new Steps());
  }

  /** Puts events on sale for an existing chart, and connects. */
  public static OpenLoopLoadGenerator open(URI url, String chart, String secretKey, int connections)
      throws OnSaleException, InterruptedException {
    String run = LoadHttpRequest.randomHex(6);
    LoadEventSupply loadEventSupply = LoadEventSupply.open(url, secretKey, chart, run);
    try {
      OpenLoopLoadGenerator generator =
          new OpenLoopLoadGenerator(
              new NodeEndpointHealth(url).address(), secretKey, run, loadEventSupply);
      try {
        generator.connections.open(connections);
        return generator;
      } catch (IOException e) {
        generator.connections.close();
        throw e;
      }
    } catch (IOException e) {
      loadEventSupply.close();
      throw new OnSaleException(
          "Could not open " + connections + " connections: " + e.getMessage(), e);
    }
  }

  /**
   * Sends buyers at a fixed rate. Those who hold seats at the end finish in the next run or in
   * {@link #settle}; the others are dropped.
   *
   * @param seats the expected maximum of seats sold
   */
  public OpenLoopStatistics come(double perSecond, int seconds, long seats)
      throws IOException, OnSaleException, InterruptedException {
    loadEventSupply.prepare(seats);
    return run(new Arrivals(perSecond, 0), seconds);
  }

  /** Keeps a fixed number of buyers active, without think time. */
  public OpenLoopStatistics serve(int atOnce, int seconds) throws IOException {
    return run(new Arrivals(0, Math.min(atOnce, connections.count())), seconds);
  }

  private OpenLoopStatistics run(Arrivals coming, int seconds) throws IOException {
    long startNanos = System.nanoTime();
    long startThreadNanos = threads.getCurrentThreadCpuTime();
    long endNanos = startNanos + TimeUnit.SECONDS.toNanos(seconds);
    OpenLoopRecorder measured = new OpenLoopRecorder(coming.perSecond(), seconds, startNanos);
    recorder = measured;
    arrivals = coming;
    sendHome();
    long nowNanos = startNanos;
    long due = 0;
    while (nowNanos - endNanos < 0) {
      buyerTimerWheel.moveDue(nowNanos, queue);
      if (coming.perSecond() > 0) {
        due = comeIn(due, nowNanos - startNanos, coming.perSecond());
      }
      askInTurn();
      for (int more = coming.atOnce() - connections.busy(); more > 0; more--) {
        ask(newcomer(nowNanos));
      }
      connections.hear();
      nowNanos = System.nanoTime();
    }
    measured.stillInLine(queue.size());
    return measured.figures(
        (nowNanos - startNanos) / 1e9, threads.getCurrentThreadCpuTime() - startThreadNanos);
  }

  /**
   * Queues the buyers who are due, and returns the total due so far. If this thread is late it
   * skips some, because their wait would be its own and not the node's.
   */
  private long comeIn(long before, long sinceNanos, double perSecond) {
    long due = (long) (sinceNanos * perSecond / 1e9) + 1;
    if (due > before) {
      recorder.late(sinceNanos - (long) (before * 1e9 / perSecond), due - before);
      long most = (long) Math.ceil(MAX_LATE_NANOS * perSecond / 1e9);
      long nowNanos = System.nanoTime();
      for (long more = Math.min(due - before, most); more > 0; more--) {
        queue.add(newcomer(nowNanos));
      }
    }
    return due;
  }

  private OpenLoopBuyer newcomer(long nowNanos) {
    recorder.came();
    OpenLoopBuyer openLoopBuyer = new OpenLoopBuyer(people++);
    openLoopBuyer.wantedNanos = nowNanos;
    return openLoopBuyer;
  }

  private void sendHome() {
    firstOfRun = people;
    queue.sendHome();
    buyerTimerWheel.sendHome();
  }

  private void askInTurn() throws IOException {
    while (connections.anyIdle() && !queue.isEmpty()) {
      ask(queue.remove());
    }
  }

  private void ask(OpenLoopBuyer openLoopBuyer) throws IOException {
    openLoopBuyer.sentNanos = System.nanoTime();
    if (openLoopBuyer.step == OpenLoopBuyer.Step.TOKEN) {
      connections.ask(openLoopBuyer, requests.token());
      return;
    }
    OverloadTestEvent.Pair seats =
        openLoopBuyer.seats == null ? loadEventSupply.take() : openLoopBuyer.seats;
    if (seats == null) {
      // The next show is about to go on sale.
      later(openLoopBuyer, 0);
      return;
    }
    openLoopBuyer.seats = seats;
    connections.ask(
        openLoopBuyer,
        openLoopBuyer.step == OpenLoopBuyer.Step.HOLD
            ? requests.hold(openLoopBuyer, seats)
            : requests.booking(openLoopBuyer, seats));
  }

  private void later(OpenLoopBuyer openLoopBuyer, long nanos) {
    openLoopBuyer.backNanos = System.nanoTime() + nanos;
    buyerTimerWheel.add(openLoopBuyer);
  }

  /** Backs off as the page does: exponentially or by {@code Retry-After}, with jitter. */
  private void comeBack(OpenLoopBuyer openLoopBuyer, int askedSeconds) {
    if (openLoopBuyer.step != OpenLoopBuyer.Step.BOOKING && openLoopBuyer.number < firstOfRun) {
      return;
    }
    if (++openLoopBuyer.refusals == MAX_REFUSALS) {
      recorder.gaveUp();
      return;
    }
    long own = FIRST_WAIT_MILLIS << (openLoopBuyer.refusals - 1);
    long millis = Math.min(LONGEST_WAIT_MILLIS, Math.max(own, 1000L * askedSeconds));
    later(openLoopBuyer, (long) (millis * 1e6 * (1 + 0.5 * random.nextDouble())));
  }

  /** Waits until all buyers with holds have paid, and drops the others. */
  public void settle() throws IOException {
    long giveUpNanos = System.nanoTime() + SETTLE_NANOS;
    sendHome();
    while ((connections.busy() > 0 || !queue.isEmpty() || buyerTimerWheel.waiting() > 0)
        && System.nanoTime() - giveUpNanos < 0) {
      buyerTimerWheel.moveDue(System.nanoTime(), queue);
      askInTurn();
      connections.hear();
    }
  }

  /** Restores the node's memory use. Call it after {@link #settle}. */
  public void endShows() throws OnSaleException, InterruptedException {
    loadEventSupply.endOld();
  }

  @Override
  public void close() {
    connections.close();
    loadEventSupply.close();
  }

  private final class Steps implements NonBlockingConnectionPool.Listener<OpenLoopBuyer> {
    @Override
    public void answered(OpenLoopBuyer openLoopBuyer) throws IOException {
      long nowNanos = System.nanoTime();
      long takenNanos = nowNanos - openLoopBuyer.wantedNanos;
      int status = answer.status();
      if (status >= 300) {
        turnedAway(openLoopBuyer, takenNanos, nowNanos);
        return;
      }
      switch (openLoopBuyer.step) {
        case TOKEN -> {
          if (openLoopBuyer.number >= firstOfRun) {
            openLoopBuyer.holdToken = answer.holdToken();
            openLoopBuyer.goOn(OpenLoopBuyer.Step.HOLD);
            openLoopBuyer.preparedNanos = nowNanos;
            ask(openLoopBuyer);
          }
        }
        case HOLD -> {
          recorder.held(takenNanos, nowNanos - openLoopBuyer.preparedNanos, nowNanos);
          openLoopBuyer.goOn(OpenLoopBuyer.Step.BOOKING);
          if (arrivals.atOnce() > 0) {
            openLoopBuyer.wantedNanos = nowNanos;
            ask(openLoopBuyer);
          } else {
            later(openLoopBuyer, random.nextLong(LEAST_THINKING_NANOS, MAX_THINKING_NANOS));
          }
        }
        case BOOKING -> recorder.booked(takenNanos);
      }
    }

    private void turnedAway(OpenLoopBuyer openLoopBuyer, long takenNanos, long nowNanos) {
      int status = answer.status();
      boolean booking = openLoopBuyer.step == OpenLoopBuyer.Step.BOOKING;
      if (status == UNAVAILABLE || status == TOO_MANY) {
        recorder.refused(
            booking, answer.retryAfterSeconds() < 0, takenNanos, openLoopBuyer.sentNanos, nowNanos);
        OverloadTestEvent.Pair seats = openLoopBuyer.seats;
        if (!booking && seats != null) {
          loadEventSupply.giveBack(seats);
          openLoopBuyer.seats = null;
        }
        comeBack(openLoopBuyer, answer.retryAfterSeconds());
      } else if (booking && (status == GONE || status == CONFLICT)) {
        recorder.holdEnded();
      } else if (status == GONE) {
        openLoopBuyer.goOn(OpenLoopBuyer.Step.TOKEN);
        queue.add(openLoopBuyer);
      } else {
        lost(openLoopBuyer);
      }
    }

    /** The outcome is unknown: repeats a booking, or holds other seats. */
    @Override
    public void lost(OpenLoopBuyer openLoopBuyer) {
      recorder.otherwise();
      if (openLoopBuyer.step != OpenLoopBuyer.Step.BOOKING) {
        openLoopBuyer.seats = null;
      }
      comeBack(openLoopBuyer, 0);
    }
  }
}
