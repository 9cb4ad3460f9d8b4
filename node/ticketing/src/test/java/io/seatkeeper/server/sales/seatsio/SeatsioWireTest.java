package io.seatkeeper.server.sales.seatsio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import java.nio.charset.Charset;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The requests of Seats.io's clients as they differ from each other; SeatsioClientTest runs one.
 */
@Tag("integration")
class SeatsioWireTest {
  private static final String BOOK = "/events/gala/actions/change-object-status?expand=objects";
  private static final String THREE =
      "{\"status\":\"booked\",\"objects\":[{\"objectId\":\"Floor\",\"quantity\":3}],\"new\":1}";

  @Started private TestServer server;

  @BeforeEach
  void start() {
    server.createEvent("gala");
  }

  private Response ask(String method, String path, @Nullable String body, String... headers) {
    Map<String, String> all = new HashMap<>(Map.of("Authorization", basic(server.secretKey())));
    for (int at = 0; at < headers.length; at += 2) {
      all.put(headers[at], headers[at + 1]);
    }
    return server.send(method, "/seatsio" + path, null, body, all);
  }

  private static String basic(String login) {
    return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
  }

  private long booked() {
    return ask("GET", "/events/gala/objects/Floor", null).number("numBooked");
  }

  @ParameterizedTest
  @CsvSource({
    ":null, text/plain; charset=UTF-8",
    ":, application/json",
    "'', application/x-www-form-urlencoded"
  })
  void shouldAcceptEachClientsLoginAndContentType(String password, String type) {
    String login = basic(server.secretKey() + password);

    Response answer = ask("POST", BOOK, THREE, "Authorization", login, "Content-Type", type);

    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    assertThat(answer.header("content-type")).startsWith("application/json");
    assertThat(answer.body()).doesNotContain("null");
    assertThat(booked()).isEqualTo(3);
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"", "null", "{}"})
  void shouldAcceptEachFormOfAnEmptyBody(@Nullable String body) {
    assertThat(ask("POST", "/hold-tokens", body).number("expiresInSeconds")).isBetween(890L, 900L);
    assertThat(ask("DELETE", "/events/gala", body).status()).isEqualTo(204);
  }

  @Test
  void shouldBookOnceUnderOneIdempotencyKey() {
    Response first = ask("POST", BOOK, THREE, "Idempotency-Key", "abc");
    Response again = ask("POST", BOOK, THREE, "Idempotency-Key", "ABC");
    Response other = ask("POST", BOOK, THREE.replace('3', '2'), "Idempotency-Key", "abc");

    assertThat(first.header("idempotency-key-status")).isEqualTo("executed");
    assertThat(again.header("idempotency-key-status")).isEqualTo("replayed");
    assertThat(other.status()).isEqualTo(422);
    assertThat(booked()).isEqualTo(3);
  }

  @Test
  void shouldBookTwiceWithoutAnIdempotencyKey() {
    ask("POST", BOOK, THREE);
    ask("POST", BOOK, THREE);

    assertThat(booked()).isEqualTo(6);
  }

  @Test
  void shouldRejectAPublicKey() {
    Response rejected = ask("POST", BOOK, THREE, "Authorization", basic(server.publicKey()));

    assertThat(rejected.status()).isEqualTo(403);
    assertThat(booked()).isZero();
  }

  @Test
  void shouldLeaveASeatThatIsInAnOrder() {
    TestShop show = TestShop.open(server, "shop");
    show.order("Stalls-B-1");

    Response rejected =
        ask("POST", "/events/shop/actions/release", "{\"objects\":[\"Stalls-B-1\"]}");

    assertThat(rejected.status()).isEqualTo(400);
    assertThat(show.status("Stalls-B-1")).isEqualTo("held");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{",
        "[]",
        "{\"status\":true,\"objects\":[\"Floor\"]}",
        "{\"status\":\"booked\"}",
        "{\"status\":\"booked\",\"objects\":[null]}",
        "{\"status\":\"booked\",\"objects\":[{\"objectId\":\"Floor\",\"quantity\":-1}]}",
        "{\"status\":\"booked\",\"objects\":[{\"objectId\":\"Floor\",\"quantity\":1e30}]}",
        "{\"status\":\"booked\",\"objects\":[\"Floor\"],\"holdToken\":\"x\"}",
        "{\"status\":\"booked\",\"objects\":[\"Floor\"],\"orderId\":\"\\ud800\"}",
        "{\"status\":\"booked\",\"objects\":[{\"objectId\":\"Floor\",\"extraData\":{\"\\udc00\":1}}]}",
        "{\"status\":\"reservedByToken\",\"objects\":[\"Floor\"]}",
        "{\"status\":\"booked\",\"bestAvailable\":{\"number\":0}}"
      })
  void shouldRejectAnInvalidBodyInTheSeatsioErrorFormat(String body) {
    Response rejected = ask("POST", BOOK, body);

    assertThat(rejected.status()).as(rejected.body()).isEqualTo(400);
    assertThat(rejected.json()).containsKeys("messages", "requestId");
    assertThat(rejected.list("errors")).hasSize(1);
    assertThat(booked()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void shouldReadJsonWithAByteOrderMark(String encoding) {
    Charset charset = Charset.forName(encoding);
    Map<String, String> json =
        Map.of("Content-Type", "application/json", "Idempotency-Key", "ours");

    Response theirs =
        server.sendBytes(
            "POST",
            "/seatsio" + BOOK,
            server.secretKey(),
            ("\uFEFF" + THREE).getBytes(charset),
            Map.of());
    Response ours =
        server.sendBytes(
            "PATCH",
            "/v1/events/gala",
            server.secretKey(),
            "\uFEFF{\"name\":\"Große Gala\"}".getBytes(charset),
            json);

    assertThat(theirs.status()).as(theirs.body()).isEqualTo(200);
    assertThat(ours.json("name")).isEqualTo("Große Gala");
  }

  @Test
  void shouldRejectTheKeyOfAnotherWorkspace() {
    Response answer = ask("POST", BOOK, THREE, "X-Workspace-Key", "other");

    assertThat(answer.body()).contains("WORKSPACE_NOT_FOUND");
    assertThat(booked()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/seasons", "/workspaces", "/charts"})
  void shouldNameUnsupportedFeatures(String path) {
    assertThat(ask("POST", path, "{}").body()).contains("does not support this Seats.io call");
  }

  @Test
  void shouldCreateOneTokenUnderOneIdempotencyKey() {
    Response first = ask("POST", "/hold-tokens", "{}", "Idempotency-Key", "abc");

    assertThat(ask("POST", "/hold-tokens", "{}", "Idempotency-Key", "abc").json("holdToken"))
        .isEqualTo(first.json("holdToken"));
  }

  @Test
  void shouldNotDeleteANewEventOnARepeatedDeletion() {
    ask("DELETE", "/events/gala", null, "Idempotency-Key", "abc");
    server.createEvent("gala");

    assertThat(ask("DELETE", "/events/gala", null, "Idempotency-Key", "abc").status())
        .isEqualTo(204);
    assertThat(ask("GET", "/events/gala", null).status()).isEqualTo(200);
  }
}
