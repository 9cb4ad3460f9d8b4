package io.seatkeeper.server.sales.prices;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Price tiers, as a shop sets and reads them. */
class TierPricesTest {
  private static final String TIERS =
      """
      {'currency':'EUR','feePerTicket':0,'feePerOrder':0,
       'ticketTypes':[{'key':'early','name':'Early bird','tier':{'quantity':2}},{'key':'late','name':'Final release','tier':{'after':'early'}}],
       'prices':[{'category':'1','ticketType':'early','amount':800},{'category':'1','ticketType':'late','amount':1200}]}
      """;

  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;

  @BeforeAll
  static void start() {
    server = smtp.adjustableServerIn(directory);
  }

  private static Response put(String path, String body) {
    return server.put(path, body.replace('\'', '"'));
  }

  private static TestShop open(String event) {
    TestShop shop = TestShop.open(server, event);
    succeeded(put(shop.path("/prices"), TIERS));
    return shop;
  }

  private static List<String> statuses(TestShop shop) {
    return new JsonObject(server.get(shop.path("/prices")).body())
        .getJsonArray("availability").stream()
            .map(item -> ((JsonObject) item).getString("status"))
            .toList();
  }

  @Test
  void shouldOpenTheNextTierWhenOneSellsOut() {
    TestShop shop = open("next");
    assertThat(statuses(shop)).containsExactly("on-sale", "upcoming");

    shop.order("Stalls-A-1", "Stalls-A-2");

    assertThat(statuses(shop)).containsExactly("sold-out", "on-sale");
  }

  @Test
  void shouldRejectANamedTierInsteadOfChargingMore() {
    TestShop shop = open("named");
    String token = shop.holdToken("Stalls-A-3");
    shop.order("Stalls-A-1", "Stalls-A-2");

    JsonObject order =
        JsonObject.of(
            "holdToken",
            token,
            "items",
            List.of(JsonObject.of("label", "Stalls-A-3", "ticketType", "early")));

    assertThat(server.post(shop.path("/orders"), order.encode(), server.publicKey()).code())
        .isEqualTo("TICKET_TYPE_SOLD_OUT");
  }

  @Test
  void shouldKeepTiersWhenAnOlderClientSavesPrices() {
    TestShop shop = open("older");

    succeeded(put(shop.path("/prices"), TIERS.replaceAll(",'tier':\\{[^}]*}", "")));

    assertThat(statuses(shop)).containsExactly("on-sale", "upcoming");
  }

  @Test
  void shouldRejectATierThatWouldNeverOpen() {
    Response response = put(open("never").path("/prices"), TIERS.replace("'quantity':2", ""));

    assertThat(response.body()).contains("The tier would never open");
  }

  @Test
  void shouldKeepComplimentaryTicketsOutsideTheTiers() {
    TestShop shop = open("guests");
    JsonObject order =
        JsonObject.of(
            "holdToken", shop.holdToken("Stalls-A-1", "Stalls-A-2"), "complimentary", true);

    assertThat(server.post(shop.path("/orders"), order.encode(), server.publicKey()).status())
        .isEqualTo(403);
    assertThat(succeeded(server.post(shop.path("/orders"), order.encode())).number("total"))
        .isZero();
    assertThat(statuses(shop)).containsExactly("on-sale", "upcoming");
  }
}
