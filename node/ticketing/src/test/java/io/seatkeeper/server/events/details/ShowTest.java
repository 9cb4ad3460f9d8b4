package io.seatkeeper.server.events.details;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What people read of shows, and further dates of them. */
@Tag("integration")
class ShowTest {
  private static final String SHOW =
      """
      {"subtitle":"Two <b>acts</b>","startsAt":"2099-03-05T19:30:00Z","doorsAt":"2099-03-05T18:30:00Z",
       "timeZone":"Europe/Zurich","text":"Line one, and\\nline two; </script>","listed":true,
       "place":{"name":"Old Harbour Theatre","town":"Zürich","country":"CH"}}
      """;

  private static final String PRICES =
      """
      {"currency":"CHF","feePerTicket":0,"feePerOrder":0,
       "ticketTypes":[{"key":"adult","name":"Adult"}],
       "prices":[{"category":"1","ticketType":"adult","amount":6500}]}
      """;

  @Started("startAdjustable")
  private TestServer server;

  @BeforeEach
  void start() {
    server.createEvent("gala");
  }

  private Response set(String event, String show) {
    return server.send("PUT", "/v1/events/" + event + "/show", server.secretKey(), show, Map.of());
  }

  private String page(String path, String language) {
    return server.send("GET", path, null, null, Map.of("Accept-Language", language)).body();
  }

  /** What was read a moment ago is told for two seconds. */
  private void awaitListed(String text) {
    Until.holds(text + " is listed", () -> page("/", "en").contains(text));
  }

  @Test
  void shouldStoreTheDetailsOfAShow() {
    assertThat(server.get("/v1/events/gala/show").number("revision")).isZero();

    assertThat(set("gala", SHOW).status()).isEqualTo(200);

    Response read = server.get("/v1/events/gala/show");
    assertThat(read.number("revision")).isPositive();
    assertThat(read.body())
        .contains("Two <b>acts</b>", "Old Harbour Theatre")
        .doesNotContain("null");
  }

  @Test
  void shouldReportInvalidShowDetails() {
    assertThat(set("gala", "{\"startsAt\":\"tomorrow\"}").body()).contains("ISO 8601");
    assertThat(set("gala", "{\"timeZone\":\"Mars\"}").body()).contains("IANA");
    assertThat(set("gala", "{\"website\":\"javascript:alert(1)\"}").body()).contains("https://");
    assertThat(set("gala", "{\"picture\":\"none.png\"}").body()).contains("POST /v1/pictures");
    assertThat(set("gala", "{\"place\":{\"name\":\"Hall\",\"country\":\"XX\"}}").body())
        .contains("ISO 3166");
    assertThat(
            set(
                    "gala",
                    "{\"startsAt\":\"2099-01-02T10:00:00Z\",\"endsAt\":\"2099-01-01T10:00:00Z\"}")
                .body())
        .contains("must not end before it starts");
  }

  @Test
  void shouldLeadToTheBoxOfficeWhileNothingIsListed() {
    Response answer = server.get("/");

    assertThat(answer.status()).isEqualTo(302);
    assertThat(answer.header("location")).isEqualTo("/admin");
  }

  @Test
  void shouldCountCompulsoryFeesInTheLowestPrice() {
    String fees = PRICES.replace("Ticket\":0", "Ticket\":150").replace("Order\":0", "Order\":100");
    server.send("PUT", "/v1/events/gala/prices", server.secretKey(), fees, Map.of());
    set("gala", SHOW);

    awaitListed("67.50");
  }

  @Test
  void shouldPutDateAndPlaceWithoutMarkupInLinkPreviews() {
    set("gala", SHOW.replace("Line one", "**Line** [one](https://example.org)"));

    Until.holds("the page has it", () -> page("/e/gala", "en").contains("Old Harbour"));
    assertThat(page("/e/gala", "en"))
        .containsPattern("og:description\" content=\"[^\"]*5 March 2099[^\"]*Old Harbour Theatre")
        .contains("Line one (https://example.org)");
  }

  @Test
  void shouldReportTheDateOfADeletedShow() {
    set("gala", SHOW);
    server.send("DELETE", "/v1/events/gala", server.secretKey(), null, Map.of());

    assertThat(server.get("/v1/deleted-events").body())
        .contains("2099-03-05T19:30:00Z", "Europe/Zurich");
  }

  @Test
  void shouldListShowsForPeopleAndSearchEngines() {
    set("gala", SHOW);

    awaitListed("Old Harbour Theatre");

    assertThat(page("/", "en"))
        .contains("What’s on", "March 2099", "Two &lt;b&gt;acts&lt;/b&gt;", "href=\"/e/gala\"")
        .contains("\"startDate\":\"2099-03-05T20:30:00+01:00\"", "\\u003c/script>")
        .doesNotContain("<b>acts");
    assertThat(page("/", "de-CH,de;q=0.9")).contains("Spielplan", "März 2099");
    assertThat(page("/?lang=it", "en")).contains("In cartellone");
  }

  @Test
  void shouldPublishCalendarsAndFeeds() {
    set("gala", SHOW);
    awaitListed("Old Harbour Theatre");

    String calendar = page("/e/gala/show.ics", "en");
    assertThat(calendar)
        .startsWith("BEGIN:VCALENDAR\r\n")
        .contains("DTSTART:20990305T193000Z", "SUMMARY:Show", "Line one\\, and\\nline two\\;");
    assertThat(page("/shows.ics", "en")).isEqualTo(calendar);
    assertThat(calendar.lines())
        .allSatisfy(line -> assertThat(line.getBytes(UTF_8).length).isLessThan(76));
    assertThat(page("/shows.atom", "en")).contains("<title>Show</title>", "/e/gala\"");
  }

  @Test
  void shouldPublishANewDateToCalendarsAtOnce() {
    set("gala", SHOW);
    assertThat(page("/e/gala/show.ics", "en")).contains("DTSTART:20990305");

    set("gala", "{\"startsAt\":\"2099-04-01T19:30:00Z\"}");

    assertThat(page("/e/gala/show.ics", "en")).contains("DTSTART:20990401");
  }

  @Test
  void shouldPublishACancellationToCalendarsAndSearchEngines() {
    set("gala", SHOW);
    awaitListed("EventScheduled");
    String before = sequence();

    server.send("PUT", "/v1/events/gala/calling-off", server.secretKey(), "{}", Map.of());

    awaitListed("<b>Cancelled</b>");
    assertThat(page("/", "en")).contains("EventCancelled").doesNotContain("EventScheduled");
    assertThat(page("/shows.ics", "en")).contains("STATUS:CANCELLED\r\n");
    assertThat(page("/shows.atom", "en")).contains("<summary>Cancelled. ");
    assertThat(Long.parseLong(sequence())).isGreaterThanOrEqualTo(Long.parseLong(before));
  }

  private String sequence() {
    return page("/shows.ics", "en")
        .lines()
        .filter(line -> line.startsWith("SEQUENCE:"))
        .findFirst()
        .orElseThrow()
        .substring("SEQUENCE:".length());
  }

  @Test
  void shouldNotPublishADraft() {
    set("gala", SHOW);
    server.post("/v1/events", "{\"key\":\"secret\",\"chart\":\"house\",\"draft\":true}");
    set("secret", SHOW);
    awaitListed("/e/gala");

    assertThat(page("/", "en")).doesNotContain("/e/secret");
    assertThat(page("/shows.ics", "en")).doesNotContain("/e/secret");
    assertThat(page("/e/secret/show.ics", "en")).doesNotContain("VEVENT");
  }

  @Test
  void shouldShowTheTimeInItsOriginalZone() {
    set("gala", "{\"startsAt\":\"2099-03-05T19:30:00-05:00\"}");
    assertThat(server.get("/v1/events/gala/show").body()).contains("\"timeZone\":\"Etc/GMT+5\"");

    // Summer in Sydney, and on an island that goes only half an hour back in winter.
    set("gala", "{\"startsAt\":\"2099-01-05T19:30:00+11:00\"}");
    assertThat(server.get("/v1/events/gala/show").body()).contains("\"timeZone\":\"Etc/GMT-11\"");

    set("gala", "{\"startsAt\":\"2099-03-05T19:30:00+05:30\"}");
    assertThat(server.get("/v1/events/gala/show").body()).contains("Asia/Kolkata");

    server.post("/v1/events", "{\"key\":\"later\",\"chart\":\"house\",\"draft\":true}");
    server.send(
        "PUT",
        "/v1/events/later/sale/schedule",
        server.secretKey(),
        "{\"onSaleAt\":\"2098-01-01T10:00:00Z\",\"timeZone\":\"Europe/Zurich\",\"presales\":[]}",
        Map.of());
    set("later", "{\"startsAt\":\"2099-07-05T19:30:00+02:00\"}");
    assertThat(server.get("/v1/events/later/show").body()).contains("Europe/Zurich");
  }

  @Test
  void shouldNotSellFurtherDatesOfASaleThatWasStopped() {
    set("gala", SHOW);
    for (String stopped : new String[] {"paused", "closed"}) {
      server.send(
          "PUT",
          "/v1/events/gala/sale/state",
          server.secretKey(),
          "{\"state\":\"%s\"}".formatted(stopped),
          Map.of());
      String key = "after-" + stopped;

      server.post(
          "/v1/events/gala/copies",
          "{\"dates\":[{\"startsAt\":\"2099-04-05T19:30:00Z\",\"key\":\"%s\"}],\"sameSale\":true}"
              .formatted(key));

      assertThat(server.get("/v1/events/" + key + "/sale").json("state")).isEqualTo("draft");
    }
  }

  @Test
  void shouldMoveCodesWithTheirDate() {
    set("gala", SHOW);
    server.send("PUT", "/v1/events/gala/prices", server.secretKey(), PRICES, Map.of());
    server.send(
        "PUT",
        "/v1/events/gala/codes/EARLY",
        server.secretKey(),
        "{\"percent\":10,\"until\":\"2099-03-01T12:00:00Z\"}",
        Map.of());

    server.post(
        "/v1/events/gala/copies",
        "{\"dates\":[{\"startsAt\":\"2099-03-12T19:30:00Z\",\"key\":\"next\"}],\"sameSale\":true}");

    assertThat(server.get("/v1/events/next/codes").body()).contains("2099-03-08T12:00:00Z");
  }

  @Test
  void shouldPutALinkPreviewInAnEventsPage() {
    set("gala", SHOW);
    awaitListed("Old Harbour Theatre");

    assertThat(page("/e/gala", "en"))
        .contains("<meta property=\"og:title\" content=\"Show\">", "\"@type\":\"Event\"");
  }

  @Test
  void shouldKeepPictures() {
    byte[] picture = "RIFF    WEBPVP8 ".getBytes(UTF_8);

    String name = server.sendPicture(picture);
    Response read = server.send("GET", "/v1/pictures/" + name, null, null, Map.of());

    assertThat(server.sendPicture(picture)).isEqualTo(name);
    assertThat(read.status()).isEqualTo(200);
    assertThat(read.header("content-type")).isEqualTo("image/webp");
    assertThat(read.body()).isEqualTo("RIFF    WEBPVP8 ");
    Response text =
        server.sendBytes(
            "POST",
            "/v1/pictures",
            server.secretKey(),
            "<svg/>".getBytes(UTF_8),
            Map.of("Content-Type", "image/svg+xml"));
    assertThat(text.body()).contains("JPEG, PNG or WebP");
  }

  @Test
  void shouldMakeFurtherDates() {
    set("gala", SHOW);
    server.send("PUT", "/v1/events/gala/prices", server.secretKey(), PRICES, Map.of());
    server.patch(
        "/v1/events/gala/objects",
        """
        {"updates":[{"label":"Stalls-A-1","blockReason":"sound desk"},
          {"label":"Stalls-A-2","channel":"press"},
          {"label":"Floor","channelCapacities":[{"channel":"press","capacity":2}]}]}
        """);
    String dates =
        """
        {"dates":[{"startsAt":"2099-03-06T19:30:00Z"},{"startsAt":"2099-07-07T13:00:00Z"},
          {"startsAt":"2099-07-07T18:30:00Z"}],"sameSale":true}
        """;
    Map<String, String> key = TestServer.freshKey();

    Response made = server.send("POST", "/v1/events/gala/copies", server.secretKey(), dates, key);
    Response again = server.send("POST", "/v1/events/gala/copies", server.secretKey(), dates, key);

    assertThat(made.status()).as(made.body()).isEqualTo(201);
    assertThat(again.body()).isEqualTo(made.body());
    assertThat(made.body()).contains("gala-2099-03-06", "gala-2099-07-07", "gala-2099-07-07-2030");
    assertThat(server.get("/v1/events/gala-2099-07-07/prices").body()).contains("6500");
    assertThat(server.get("/v1/events/gala-2099-07-07/sale").body()).contains("on-sale");
    assertThat(server.get("/v1/events/gala-2099-07-07/objects/Stalls-A-1").body())
        .contains("sound desk");
    assertThat(server.get("/v1/events/gala-2099-07-07/objects/Floor").body()).contains("press");
    // The doors open an hour before by the clocks there, in summer too.
    assertThat(server.get("/v1/events/gala-2099-07-07/show").body())
        .contains("\"doorsAt\":\"2099-07-07T12:00:00Z\"");
  }

  @Test
  void shouldShowNothingOfADeletedEventWhenAnotherHasItsKey() {
    set("gala", SHOW);

    assertThat(server.delete("/v1/events/gala").status()).isEqualTo(204);
    server.createEvent("gala");

    assertThat(server.get("/v1/events/gala/show").number("revision")).isZero();
  }

  @Test
  void shouldEndTheSaleAtItsTime() {
    String end = server.time().instant().plusSeconds(600).toString();

    set("gala", "{\"saleEndsAt\":\"" + end + "\"}");

    server.advance(Duration.ofMinutes(10));
    Until.holds(
        "the sale is over",
        () -> server.get("/v1/events/gala/sale").json("state").equals("closed"));
  }
}
