package io.seatkeeper.server.sales.seats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Started;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Labels, codes and references as people type and paste them. */
class TypedRequestsTest {
  /** Two rows that differ in nothing but capitals, and some as other programs write them. */
  private static final String DRAWING =
      """
      {"name":"House","categories":{"list":[{"key":1,"label":"All"}]},"subChart":{"rows":[
        {"label":"Su\u0308d","seats":[{"label":"1","x":0,"y":0,"categoryKey":1}]},
        {"label":"Row\u00a05","seats":[{"label":"1","x":0,"y":50,"categoryKey":1}]},
        {"label":" C ","seats":[{"label":"1","x":0,"y":100,"categoryKey":1}]},
        {"label":"X","seats":[{"label":"1","x":0,"y":150,"categoryKey":1}]},
        {"label":"x","seats":[{"label":"1","x":0,"y":200,"categoryKey":1}]},
        {"label":"Loge, left","seats":[{"label":"1","x":0,"y":250,"categoryKey":1}]}]}}
      """;

  @Started private static TestServer server;
  private static int drafts;

  @BeforeAll
  static void start() {
    server.createEvent("show");
    assertThat(server.post("/v1/charts/copied", DRAWING).status()).isEqualTo(201);
    server.post("/v1/events", "{\"key\":\"copied\",\"chart\":\"copied\"}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Süd-1", "süd\u20131", "Row 5-1", "C-1", "X-1", "x-1"})
  void shouldFindAnObjectByALookalikeLabel(String label) {
    assertThat(object(label).status()).isEqualTo(200);
  }

  @Test
  void shouldNotGuessWhichOfTwoObjectsIsMeant() {
    assertThat(object("X-1").json("label")).isEqualTo("X-1");
    assertThat(object("x-1").json("label")).isEqualTo("x-1");
    assertThat(object("X - 1").code()).isEqualTo("OBJECT_UNKNOWN");
  }

  @Test
  void shouldNameOnlyTheUnknownLabels() {
    Response rejected =
        server.post("/v1/events/copied/bookings", "{\"objects\":[\"X-1\",\"Z-9\"]}");

    assertThat(rejected.json("objects")).isEqualTo(List.of("Z-9"));
  }

  @Test
  void shouldSellAPlaceByItsTypedLabel() {
    Response booked =
        server.post("/v1/events/copied/bookings", "{\"objects\":[\"row 5-1\", \"S\u00dcD-1\"]}");

    assertThat(booked.status()).isEqualTo(201);
    assertThat(booked.body()).contains("\"Row\u00a05-1\"", "\"Su\u0308d-1\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Loge\\tleft\\t1", "loge left 1", "Loge left1", "Loge - left - 1"})
  void shouldFindAPlaceWhoseWordsWerePasted(String pasted) {
    String body = "{\"lines\":[\"" + pasted + "\"]}";

    Response response =
        server.send("POST", "/v1/events/copied/labels", server.secretKey(), body, Map.of());

    assertThat(response.list("labels")).containsExactly("Loge, left-1");
  }

  @Test
  void shouldFindThePlacesOfAPastedList() {
    Response response =
        server.send(
            "POST",
            "/v1/events/copied/labels",
            server.secretKey(),
            """
            {"lines":["Süd-1\\r","X-1, x-1","","loge, left-1; nowhere","C-1 X-1","row 9"]}
            """,
            Map.of());

    assertThat(response.status()).isEqualTo(200);
    assertThat(response.list("labels"))
        .containsExactly("Su\u0308d-1", "X-1", "x-1", "Loge, left-1", object("C-1").json("label"));
    assertThat(response.list("unknown")).containsExactly("nowhere", "row 9");
  }

  @ParameterizedTest
  @ValueSource(strings = {"FRÜHLING", "frühling", "FRU\u0308HLING", "FRÜHLING\u00a0", "ＦＲÜＨＬＩＮＧ"})
  void shouldAcceptAPresaleCodeAsTyped(String typed) {
    String event = draft();
    Instant now = Instant.now();
    String schedule =
        """
        {"presales":[{"channel":"","code":"Frühling","from":"%s","until":"%s"}]}
        """
            .formatted(now.minusSeconds(10), now.plusSeconds(3600));
    server.put("/v1/events/" + event + "/sale/schedule", schedule);

    assertThat(hold(event, typed).status()).isEqualTo(201);
    assertThat(hold(event, "FRUHLING").code()).isEqualTo("PRESALE_CODE_NEEDED");
  }

  @Test
  void shouldOpenAPresaleThatAnEarlierBuildAnnounced() {
    String event = draft();
    String code = "GRÜN \u2013 24";
    byte[] hash = WorkspaceKeys.sha256().digest(code.getBytes(UTF_8));
    long now = System.currentTimeMillis();
    PresaleWindow window =
        new PresaleWindow("", HexFormat.of().formatHex(hash), now - 10_000, now + 3_600_000);
    int number =
        server.shard().read(view -> Objects.requireNonNull(view.eventByKey(event)).event());
    server
        .shard()
        .submit(Request.unkeyed(new ScheduleSale(number, new SaleSchedule(0, "", List.of(window)))))
        .join();

    Response held = hold(event, " grün \u2013 24");

    assertThat(held.status()).isEqualTo(201);
    assertThat(order(held, event, "grün \u2013 24").status()).isEqualTo(201);
  }

  @Test
  void shouldFindAnOrdersAuditLogByItsReferenceAsTyped() {
    Response held =
        server.post(
            "/v1/events/show/holds",
            "{\"holdToken\":\"" + server.token() + "\",\"objects\":[\"Stalls-A-1\"]}");
    String reference = (String) order(held, "show", null).json("order");
    String typed = reference.replace('-', '\u2013').toLowerCase(Locale.ROOT);

    assertThat(auditLog(reference)).isNotEmpty().isEqualTo(auditLog(typed));
    assertThat(auditLog(reference.replace("-", ""))).isEqualTo(auditLog(reference));
  }

  @Test
  void shouldFindTheAuditLogOfAnOrderThatIsNamedLikeAReference() {
    server.post(
        "/v1/events/show/bookings", "{\"order\":\"web00042\",\"objects\":[\"Stalls-B-1\"]}");

    assertThat(auditLog("web00042")).hasSize(1);
  }

  private static List<Object> auditLog(String order) {
    return server.get("/v1/events/show/audit?order=" + encoded(order)).list("items");
  }

  private static Response object(String label) {
    return server.get("/v1/events/copied/objects/" + encoded(label));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  private static String draft() {
    String event = "draft-" + ++drafts;
    server.post("/v1/events", "{\"key\":\"" + event + "\",\"chart\":\"house\",\"draft\":true}");
    return event;
  }

  private static Response hold(String event, String code) {
    return server.post(
        "/v1/events/" + event + "/holds",
        "{\"holdToken\":\"%s\",\"objects\":[\"Stalls-A-1\"],\"presaleCode\":\"%s\"}"
            .formatted(server.token(), code),
        server.publicKey());
  }

  private static Response order(Response held, String event, @Nullable String code) {
    String means = code == null ? "" : ",\"presaleCode\":\"" + code + "\"";
    return server.post(
        "/v1/events/" + event + "/orders",
        "{\"holdToken\":\"" + held.json("holdToken") + "\"" + means + "}",
        server.publicKey());
  }
}
