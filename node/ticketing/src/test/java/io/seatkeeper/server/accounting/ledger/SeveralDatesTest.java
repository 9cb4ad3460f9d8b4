package io.seatkeeper.server.accounting.ledger;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The settlements of an order of 67.50 that changes between two dates. */
class SeveralDatesTest {
  private static final List<JsonObject> SEAT = List.of(JsonObject.of("label", "Stalls-A-1"));

  @Started private static TestServer server;
  private static int runs;

  private TestShop first;
  private TestShop second;
  private Opened order;

  @BeforeEach
  void open() {
    first = TestShop.open(server, "run" + ++runs + ".first");
    second = TestShop.open(server, "run" + runs + ".second");
    order = first.order("Stalls-A-1");
  }

  private List<JsonObject> seatOnSecondDate() {
    return List.of(JsonObject.of("event", second.event(), "label", "Stalls-A-2"));
  }

  private void step(String step, JsonObject body) {
    succeeded(first.step(order, step, body.encode()));
  }

  private static JsonObject sheetOf(TestShop date) {
    return new JsonObject(server.get(date.path("/settlement")).body())
        .getJsonArray("sheets")
        .getJsonObject(0);
  }

  @Test
  void shouldShowNoFeeWhereGoodwillCountsTowardsARefund() {
    step("payments", JsonObject.of("payment", "paid"));
    step("corrections", JsonObject.of("taken", seatOnSecondDate()));
    step("corrections", JsonObject.of("allowance", 1000));

    step("corrections", JsonObject.of("returned", SEAT));

    JsonObject sheet = sheetOf(first);
    assertThat(sheet.getJsonArray("rows").stream().map(row -> ((JsonObject) row).getString("kind")))
        .containsExactly("ticket", "order-fee", "allowance");
    assertThat(sheet.getJsonObject("sums").getLong("total")).isZero();
  }

  @Test
  void shouldMoveADepositWithItsTicket() {
    succeeded(server.put(first.path("/payment-ways"), "{\"counter\":{\"days\":3}}"));
    step("payment", JsonObject.of("way", "counter"));
    step("payments", JsonObject.of("payment", "deposit", "amount", 2000, "part", true));

    step("corrections", JsonObject.of("returned", SEAT, "taken", seatOnSecondDate()));

    // The order's fee stays with its first date.
    assertThat(List.of(first, second))
        .map(date -> sheetOf(date).getLong("deposits"))
        .containsExactly(100L, 1900L);
  }
}
