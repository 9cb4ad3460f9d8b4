package io.seatkeeper.server.events.editing;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.Pages;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists and the change feed of more events than fit on a page. */
@Tag("integration")
class ManyEventsTest {
  private static final int PAST = 80;
  private static final int UPCOMING = 60;

  @Started private static TestServer server;
  private static final List<String> created = new ArrayList<>();

  /** The keys sort in the opposite order of the dates. */
  private static String key(int day) {
    return "e" + (500 - day);
  }

  private static List<String> keys(IntStream days) {
    return days.mapToObj(ManyEventsTest::key).toList();
  }

  @BeforeAll
  static void start() {
    server.createEvent("undated");
    created.add("undated");
    Instant now = server.time().instant();
    for (int day = -PAST; day < UPCOMING; day++) {
      String name = day % 20 == 0 ? "Der Rosenkavalier für Kinder" : "Tosca";
      succeeded(
          server.post(
              "/v1/events",
              JsonObject.of("key", key(day), "chart", "house", "name", name).encode()));
      String starts = now.plus(Duration.ofDays(day)).toString();
      succeeded(
          server.put(
              "/v1/events/" + key(day) + "/show",
              JsonObject.of("startsAt", starts, "listed", true).encode()));
      created.add(key(day));
    }
  }

  @Test
  void shouldListUpcomingEventsByDateAndUndatedOnesLast() {
    assertThat(Pages.values(server, "/v1/upcoming-events?limit=7", "key"))
        .isEqualTo(
            Stream.concat(keys(IntStream.range(0, UPCOMING)).stream(), Stream.of("undated"))
                .toList());
  }

  @Test
  void shouldListPastEventsTheLatestFirst() {
    assertThat(Pages.values(server, "/v1/past-events?limit=7", "key"))
        .isEqualTo(keys(IntStream.range(-PAST, 0)).reversed());
  }

  @Test
  void shouldListEventsByKey() {
    assertThat(Pages.values(server, "/v1/events?limit=7", "key"))
        .isEqualTo(created.stream().sorted().toList());
  }

  @Test
  void shouldSearchNamesWithoutRegardToCaseAndUmlauts() {
    assertThat(Pages.values(server, "/v1/past-events?limit=3&search=FUER+rosen", "key"))
        .isEqualTo(keys(IntStream.of(-20, -40, -60, -80)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"tomorrow", "9999999999999999999/a", "5/"})
  void shouldRejectACursorThatItDidNotMake(String cursor) {
    assertThat(server.get("/v1/past-events?after=" + cursor).code()).isEqualTo("QUERY_INVALID");
  }

  @ParameterizedTest
  @ValueSource(ints = {9, 1000})
  void shouldReplayEveryChangeOnceAndInOrder(int limit) {
    Map<String, List<String>> events = new HashMap<>();
    JsonObject page = null;
    do {
      String after = page == null ? "" : "&after=" + page.getString("cursor");
      page = new JsonObject(succeeded(server.get("/v1/changes?limit=" + limit + after)).body());
      for (Object item : page.getJsonArray("items")) {
        JsonObject change = (JsonObject) item;
        events
            .computeIfAbsent(change.getString("type"), _ -> new ArrayList<>())
            .add(change.getJsonObject("data").getString("event"));
      }
    } while (page.getBoolean("more"));

    assertThat(events)
        .isEqualTo(
            Map.of(
                "event.created",
                created,
                "event.show-changed",
                created.subList(1, created.size())));
  }

  private static List<String> listedAt(String path) {
    return Pattern.compile("class=\"show\" href=\"/e/(\\w+)\"")
        .matcher(page(path))
        .results()
        .map(link -> link.group(1))
        .toList();
  }

  private static String page(String path) {
    return succeeded(server.send("GET", path, null, null, Map.of())).body();
  }

  @Test
  void shouldPageThePublicList() {
    assertThat(listedAt("/")).isEqualTo(keys(IntStream.range(0, 50)));
    assertThat(page("/")).contains("rel=\"next\" href=\"/?page=2\"").doesNotContain("rel=\"prev\"");
    assertThat(listedAt("/?page=2")).isEqualTo(keys(IntStream.range(50, UPCOMING)));
    assertThat(listedAt("/?page=999")).isEqualTo(listedAt("/?page=2"));
    assertThat(listedAt("/?page=-1")).isEqualTo(listedAt("/"));
  }

  @Test
  void shouldSearchThePublicList() {
    assertThat(listedAt("/?search=f%C3%BCr+ROSEN")).isEqualTo(keys(IntStream.of(0, 20, 40)));
  }

  @Test
  void shouldKeepASearchThatFindsNothingAsText() {
    assertThat(page("/?search=%22%3E%3Cb%3E"))
        .contains("No events found.", "value=\"&quot;&gt;&lt;b&gt;\"");
  }
}
