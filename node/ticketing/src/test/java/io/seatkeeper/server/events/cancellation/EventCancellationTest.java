package io.seatkeeper.server.events.cancellation;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.http.WatchedProvider;
import io.seatkeeper.server.http.WatchedProvider.Call;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that do not take place. */
@Tag("integration")
class EventCancellationTest {
  @TempDir static Path directory;

  private static WatchedProvider provider;
  @AutoClose private static TestServer server;

  @BeforeAll
  static void start() {
    provider = new WatchedProvider(1_000);
    server =
        TestServer.start(
            TestServer.config(directory),
            new PaymentSettings(
                new Providers(provider, null), 8, Duration.ofSeconds(4), Duration.ofMillis(300)));
  }

  @Test
  void shouldCancelEveryOrderAndReturnTheMoney() {
    TestShop shop = TestShop.open(server, "ill");
    Opened paid = shop.order("Stalls-A-1");
    shop.pay(paid, TestCard.SUCCEEDS);
    Opened elsewhere = shop.order("Stalls-A-2");
    succeeded(shop.step(elsewhere, "confirmation", "{\"payment\":\"own-1\"}"));
    succeeded(shop.step(elsewhere, "payments", "{\"payment\":\"own-1\"}"));
    Opened open = shop.order("Stalls-A-3");

    Response calledOff = callOff("ill", "{\"note\":\"The company is ill.\"}");

    assertThat(calledOff.status()).isEqualTo(200);
    Until.holds("the provider's money is back", () -> shop.state(paid).equals("refunded"));
    Until.holds("the open order is over", () -> shop.state(open).equals("cancelled"));
    assertThat(shop.state(elsewhere)).isEqualTo("refund-due");
    assertThat(server.get("/v1/events/ill/calling-off").json())
        .containsEntry("left", 0L)
        .containsEntry("cancelled", 1L)
        .containsEntry("refundDue", 1L)
        .containsEntry("refunded", 1L);
    assertThat(server.get("/v1/events/ill/sale").json("state")).isEqualTo("closed");
    assertThat(server.get("/v1/events/ill/show").json("calledOff"))
        .isEqualTo("The company is ill.");
  }

  @Test
  void shouldLeaveTheMoneyToTheOrganiserOnRequest() {
    TestShop shop = TestShop.open(server, "vouchers");
    Opened paid = shop.order("Stalls-A-1");
    shop.pay(paid, TestCard.SUCCEEDS);
    int refunds = provider.calls(Call.REFUND);

    callOff("vouchers", "{\"returnMoney\":false}");

    Until.holds("it is to be returned", () -> shop.state(paid).equals("refund-due"));
    assertThat(provider.calls(Call.REFUND)).isEqualTo(refunds);
  }

  @Test
  void shouldLeaveAnOrderItsPlacesOfOtherShows() {
    TestShop friday = TestShop.open(server, "fest.friday");
    TestShop saturday = TestShop.open(server, "fest.saturday");
    String token = server.token();
    succeeded(
        server.post(
            "/v1/holds",
            """
            {"holdToken":"%s","selections":[{"event":"fest.friday","objects":["Stalls-A-1"]},
              {"event":"fest.saturday","objects":["Stalls-A-1"]}]}
            """
                .formatted(token)));
    Opened both = TestShop.opened(token, succeeded(friday.requestOrder(token)));
    friday.pay(both, TestCard.SUCCEEDS);
    int refunds = provider.calls(Call.REFUND);

    callOff("fest.friday", "{}");

    Until.holds("the place is free", () -> friday.status("Stalls-A-1").equals("free"));
    Until.holds("its money is back", () -> friday.getAsShop(both).number("refundDue") == 0);
    assertThat(saturday.orderOf("Stalls-A-1")).isEqualTo(both.order());
    assertThat(friday.state(both)).isEqualTo("captured");
    Until.holds("it was the provider's", () -> provider.calls(Call.REFUND) == refunds + 1);
    assertThat(server.get("/v1/events/fest.friday/calling-off").json())
        .containsEntry("left", 0L)
        .containsEntry("refunded", 1L);
  }

  @Test
  void shouldNotCountABuyerWhoMovedToAnotherDateAsRefunded() {
    TestShop first = TestShop.open(server, "moved.first");
    TestShop.open(server, "moved.second");
    Opened order = first.order("Stalls-A-1");
    first.pay(order, TestCard.SUCCEEDS);
    String move =
        """
        {"returned":[{"label":"Stalls-A-1"}],"taken":[{"event":"moved.second","label":"Stalls-A-1"}]}
        """;
    assertThat(succeeded(first.step(order, "corrections", move)).number("refundDue")).isZero();

    callOff("moved.first", "{}");

    assertThat(server.get("/v1/events/moved.first/calling-off").json())
        .containsEntry("left", 0L)
        .containsEntry("refunded", 0L)
        .containsEntry("cancelled", 0L);
  }

  @Test
  void shouldKeepTheNoteOfTheFirstCancellation() {
    TestShop.open(server, "twice-off");
    callOff("twice-off", "{\"note\":\"Storm.\"}");

    assertThat(callOff("twice-off", "{\"note\":\"Other.\"}").json("note")).isEqualTo("Storm.");
  }

  @Test
  void shouldReportNoCancellationForAShowThatTakesPlace() {
    TestShop.open(server, "as-planned");

    assertThat(server.get("/v1/events/as-planned/calling-off").json()).doesNotContainKey("at");
    assertThat(server.get("/v1/events/as-planned/show").json()).doesNotContainKey("calledOff");
  }

  @Test
  void shouldDeleteTheCancellationWithItsEvent() {
    TestShop.open(server, "again");
    callOff("again", "{}");
    assertThat(server.delete("/v1/events/again").status()).isEqualTo(204);

    server.createEvent("again");

    assertThat(server.get("/v1/events/again/show").json()).doesNotContainKey("calledOff");
  }

  private static Response callOff(String event, String body) {
    return server.send(
        "PUT",
        "/v1/events/" + event + "/calling-off",
        server.secretKey(),
        body,
        Map.of("Idempotency-Key", event + body.hashCode()));
  }
}
