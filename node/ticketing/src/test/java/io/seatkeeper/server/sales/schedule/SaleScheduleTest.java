package io.seatkeeper.server.sales.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Started;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When an event goes on sale, said and shown over HTTP. */
class SaleScheduleTest {
  @Started private static TestServer server;

  @BeforeAll
  static void start() {
    server.createEvent("house-is-there");
  }

  @Test
  void shouldPutANonDraftOnSaleAtOnce() {
    server.createEvent("plain");

    Response sale = server.send("GET", "/v1/events/plain/sale", null, null, Map.of());

    assertThat(sale.json())
        .containsEntry("state", "on-sale")
        .containsEntry("opened", true)
        .containsEntry("onSaleAt", null)
        .containsEntry("opensInMillis", null)
        .containsEntry("timeZone", "UTC")
        .containsEntry("presales", List.of());
    assertThat(server.get("/v1/events/plain").json()).containsEntry("saleState", "on-sale");
  }

  @Test
  void shouldAnnounceADraftAndShowNoCode() {
    draft("announced");
    Instant now = Instant.now();
    Instant opening = now.plusSeconds(3600);

    Response announced =
        schedule(
            "announced",
            """
            {"onSaleAt":"%s","timeZone":"Europe/Zurich","presales":[
              {"channel":"club","code":" sesame ","from":"%s","until":"%s"}]}
            """
                .formatted(opening, now.minusSeconds(60), now.plusSeconds(60)));

    assertThat(announced.status()).isEqualTo(200);
    assertThat(announced.json())
        .containsEntry("state", "scheduled")
        .containsEntry("opened", false)
        .containsEntry("timeZone", "Europe/Zurich");
    assertThat(announced.number("opensInMillis")).isBetween(3_500_000L, 3_600_000L);
    Map<?, ?> presale = (Map<?, ?>) announced.list("presales").getFirst();
    assertThat(presale.get("running")).isEqualTo(true);
    assertThat(presale.get("startsInMillis")).isEqualTo(0L);
    assertThat(presale.get("endsInMillis"))
        .asInstanceOf(InstanceOfAssertFactories.LONG)
        .isBetween(1L, 60_000L);
    assertThat(announced.body().toLowerCase(Locale.ROOT)).doesNotContain("sesame", "hash", "code");
    assertThat(server.get("/v1/events/announced/sale").json())
        .containsEntry("state", "scheduled")
        .containsEntry("onSaleAt", Instant.ofEpochMilli(opening.toEpochMilli()).toString());
    assertThat(server.get("/v1/events/announced").json()).containsEntry("saleState", "scheduled");
  }

  @Test
  void shouldKeepCodesThatAreNotGivenAgain() {
    draft("moved");
    schedule("moved", presales(presale("club", "\"SESAME\"", 60), presale("", "\"OPEN\"", 60)));

    Response moved = schedule("moved", presales(presale("club", "null", 90)));

    assertThat(moved.status()).as(moved.body()).isEqualTo(200);
    assertThat(opens("moved", "sesame")).isTrue();
    assertThat(opens("moved", "open")).isFalse();
    assertThat(moved.list("notes"))
        .hasSize(2)
        .last()
        .asString()
        .startsWith("A presale code that was in");
    assertThat(schedule("moved", presales(presale("press", "null", 90))).json())
        .containsEntry("code", "VALUE_INVALID")
        .containsEntry("pointer", "/presales/0/code");
  }

  @Test
  void shouldRequireACodeWhereItsChannelHasHadSeveral() {
    draft("several");
    schedule("several", presales(presale("club", "\"GOLD\"", 60), presale("club", "\"BLUE\"", 90)));

    Response unclear = schedule("several", presales(presale("club", "null", 120)));
    Response sameEnd = schedule("several", presales(presale("club", "null", 90)));

    assertThat(unclear.json()).containsEntry("pointer", "/presales/0/code");
    assertThat(sameEnd.status()).isEqualTo(200);
    assertThat(opens("several", "blue")).isTrue();
    assertThat(opens("several", "gold")).isFalse();
  }

  @Test
  void shouldWarnOfAPresaleWithoutSeats() {
    draft("empty");
    String announced = presales(presale("club", "\"SESAME\"", 60));

    Response warned = schedule("empty", announced);
    server.patch(
        "/v1/events/empty/objects",
        "{\"updates\":[{\"label\":\"Stalls-A-1\",\"channel\":\"club\"}]}");
    Response sound = schedule("empty", presales(presale("club", "\"SESAME\"", 90)));

    assertThat(warned.list("notes"))
        .containsExactly(
            "No seat belongs to the channel club, so its presale has nothing to sell."
                + " Assign seats to it.");
    assertThat(sound.list("notes")).isEmpty();
  }

  /** A presale that runs for long; others of the same minutes have the same times. */
  private static String presale(String channel, String code, int minutes) {
    return "{\"channel\":\"%s\",\"code\":%s,\"from\":\"%s\",\"until\":\"%s\"}"
        .formatted(
            channel,
            code,
            Instant.parse("2020-01-01T00:00:00Z").plusSeconds(minutes),
            Instant.parse("2099-01-01T00:00:00Z").plusSeconds(60L * minutes));
  }

  private static String presales(String... presales) {
    return "{\"presales\":[" + String.join(",", presales) + "]}";
  }

  private static boolean opens(String event, String code) {
    return server
        .post("/v1/events/" + event + "/kept", "{\"presaleCode\":\"" + code + "\"}")
        .body()
        .contains("\"codeOpens\":true");
  }

  @Test
  void shouldFollowTheSaleStateTransitions() {
    draft("turning");

    assertThat(turn("turning", "on-sale").json()).containsEntry("opened", true);
    assertThat(turn("turning", "paused").json()).containsEntry("state", "paused");
    assertThat(turn("turning", "paused").status()).isEqualTo(200);
    assertThat(turn("turning", "draft").code()).isEqualTo("SALE_STEP_NOT_POSSIBLE");
    assertThat(turn("turning", "on-sale").json()).containsEntry("state", "on-sale");
    assertThat(turn("turning", "closed").json()).containsEntry("state", "closed");
    assertThat(turn("turning", "on-sale").code()).isEqualTo("SALE_STEP_NOT_POSSIBLE");
  }

  @Test
  void shouldWithdrawAnAnnouncement() {
    draft("taken-back");
    schedule("taken-back", "{\"onSaleAt\":\"2099-01-01T00:00:00Z\",\"timeZone\":\"UTC\"}");

    Response back = turn("taken-back", "draft");

    assertThat(back.json()).containsEntry("state", "draft").containsEntry("onSaleAt", null);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"onSaleAt\":\"tomorrow\"}",
        "{\"onSaleAt\":\"2026-12-01T10:00:00\"}",
        "{\"onSaleAt\":\"1969-12-01T10:00:00Z\"}",
        "{\"onSaleAt\":\"+50000-12-01T10:00:00Z\"}",
        "{\"onSaleAt\":\"2026-12-01T10:00:00Z\",\"timeZone\":\"Europe/Seldwyla\"}",
        "{\"onSaleAt\":\"2026-12-01T10:00:00Z\",\"timeZone\":\"+02:00\"}",
        "{\"presales\":[{\"channel\":\"\",\"code\":\"  abc   \","
            + "\"from\":\"2026-12-01T10:00:00Z\",\"until\":\"2026-12-02T10:00:00Z\"}]}"
      })
  void shouldReportAnInvalidSchedule(String body) {
    Response rejected = schedule("house-is-there", body);

    assertThat(rejected.status()).isEqualTo(400);
    assertThat(rejected.code()).isEqualTo("VALUE_INVALID");
    assertThat((String) rejected.json("pointer")).isNotEmpty();
  }

  @Test
  void shouldPassOnTheEnginesRejectionOfASchedule() {
    assertThat(schedule("house-is-there", "{}").code()).isEqualTo("SCHEDULE_NOT_POSSIBLE");
    assertThat(schedule("nowhere", "{}").code()).isEqualTo("EVENT_UNKNOWN");
  }

  @Test
  void shouldLetNobodyButTheOrganiserChangeASale() {
    Response schedule = put("house-is-there", "schedule", "{}", server.publicKey());
    Response state = put("house-is-there", "state", "{\"state\":\"paused\"}", server.publicKey());

    assertThat(schedule.code()).isEqualTo("SECRET_KEY_NEEDED");
    assertThat(state.code()).isEqualTo("SECRET_KEY_NEEDED");
  }

  @Test
  void shouldSetHowOftenTokensAreExtended() {
    server.post(
        "/v1/events",
        """
        {"key":"extended","chart":"house","settings":{"maxExtensions":3,"maxExtendedMillis":5000}}
        """);

    Response changed = server.patch("/v1/events/extended", "{\"settings\":{\"maxExtensions\":4}}");

    assertThat((Map<?, ?>) changed.json("settings"))
        .isEqualTo(
            Map.of(
                "purchaseLimit", 0L,
                "objectsPerToken", 100L,
                "maxHoldMillis", 86_400_000L,
                "maxExtensions", 4L,
                "maxExtendedMillis", 5000L,
                "refuseLoneSeats", false,
                "mailOptional", false));
  }

  private static void draft(String event) {
    Response created =
        server.post("/v1/events", "{\"key\":\"" + event + "\",\"chart\":\"house\",\"draft\":true}");
    assertThat(created.json()).containsEntry("saleState", "draft");
  }

  private static Response schedule(String event, String body) {
    return put(event, "schedule", body, server.secretKey());
  }

  private static Response turn(String event, String state) {
    return put(event, "state", "{\"state\":\"" + state + "\"}", server.secretKey());
  }

  private static Response put(String event, String what, String body, @Nullable String key) {
    return server.send("PUT", "/v1/events/" + event + "/sale/" + what, key, body, Map.of());
  }
}
