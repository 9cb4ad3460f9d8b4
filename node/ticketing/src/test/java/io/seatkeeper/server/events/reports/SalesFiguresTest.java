package io.seatkeeper.server.events.reports;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The overview, the run and the list of events show the same revenue and the same sales. */
class SalesFiguresTest {
  @Started private static TestServer server;

  private static JsonObject read(String path) {
    return new JsonObject(succeeded(server.get(path)).body());
  }

  private static Stream<JsonObject> objects(JsonArray array) {
    return array.stream().map(JsonObject.class::cast);
  }

  /** The event's entries in the list of events and in its run. */
  private static Stream<JsonObject> summaries(TestShop shop) {
    return Stream.concat(
        objects(read("/v1/runs").getJsonArray("items"))
            .filter(run -> run.getString("event").equals(shop.event())),
        objects(read(shop.path("/run")).getJsonArray("dates")));
  }

  private static void assertRevenue(TestShop shop, long amount) {
    JsonObject sheet = read(shop.path("/settlement")).getJsonArray("sheets").getJsonObject(0);
    long settled =
        objects(sheet.getJsonArray("money"))
            .mapToLong(way -> way.getLong("taken") - way.getLong("returned"))
            .sum();
    long overview = read(shop.path("/figures")).getJsonObject("money").getLong("revenue");
    assertThat(List.of(settled, overview)).containsOnly(amount);
    assertThat(summaries(shop).map(each -> each.getJsonArray("paid").getJsonObject(0)))
        .extracting(paid -> paid.getLong("amount"))
        .containsExactly(amount, amount);
  }

  private static void assertSold(TestShop shop, long places) {
    assertThat(read(shop.path("/figures")).getLong("sold")).isEqualTo(places);
    assertThat(summaries(shop).map(each -> each.getLong("booked"))).containsExactly(places, places);
  }

  @Test
  void shouldCountARetainedFeeAsRevenue() {
    TestShop shop = TestShop.open(server, "retained");
    Opened order = shop.buy("Stalls-A-1");
    assertRevenue(shop, 6750);

    succeeded(
        shop.step(
            order, "corrections", "{\"returned\":[{\"label\":\"Stalls-A-1\"}],\"kept\":1000}"));
    succeeded(shop.step(order, "refunds", "{\"refund\":\"refund-1\"}"));

    assertRevenue(shop, 1000);
  }

  @Test
  void shouldLowerRevenueOnlyOnceARefundIsMade() {
    TestShop shop = TestShop.open(server, "due");
    Opened order = shop.buy("Stalls-A-1");

    succeeded(shop.step(order, "corrections", "{\"allowance\":750}"));
    assertRevenue(shop, 6750);

    succeeded(shop.step(order, "refunds", "{\"refund\":\"refund-1\"}"));
    assertRevenue(shop, 6000);
  }

  @Test
  void shouldCountAnOfferedTicketOnceUntilItIsResold() {
    TestResale resale = TestResale.open(server, "offered", 2);
    TestShop shop = resale.shop();
    succeeded(resale.offerReturn(resale.sell("seller@example.org", "A-1")));
    assertSold(shop, 1);

    Opened next = shop.order("A-1");
    assertSold(shop, 1);

    resale.authorise(next);
    assertSold(shop, 1);
  }
}
