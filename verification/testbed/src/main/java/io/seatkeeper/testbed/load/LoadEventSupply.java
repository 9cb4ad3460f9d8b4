package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.http.LoadHttpRequest;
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

  private final EventSetup setup;
  private final String chart;
  private final String run;
  private final List<SeatChoice> pairs;
  private final ConcurrentLinkedQueue<String> ahead = new ConcurrentLinkedQueue<>();
  private final List<String> old = new ArrayList<>();
  private final Deque<Pair> givenBack = new ArrayDeque<>();
  private final Semaphore wanted = new Semaphore(0);
  private final Thread organiser;
  private volatile @Nullable String failure;
  private int created;
  private @Nullable String loadEvent;
  private int taken;

  /** Two adjacent seats of an event. */
  record Pair(String event, SeatChoice seats) {}

  private LoadEventSupply(EventSetup setup, String chart, String run, List<SeatChoice> pairs) {
    this.setup = setup;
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
    EventSetup setup = new EventSetup(url, secretKey);
    try {
      String first = createEvent(setup, chart, run, 0);
      ClientVenueModel venue =
          ChartResponseParser.parse(setup.read("/v1/events/" + first + "/chart"));
      LoadEventSupply shows = new LoadEventSupply(setup, chart, run, shuffledSeatPairs(venue));
      shows.ahead.add(first);
      shows.created = 1;
      shows.wanted.release(AHEAD - 1);
      shows.organiser.start();
      return shows;
    } catch (DecodeException | ClassCastException | NullPointerException e) {
      setup.close();
      throw new OnSaleException("The house cannot be read: " + e.getMessage(), e);
    } catch (OnSaleException | InterruptedException e) {
      setup.close();
      throw e;
    }
  }

  /** Returns adjacent pairs in a fixed, shuffled order. */
  private static List<SeatChoice> shuffledSeatPairs(ClientVenueModel venue) throws OnSaleException {
    List<SeatChoice> pairs = new ArrayList<>();
    for (int seat = 0; seat + 1 < venue.objectCount(); seat++) {
      if (!venue.isArea(seat) && seat + 1 < venue.runEnd(seat)) {
        JsonObject first = JsonObject.of("label", venue.label(seat));
        JsonObject second = JsonObject.of("label", venue.label(++seat));
        pairs.add(SeatChoice.of(JsonObject.of("items", JsonArray.of(first, second))));
      }
    }
    if (pairs.isEmpty()) {
      throw new OnSaleException("The house has no two seats next to each other.");
    }
    Collections.shuffle(pairs, new Random(LIKED_SEED));
    return List.copyOf(pairs);
  }

  private static String createEvent(EventSetup setup, String chart, String run, int number)
      throws OnSaleException, InterruptedException {
    String event = run + "-" + number;
    setup.createEvent(event, chart, event);
    setup.send(LoadHttpRequest.put("/v1/events/" + event + "/prices", PRICES));
    return event;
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
    ahead.add(createEvent(setup, chart, run, created));
    created++;
  }

  /**
   * Returns two adjacent free seats; null while the next event is not on sale yet.
   *
   * @throws IOException when there will be none
   */
  @Nullable Pair takeSeatPair() throws IOException {
    if (!givenBack.isEmpty()) {
      return givenBack.pop();
    }
    String current = loadEvent;
    if (current == null || taken == pairs.size()) {
      String next = ahead.poll();
      if (next == null) {
        String error = failure;
        if (error != null) {
          throw new IOException("The next show cannot be put on sale: " + error);
        }
        return null;
      }
      wanted.release();
      old.add(next);
      loadEvent = next;
      current = next;
      taken = 0;
    }
    return new Pair(current, pairs.get(taken++));
  }

  /** Creates enough events in advance, which would be too slow under overload. */
  void createEventsFor(long seats) throws OnSaleException, InterruptedException {
    long shows = AHEAD + Math.ceilDiv(seats, 2L * pairs.size());
    while (ahead.size() < shows) {
      putOnSale();
    }
  }

  void returnSeatPair(Pair seats) {
    givenBack.push(seats);
  }

  /** Deletes and purges the used events, so that each phase starts with the same memory. */
  void deleteUsedEvents() throws OnSaleException, InterruptedException {
    givenBack.clear();
    loadEvent = null;
    for (String eventKey : old) {
      String event = "/v1/events/" + eventKey;
      setup.send(LoadHttpRequest.put(event + "/sale/state", "{\"state\":\"paused\"}"));
      setup.send(LoadHttpRequest.delete(event + "?over=true"));
      setup.send(LoadHttpRequest.delete("/v1/deleted-events/" + eventKey));
    }
    old.clear();
  }

  @Override
  public void close() {
    organiser.interrupt();
    setup.close();
  }
}
