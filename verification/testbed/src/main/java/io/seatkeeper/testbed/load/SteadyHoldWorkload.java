package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.http.ConnectionPool;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.vertx.core.json.DecodeException;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A few clients that repeatedly hold and release their own seats across all nodes of a cluster,
 * retrying each request until it gets a response. They measure an outage as the time without a
 * successful hold.
 */
public final class SteadyHoldWorkload implements AutoCloseable {
  private static final long HOLD_MILLIS = TimeUnit.MINUTES.toMillis(15);
  private static final long RENEW_MILLIS = TimeUnit.MINUTES.toMillis(10);
  private static final long LOOK_MILLIS = 5;
  private static final int SEATS = 2;

  /** Asks again soon, so that the clients' own pauses do not hide the cluster's. */
  private static final BuyerRetryPolicy EAGER = new BuyerRetryPolicy(5, 50, 60_000);

  private final Options options;
  private final ConnectionPool pool;
  private final RetryingCaller caller;
  private final String run;
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
  private final Object lock = new Object();
  private final long[] lastStartNanos;
  private long lastAckNanos;
  private long longestNanos;
  private volatile boolean closing;

  /**
   * The workload's options.
   *
   * @param event needs two free seats per client
   * @param pauseMillis between a release and the next hold
   */
  public record Options(
      List<URI> urls, String event, String secretKey, int clients, long pauseMillis) {
    public Options {
      urls = List.copyOf(urls);
    }
  }

  private SteadyHoldWorkload(Options options) {
    this.options = options;
    this.pool = new ConnectionPool(options.urls(), options.secretKey(), options.clients());
    this.caller = new RetryingCaller(pool, EAGER, new LoadStatistics());
    this.lastStartNanos = new long[options.clients()];
    this.run = LoadHttpRequest.randomHex(6);
    this.lastAckNanos = System.nanoTime();
  }

  /**
   * Starts the clients.
   *
   * @throws OnSaleException when the event cannot be read or is too small
   */
  public static SteadyHoldWorkload start(Options options)
      throws OnSaleException, InterruptedException {
    SteadyHoldWorkload workload = new SteadyHoldWorkload(options);
    try {
      workload.start();
      return workload;
    } catch (OnSaleException | InterruptedException | RuntimeException e) {
      workload.close();
      throw e;
    }
  }

  private void start() throws OnSaleException, InterruptedException {
    List<String> seats;
    try {
      seats = freeSeats();
    } catch (IOException | DecodeException | ClassCastException | NullPointerException e) {
      throw new OnSaleException("The event cannot be read: " + e.getMessage(), e);
    }
    int neededSeats = SEATS * options.clients();
    if (seats.size() < neededSeats) {
      throw new OnSaleException(
          options.clients()
              + (" clients need " + neededSeats + " free seats, the event has " + seats.size())
              + ".");
    }
    long nowNanos = System.nanoTime();
    for (int number = 0; number < options.clients(); number++) {
      lastStartNanos[number] = nowNanos;
      Client client = new Client(number, seats.subList(SEATS * number, SEATS * (number + 1)));
      threads.add(Thread.ofVirtual().name("client " + number).start(client));
    }
  }

  private List<String> freeSeats() throws IOException, InterruptedException {
    String path = "/v1/events/" + options.event();
    ClientVenueModel venue = ChartResponseParser.parse(fetchBody(path + "/chart"));
    SeatMapSnapshot map = SeatMapSnapshot.parse(venue, fetchBody(path + "/objects"));
    return map.freeLabels(venue);
  }

  private String fetchBody(String path) throws IOException, InterruptedException {
    LoadHttpRequest request = LoadHttpRequest.get(path);
    return caller.call(request).requireBody(request);
  }

  /** Begins to measure: the time since the last acknowledged hold counts. */
  public void mark() {
    synchronized (lock) {
      longestNanos = 0;
    }
  }

  /**
   * Waits until every client has a hold acknowledged that it asked for after now.
   *
   * @throws OnSaleException when that takes longer, or a client was rejected
   */
  public void awaitEveryClient(long millis) throws OnSaleException, InterruptedException {
    long nowNanos = System.nanoTime();
    while (!haveAllHeldSince(nowNanos)) {
      String error = failure.get();
      if (error != null) {
        throw new OnSaleException(error);
      }
      if (System.nanoTime() - nowNanos > TimeUnit.MILLISECONDS.toNanos(millis)) {
        throw new OnSaleException("A client got no hold for " + millis / 1000 + " s.");
      }
      Thread.sleep(LOOK_MILLIS);
    }
  }

  private boolean haveAllHeldSince(long nanos) {
    synchronized (lock) {
      for (long start : lastStartNanos) {
        if (start - nanos < 0) {
          return false;
        }
      }
      return true;
    }
  }

  /** The longest time since {@link #mark} between two acknowledged holds, of whichever clients. */
  public double longestGapMillis() {
    synchronized (lock) {
      long openNanos = System.nanoTime() - lastAckNanos;
      return Math.max(longestNanos, openNanos) / 1e6;
    }
  }

  private void recordHold(int client, FinalReply reply) {
    synchronized (lock) {
      long nowNanos = System.nanoTime();
      longestNanos = Math.max(longestNanos, nowNanos - lastAckNanos);
      lastAckNanos = nowNanos;
      lastStartNanos[client] = reply.startNanos();
    }
  }

  @Override
  public void close() {
    closing = true;
    threads.forEach(Thread::interrupt);
    pool.close();
  }

  /** Holds and releases the same seats until it is closed. */
  private final class Client implements Runnable {
    private final int number;
    private final SimulatedBuyer buyer;
    private final SeatChoice seats;
    private final SplittableRandom random;

    Client(int number, List<String> labels) {
      this.number = number;
      this.buyer = SimulatedBuyer.withSecretKey(options.event(), run + "-" + number);
      this.seats =
          SeatChoice.objects(labels.stream().map(label -> new ObjectQuantity(label, 1)).toList());
      this.random = new SplittableRandom(number);
    }

    @Override
    public void run() {
      try {
        long madeNanos = 0;
        while (!closing && failure.get() == null) {
          long agedNanos = System.nanoTime() - madeNanos;
          if (buyer.holdToken().isEmpty()
              || agedNanos > TimeUnit.MILLISECONDS.toNanos(RENEW_MILLIS)) {
            buyer.readHoldToken(send(buyer.requestHoldToken(HOLD_MILLIS)).body());
            madeNanos = System.nanoTime();
          }
          recordHold(number, send(buyer.hold(seats)));
          send(buyer.release(seats));
          Thread.sleep(options.pauseMillis());
        }
      } catch (IOException e) {
        if (!closing) {
          failure.compareAndSet(null, e.getMessage());
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }

    private FinalReply send(LoadHttpRequest request) throws IOException, InterruptedException {
      FinalReply reply = caller.call(request, random::nextDouble);
      reply.requireBody(request);
      return reply;
    }
  }
}
