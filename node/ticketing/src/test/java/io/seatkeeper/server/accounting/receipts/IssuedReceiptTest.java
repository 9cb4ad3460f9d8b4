package io.seatkeeper.server.accounting.receipts;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.http.TestVenue;
import io.seatkeeper.server.http.TestWebhook;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Issued receipts stay as they are, and later ones have the change. ApiModelTest renames at random.
 */
class IssuedReceiptTest {
  @TempDir private Path directory;
  @AutoClose private TestServer server;

  @BeforeEach
  void start() {
    server = TestServer.start(directory);
  }

  private void put(String path, String body) {
    succeeded(server.put(path, body.replace('\'', '"')));
  }

  private Response receipts(TestShop shop, Opened order) {
    return succeeded(server.get(shop.path("/orders/" + order.order() + "/receipt")));
  }

  @Test
  void shouldChangeLaterReceiptsOnly() {
    TestShop shop = TestShop.open(server, "gala");
    Opened first = shop.buy("Stalls-A-1");
    String issued = receipts(shop, first).body();

    put("/v1/seller", "{'name':'New Owner Ltd'}");
    put(shop.path("/taxes"), "{'included':true,'tickets':{'percent':'7'}}");
    put(shop.path("/prices"), TestShop.PRICES.replace("Adult", "Full price"));
    put(shop.path("/show"), "{'startsAt':'2099-03-05T19:30:00Z','timeZone':'Pacific/Auckland'}");
    succeeded(server.patch(shop.path(""), "{\"name\":\"Renamed\"}"));
    String drawing =
        TestVenue.DRAWING.replace(
            "\"label\":\"Stalls\"", "\"label\":\"Stalls\",\"displayLabel\":\"Parquet\"");
    succeeded(server.post("/v1/charts/house", drawing));
    succeeded(server.patch(shop.path(""), "{\"chartVersion\":0}"));

    assertThat(receipts(shop, first).body()).isEqualTo(issued);
    assertThat(receipts(shop, shop.buy("Stalls-A-2")).body())
        .contains(
            "New Owner Ltd",
            "\"percent\":\"7\"",
            "Full price",
            "Pacific/Auckland",
            "Renamed",
            "Parquet");
  }

  @Test
  void shouldKeepTheOriginalDescriptionOfAReturnedTicket() {
    TestShop shop = TestShop.open(server, "gala");
    Opened order = shop.buy("Stalls-A-1", "Stalls-A-2");
    put(shop.path("/prices"), TestShop.PRICES.replace("Adult", "Full price"));

    succeeded(shop.step(order, "corrections", "{\"returned\":[{\"label\":\"Stalls-A-2\"}]}"));

    assertThat(receipts(shop, order).list("receipts").getLast().toString())
        .contains("ticketTypeName=Adult");
  }

  @Test
  void shouldOutliveItsEvent() {
    TestShop shop = TestShop.open(server, "gala");
    put(shop.path("/show"), "{'startsAt':'2020-03-05T19:30:00Z','timeZone':'Pacific/Auckland'}");
    Opened order = shop.buy("Stalls-A-1");
    List<Object> issued = receipts(shop, order).list("receipts");

    shop.delete();
    succeeded(server.delete("/v1/deleted-events/gala"));

    assertThat(receipts(shop, order).list("receipts")).isEqualTo(issued);
  }

  @Test
  void shouldKeepItsNumberWhenAnEarlierEventOfItsKeyIsPurged() {
    TestShop.open(server, "gala").delete();
    TestShop shop = TestShop.open(server, "gala");
    Opened order = shop.buy("Stalls-A-1");
    assertThat(receipts(shop, order).body()).contains("GALA/2-000001");

    succeeded(server.delete("/v1/deleted-events/gala"));
    server = server.restarted(TestWebhook.settings());

    assertThat(receipts(shop, order).body()).contains("GALA/2-000001");
  }
}
