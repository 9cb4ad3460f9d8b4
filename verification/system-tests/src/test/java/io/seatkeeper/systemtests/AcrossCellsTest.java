package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.systemtests.TwoCells.open;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tills, baskets and scanner codes that combine the events of two cells. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class AcrossCellsTest {
  private static final String SEAT = "Stalls-A-1";
  private static final long PRICE = 6750;
  private static final String PAID = "{\"payment\":\"p1\"}";
  private static final String COUNTED = "{\"counted\":0}";

  @AutoClose private TwoCells cells;
  private TestServer eu;
  private TestServer us;
  private TestShop east;
  private TestShop west;
  private int tests;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    cells = new TwoCells(folder, 1, null);
    eu = cells.eu;
    us = cells.us;
  }

  @BeforeEach
  void createEvents() {
    tests++;
    east = open(eu, "east" + tests, "europe");
    west = open(us, "west" + tests, "america");
  }

  @AfterEach
  void heal() {
    cells.heal();
  }

  private String openTill() {
    return "/v1/tills/"
        + succeeded(
                us.post(
                    "/v1/tills",
                    JsonObject.of("name", "Till " + tests, "currency", "EUR", "change", 0)
                        .encode()))
            .json("till");
  }

  private static Response inCash(String path, TestShop shop, Opened order) {
    return shop.server()
        .post(
            path,
            JsonObject.of("event", shop.event(), "order", order.order(), "way", "cash").encode());
  }

  private static Response sell(String till, TestShop shop) {
    return inCash(till + "/payments", shop, shop.order(SEAT));
  }

  private long close(String till) {
    return succeeded(us.post(till + "/closing", COUNTED)).number("expected");
  }

  private static List<JsonObject> objects(Response response, String field) {
    return new JsonObject(succeeded(response).body())
        .getJsonArray(field).stream().map(JsonObject.class::cast).toList();
  }

  @Test
  void shouldCountATillsSalesInBothCellsOnce() {
    String till = openTill();
    succeeded(sell(till, east.on(us)));
    succeeded(sell(till, west.on(eu)));

    assertThat(objects(us.get("/v1/settlement?from=2020-01-01&until=2099-01-01"), "tills"))
        .filteredOn(each -> till.endsWith(each.getString("till")))
        .map(each -> each.getLong("expected"))
        .containsExactly(2 * PRICE);
    assertThat(close(till)).isEqualTo(2 * PRICE);
  }

  @Test
  void shouldCollectAndRefundAtTillsInAnAddedCell() {
    succeeded(us.put(west.path("/payment-ways"), "{\"counter\":{\"days\":3}}"));
    Opened order = west.order(SEAT);
    succeeded(
        west.step(order, "payment", JsonObject.of("key", order.key(), "way", "counter").encode()));
    String collecting = openTill();
    String refunding = openTill();

    succeeded(inCash(collecting + "/payments", west, order));
    succeeded(west.step(order, "cancellation", "{}"));
    succeeded(inCash(refunding + "/refunds", west.on(eu), order));

    assertThat(List.of(close(collecting), close(refunding))).containsExactly(PRICE, -PRICE);
  }

  @Test
  void shouldRejectAClosedOrUnknownTillInAnAddedCell() {
    String till = openTill();
    close(till);
    Opened order = west.order(SEAT);

    assertThat(inCash(till + "/payments", west, order).code()).isEqualTo("TILL_CLOSED");
    assertThat(inCash("/v1/tills/none/payments", west, order).code()).isEqualTo("TILL_UNKNOWN");
  }

  @Test
  void shouldDeleteAnEventOnlyAfterItsTillIsClosed() {
    String till = openTill();
    succeeded(sell(till, west));

    assertThat(eu.delete(west.path("?over=true")).code()).isEqualTo("TILL_OPEN");
    close(till);
    west.delete();
  }

  @Test
  void shouldKeepATillOpenAndSellingDuringACut() {
    String till = openTill();
    cells.cut();

    assertThat(eu.post(till + "/closing", COUNTED).code()).isEqualTo("CELL_UNAVAILABLE");
    succeeded(sell(till, east));
    succeeded(sell(till, west));

    cells.heal();
    assertThat(close(till)).isEqualTo(2 * PRICE);
  }

  private JsonObject holdInBoth() {
    String token = east.holdToken(SEAT);
    succeeded(west.hold(token, SEAT));
    return JsonObject.of("holdToken", token);
  }

  private Response openBasket(JsonObject body) {
    return us.post("/v1/baskets", body.encode());
  }

  private static Response openBasket(TestServer node, JsonObject body, Map<String, String> key) {
    return succeeded(node.send("POST", "/v1/baskets", node.secretKey(), body.encode(), key));
  }

  private static String pathOf(Response basket) {
    return "/v1/baskets/" + succeeded(basket).json("basket");
  }

  private static Map<String, String> item(TestShop shop, String label) {
    return Map.of("event", shop.event(), "label", label);
  }

  private List<String> seats() {
    return List.of(east.status(SEAT), west.status(SEAT));
  }

  @Test
  void shouldPayAndRefundABasketOfBothCells() {
    String basket = pathOf(openBasket(holdInBoth()));

    assertThat(eu.post(basket + "/confirmation", PAID).json("state")).isEqualTo("confirmed");
    assertThat(us.post(basket + "/payments", PAID).json("state")).isEqualTo("captured");
    assertThat(seats()).containsOnly("booked");
    assertThat(eu.post(basket + "/cancellation", "{}").number("refundDue")).isEqualTo(2 * PRICE);
    for (TestServer node : List.of(us, eu)) {
      assertThat(node.post(basket + "/refunds", "{\"refund\":\"r\"}").json("state"))
          .isEqualTo("refunded");
    }
    assertThat(us.get(basket).list("orders")).hasSize(2);
  }

  @Test
  void shouldBookNothingWhenTheOrderInAnotherCellHasEnded() {
    Response basket = openBasket(holdInBoth());
    String last = objects(basket, "orders").getLast().getString("order");
    succeeded(us.post(west.path("/orders/" + last + "/cancellation"), "{}"));

    assertThat(eu.post(pathOf(basket) + "/payments", PAID).number("refundDue"))
        .isEqualTo(2 * PRICE);
    assertThat(seats()).containsOnly("free");
  }

  @Test
  void shouldLeaveNoOrderOpenWhenOneCellRejectsItsItems() {
    JsonObject held = holdInBoth();
    JsonObject wrong =
        held.copy().put("items", List.of(item(west, "Stalls-A-2"), item(east, SEAT)));

    assertThat(openBasket(wrong).code()).isEqualTo("NOT_HELD_BY_TOKEN");
    assertThat(objects(openBasket(held), "orders")).hasSize(2);
  }

  @Test
  void shouldGiveTheSameBasketToARetryInAnotherCell() {
    String token = west.holdToken(SEAT);
    JsonObject body = JsonObject.of("holdToken", token);
    Map<String, String> key = TestServer.freshKey();
    String basket = pathOf(openBasket(us, body, key));
    succeeded(east.hold(token, SEAT));

    Response again = openBasket(eu, body, key);

    assertThat(pathOf(again)).isEqualTo(basket);
    assertThat(again.list("orders")).hasSize(1);
  }

  @Test
  void shouldHideAnotherCellsOrderKeysFromAReader() {
    String basket = pathOf(openBasket(holdInBoth()));
    String reader =
        (String) eu.post("/v1/keys", "{\"name\":\"reader\",\"role\":\"reader\"}").json("key");

    assertThat(objects(eu.send("GET", basket, reader, null, Map.of()), "orders"))
        .map(order -> order.getString("key"))
        .containsExactly("", "");
  }

  @Test
  void shouldServeOnlyWholeBasketsDuringACut() {
    String spanning = pathOf(openBasket(holdInBoth()));
    String token = west.holdToken("Stalls-A-2");
    succeeded(open(us, "nearby", "america").hold(token, SEAT));
    String own = pathOf(openBasket(JsonObject.of("holdToken", token)));
    cells.cut();

    assertThat(us.post(own + "/payments", PAID).number("total")).isEqualTo(2 * PRICE);
    assertThat(List.of(us.get(spanning), eu.get(own), eu.post(spanning + "/payments", PAID)))
        .map(Response::code)
        .containsOnly("CELL_UNAVAILABLE");
    assertThat(seats()).containsOnly("held");
  }

  @Test
  void shouldReplayAStepOfItsOwnBasketDuringACut() {
    JsonObject noted =
        JsonObject.of("holdToken", west.holdToken(SEAT), "metadata", Map.of("customer", "Ada"));
    String basket = pathOf(openBasket(noted));
    succeeded(us.post(basket + "/payments", PAID));
    Map<String, String> key = TestServer.freshKey();
    Response first =
        succeeded(us.send("POST", basket + "/cancellation", us.secretKey(), "{}", key));
    cells.cut();

    Response again = us.send("POST", basket + "/cancellation", us.secretKey(), "{}", key);

    assertThat(again.body()).contains("Ada").isEqualTo(first.body());
  }

  private Response issueScannerCode(String... events) {
    return us.post(
        "/v1/door-passes", JsonObject.of("events", List.of(events), "entrance", "Main").encode());
  }

  private Object scannerCode() {
    return succeeded(issueScannerCode(east.event(), west.event())).json("pass");
  }

  private static Response checkInList(Object token, TestShop shop) {
    return shop.server()
        .post("/v1/door/places", JsonObject.of("pass", token, "event", shop.event()).encode());
  }

  @Test
  void shouldDescribeAScannerCodesEventsInBothCells() {
    succeeded(us.put(west.path("/show"), "{\"startsAt\":\"2090-01-01T20:00:00Z\"}"));

    Response door = us.post("/v1/door", JsonObject.of("pass", scannerCode()).encode());

    assertThat(objects(door, "events"))
        .map(each -> each.getString("event"))
        .containsExactly(east.event(), west.event());
    assertThat(door.json("until")).isEqualTo("2090-01-02T06:00:00Z");
  }

  @Test
  void shouldRejectUnknownEventsAndBaskets() {
    assertThat(issueScannerCode(west.event(), "none").code()).isEqualTo("EVENT_UNKNOWN");
    assertThat(us.post("/v1/baskets/bsk_" + "0".repeat(32) + "/payments", PAID).code())
        .isEqualTo("BASKET_UNKNOWN");
  }

  @Test
  void shouldRevokeAScannerCodeForItsEventsInEveryCell() {
    Object token = scannerCode();

    succeeded(eu.delete(west.path("/door-passes")));

    assertThat(checkInList(token, east).code()).isEqualTo("DOOR_PASS_OVER");
    succeeded(checkInList(scannerCode(), east));
  }

  @Test
  void shouldCheckInDuringACutWithTheKnownRevocations() {
    Object revoked = scannerCode();
    succeeded(eu.delete(east.path("/door-passes")));
    Object token = scannerCode();
    cells.cut();
    succeeded(eu.delete(east.path("/door-passes")));

    assertThat(checkInList(revoked, west).code()).isEqualTo("DOOR_PASS_OVER");
    succeeded(checkInList(token, west));

    cells.heal();
    assertThat(checkInList(token, west).code()).isEqualTo("DOOR_PASS_OVER");
  }
}
