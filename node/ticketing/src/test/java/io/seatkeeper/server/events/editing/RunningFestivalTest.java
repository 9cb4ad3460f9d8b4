package io.seatkeeper.server.events.editing;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.Pages;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** An event of several days is not past before its last day is over. */
class RunningFestivalTest {
  @Started private static TestServer server;

  @BeforeAll
  static void createEvents() {
    create("ended", -10, -8);
    create("festival", -3, 1);
    create("festival.2020-01-01", -2, -1);
    create("yesterday", -1, -1);
    create("tomorrow", 1, 1);
  }

  private static void create(String key, int firstDay, int lastDay) {
    server.createEvent(key);
    Instant now = server.time().instant();
    JsonObject times =
        JsonObject.of(
            "startsAt", now.plus(Duration.ofDays(firstDay)).toString(),
            "endsAt", now.plus(Duration.ofDays(lastDay).plusHours(2)).toString());
    succeeded(server.put("/v1/events/" + key + "/show", times.encode()));
  }

  @Test
  void shouldListItWithTheUpcomingEvents() {
    assertThat(Pages.values(server, "/v1/upcoming-events?limit=1", "key"))
        .containsExactly("festival", "tomorrow");
    assertThat(Pages.values(server, "/v1/past-events?limit=1", "key"))
        .containsExactly("yesterday", "festival.2020-01-01", "ended");
  }

  @Test
  void shouldListItsRunWithTheUpcomingRuns() {
    assertThat(Pages.values(server, "/v1/runs?limit=1", "key"))
        .containsExactly("festival", "tomorrow");
    assertThat(Pages.values(server, "/v1/runs?limit=1&past=true", "key"))
        .containsExactly("yesterday", "ended");
  }
}
