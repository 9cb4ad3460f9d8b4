package io.seatkeeper.server.orders.routes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/**
 * All places tell a change of an order or its show at once: each row of the table in
 * docs/organisers/changing-events.md is one test here.
 */
class EverywhereTest {
  private static final String TO_ANOTHER_SEAT =
      "{\"returned\":[{\"label\":\"Stalls-A-1\"}],"
          + "\"taken\":[{\"label\":\"Stalls-A-3\",\"ticketType\":\"adult\"}]}";

  @Started("startAdjustable")
  private static TestServer server;

  private static TestShop open(String event) {
    return dated(TestShop.open(server, event), "2099-03-05");
  }

  private static TestShop dated(TestShop shop, String date) {
    put(
        shop.path("/show"),
        "{\"startsAt\":\"" + date + "T19:30:00Z\",\"timeZone\":\"UTC\",\"listed\":true}");
    return shop;
  }

  private static void put(String path, String body) {
    succeeded(server.put(path, body));
  }

  private static Opened sold(TestShop shop) {
    Opened order = shop.buy("Stalls-A-1", "Stalls-A-2");
    return order;
  }

  /** Some places read again only after a second or two. */
  private static void assertSeen(TestShop shop, Opened order, String expected) {
    AtomicReference<String> seen = new AtomicReference<>("");
    try {
      Until.holds(
          "all places agree",
          () -> {
            seen.set(SeenEverywhere.of(shop, order));
            return expected.equals(seen.get());
          });
    } catch (AssertionError _) {
      assertThat(seen).hasValue(expected);
    }
  }

  @Test
  void shouldShowASaleInEveryView() {
    TestShop shop = open("sold");

    assertSeen(
        shop,
        sold(shop),
        """
        page: captured A-1 A-2
        tickets: valid A-1 A-2
        door: 2 expected
        figures: taken 13400, due 0, owed 0, returned 0
        list: captured, due 0
        receipts: 13400
        map: booked booked free
        public: Scheduled 2099-03-05
        calendar: CONFIRMED 20990305
        """);
  }

  @Test
  void shouldShowASeatExchangeInEveryView() {
    TestShop shop = open("seat");
    Opened order = sold(shop);

    succeeded(shop.step(order, "corrections", TO_ANOTHER_SEAT));

    assertSeen(
        shop,
        order,
        """
        page: captured A-2 A-3
        tickets: valid A-2 A-3
        door: 2 expected
        figures: taken 13400, due 0, owed 0, returned 0
        list: captured, due 0
        receipts: 13400
        map: free booked booked
        public: Scheduled 2099-03-05
        calendar: CONFIRMED 20990305
        """);
  }

  @Test
  void shouldShowADateExchangeInEveryView() {
    TestShop shop = open("date");
    String dates = "{\"dates\":[{\"startsAt\":\"2099-04-05T19:30:00Z\"}],\"sameGroup\":true}";
    succeeded(server.post(shop.path("/copies"), dates));
    Opened order = sold(shop);

    succeeded(
        shop.step(
            order,
            "corrections",
            TO_ANOTHER_SEAT.replace(
                "{\"label\":\"Stalls-A-3\"",
                "{\"event\":\"date.2099-04-05\",\"label\":\"Stalls-A-3\"")));

    assertSeen(
        shop,
        order,
        """
        page: captured A-2 A-3
        tickets: valid A-2 A-3
        door: 1 expected
        figures: taken 6750, due 0, owed 0, returned 0
        list: captured, due 0
        receipts: 13400
        map: free booked free
        public: Scheduled 2099-03-05
        calendar: CONFIRMED 20990305
        """);
  }

  @Test
  void shouldShowAPartialReturnInEveryView() {
    TestShop shop = open("part");
    Opened order = sold(shop);

    succeeded(
        shop.step(
            order, "corrections", "{\"returned\":[{\"label\":\"Stalls-A-1\"}],\"kept\":500}"));

    assertSeen(
        shop,
        order,
        """
        page: captured A-2
        tickets: valid A-2
        door: 1 expected
        figures: taken 6750, due 6150, owed 0, returned 0
        list: captured, due 6150
        receipts: 13400 -6150
        map: free booked free
        public: Scheduled 2099-03-05
        calendar: CONFIRMED 20990305
        """);
  }

  @Test
  void shouldShowARefundedCancellationInEveryView() {
    TestShop shop = open("whole");
    Opened order = sold(shop);

    succeeded(shop.step(order, "cancellation", "{}"));
    succeeded(shop.step(order, "refund", "{}"));

    assertSeen(
        shop,
        order,
        """
        page: refunded A-1 A-2
        tickets: cancelled
        door: 0 expected
        figures: taken 0, due 0, owed 0, returned 13400
        list: refunded, due 0
        receipts: 13400 -13400
        map: free free free
        public: Scheduled 2099-03-05
        calendar: CONFIRMED 20990305
        """);
  }

  @Test
  void shouldShowACancelledEventInEveryView() {
    TestShop shop = open("off");
    Opened order = sold(shop);

    put(shop.path("/calling-off"), "{\"note\":\"The singer is ill.\",\"returnMoney\":true}");

    assertSeen(
        shop,
        order,
        """
        page: refunded A-1 A-2
        tickets: cancelled
        door: 0 expected
        figures: taken 0, due 0, owed 0, returned 13400
        list: refunded, due 0
        receipts: 13400 -13400
        map: free free free
        public: Cancelled 2099-03-05
        calendar: CANCELLED 20990305
        """);
  }

  @Test
  void shouldShowANewStartTimeInEveryView() {
    TestShop shop = open("later");
    Opened order = sold(shop);

    dated(shop, "2099-05-06");

    assertSeen(
        shop,
        order,
        """
        page: captured A-1 A-2
        tickets: valid A-1 A-2
        door: 2 expected
        figures: taken 13400, due 0, owed 0, returned 0
        list: captured, due 0
        receipts: 13400
        map: booked booked free
        public: Scheduled 2099-05-06
        calendar: CONFIRMED 20990506
        """);
  }

  @Test
  void shouldShowALatePaymentInEveryView() {
    TestShop shop = dated(TestShop.open(server, "late", 60_000), "2099-03-05");
    Opened order = shop.order("Stalls-A-1", "Stalls-A-2");
    server.advance(Duration.ofMinutes(1));
    Until.holds("its time is over", () -> shop.state(order).equals("expired"));

    succeeded(shop.step(order, "payments", "{\"payment\":\"late-1\"}"));

    assertSeen(
        shop,
        order,
        """
        page: refund-due A-1 A-2
        tickets: cancelled
        door: 0 expected
        figures: taken 0, due 13400, owed 0, returned 0
        list: refund-due, due 13400
        receipts:
        map: free free free
        public: Scheduled 2099-03-05
        calendar: CONFIRMED 20990305
        """);
  }

  @Test
  void shouldShowALostDisputeInEveryView() {
    TestShop shop = open("disputed");
    Opened order = sold(shop);

    succeeded(shop.step(order, "corrections", "{\"allowance\":13400}"));
    succeeded(shop.step(order, "refunds", "{\"refund\":\"dispute/dp_1\"}"));

    assertSeen(
        shop,
        order,
        """
        page: captured A-1 A-2
        tickets: valid A-1 A-2
        door: 2 expected
        figures: taken 0, due 0, owed 0, returned 13400
        list: captured, due 0
        receipts: 13400 -13400
        map: booked booked free
        public: Scheduled 2099-03-05
        calendar: CONFIRMED 20990305
        """);
  }

  @Test
  void shouldShowACorrectedNameInEveryView() {
    TestShop shop = open("named");
    Opened order = sold(shop);
    String path = shop.path("/orders/" + order.order());
    put(path + "/buyer", "{\"name\":\"Ada Byron\"}");

    put(path + "/buyer", "{\"name\":\"Ada Lovelace\"}");

    assertThat(server.get(path + "/receipt").body())
        .contains("Ada Lovelace")
        .doesNotContain("Byron");
    assertThat(server.post("/v1/people/search", "{\"text\":\"lovelace\"}").list("items"))
        .hasSize(1);
    assertThat(server.post("/v1/people/search", "{\"text\":\"byron\"}").list("items")).isEmpty();
  }
}
