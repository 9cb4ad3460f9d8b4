package io.seatkeeper.server.sales.seatsio;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestVenue;
import io.seatkeeper.testsupport.Started;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fields and paths of the Seats.io API are honoured, or rejected with their own reason. */
@Tag("integration")
class SeatsioFieldsTest {
  private static final String GALA = "/events/gala";
  private static final String CHANGE = GALA + "/actions/change-object-status";

  @Started private TestServer server;

  @BeforeEach
  void start() {
    server.createEvent("gala");
  }

  private Response get(String path) {
    return server.get("/seatsio" + path);
  }

  private Response post(String path, String body) {
    return server.post("/seatsio" + path, body.replace('\'', '"'));
  }

  private static void assertRejected(Response response, int status, String reason) {
    assertThat(response.status()).as(response.body()).isEqualTo(status);
    assertThat(response.list("messages")).singleElement().asString().contains(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "chartKey":"other"                   | chart cannot be changed
          "isInThePast":true                   | To stop the event
          "forSalePropagated":true             | no seasons
          "bookWholeTables":true               | how tables are sold
          "tableBookingModes":{"T1":"BY_SEAT"} | how tables are sold
          "socialDistancingRulesetKey":"gaps"  | must stay empty
          """)
  void shouldRejectAWholeUpdateWithAnUnsupportedField(String field, String reason) {
    assertRejected(post(GALA, "{'name':'New'," + field + "}"), 400, reason);
    assertThat(get(GALA).json()).containsEntry("name", "Show").doesNotContainKey("updatedOn");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'chartKey':'house'",
        "'chartKey':''",
        "'isInThePast':false",
        "'bookWholeTables':false",
        "'socialDistancingRulesetKey':''"
      })
  void shouldAcceptAnUpdateWithAFieldThatChangesNothing(String field) {
    assertThat(post(GALA, "{'name':'New'," + field + "}").status()).isEqualTo(204);
    assertThat(get(GALA).json("name")).isEqualTo("New");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"chartKey\":\"other\" | separate call for each chart",
        "\"bookWholeTables\":true | how tables are sold"
      })
  void shouldCreateNoEventIfOneHasAnUnsupportedField(String field, String reason) {
    String body = "{'chartKey':'house','events':[{'eventKey':'first'},{" + field + "}]}";

    assertRejected(post("/events/actions/create-multiple", body), 400, reason);
    assertThat(get("/events/first").status()).isEqualTo(404);
  }

  @Test
  void shouldReportTheTimeOfTheLastUpdate() {
    Instant before = server.time().instant().truncatedTo(ChronoUnit.MILLIS);

    post(GALA, "{'name':'New'}");

    assertThat(Instant.parse((String) get(GALA).json("updatedOn")))
        .isBetween(before, server.time().instant());
  }

  @Test
  void shouldKeepTheDateWhenTheNameChanges() {
    post(GALA, "{'date':'2027-03-05'}");
    post(GALA, "{'name':'New'}");

    assertThat(get(GALA).json("date")).isEqualTo("2027-03-05");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"type":"BOOK"}                             | type must be
          {"type":"USE_SEASON_STATUS"}                | no seasons
          {"status":"booked","resaleListingId":"one"} | It has no resale
          {"objects":["Floor"]}                       | Set status
          {"status":"booked","bestAvailable":{"number":1,"accessibleSeats":2}} | from 0 to number
          """)
  void shouldRejectAStatusChangeWithItsOwnReason(String body, String reason) {
    assertRejected(post(CHANGE, body), 400, reason);
  }

  @Test
  void shouldReportNoSeasonOverrides() {
    assertThat(get(GALA + "/objects/Stalls-A-1").json())
        .containsEntry("seasonStatusOverriddenQuantities", Map.of());
  }

  @Test
  void shouldReportTheHoldsOfAnAreaWithVariableOccupancy() {
    String box =
        "\"capacity\":10,\"variableOccupancy\":true,\"minOccupancy\":2,\"maxOccupancy\":10";
    server.post("/v1/charts/boxes", TestVenue.DRAWING.replace("\"capacity\":10", box));
    post("/events", "{'chartKey':'boxes','eventKey':'ball'}");
    Object token = post("/hold-tokens", "{}").json("holdToken");

    post(
        "/events/ball/actions/hold",
        "{'holdToken':'" + token + "','objects':[{'objectId':'Floor','quantity':3}]}");

    assertThat(get("/events/ball/objects/Floor").json())
        .containsEntry("variableOccupancy", true)
        .extractingByKey("holds")
        .hasToString("{" + token + "={NO_TICKET_TYPE=3}}");
  }

  @Test
  void shouldNotChooseAWholeTableAsBestAvailable() {
    post(GALA + "/actions/mark-as-for-sale", "{'objects':['T1']}");

    assertRejected(
        post(CHANGE, "{'status':'booked','bestAvailable':{'number':1}}"),
        400,
        "Best available objects not found");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tags", "archive"})
  void shouldNotMistakeAnUnsupportedListForAChart(String list) {
    assertRejected(get("/charts/" + list), 404, "does not support this Seats.io call");
  }

  @Test
  void shouldReadAChartWhoseKeyIsTheNameOfAList() {
    server.post("/v1/charts/archive", TestVenue.DRAWING);

    assertThat(get("/charts/archive").json("key")).isEqualTo("archive");
  }

  @Test
  void shouldReportOnAnEventWhoseKeyEndsLikeAFileName() {
    post("/events", "{'chartKey':'house','eventKey':'list.csv'}");

    assertThat(get("/reports/events/list.csv").body()).contains("\"label\":\"Stalls-A-1\"");
    assertRejected(get("/reports/events/gala.csv"), 400, "JSON only");
  }

  @Test
  void shouldFindAnEventWhoseKeyIsAFixedPathByItsNativeKey() {
    Response created = post("/events", "{'chartKey':'house','eventKey':'groups'}");

    assertThat(get("/events/" + created.json("seatkeeperEvent")).json("key")).isEqualTo("groups");
  }

  @Test
  void shouldKeepAllChannelsWhenTheOneCalledReplaceIsUpdated() {
    post(GALA + "/channels", "[{'key':'press'},{'key':'replace'}]");

    post(GALA + "/channels/replace", "{'name':'Exchanges'}");

    assertThat(get(GALA).list("channels")).extracting("name").containsExactly("press", "Exchanges");
  }
}
