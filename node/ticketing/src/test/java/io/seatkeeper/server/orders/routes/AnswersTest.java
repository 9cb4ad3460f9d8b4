package io.seatkeeper.server.orders.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An organiser changes what buyers have already: the answers say what came of it. */
class AnswersTest {
  @Started private static TestServer server;

  private static Response block(TestShop shop, String label) {
    return server.patch(
        shop.path("/objects"),
        "{\"updates\":[{\"label\":\"" + label + "\",\"blockReason\":\"Camera\"}]}");
  }

  @Test
  void shouldNotSellABlockedSeatInABasketAndReportIt() {
    TestShop shop = TestShop.open(server, "basket");
    String token = shop.holdToken("Stalls-A-1");

    Response blocked = block(shop, "Stalls-A-1");

    assertThat(blocked.number("updated")).isEqualTo(1);
    assertThat(blocked.list("objects"))
        .isEqualTo(
            List.of(
                Map.of(
                    "label", "Stalls-A-1",
                    "status", "held",
                    "note", "It is held, and can no longer be bought.")));
    assertThat(shop.requestOrder(token).code()).isEqualTo("OBJECT_BLOCKED");
  }

  @Test
  void shouldNoteThatAnOpenOrderStillGetsABlockedSeat() {
    TestShop shop = TestShop.open(server, "ordered");
    shop.order("Stalls-A-1");

    Map<?, ?> seat = (Map<?, ?>) block(shop, "Stalls-A-1").list("objects").getFirst();

    assertThat(seat.get("note"))
        .isEqualTo("It is in an open order, and will be sold when the order is paid.");
    assertThat(seat.get("keptByOrder")).isNotNull();
  }

  @Test
  void shouldCountTheTakenPlacesOfABlockedArea() {
    TestShop shop = TestShop.open(server, "area");
    String floor = "{\"holdToken\":\"%s\",\"objects\":[{\"label\":\"Floor\",\"quantity\":%d}]}";
    String token = server.token();
    server.post(shop.path("/holds"), floor.formatted(token, 3), server.publicKey());
    shop.requestOrder(token);
    server.post(shop.path("/holds"), floor.formatted(server.token(), 1), server.publicKey());

    Map<?, ?> area = (Map<?, ?>) block(shop, "Floor").list("objects").getFirst();

    assertThat(area.get("note"))
        .isEqualTo(
            "3 places are in an open order, and will be sold when the order is paid."
                + " 1 place is held, and can no longer be bought.");
  }

  @Test
  void shouldAddNoNoteForABlockedFreeSeat() {
    TestShop shop = TestShop.open(server, "nobody");

    assertThat(block(shop, "Stalls-A-1").list("objects"))
        .isEqualTo(List.of(Map.of("label", "Stalls-A-1", "status", "free")));
  }

  @Test
  void shouldReportThatASeatIsStillBlocked() {
    TestShop shop = TestShop.open(server, "still");
    block(shop, "Stalls-A-1");

    Response offered =
        server.patch(
            shop.path("/objects"), "{\"updates\":[{\"label\":\"Stalls-A-1\",\"forSale\":true}]}");

    assertThat(offered.number("updated")).isZero();
    assertThat(((Map<?, ?>) offered.list("objects").getFirst()).get("note"))
        .isEqualTo("It is still blocked.");
  }

  @Test
  void shouldReportThatOpenOrdersKeepTheirPrices() {
    TestShop shop = TestShop.open(server, "dearer");
    String path = shop.path("/prices");
    String dearer = TestShop.PRICES.replace("3000", "9900");
    shop.order("Stalls-A-1");

    Response priced = server.put(path, dearer);

    assertThat(priced.list("notes")).containsExactly("Open orders keep their prices.");
    assertThat(server.get(path).json()).doesNotContainKey("notes");
  }

  @Test
  void shouldReportThePaymentDeadlineWhenAnOrdersHoldIsExtended() {
    TestShop shop = TestShop.open(server, "extended");
    String token = shop.holdToken("Stalls-A-1");
    String path = "/v1/hold-tokens/" + token + "/extensions";
    assertThat(server.post(path, "{\"extendMillis\":60000}").json())
        .doesNotContainKey("payWithinMillis");
    shop.requestOrder(token);

    Response extended = server.post(path, "{\"extendMillis\":900000}");

    assertThat(extended.number("remainingMillis")).isGreaterThan(900_000);
    assertThat(extended.number("payWithinMillis")).isBetween(500_000L, 600_000L);
  }
}
