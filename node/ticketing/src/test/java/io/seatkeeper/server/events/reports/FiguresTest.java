package io.seatkeeper.server.events.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestVenue;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.testsupport.Started;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the box office shows of an event: figures, and what is set aside. */
@Tag("integration")
class FiguresTest {
  @Started("startAdjustable")
  private TestServer server;

  @BeforeEach
  void start() {
    server.createEvent("show");
  }

  private Response figures() {
    return server.get("/v1/events/show/figures");
  }

  private void update(String updates) {
    Response updated = server.patch("/v1/events/show/objects", "{\"updates\":[" + updates + "]}");
    assertThat(updated.status()).as(updated.body()).isEqualTo(200);
  }

  @Test
  void shouldCountEveryPlaceOnce() {
    String token = server.token();
    server.post(
        "/v1/events/show/holds",
        "{\"holdToken\":\"%s\",\"objects\":[\"Stalls-A-1\",{\"label\":\"Floor\",\"quantity\":3}]}"
            .formatted(token));
    server.post(
        "/v1/events/show/bookings",
        "{\"objects\":[\"T1\",\"Stalls-A-2\",{\"label\":\"Floor\",\"quantity\":2}]}");
    server.post(
        "/v1/events/show/status-changes", "{\"objects\":[\"Stalls-A-3\"],\"status\":\"guests\"}");
    update("{\"label\":\"Stalls-A-4\",\"blockReason\":\"camera\"}");
    update("{\"label\":\"Stalls-A-5\",\"forSale\":false}");

    assertThat(figures().json())
        .containsEntry("seats", (long) TestVenue.SEATS)
        .containsEntry("held", 4L)
        .containsEntry("booked", 4L)
        .containsEntry("other", 1L)
        .containsEntry("blocked", 1L)
        .containsEntry("notForSale", 1L)
        .containsEntry("free", (long) TestVenue.SEATS - 11);
  }

  @Test
  void shouldShowAFreeEventsMoney() {
    assertThat(figures().json("money"))
        .isEqualTo(
            Map.of(
                "currency", "",
                "currencyDigits", 0L,
                "open", 0L,
                "authorised", 0L,
                "captured", 0L,
                "refundDue", 0L,
                "refunded", 0L,
                "revenue", 0L));
  }

  /** The organiser changes the currency after somebody has ordered. */
  @Test
  void shouldNotAddUpMoneyOfTwoCurrencies() {
    TestShop shop = TestShop.open(server, "tour");
    shop.requestOrder(shop.holdToken("Stalls-A-1"));
    String forints = TestShop.PRICES.replace("EUR", "HUF");
    server.put(shop.path("/prices"), forints);
    shop.requestOrder(shop.holdToken("Stalls-A-2"));

    Response figures = server.get(shop.path("/figures"));
    assertThat(figures.json("money")).isEqualTo(toBePaid("HUF"));
    assertThat(figures.list("otherMoney")).isEqualTo(List.of(toBePaid("EUR")));
  }

  /** A ticket of 65.00 with its fees. */
  private static Map<String, Object> toBePaid(String currency) {
    return Map.of(
        "currency", currency,
        "currencyDigits", 2L,
        "open", 6750L,
        "authorised", 0L,
        "captured", 0L,
        "refundDue", 0L,
        "refunded", 0L,
        "revenue", 0L);
  }

  @Test
  void shouldShowTheSalesHistory() {
    server.post(
        "/v1/events/show/bookings",
        "{\"objects\":[\"Stalls-A-1\",{\"label\":\"Floor\",\"quantity\":4}]}");
    server.post("/v1/events/show/bookings", "{\"objects\":[\"Stalls-A-1\"]}");

    awaitSum("sold", 5);
    awaitSum("attempts", 2);
    awaitSum("refusals", 1);
    assertThat(series("sold")).hasSize(600);
  }

  @Test
  void shouldShowHoldsAndThrottledRequests() {
    server.post(
        "/v1/events/show/holds",
        "{\"holdToken\":\"%s\",\"objects\":[\"Stalls-A-1\",{\"label\":\"Floor\",\"quantity\":3}]}"
            .formatted(server.token()));

    awaitSum("held", 4);
    assertThat(Set.copyOf(series("expired"))).isEqualTo(Set.of(0L));
    assertThat(Set.copyOf(series("askedToWait"))).isEqualTo(Set.of(0L));
  }

  @Test
  void shouldShowPublicAvailabilityWhileOnSale() {
    update("{\"label\":\"Stalls-B-1\",\"channel\":\"fans\"}");
    assertThat(figures().json())
        .containsEntry("free", (long) TestVenue.SEATS)
        .containsEntry("onSale", TestVenue.SEATS - 1L)
        .containsEntry("standstillMillis", 0L);

    server.send(
        "PUT",
        "/v1/events/show/sale/state",
        server.secretKey(),
        "{\"state\":\"paused\"}",
        Map.of("Content-Type", "application/json"));

    assertThat(figures().json()).containsEntry("onSale", 0L);
  }

  /** Somebody bought, and since then everybody who asks is rejected. */
  @Test
  void shouldReportAStalledSale() {
    String booking = "{\"objects\":[\"Stalls-A-1\"]}";
    assertThat(server.post("/v1/events/show/bookings", booking).status()).isEqualTo(201);

    server.advanceUntil(
        "it stands still",
        Duration.ofMillis(200),
        () -> {
          server.post("/v1/events/show/bookings", booking);
          return !Objects.equals(figures().json().get("standstillMillis"), 0L);
        });

    assertThat(server.post("/v1/events/show/bookings", "{\"objects\":[\"T1\"]}").status())
        .isEqualTo(201);
    server.advanceUntil(
        "it sells",
        Duration.ofSeconds(1),
        () -> Objects.equals(figures().json().get("standstillMillis"), 0L));
  }

  /** A second is shown when it is over. */
  private void awaitSum(String name, long sum) {
    server.advanceUntil(
        name + " add up to " + sum,
        Duration.ofSeconds(1),
        () -> series(name).stream().mapToLong(count -> ((Number) count).longValue()).sum() == sum);
  }

  private List<?> series(String name) {
    Map<?, ?> series = (Map<?, ?>) figures().json("series");
    return (List<?>) Objects.requireNonNull(series.get(name));
  }

  @Test
  void shouldShowPlacesThatAreSetAside() {
    update("{\"label\":\"Stalls-A-4\",\"blockReason\":\"camera\"}");
    update("{\"label\":\"Stalls-B-1\",\"channel\":\"fans\"}");
    update("{\"label\":\"Floor\",\"channelCapacities\":[{\"channel\":\"fans\",\"capacity\":4}]}");

    Response plan = server.get("/v1/events/show/plan");

    assertThat(plan.list("channels"))
        .containsExactly(Map.of("channel", "fans", "labels", List.of("Stalls-B-1")));
    assertThat(plan.list("blocks"))
        .containsExactly(Map.of("reason", "camera", "labels", List.of("Stalls-A-4")));
    assertThat(plan.list("areas").toString()).contains("Floor", "fans", "capacity=4");
  }

  @Test
  void shouldNeedTheSecretKey() {
    for (String path : List.of("/v1/events/show/figures", "/v1/events/show/plan")) {
      Response rejected = server.send("GET", path, server.publicKey(), null, Map.of());

      assertThat(rejected.code()).isEqualTo(ProblemCode.SECRET_KEY_NEEDED.name());
    }
  }

  @Test
  void shouldRejectAnUnknownEvent() {
    assertThat(server.get("/v1/events/nowhere/figures").code()).isEqualTo("EVENT_UNKNOWN");
    assertThat(server.get("/v1/events/nowhere/plan").code()).isEqualTo("EVENT_UNKNOWN");
  }
}
