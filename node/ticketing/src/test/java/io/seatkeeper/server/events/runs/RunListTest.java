package io.seatkeeper.server.events.runs;

import static io.seatkeeper.server.events.runs.RunFixture.column;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Started;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs in the box office's list and in the public one. */
class RunListTest {
  @Started private TestServer server;

  @Test
  void shouldListEachRunOnceAcrossPagesAndPeriods() {
    RunFixture run = RunFixture.open(server, "lear");
    run.put(run.first(), "/show", "{'startsAt':'2020-03-05T19:30:00Z'}");
    for (String key : List.of("old-2019-01-01", "old-2019-01-02", "gig-2099-03-07")) {
      server.createEvent(key);
      run.put(key, "/show", "{'startsAt':'" + key.substring(4) + "T10:00:00Z'}");
    }
    Response first = server.get("/v1/runs?limit=1");

    assertThat(column(first, "items", "event")).containsExactly(run.second());
    assertThat(column(server.get("/v1/runs?after=" + first.json("next")), "items", "key"))
        .containsExactly("gig");
    assertThat(column(server.get("/v1/runs?past=true"), "items", "event"))
        .containsExactly("old-2019-01-02");
  }

  @Test
  void shouldKeepTheTotalsOfAllDatesUpToDate() {
    RunFixture run = RunFixture.open(server, "lear");
    run.shop(run.first()).buy("Stalls-A-1");
    assertThat(column(server.get("/v1/runs"), "items", "booked")).containsExactly("1");
    run.shop(run.matinee()).buy("Stalls-A-1");

    assertThat(column(server.get("/v1/runs"), "items", "booked")).containsExactly("2");
    assertThat(column(server.get("/v1/runs"), "items", "paid").getFirst()).contains("EUR", "13500");
  }

  @Test
  void shouldShowBuyersOneCardThatLeadsToADateOnSale() {
    RunFixture run = RunFixture.open(server, "lear");
    run.put(run.first(), "/calling-off", "{'note':''}");

    assertThat(server.get("/").body())
        .containsOnlyOnce("class=\"show\"")
        .contains(
            "class=\"show\" href=\"/e/" + run.second(),
            "href=\"/e/" + run.matinee(),
            "<span>Cancelled</span>");
  }
}
