package io.seatkeeper.server.orders.search;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefundDueFilterTest {
  @Started private TestServer server;

  private List<String> listed(String path) {
    return new JsonObject(succeeded(server.get(path)).body())
        .getJsonArray("items").stream()
            .map(item -> ((JsonObject) item).getString("order"))
            .toList();
  }

  @Test
  void shouldFindExactlyTheOrdersThatAreOwedMoney() {
    TestShop shop = TestShop.open(server, "gala");
    shop.buy("Stalls-A-1");
    Opened cancelled = shop.buy("Stalls-A-2");
    Opened reduced = shop.buy("Stalls-A-3");
    Opened paidTwice = shop.buy("Stalls-A-4");
    Opened repaid = shop.buy("Stalls-A-5");
    succeeded(shop.step(cancelled, "cancellation", "{}"));
    succeeded(shop.step(reduced, "corrections", "{\"allowance\":500}"));
    succeeded(shop.step(paidTwice, "payments", "{\"payment\":\"again\"}"));
    succeeded(shop.step(repaid, "corrections", "{\"allowance\":500}"));
    succeeded(shop.step(repaid, "refunds", "{\"refund\":\"refund-1\"}"));

    for (String list : List.of(shop.path("/orders?"), "/v1/orders?", "/v1/orders?event=gala&")) {
      assertThat(listed(list + "state=refund-due"))
          .as(list)
          .containsExactlyInAnyOrder(cancelled.order(), reduced.order(), paidTwice.order());
    }
  }
}
