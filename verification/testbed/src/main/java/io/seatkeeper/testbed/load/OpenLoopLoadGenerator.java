package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.driver.NonBlockingConnectionPool;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.seatkeeper.testbed.http.RawHttpResponse;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * An open-loop load generator: buyers of two seats each arrive at a set rate regardless of the
 * node's responses, because real buyers do not stay away when a shop is slow.
 *
 * <p>Each starts a purchase, thinks briefly, pays with the test card and leaves. A rejected buyer
 * retries as the shop's page does, and gives up after {@value #MAX_REJECTIONS} consecutive
 * rejections.
 *
 * <p>A request occupies a connection until its response arrives. When all connections are busy,
 * buyers queue in FIFO order behind those already admitted by the node, whose browsers would have
 * kept their connections. Latency is measured from the intended send time.
 *
 * <p>Everything runs on the calling thread.
 */
public final class OpenLoopLoadGenerator implements AutoCloseable {
  static final int MAX_REJECTIONS = 8;

  /** Longer than an overload phase. */
  private static final long HOLD_MILLIS = 30_000;

  private static final long MIN_THINKING_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long MAX_THINKING_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  /** The page's backoff (patience.js). */
  private static final long FIRST_WAIT_MILLIS = 500;

  private static final long MAX_WAIT_MILLIS = 30_000;

  private static final long MAX_LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final int CONFLICT = 409;
  private static final int GONE = 410;
  private static final int TOO_MANY = 429;
  private static final int UNAVAILABLE = 503;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final SplittableRandom random = new SplittableRandom();
  private final String runId = UUID.randomUUID().toString();
  private final String commonHeaders;
  private final LoadEventSupply loadEventSupply;
  private final RawHttpResponse response = new RawHttpResponse();
  private final NonBlockingConnectionPool<Arrival> connections;
  private final BuyerTimerWheel buyerTimerWheel = new BuyerTimerWheel(System.nanoTime());
  private final ConnectionWaitQueue queue = new ConnectionWaitQueue();
  private final Set<Arrival> inFlight = new HashSet<>();
  private OpenLoopRecorder recorder = new OpenLoopRecorder(0, 1, System.nanoTime());
  private Arrivals arrivals = new Arrivals(0, 0);
  private long buyerCount;

  /** Buyers with a lower number are dropped unless they hold seats. */
  private long firstOfRun;

  /** Either an arrival rate or a fixed concurrency. */
  private record Arrivals(double perSecond, int atOnce) {}

  private OpenLoopLoadGenerator(
      InetSocketAddress address, String publicKey, LoadEventSupply loadEventSupply)
      throws IOException {
    this.commonHeaders = LoadHttpRequest.commonHeaders(address, publicKey);
    this.loadEventSupply = loadEventSupply;
    this.connections = new NonBlockingConnectionPool<>(address, response, new ResponseHandler());
  }

  /** Puts events on sale for an existing chart, and connects. */
  public static OpenLoopLoadGenerator open(
      URI url, String chart, String secretKey, String publicKey, int connections)
      throws OnSaleException, InterruptedException {
    String run = LoadHttpRequest.randomHex(6);
    LoadEventSupply loadEventSupply = LoadEventSupply.open(url, secretKey, chart, run);
    try {
      OpenLoopLoadGenerator generator =
          new OpenLoopLoadGenerator(
              new InetSocketAddress(url.getHost(), url.getPort()), publicKey, loadEventSupply);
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
   * {@link #drain}; the others are dropped.
   *
   * @param seats the expected maximum of seats sold
   */
  public OpenLoopStatistics runAtRate(double perSecond, int seconds, long seats)
      throws IOException, OnSaleException, InterruptedException {
    loadEventSupply.createEventsFor(seats);
    return run(new Arrivals(perSecond, 0), seconds);
  }

  /** Keeps a fixed number of buyers active, without think time. */
  public OpenLoopStatistics runClosedLoop(int atOnce, int seconds) throws IOException {
    return run(new Arrivals(0, Math.min(atOnce, connections.size())), seconds);
  }

  private OpenLoopStatistics run(Arrivals coming, int seconds) throws IOException {
    long startNanos = System.nanoTime();
    long startThreadNanos = threads.getCurrentThreadCpuTime();
    long endNanos = startNanos + TimeUnit.SECONDS.toNanos(seconds);
    OpenLoopRecorder measured = new OpenLoopRecorder(coming.perSecond(), seconds, startNanos);
    recorder = measured;
    arrivals = coming;
    dropBuyersWithoutHolds();
    long nowNanos = startNanos;
    long dueCount = 0;
    while (nowNanos - endNanos < 0) {
      buyerTimerWheel.moveDue(nowNanos, queue);
      if (coming.perSecond() > 0) {
        dueCount = enqueueArrivals(dueCount, nowNanos - startNanos, coming.perSecond());
      }
      sendQueued();
      for (int freeSlots = coming.atOnce() - connections.busyCount(); freeSlots > 0; freeSlots--) {
        sendNextRequest(newBuyer(nowNanos));
      }
      connections.poll();
      nowNanos = System.nanoTime();
    }
    measured.recordStillQueued(queue.size());
    Stream.concat(queue.stream(), inFlight.stream())
        .forEach(buyer -> measured.recordWait(endNanos - buyer.dueNanos));
    return measured.statistics(
        (nowNanos - startNanos) / 1e9, threads.getCurrentThreadCpuTime() - startThreadNanos);
  }

  /**
   * Queues the buyers who are due, and returns the total due so far. If this thread is late it
   * skips some, because their wait would be its own and not the node's.
   */
  private long enqueueArrivals(long before, long sinceNanos, double perSecond) {
    long dueCount = (long) (sinceNanos * perSecond / 1e9) + 1;
    if (dueCount > before) {
      recorder.recordLateness(sinceNanos - (long) (before * 1e9 / perSecond), dueCount - before);
      long maxBurst = (long) Math.ceil(MAX_LATE_NANOS * perSecond / 1e9);
      long nowNanos = System.nanoTime();
      for (long count = Math.min(dueCount - before, maxBurst); count > 0; count--) {
        queue.add(newBuyer(nowNanos));
      }
    }
    return dueCount;
  }

  private Arrival newBuyer(long nowNanos) {
    recorder.recordArrival();
    Arrival arrival = new Arrival(buyerCount++);
    arrival.dueNanos = nowNanos;
    return arrival;
  }

  private void dropBuyersWithoutHolds() {
    firstOfRun = buyerCount;
    queue.dropBuyersWithoutHolds();
    buyerTimerWheel.dropBuyersWithoutHolds();
  }

  private void sendQueued() throws IOException {
    while (connections.anyIdle() && !queue.isEmpty()) {
      sendNextRequest(queue.remove());
    }
  }

  private void sendNextRequest(Arrival arrival) throws IOException {
    arrival.sentNanos = System.nanoTime();

    LoadEventSupply.Pair seats =
        arrival.seats == null ? loadEventSupply.takeSeatPair() : arrival.seats;
    if (seats == null) {
      // The next show is about to go on sale.
      scheduleAfter(arrival, 0);
      return;
    }
    arrival.seats = seats;
    inFlight.add(arrival);
    LoadHttpRequest request = arrival.payment;
    if (request == null) {
      arrival.holds++;
      arrival.buyer =
          SimulatedBuyer.withPublicKey(
              seats.event(), runId + "-" + arrival.number + "-" + arrival.holds);
      request = arrival.buyer.startPurchase(seats.seats(), HOLD_MILLIS);
    }
    connections.send(arrival, request.encode(commonHeaders));
  }

  private void scheduleAfter(Arrival arrival, long nanos) {
    arrival.wakeNanos = System.nanoTime() + nanos;
    buyerTimerWheel.add(arrival);
  }

  /** Backs off as the page does: exponentially or by {@code Retry-After}, with jitter. */
  private void scheduleRetry(Arrival arrival, int askedSeconds) {
    if (arrival.step != Arrival.Step.BOOKING && arrival.number < firstOfRun) {
      return;
    }
    if (++arrival.rejections == MAX_REJECTIONS) {
      recorder.recordAbandonment();
      return;
    }
    long backoff = FIRST_WAIT_MILLIS << (arrival.rejections - 1);
    long millis = Math.min(MAX_WAIT_MILLIS, Math.max(backoff, 1000L * askedSeconds));
    scheduleAfter(arrival, (long) (millis * 1e6 * (1 + 0.5 * random.nextDouble())));
  }

  /** Waits until all buyers with holds have paid, and drops the others. */
  public void drain() throws IOException {
    long giveUpNanos = System.nanoTime() + SETTLE_NANOS;
    dropBuyersWithoutHolds();
    while ((connections.busyCount() > 0 || !queue.isEmpty() || buyerTimerWheel.size() > 0)
        && System.nanoTime() - giveUpNanos < 0) {
      buyerTimerWheel.moveDue(System.nanoTime(), queue);
      sendQueued();
      connections.poll();
    }
  }

  /** Restores the node's memory use. Call it after {@link #drain}. */
  public void deleteUsedEvents() throws OnSaleException, InterruptedException {
    loadEventSupply.deleteUsedEvents();
  }

  @Override
  public void close() {
    connections.close();
    loadEventSupply.close();
  }

  private final class ResponseHandler implements NonBlockingConnectionPool.Listener<Arrival> {
    @Override
    public void onResponse(Arrival arrival) throws IOException {
      long nowNanos = System.nanoTime();
      long takenNanos = nowNanos - arrival.dueNanos;
      inFlight.remove(arrival);
      recorder.recordWait(takenNanos);
      if (response.status() >= 300) {
        onRejection(arrival, takenNanos, nowNanos);
        return;
      }
      switch (arrival.step) {
        case HOLD -> {
          recorder.recordHold(takenNanos, nowNanos - arrival.sentNanos, nowNanos);
          SimulatedBuyer buyer = Objects.requireNonNull(arrival.buyer);
          if (!buyer.readOrder(response.body())) {
            throw new IOException("a response without an order");
          }
          arrival.payment =
              buyer.payWithTestCard(
                  "{\"name\":\"Anna Keller\",\"mail\":\"buyer."
                      + arrival.number
                      + "@example.org\"}");
          arrival.advanceTo(Arrival.Step.BOOKING);
          if (arrivals.atOnce() > 0) {
            arrival.dueNanos = nowNanos;
            sendNextRequest(arrival);
          } else {
            scheduleAfter(arrival, random.nextLong(MIN_THINKING_NANOS, MAX_THINKING_NANOS));
          }
        }
        case BOOKING -> {
          if (SimulatedBuyer.isCaptured(response.body())) {
            recorder.recordBooking(takenNanos);
          } else {
            // The payment is still in progress.
            scheduleRetry(arrival, 0);
          }
        }
      }
    }

    private void onRejection(Arrival arrival, long takenNanos, long nowNanos) {
      int status = response.status();
      boolean booking = arrival.step == Arrival.Step.BOOKING;
      if (status == UNAVAILABLE || status == TOO_MANY) {
        recorder.recordRejection(
            booking, response.retryAfterSeconds() < 0, takenNanos, arrival.sentNanos, nowNanos);
        LoadEventSupply.Pair seats = arrival.seats;
        if (!booking && seats != null) {
          loadEventSupply.returnSeatPair(seats);
          arrival.seats = null;
        }
        scheduleRetry(arrival, response.retryAfterSeconds());
      } else if (booking && (status == GONE || status == CONFLICT)) {
        recorder.recordExpiredHold();

      } else {
        onConnectionLost(arrival);
      }
    }

    /** The outcome is unknown: repeats a booking, or holds other seats. */
    @Override
    public void onConnectionLost(Arrival arrival) {
      inFlight.remove(arrival);
      recorder.recordError();
      if (arrival.step != Arrival.Step.BOOKING) {
        arrival.seats = null;
      }
      scheduleRetry(arrival, 0);
    }
  }
}
