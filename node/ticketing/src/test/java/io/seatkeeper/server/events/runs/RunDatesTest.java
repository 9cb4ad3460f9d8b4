package io.seatkeeper.server.events.runs;

import static io.seatkeeper.server.events.runs.RunFixture.column;
import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A performance exists once, unless the organiser asks for two. */
class RunDatesTest {
  @Started private static TestServer server;

  private static String dates(String options, String... times) {
    return Stream.of(times)
        .map(time -> "{'startsAt':'2099-03-" + time + "'}")
        .collect(Collectors.joining(",", "{'sameGroup':true," + options + "'dates':[", "]}"));
  }

  private static List<String> keysOf(RunFixture run) {
    return column(run.get(run.first(), "/run"), "dates", "key");
  }

  @Test
  void shouldSkipTheDatesThatARunHasWhateverTheirKeys() {
    RunFixture run = RunFixture.open(server, "range");

    Response added =
        run.post(
            "/copies",
            dates("", "05T20:30:00+01:00", "06T19:30:00Z", "07T15:00:00Z", "08T19:30:00Z"));

    assertThat(column(added, "items", "key")).containsExactly("range.2099-03-08");
    assertThat(column(added, "existing", "key"))
        .containsExactly(run.first(), run.second(), run.matinee());
  }

  @Test
  void shouldFollowADateThatWasMoved() {
    RunFixture run = RunFixture.open(server, "moved");
    run.put(run.second(), "/show", "{'startsAt':'2099-03-20T19:30:00Z'}");

    Response added = run.post("/copies", dates("", "06T19:30:00Z", "20T19:30:00Z"));

    assertThat(column(added, "items", "key")).containsExactly("moved.2099-03-06-1930");
    assertThat(column(added, "existing", "key")).containsExactly(run.second());
  }

  @Test
  void shouldAddTwinsOnRequestAndKeepThemInTheRun() {
    RunFixture run = RunFixture.open(server, "halls");

    succeeded(run.post("/copies", dates("'allowSameTime':true,", "06T19:30:00Z", "06T19:30:00Z")));

    assertThat(keysOf(run)).hasSize(5);
  }

  @Test
  void shouldRejectATimeThatIsGivenTwice() {
    RunFixture run = RunFixture.open(server, "double");

    assertThat(run.post("/copies", dates("", "09T19:30:00Z", "09T20:30:00+01:00")).body())
        .contains("given twice");
    assertThat(keysOf(run)).hasSize(3);
  }

  @Test
  void shouldReplaceACancelledDate() {
    RunFixture run = RunFixture.open(server, "ill");
    run.put(run.second(), "/calling-off", "{'returnMoney':false}");

    assertThat(column(run.post("/copies", dates("", "06T19:30:00Z")), "items", "key"))
        .containsExactly("ill.2099-03-06-1930");
  }

  @Test
  void shouldResumeARequestThatFailedAtItsSecondDate() {
    RunFixture run = RunFixture.open(server, "resumed");
    server.createEvent("resumed.2099-03-10");
    String body = dates("", "09T19:30:00Z", "10T19:30:00Z").replace('\'', '"');
    Map<String, String> key = TestServer.freshKey();
    String path = "/v1/events/resumed/copies";
    assertThat(server.send("POST", path, server.secretKey(), body, key).code())
        .isEqualTo("EVENT_EXISTS");
    run.shop("resumed.2099-03-10").delete();

    Response again = server.send("POST", path, server.secretKey(), body, key);

    assertThat(column(again, "items", "key"))
        .containsExactly("resumed.2099-03-09", "resumed.2099-03-10");
  }

  @Test
  void shouldMoveADateToTheTimeOfAnotherOnlyOnRequest() {
    RunFixture run = RunFixture.open(server, "clash");
    String start = "{\"startsAt\":\"2099-03-06T19:30:00Z\"";

    assertThat(server.put("/v1/events/clash/show", start + "}").code()).isEqualTo("DATE_EXISTS");
    run.put(run.first(), "/show", start + ",'rescheduling':{'allowSameTime':true}}");
    run.put(run.first(), "/show", start + ",'subtitle':'Small hall'}");
  }

  @Test
  void shouldPutOnlyTheComingDraftsOnSale() {
    RunFixture run = RunFixture.open(server, "opening");
    succeeded(run.post("/copies", dates("", "08T19:30:00Z", "09T19:30:00Z")));
    run.put("opening.2099-03-09", "/show", "{'startsAt':'2020-03-09T19:30:00Z'}");
    run.put(run.second(), "/sale/state", "{'state':'paused'}");

    succeeded(run.post("/run/opening", "{}"));

    assertThat(column(run.get(run.first(), "/run"), "dates", "saleState"))
        .containsExactly("draft", "on-sale", "paused", "on-sale", "on-sale");
  }

  @Test
  void shouldAddNoDateIfTheSaleOfOneWouldEndBeforeItOpens() {
    TestShop.open(server, "with-chart");
    succeeded(server.post("/v1/events", "{\"key\":\"soon\",\"chart\":\"house\",\"draft\":true}"));
    RunFixture run = new RunFixture(server, "soon", "", "");
    run.describe("'saleEndsAt':'2099-03-05T17:00:00Z'");
    run.put("soon", "/sale/schedule", "{'onSaleAt':'2099-03-03T10:00:00Z'}");

    Response response =
        run.post("/copies", dates("'sameSale':true,", "09T19:30:00Z", "02T19:30:00Z"));

    assertThat(response.body()).contains("before the general sale starts", "/dates/1/startsAt");
    assertThat(keysOf(run)).containsExactly("soon");
    succeeded(run.post("/copies", dates("", "02T19:30:00Z")));
  }

  @Test
  void shouldAddADateInThePastAsADraft() {
    RunFixture run = RunFixture.open(server, "history");
    String dates = dates("'sameSale':true,", "08T19:30:00Z", "09T19:30:00Z");

    Response added = run.post("/copies", dates.replaceFirst("2099", "2020"));

    assertThat(column(added, "items", "key"))
        .map(key -> run.get(key, "/sale").json("state"))
        .containsExactly("draft", "on-sale");
  }

  @Test
  void shouldListTheEndOfADateOfSeveralDays() {
    RunFixture run = RunFixture.open(server, "festival");
    String end = "2099-03-08T23:00:00Z";

    run.describe("'endsAt':'" + end + "'");

    assertThat(run.get(run.first(), "").json("endsAt")).isEqualTo(end);
    assertThat(column(run.get(run.first(), "/run"), "dates", "endsAt")).startsWith(end, "null");
  }
}
