package io.seatkeeper.systemtests;

import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** People whom a shop has join the waiting room of a show, and who come in when they are called. */
final class WaitingCrowd implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final SmallShow show;
  private final ApiClient browsers;
  private final List<JsonObject> places = new ArrayList<>();

  WaitingCrowd(SmallShow show) {
    this.show = show;
    this.browsers = new ApiClient(URI.create(show.server().url("")), show.server().publicKey());
  }

  /** So many more join at once. */
  void join(int people) throws Exception {
    List<Future<String>> answers = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int number = 0; number < people; number++) {
        String buyer = "{'buyer':'anna-" + (places.size() + number) + "'}";
        answers.add(threads.submit(() -> show.server().post(show.path("/line"), buyer)));
      }
    }
    for (Future<String> answer : answers) {
      places.add(new JsonObject(answer.get()));
    }
    places.sort(Comparator.comparingLong(WaitingCrowd::position));
  }

  /** Where somebody stands who joined after the draw. */
  private static long position(JsonObject place) {
    return place.getLong("before") + place.getLong("leaf");
  }

  /** The first ones come in, as soon as they are called. */
  void enter(int people) {
    Until.holds(people + " are called", TIMEOUT, () -> called() >= people);
    for (JsonObject place : places.subList(0, people)) {
      browsers.post(
          show.path("/line/entries"),
          new JsonObject()
              .put("secret", place.getString("secret"))
              .put("batch", place.getInteger("batch"))
              .put("leaf", place.getInteger("leaf"))
              .put("path", place.getString("path"))
              .encode());
    }
  }

  private long called() {
    return new JsonObject(show.server().get(show.path("/waiting-room")))
        .getJsonObject("figures")
        .getLong("called");
  }

  @Override
  public void close() {
    browsers.close();
  }
}
