package io.seatkeeper.systemtests;

import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** Random places of an event sold, held and withdrawn, each for a while. */
final class SeatStorm {
  private static final int MAX_SEATS = 90;
  private static final int MAX_OF_AREA = 20;
  private static final int MAX_TAKEN = 40;

  private final RunningServer server;
  private final String event;
  private final List<String> free;
  private final List<String> areas;
  private final Random random;

  /** How to give back what was taken, the oldest first. */
  private final Deque<Runnable> taken = new ArrayDeque<>();

  private int changes;

  /**
   * A storm over an event; the same seed brings the same storm.
   *
   * @param seats labels of free seats, tables and booths
   * @param areas labels of areas with room for some hundreds
   */
  SeatStorm(RunningServer server, String event, List<String> seats, List<String> areas, long seed) {
    this.server = server;
    this.event = event;
    this.free = new ArrayList<>(seats);
    this.areas = areas;
    this.random = new Random(seed);
  }

  /** How many seats have changed so far. */
  int changes() {
    return changes;
  }

  /** Takes some seats, and gives others back when many are taken. */
  void blow() {
    if (taken.size() == MAX_TAKEN) {
      taken.remove().run();
    }
    Collections.shuffle(free, random);
    List<String> some = free.subList(0, 1 + random.nextInt(MAX_SEATS));
    List<String> seats = List.copyOf(some);
    some.clear();
    Runnable back = take(seats);
    changes += seats.size();
    taken.add(() -> {
      back.run();
      free.addAll(seats);
      changes += seats.size();
    });
  }

  private Runnable take(List<String> seats) {
    String area = areas.get(random.nextInt(areas.size()));
    String objects =
        "'objects':['%s',{'label':'%s','quantity':%d}]"
            .formatted(String.join("','", seats), area, 1 + random.nextInt(MAX_OF_AREA));
    return switch (random.nextInt(3)) {
      case 0 -> {
        String sold = "'order':'storm-" + changes + "'," + objects;
        post("bookings", sold);
        yield () -> post("releases", sold);
      }
      case 1 -> {
        String token = new JsonObject(server.post("/v1/hold-tokens", "{}")).getString("holdToken");
        String held = "'holdToken':'" + token + "'," + objects;
        post("holds", held);
        yield () -> post("releases", held);
      }
      default -> {
        offer(seats, false);
        yield () -> offer(seats, true);
      }
    };
  }

  private void post(String path, String json) {
    server.post("/v1/events/" + event + "/" + path, "{" + json + "}");
  }

  private void offer(List<String> seats, boolean forSale) {
    String updates =
        seats.stream()
            .map(seat -> "{'label':'%s','forSale':%b}".formatted(seat, forSale))
            .collect(Collectors.joining(","));
    server.updateObjects(event, updates);
  }
}
