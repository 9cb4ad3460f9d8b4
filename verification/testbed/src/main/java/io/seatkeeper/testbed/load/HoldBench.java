package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.driver.ClosedLoopDriver;
import io.seatkeeper.testbed.driver.ProcessorTime;
import io.seatkeeper.testbed.driver.SocketTransport;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures a node's throughput. Each connection holds and releases its own two seats as fast as the
 * node responds, so there are no conflicts or rejections.
 */
public final class HoldBench {
  private static final long HOLD_MILLIS = TimeUnit.MINUTES.toMillis(15);

  private final Options options;
  private final String event;
  private final String run;
  private long keys;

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
    try (ConnectionPool pool = new ConnectionPool(options.urls(), options.secretKey(), 1)) {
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
      List<Client> clients = new ArrayList<>();
      for (int seat = 0; seat < needed; seat += 2) {
        clients.add(newClient(pool, seats.subList(seat, seat + 2)));
      }
      try {
        return new HoldAndRelease(new ClusterNodes(options.urls(), options.secretKey()))
            .run(clients);
      } catch (IOException e) {
        releaseAll(pool, clients);
        throw e;
      }
    } catch (IOException | DecodeException | ClassCastException e) {
      throw new OnSaleException(String.valueOf(e.getMessage()), e);
    }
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

  private Client newClient(ConnectionPool pool, List<String> seats)
      throws IOException, OnSaleException, InterruptedException {
    String lease = JsonObject.of("holdMillis", HOLD_MILLIS).encode();
    String token = fetchBody(pool, LoadHttpRequest.post("/v1/hold-tokens", nextKey(), lease));
    JsonObject body =
        JsonObject.of("holdToken", new JsonObject(token).getString("holdToken"))
            .put(
                "objects",
                ObjectQuantity.json(
                    seats.stream().map(seat -> new ObjectQuantity(seat, 1)).toList()));
    return new Client(body.copy().put("ignoreChannels", true).encode(), body.encode());
  }

  /** Cleans up after a failed run. The pool fails over, so each node may fail once. */
  private void releaseAll(ConnectionPool pool, List<Client> clients) throws InterruptedException {
    for (int done = 0, failures = 0; done < clients.size() && failures < options.urls().size(); ) {
      try {
        pool.exchange(
            LoadHttpRequest.post(event + "/releases", nextKey(), clients.get(done).release));
        done++;
      } catch (IOException _) {
        failures++;
      }
    }
  }

  private String nextKey() {
    return run + "-" + keys++;
  }

  private final class Client {
    private final String hold;
    private final String release;
    private boolean holding;
    private long sentNanos;

    Client(String hold, String release) {
      this.hold = hold;
      this.release = release;
    }

    String path() {
      return event + (holding ? "/releases" : "/holds");
    }
  }

  private final class HoldAndRelease implements ClosedLoopDriver.Workload<Client> {
    private final RawHttpResponse response = new RawHttpResponse();
    private final ClusterNodes nodes;
    private final String host;
    private final ClosedLoopDriver<Client> driver;
    private boolean stopping;

    HoldAndRelease(ClusterNodes nodes) throws IOException {
      List<NodeEndpointHealth> reachable = nodes.reachable();
      this.nodes = nodes;
      this.host = reachable.getFirst().host();
      this.driver =
          new ClosedLoopDriver<>(
              "the node",
              reachable.stream().map(NodeEndpointHealth::address).toList(),
              options.connections(),
              new SocketTransport(response),
              this::encodeRequest,
              this);
    }

    Figures run(List<Client> clients) throws IOException {
      try (driver) {
        clients.forEach(driver::enqueue);
        driver.runUntil(System.nanoTime() + TimeUnit.SECONDS.toNanos(options.warmSeconds()));
        var window = driver.measure(options.seconds(), new ProcessorTime(List.of()));
        stopping = true;
        driver.drain();
        long requests = driver.latencies().getTotalCount();
        return new Figures(
            requests,
            (double) requests / options.seconds(),
            window.p50Millis(),
            window.p99Millis(),
            driver.latencies().getValueAtPercentile(99.9) / 1000.0);
      }
    }

    private ByteBuffer encodeRequest(Client client) {
      client.sentNanos = System.nanoTime();
      String body = client.holding ? client.release : client.hold;
      return ByteBuffer.wrap(
          nodes.encodeRequest(LoadHttpRequest.post(client.path(), nextKey(), body), host));
    }

    @Override
    public void onResponse(Client client) throws IOException {
      // A cold node sheds some holds. They are repeated, and not counted.
      boolean shed =
          !client.holding && response.status() == 503 && response.toString().contains("OVERLOADED");
      if (response.status() < 300) {
        driver.recordLatency(System.nanoTime() - client.sentNanos);
        client.holding = !client.holding;
      } else if (!shed) {
        throw new IOException("POST " + client.path() + " was answered " + response);
      }
      if (client.holding || !stopping) {
        driver.sendNow(client);
      }
    }
  }
}
