package io.seatkeeper.server.sales.prices;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.server.http.SharedVectors;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * An order costs what the page has computed from the price list. A vector's {@code served} has the
 * fields that the node changes or adds when it serves that list.
 */
class PriceVectorsTest {
  @Started private static TestServer server;

  @TestFactory
  Stream<DynamicTest> shouldChargeWhatThePageComputes() throws IOException {
    return SharedVectors.test("prices", PriceVectorsTest::check);
  }

  private static void check(JsonObject vector) {
    TestShop shop = TestShop.open(server, vector.getString("rule").replace(' ', '-'));
    succeeded(server.put(shop.path("/prices"), vector.getJsonObject("prices").encode()));
    JsonArray wanted = vector.getJsonArray("wanted");
    for (int sold = 1; sold <= vector.getInteger("sold", 0); sold++) {
      shop.order("Stalls-A-" + (wanted.size() + sold));
    }
    JsonObject request = new JsonObject();
    if (vector.containsKey("code")) {
      succeeded(server.put(shop.path("/codes/SUMMER"), vector.getJsonObject("code").encode()));
      request.put("code", "SUMMER");
    }
    Response list =
        request.isEmpty()
            ? server.send("GET", shop.path("/prices"), null, null, Map.of())
            : server.send("POST", shop.path("/prices"), null, request.encode(), Map.of());
    JsonObject served = new JsonObject(succeeded(list).body());

    Response order = order(shop, request, wanted);

    assertThat(served).isEqualTo(served.copy().mergeIn(vector.getJsonObject("served", served)));
    if (vector.containsKey("rejected")) {
      assertThat(order.code()).isEqualTo(vector.getString("rejected"));
    } else {
      assertCharged(new JsonObject(succeeded(order).body()), served, vector);
    }
  }

  /** Orders one seat for each ticket type. An empty type is left to the node. */
  private static Response order(TestShop shop, JsonObject request, JsonArray types) {
    String[] seats =
        IntStream.rangeClosed(1, types.size())
            .mapToObj(seat -> "Stalls-A-" + seat)
            .toArray(String[]::new);
    JsonArray items = new JsonArray();
    for (int at = 0; at < seats.length; at++) {
      JsonObject item = JsonObject.of("label", seats[at]);
      items.add(types.getString(at).isEmpty() ? item : item.put("ticketType", types.getString(at)));
    }
    request.put("holdToken", shop.holdToken(seats)).put("items", items);
    return server.post(shop.path("/orders"), request.encode(), server.publicKey());
  }

  private static void assertCharged(JsonObject order, JsonObject list, JsonObject vector) {
    List<JsonObject> lines = SharedVectors.objects(order.getJsonArray("lines"));
    Prices fees =
        new Prices(
            "EUR", list.getLong("feePerTicket"), list.getLong("feePerOrder"), List.of(), List.of());
    long ticketFees = lines.stream().mapToLong(line -> line.getLong("fee")).sum();
    long displayed = lines.stream().mapToLong(line -> fees.withFees(line.getLong("price"))).sum();

    assertThat(lines)
        .map(line -> line.getString("ticketType"))
        .isEqualTo(vector.getJsonArray("types").getList());
    assertThat(
            JsonObject.of(
                "fees",
                ticketFees + order.getLong("orderFee"),
                "total",
                order.getLong("total"),
                "displayed",
                displayed,
                "saved",
                order.getLong("saved", 0L)))
        .isEqualTo(vector.getJsonObject("sum"));
  }
}
