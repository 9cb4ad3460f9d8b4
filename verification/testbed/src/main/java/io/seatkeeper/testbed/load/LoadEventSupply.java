package io.seatkeeper.testbed.load;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * An unlimited supply of seats. When one event is nearly sold out, the next goes on sale in the
 * same venue, so a sale of individual seats can be measured for any length of time.
 *
 * <p>One thread takes seats while another puts events on sale.
 */
final class LoadEventSupply implements AutoCloseable {
  /** The minimum number of untouched events on sale. */
  private static final int AHEAD = 3;

  private static final int LIKED_SEED = 1;
  private static final String PRICES =
      """
      {"currency": "EUR", "feePerTicket": 150, "feePerOrder": 0,
       "ticketTypes": [{"key": "adult", "name": "Adult"}],
       "prices": [{"category": "1", "ticketType": "adult", "amount": 12000}]}
      """;

  private final ConnectionPool pool;
  private final RetryingCaller caller;
  private final String chart;
  private final String run;
  private final List<String> pairs;
  private final ConcurrentLinkedQueue<OverloadTestEvent> ahead = new ConcurrentLinkedQueue<>();
  private final List<OverloadTestEvent> old = new ArrayList<>();
  private final Deque<OverloadTestEvent.Pair> givenBack = new ArrayDeque<>();
  private final Semaphore wanted = new Semaphore(0);
  private final Thread organiser;
  private volatile @Nullable String failure;
  private int created;
  private @Nullable OverloadTestEvent loadEvent;
  private int taken;

  private LoadEventSupply(
      ConnectionPool pool, RetryingCaller caller, String chart, String run, List<String> pairs) {
    this.pool = pool;
    this.caller = caller;
    this.chart = chart;
    this.run = run;
    this.pairs = pairs;
    this.organiser = Thread.ofVirtual().name("organiser").unstarted(this::replenishEvents);
  }

  /**
   * Puts the first events on sale. The chart must have two adjacent seats, and only category 1.
   *
   * @param run the prefix of the events' keys
   */
  static LoadEventSupply open(URI url, String secretKey, String chart, String run)
      throws OnSaleException, InterruptedException {
    ConnectionPool pool = new ConnectionPool(url, secretKey, 1);
    RetryingCaller caller =
        new RetryingCaller(pool, BuyerRetryPolicy.PATIENT, new LoadStatistics());
    try {
      String first = createEvent(caller, chart, run, 0);
      ClientVenueModel venue =
          ChartResponseParser.parse(
              callOrFail(caller, LoadHttpRequest.get("/v1/events/" + first + "/chart")));
      LoadEventSupply shows =
          new LoadEventSupply(pool, caller, chart, run, shuffledSeatPairs(venue));
      shows.ahead.add(new OverloadTestEvent(first, shows.pairs));
      shows.created = 1;
      shows.wanted.release(AHEAD - 1);
      shows.organiser.start();
      return shows;
    } catch (DecodeException | ClassCastException | NullPointerException e) {
      pool.close();
      throw new OnSaleException("The house cannot be read: " + e.getMessage(), e);
    } catch (OnSaleException | InterruptedException e) {
      pool.close();
      throw e;
    }
  }

  /** Returns adjacent pairs in a fixed, shuffled order. */
  private static List<String> shuffledSeatPairs(ClientVenueModel venue) throws OnSaleException {
    List<String> pairs = new ArrayList<>();
    for (int seat = 0; seat + 1 < venue.objectCount(); seat++) {
      if (!venue.isArea(seat) && seat + 1 < venue.runEnd(seat)) {
        JsonObject first = JsonObject.of("label", venue.label(seat));
        pairs.add(JsonArray.of(first, JsonObject.of("label", venue.label(++seat))).encode());
      }
    }
    if (pairs.isEmpty()) {
      throw new OnSaleException("The house has no two seats next to each other.");
    }
    Collections.shuffle(pairs, new Random(LIKED_SEED));
    return List.copyOf(pairs);
  }

  private static String createEvent(RetryingCaller caller, String chart, String run, int number)
      throws OnSaleException, InterruptedException {
    String event = run + "-" + number;
    JsonObject body = new JsonObject().put("key", event).put("chart", chart).put("name", event);
    callOrFail(caller, LoadHttpRequest.post("/v1/events", event, body.encode()));
    callOrFail(caller, LoadHttpRequest.put("/v1/events/" + event + "/prices", PRICES));
    return event;
  }

  private static String callOrFail(RetryingCaller caller, LoadHttpRequest request)
      throws OnSaleException, InterruptedException {
    FinalReply reply = caller.call(request, () -> 0.5);
    if (!reply.ok()) {
      throw new OnSaleException(
          request.method()
              + " "
              + request.path()
              + " was answered "
              + reply.status()
              + " "
              + reply.code());
    }
    return reply.body();
  }

  private void replenishEvents() {
    try {
      while (true) {
        wanted.acquire();
        putOnSale();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (OnSaleException e) {
      failure = e.getMessage();
    }
  }

  private synchronized void putOnSale() throws OnSaleException, InterruptedException {
    ahead.add(new OverloadTestEvent(createEvent(caller, chart, run, created), pairs));
    created++;
  }

  /**
   * Returns two adjacent free seats; null while the next event is not on sale yet.
   *
   * @throws IOException when there will be none
   */
  OverloadTestEvent.@Nullable Pair takeSeatPair() throws IOException {
    if (!givenBack.isEmpty()) {
      return givenBack.pop();
    }
    OverloadTestEvent current = loadEvent;
    if (current == null || taken == pairs.size()) {
      OverloadTestEvent next = ahead.poll();
      if (next == null) {
        String failed = failure;
        if (failed != null) {
          throw new IOException("The next show cannot be put on sale: " + failed);
        }
        return null;
      }
      wanted.release();
      old.add(next);
      loadEvent = next;
      current = next;
      taken = 0;
    }
    return current.seatPair(taken++);
  }

  /** Creates enough events in advance, which would be too slow under overload. */
  void createEventsFor(long seats) throws OnSaleException, InterruptedException {
    long shows = AHEAD + Math.ceilDiv(seats, 2L * pairs.size());
    while (ahead.size() < shows) {
      putOnSale();
    }
  }

  void returnSeatPair(OverloadTestEvent.Pair seats) {
    givenBack.push(seats);
  }

  /** Deletes and purges the used events, so that each phase starts with the same memory. */
  void deleteUsedEvents() throws OnSaleException, InterruptedException {
    givenBack.clear();
    loadEvent = null;
    for (OverloadTestEvent each : old) {
      String event = "/v1/events/" + each.key();
      callOrFail(caller, LoadHttpRequest.put(event + "/sale/state", "{\"state\":\"paused\"}"));
      callOrFail(caller, LoadHttpRequest.delete(event + "?over=true"));
      // A node of an older build has forgotten it by now, and refuses.
      var _ = caller.call(LoadHttpRequest.delete("/v1/deleted-events/" + each.key()), () -> 0.5);
    }
    old.clear();
  }

  @Override
  public void close() {
    organiser.interrupt();
    pool.close();
  }
}
