package io.seatkeeper.testbed.load;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Measures a node's throughput. Each connection holds and releases its own two seats as fast as the
 * node responds, so there are no conflicts or rejections.
 */
public final class HoldBench {
  private static final long MAX_MICROS = TimeUnit.MINUTES.toMicros(1);
  private static final long HOLD_MILLIS = TimeUnit.MINUTES.toMillis(15);

  private final Options options;
  private final String event;
  private final String run;
  private final LongAdder requests = new LongAdder();
  private final Histogram micros = new ConcurrentHistogram(MAX_MICROS, 3);
  private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
  private long measureFromNanos;
  private long endNanos;

  /**
   * The benchmark's options.
   *
   * @param event needs two free seats per connection
   * @param secretKey of a test workspace
   * @param seconds the measured time after the warm-up
   */
  public record Options(
      List<URI> urls,
      String event,
      String secretKey,
      int connections,
      long warmSeconds,
      long seconds) {}

  /**
   * Acknowledged requests, half of them holds and half releases. Latency runs from the request's
   * first byte to the response's last.
   */
  public record Figures(
      long requests, double perSecond, double p50Millis, double p99Millis, double p999Millis) {}

  private HoldBench(Options options) {
    this.options = options;
    this.event = "/v1/events/" + options.event();
    this.run = LoadHttpRequest.randomHex(6);
  }

  public static Figures measure(Options options) throws OnSaleException, InterruptedException {
    return new HoldBench(options).measure();
  }

  private Figures measure() throws OnSaleException, InterruptedException {
    try (ConnectionPool pool =
        new ConnectionPool(options.urls(), options.secretKey(), options.connections())) {
      List<String> seats = freeSeats(pool);
      int needed = 2 * options.connections();
      if (seats.size() < needed) {
        throw new OnSaleException(
            options.connections()
                + " connections need "
                + needed
                + " free seats, the event has "
                + seats.size()
                + ". Use fewer connections or a larger venue.");
      }
      measureFromNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(options.warmSeconds());
      endNanos = measureFromNanos + TimeUnit.SECONDS.toNanos(options.seconds());
      List<Thread> shoppers = new ArrayList<>();
      for (int number = 0; number < options.connections(); number++) {
        Shopper shopper = new Shopper(pool, number, seats.subList(2 * number, 2 * number + 2));
        shoppers.add(Thread.ofVirtual().name("shopper " + number).start(shopper));
      }
      for (Thread shopper : shoppers) {
        shopper.join();
      }
    } catch (IOException | DecodeException | ClassCastException e) {
      throw new OnSaleException(String.valueOf(e.getMessage()), e);
    }
    String failed = failure.get();
    if (failed != null) {
      throw new OnSaleException(failed);
    }
    return new Figures(
        requests.sum(),
        (double) requests.sum() / options.seconds(),
        micros.getValueAtPercentile(50) / 1000.0,
        micros.getValueAtPercentile(99) / 1000.0,
        micros.getValueAtPercentile(99.9) / 1000.0);
  }

  private List<String> freeSeats(ConnectionPool pool)
      throws IOException, OnSaleException, InterruptedException {
    ClientVenueModel venue =
        ChartResponseParser.parse(fetchBody(pool, LoadHttpRequest.get(event + "/chart")));
    SeatMapSnapshot map =
        SeatMapSnapshot.parse(venue, fetchBody(pool, LoadHttpRequest.get(event + "/objects")));
    return map.freeLabels(venue);
  }

  private static String fetchBody(ConnectionPool pool, LoadHttpRequest request)
      throws IOException, OnSaleException, InterruptedException {
    LoadHttpResponse response = pool.exchange(request).response();
    if (response.status() >= 300) {
      throw new OnSaleException(
          request.method()
              + " "
              + request.path()
              + " was answered "
              + response.status()
              + " "
              + response.body());
    }
    return response.body();
  }

  /** Holds and releases the same two seats until the time is up. */
  private final class Shopper implements Runnable {
    private final ConnectionPool pool;
    private final int number;
    private final List<String> seats;
    private int keys;

    Shopper(ConnectionPool pool, int number, List<String> seats) {
      this.pool = pool;
      this.number = number;
      this.seats = List.copyOf(seats);
    }

    @Override
    public void run() {
      try {
        String token = fetchHoldToken();
        JsonObject body =
            new JsonObject()
                .put("holdToken", token)
                .put(
                    "objects",
                    ObjectQuantity.json(
                        seats.stream().map(seat -> new ObjectQuantity(seat, 1)).toList()));
        String release = body.encode();
        String hold = body.put("ignoreChannels", true).encode();
        while (failure.get() == null && System.nanoTime() < endNanos) {
          sendTimed("/holds", hold);
          sendTimed("/releases", release);
        }
      } catch (IOException | OnSaleException | DecodeException e) {
        failure.compareAndSet(null, String.valueOf(e.getMessage()));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }

    private String fetchHoldToken() throws IOException, OnSaleException, InterruptedException {
      String asked = new JsonObject().put("holdMillis", HOLD_MILLIS).encode();
      String made = fetchBody(pool, LoadHttpRequest.post("/v1/hold-tokens", nextKey(), asked));
      return new JsonObject(made).getString("holdToken");
    }

    private void sendTimed(String path, String asked)
        throws IOException, OnSaleException, InterruptedException {
      long startNanos = System.nanoTime();
      fetchBody(pool, LoadHttpRequest.post(event + path, nextKey(), asked));
      long nowNanos = System.nanoTime();
      if (startNanos >= measureFromNanos && nowNanos <= endNanos) {
        requests.increment();
        long taken = TimeUnit.NANOSECONDS.toMicros(nowNanos - startNanos);
        micros.recordValue(Math.clamp(taken, 0, MAX_MICROS));
      }
    }

    private String nextKey() {
      return run + "-" + number + "-" + keys++;
    }
  }
}
