package io.seatkeeper.testbed.thinservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testsupport.RequiredProgram;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@Tag("integration")
class ThinServiceTest {
  private static final ShutdownCleanup CLEANUP = ShutdownCleanup.atExit();
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final int PORT = FreePort.any();
  private static final String BEST = "{\"bestAvailable\":{\"count\":2}}";

  @BeforeAll
  static void start() throws Exception {
    RequiredProgram.postgres().path();
    ShopDatabase database = ShopDatabase.start(0, ThinService.SCHEMA, CLEANUP);
    database.addEvent(ShopDatabase.RANKED_SEATS, 1);
    CLEANUP.add(ThinService.startProcess(PORT, database, 8));
  }

  @AfterAll
  static void stop() {
    CLIENT.close();
    CLEANUP.close();
  }

  @Test
  void shouldGiveContestedSeatsToOneBuyer() {
    assertThat(race("purchases", at -> "contested-" + at, items("400-1", "400-2")))
        .extracting(HttpResponse::statusCode)
        .containsOnly(201, 409)
        .containsOnlyOnce(201);
  }

  @Test
  void shouldHoldNothingIfOneSeatIsTaken() {
    assertThat(post("purchases", "one", items("401-2")).join().statusCode()).isEqualTo(201);

    assertThat(post("purchases", "both", items("401-1", "401-2")).join().statusCode())
        .isEqualTo(409);
    assertThat(post("purchases", "other", items("401-1")).join().statusCode()).isEqualTo(201);
  }

  @Test
  void shouldGiveEachBuyerDifferentBestSeats() {
    assertThat(
            race("purchases", at -> "best-" + at, BEST).stream()
                .flatMap(each -> order(each).getJsonArray("seats").stream()))
        .hasSize(32)
        .doesNotHaveDuplicates();
  }

  @Test
  void shouldGiveRetriesTheStoredResponse() {
    List<HttpResponse<String>> starts = race("purchases", _ -> "retried", BEST);
    JsonObject order = order(starts.getFirst());
    List<HttpResponse<String>> payments =
        race(paymentPath(order), _ -> "paid", payment(order.getString("key")));

    assertThat(starts.stream().map(HttpResponse::body).distinct()).hasSize(1);
    assertThat(payments.stream().map(HttpResponse::body).distinct())
        .singleElement()
        .asString()
        .contains("captured");
  }

  @Test
  void shouldRejectAPaymentWithoutTheOrdersKey() {
    JsonObject order = order(post("purchases", "mine", BEST).join());

    assertThat(post(paymentPath(order), "theirs", payment("wrong")).join().statusCode())
        .isEqualTo(409);
  }

  @Test
  void shouldFailVerificationIfASeatWasSoldTwice() throws Exception {
    ShopDatabase database =
        ShopDatabase.start(
            0,
            """
            INSERT INTO orders VALUES (1, 'captured'), (2, 'captured')
            INSERT INTO seats SELECT seat, 1, seat / 2, NULL, true FROM generate_series(2, 5) seat
            INSERT INTO order_lines VALUES (1, 2), (1, 3), (2, 3), (2, 4)
            """,
            CLEANUP);

    assertThatThrownBy(() -> database.verify(2)).hasMessageContaining("2 2 4 3 instead of 2 2 4 4");
  }

  private static String items(String... labels) {
    return JsonObject.of(
            "items", Stream.of(labels).map(label -> JsonObject.of("label", label)).toList())
        .encode();
  }

  private static JsonObject order(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    return new JsonObject(response.body()).getJsonObject("order");
  }

  private static String paymentPath(JsonObject order) {
    return "orders/" + order.getString("order") + "/payment";
  }

  private static String payment(String orderKey) {
    JsonObject buyer = JsonObject.of("name", "Zoë", "mail", "zoe@example.org");
    return JsonObject.of("key", orderKey, "card", JsonObject.of(), "buyer", buyer).encode();
  }

  private static List<HttpResponse<String>> race(
      String path, IntFunction<String> key, String body) {
    var sent = IntStream.range(0, 16).mapToObj(at -> post(path, key.apply(at), body)).toList();
    return sent.stream().map(CompletableFuture::join).toList();
  }

  private static CompletableFuture<HttpResponse<String>> post(
      String path, String key, String body) {
    return CLIENT.sendAsync(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + PORT + "/v1/events/sale-1/" + path))
            .header("Authorization", "Bearer " + ThinService.PUBLIC_KEY)
            .header("Idempotency-Key", key)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
