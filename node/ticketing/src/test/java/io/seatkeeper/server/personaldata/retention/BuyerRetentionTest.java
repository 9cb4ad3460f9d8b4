package io.seatkeeper.server.personaldata.retention;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Started;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The retention period of a stored buyer follows later changes. */
class BuyerRetentionTest {
  private static final Duration ROUND = Duration.ofSeconds(61);

  @Started("startAdjustable")
  private TestServer server;

  private TestShop shop;
  private String buyer;

  @BeforeEach
  void start() {
    shop = TestShop.open(server, "gala");
    put(shop.path("/show"), "{\"startsAt\":\"2099-03-05T19:30:00Z\"}");
    Opened order = shop.order("Stalls-A-1");
    buyer = shop.path("/orders/" + order.order() + "/buyer");
    put(buyer, "{\"name\":\"Ada\",\"mail\":\"\"}");
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    // This round marks the buyer as bought.
    server.advance(ROUND);
    awaitKeptUntil("2099-04-04T19:30:00Z");
    // After these rounds the buyer no longer counts as newly stored.
    server.advance(ROUND);
    server.advance(ROUND);
  }

  @Test
  void shouldFollowARescheduledEvent() {
    put(shop.path("/show"), "{\"startsAt\":\"2099-06-01T19:30:00Z\"}");

    awaitKeptUntil("2099-07-01T19:30:00Z");
  }

  @Test
  void shouldFollowAChangedRetentionPeriod() {
    put("/v1/people/rule", "{\"days\":5}");

    awaitKeptUntil("2099-03-10T19:30:00Z");
  }

  @Test
  void shouldReportTheFullRetentionRightAfterThePayment() {
    Opened order = shop.order("Stalls-B-1");
    String path = storeBuyer(order);

    succeeded(shop.pay(order, TestCard.SUCCEEDS));

    assertThat(succeeded(server.get(path)).json("keptUntil")).isEqualTo("2099-04-04T19:30:00Z");
    assertThat(succeeded(server.post("/v1/people/search", "{\"text\":\"Grace\"}")).list("items"))
        .extracting("keptUntil")
        .containsExactly("2099-04-04T19:30:00Z");
  }

  @Test
  void shouldReportThePeriodThatAppliesAtThePayment() {
    Opened order = shop.order("Stalls-B-1");
    String path = storeBuyer(order);
    put("/v1/people/rule", "{\"days\":5}");

    succeeded(shop.pay(order, TestCard.SUCCEEDS));

    assertThat(succeeded(server.get(path)).json("keptUntil")).isEqualTo("2099-03-10T19:30:00Z");
  }

  @Test
  void shouldStoreTheFullPeriodForAnExchangeRightAfterThePayment() {
    TestShop later = TestShop.open(server, "gala.later");
    put(later.path("/show"), "{\"startsAt\":\"2099-06-01T19:30:00Z\"}");
    Opened order = shop.order("Stalls-B-1");
    put(
        shop.path("/orders/" + order.order() + "/buyer"),
        "{\"name\":\"Grace\",\"mail\":\"grace@example.org\"}");
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    String exchange =
        """
        {"returned":[{"label":"Stalls-B-1"}],"taken":[{"label":"Stalls-B-1","event":"gala.later"}]}
        """;

    succeeded(shop.step(order, "corrections", exchange));

    assertThat(server.post("/v1/people/copy", "{\"mail\":\"grace@example.org\"}").list("items"))
        .extracting("keptUntil")
        .containsExactly("2099-07-01T19:30:00Z");
  }

  @Test
  void shouldKeepABuyerWhenDaysPassRightAfterThePayment() {
    Opened order = shop.order("Stalls-B-1");
    String path = storeBuyer(order);
    succeeded(shop.pay(order, TestCard.SUCCEEDS));

    server.advance(Duration.ofDays(3));
    put("/v1/people/rule", "{\"days\":30}");

    assertThat(succeeded(server.get(path)).json("name")).isEqualTo("Grace");
  }

  @Test
  void shouldEraseTheBuyerOfAnAbandonedOrder() {
    String path = storeBuyer(shop.order("Stalls-B-1"));
    Instant stored = server.time().instant();

    server.advanceUntil(
        "the buyer is erased",
        Duration.ofHours(12),
        () -> {
          // Records expire when the log applies an entry.
          put("/v1/people/rule", "{\"days\":30}");
          return "".equals(succeeded(server.get(path)).json("name"));
        });

    assertThat(server.time().instant()).isBefore(stored.plus(Duration.ofDays(5)));
  }

  private String storeBuyer(Opened order) {
    String path = shop.path("/orders/" + order.order() + "/buyer");
    put(path, "{\"name\":\"Grace\",\"mail\":\"\"}");
    return path;
  }

  private void put(String path, String body) {
    succeeded(server.put(path, body));
  }

  private void awaitKeptUntil(String end) {
    server.advanceUntil(
        "the buyer is kept until " + end,
        ROUND,
        () -> end.equals(succeeded(server.get(buyer)).json("keptUntil")));
  }
}
