package io.seatkeeper.server.events.runs;

import static io.seatkeeper.server.events.runs.RunFixture.column;
import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Comparing the dates of a run, and changing them together. */
class RunChangeTest {
  private static final String DEARER = TestShop.PRICES.replace("6500", "7000");
  private static final String PRICES = "{'settings':['prices']}";

  @Started private static TestServer server;

  /** The outcomes are sorted by key, so the matinee's is first. */
  private static List<String> change(RunFixture run, String body) {
    return column(run.post("/run/changes", body), "dates", "outcome");
  }

  private static List<String> differences(RunFixture run) {
    return column(run.get(run.first(), "/run"), "dates", "differences");
  }

  @Test
  void shouldKeepTheRunWithoutItsFirstDateOrItsNeighbours() {
    RunFixture run = RunFixture.open(server, "lear");
    server.createEvent("lear.talk");
    server.createEvent("lear-2");
    run.shop(run.first()).delete();

    assertThat(column(run.get(run.matinee(), "/run"), "dates", "key"))
        .containsExactly(run.second(), run.matinee());
  }

  @Test
  void shouldAddASecondPerformanceToADay() {
    RunFixture run = RunFixture.open(server, "twice");
    Response added =
        run.post("/copies", "{'dates':[{'startsAt':'2099-03-06T15:00:00Z'}],'sameGroup':true}");

    assertThat(column(added, "items", "key")).containsExactly("twice.2099-03-06-1500");
  }

  @Test
  void shouldReportDifferencesButNotExplicitDefaults() {
    RunFixture run = RunFixture.open(server, "differing");
    run.put(run.second(), "/checkout", "{'requiresTerms':false,'questions':[]}");
    run.put(run.second(), "/payment-ways", "{'card':true}");
    run.put(run.matinee(), "/prices", DEARER);

    assertThat(differences(run)).containsExactly("[]", "[]", "[prices]");
  }

  @Test
  void shouldApplyEverySetting() {
    RunFixture run = RunFixture.open(server, "every");
    run.describe(
        """
        'subtitle':'Live','text':'New','place':{'name':'Hall'},'doorsAt':'2099-03-05T20:00:00+01:00',
        'organiser':'Club','ageLimit':6,'access':'Lift'
        """);
    run.put(run.first(), "/prices", DEARER);
    run.put(run.first(), "/taxes", "{'included':true,'tickets':{'percent':'7'}}");
    run.put(run.first(), "/payment-ways", "{'counter':{'days':1}}");
    run.put(run.first(), "/checkout", "{'requiresTerms':true}");
    succeeded(server.patch("/v1/events/every", "{\"name\":\"Renamed\"}"));
    String all =
        JsonObject.of("settings", RunSetting.apiNames(EnumSet.allOf(RunSetting.class))).encode();

    assertThat(column(run.post("/run/changes", all), "dates", "changed"))
        .containsOnly(
            RunSetting.apiNames(EnumSet.complementOf(EnumSet.of(RunSetting.POSTER))).toString());
    assertThat(differences(run)).containsOnly("[]");
    assertThat(change(run, all)).containsOnly("unchanged");
  }

  @Test
  void shouldShiftTimesAndKeepTheStartAndOtherDetails() {
    RunFixture run = RunFixture.open(server, "shifted");
    run.describe("'doorsAt':'2099-03-05T18:30:00Z','subtitle':'Premiere'");
    change(run, "{'settings':['times']}");

    assertThat(run.get(run.matinee(), "/show").body())
        .contains("\"startsAt\":\"2099-03-07T15:00:00Z\"", "\"doorsAt\":\"2099-03-07T14:00:00Z\"")
        .doesNotContain("Premiere");
  }

  @Test
  void shouldShiftTiersAndCountEachDatesOwnSales() {
    RunFixture run = RunFixture.open(server, "tiered");
    run.shop(run.second()).buy("Stalls-A-1");
    run.put(
        run.first(),
        "/prices",
        DEARER.replace(
            "\"Adult\"", "'Adult','tier':{'quantity':1,'until':'2099-03-01T00:00:00Z'}"));
    change(run, PRICES);

    assertThat(run.get(run.second(), "/prices").body())
        .contains("2099-03-02T00:00:00Z", "sold-out");
    assertThat(run.get(run.matinee(), "/prices").body()).doesNotContain("sold-out");
  }

  @Test
  void shouldKeepMembersPricesHidden() {
    RunFixture run = RunFixture.open(server, "members");
    run.put(run.first(), "/prices", DEARER.replace("\"Child\"", "'Child','needsCode':true"));
    change(run, PRICES);

    assertThat(
            server.send("GET", run.shop(run.second()).path("/prices"), null, null, Map.of()).body())
        .contains("7000")
        .doesNotContain("Child");
  }

  @Test
  void shouldChangeOnlyNamedDates() {
    RunFixture run = RunFixture.open(server, "named");
    run.put(run.first(), "/prices", DEARER);

    assertThat(
            change(run, "{'settings':['prices'],'dates':['named.2099-03-06','named.2099-12-31']}"))
        .containsExactly("changed", "rejected");
    assertThat(differences(run)).containsExactly("[]", "[]", "[prices]");
  }

  @Test
  void shouldRejectAnEventOfAnotherRun() {
    RunFixture run = RunFixture.open(server, "festival");
    server.createEvent("festival.talk");

    assertThat(
            run.post("/run/changes", "{'settings':['prices'],'dates':['festival.talk']}")
                .json("pointer"))
        .isEqualTo("/dates/0");
  }

  @Test
  void shouldSkipPastAndCancelledDates() {
    RunFixture run = RunFixture.open(server, "skipped");
    run.put(run.matinee(), "/show", "{'startsAt':'2020-03-07T15:00:00Z'}");
    run.put(run.second(), "/calling-off", "{'note':''}");
    run.put(run.first(), "/prices", DEARER);

    assertThat(change(run, PRICES)).containsExactly("past", "cancelled");
    assertThat(run.get(run.matinee(), "/prices").body()).contains("6500");
  }

  @Test
  void shouldRejectADateWhoseSaleWouldCloseAndFinishOnARetry() {
    RunFixture run = RunFixture.open(server, "closing");
    run.put(
        run.matinee(),
        "/show",
        "{'startsAt':'" + server.time().instant().plus(Duration.ofDays(1)) + "'}");
    run.describe("'saleEndsAt':'2099-03-01T00:00:00Z'");
    run.put(run.first(), "/prices", DEARER);
    String both = "{'settings':['prices','times']}";

    assertThat(change(run, both)).containsExactly("rejected", "changed");
    assertThat(run.get(run.matinee(), "/prices").body()).contains("6500");
    run.put(run.matinee(), "/show", "{'startsAt':'2099-03-07T15:00:00Z'}");
    assertThat(change(run, both)).containsExactly("changed", "unchanged");
  }

  @Test
  void shouldKeepEachDatesReceiptNumbering() {
    RunFixture run = RunFixture.open(server, "numbered");
    run.put(run.first(), "/checkout", "{'requiresTerms':true,'shortReceiptNumbers':true}");
    change(run, "{'settings':['checkout']}");

    assertThat(run.get(run.second(), "/checkout").json()).containsOnlyKeys("requiresTerms");
  }

  @Test
  void shouldReportButKeepTaxesThatOnlyAnotherDateHas() {
    RunFixture run = RunFixture.open(server, "taxed");
    run.put(run.matinee(), "/taxes", "{'included':true,'tickets':{'percent':'7'}}");

    assertThat(change(run, "{'settings':['taxes']}")).containsOnly("unchanged");
    assertThat(differences(run)).containsExactly("[]", "[]", "[taxes]");
  }
}
