package io.seatkeeper.server.events.reports;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The history says with which key something was done. */
class HistoryTest {
  @Started private static TestServer server;
  private static String till;

  @BeforeAll
  static void start() {
    String wanted = "{\"name\":\"till-2\",\"role\":\"box-office\"}";
    till = String.valueOf(succeeded(server.post("/v1/keys", wanted)).json("key"));
  }

  private static List<String> history(TestShop shop, String query) {
    return succeeded(server.get(shop.path("/audit?limit=1000&" + query))).list("items").stream()
        .map(item -> (Map<?, ?>) item)
        .map(item -> item.get("what") + " " + item.get("key"))
        .toList();
  }

  @Test
  void shouldNameTheKeyOfAClerkButNoBuyer() {
    TestShop shop = TestShop.open(server, "named");
    Opened order = shop.buy("Stalls-A-1");

    succeeded(server.post(shop.path("/orders/" + order.order() + "/cancellation"), "{}", till));

    assertThat(history(shop, "order=" + order.order()))
        .contains("booked null", "order-captured null")
        .endsWith("released till-2", "order-refund_due till-2");
    assertThat(history(shop, "object=Stalls-A-1")).endsWith("released till-2");
    assertThat(history(shop, "direction=oldest")).startsWith("event-created secret");
  }

  @Test
  void shouldKeepTheNameOfAKeyThatWasRevoked() {
    TestShop shop = TestShop.open(server, "kept");
    String wanted = "{\"name\":\"summer-till\"}";
    String key = String.valueOf(succeeded(server.post("/v1/keys", wanted)).json("key"));
    String book = "{\"order\":\"own-1\",\"objects\":[\"Stalls-A-1\"]}";
    succeeded(server.post(shop.path("/bookings"), book, key));

    succeeded(server.delete("/v1/keys/summer-till"));

    assertThat(history(shop, "object=Stalls-A-1")).containsExactly("booked summer-till");
  }

  @Test
  void shouldIncludeTheKeyNameInExports() {
    TestShop shop = TestShop.open(server, "tables");
    String book = "{\"order\":\"=1+1\",\"objects\":[\"Stalls-A-1\"]}";
    succeeded(server.post(shop.path("/bookings"), book, till));

    Response csv = succeeded(server.get(shop.path("/audit.csv?object=Stalls-A-1")));
    Response sheet = succeeded(server.get(shop.path("/audit.xlsx?direction=newest")));

    assertThat(csv.body().lines().toList())
        .hasSize(2)
        .first()
        .asString()
        .isEqualTo("time,what,place,quantity,before,after,blocked,order,key,detail,version");
    assertThat(csv.body()).contains(",booked,Stalls-A-1,1,free,booked,,'=1+1,till-2,,");
    assertThat(sheet.headers().toString()).contains("history-tables.xlsx");
  }
}
