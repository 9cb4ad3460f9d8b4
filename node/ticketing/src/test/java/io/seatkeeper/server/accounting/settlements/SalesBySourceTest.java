package io.seatkeeper.server.accounting.settlements;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.state.readmodel.Sql;
import io.seatkeeper.server.text.OrderSource;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class SalesBySourceTest {
  @Started private TestServer server;
  private TestShop shop;

  @BeforeEach
  void open() {
    shop = TestShop.open(server, "gala");
  }

  private String order(JsonObject source) {
    JsonObject body = JsonObject.of("bestAvailable", JsonObject.of("count", 1), "source", source);
    return new JsonObject(succeeded(server.post(shop.path("/purchases"), body.encode())).body())
        .getJsonObject("order")
        .getString("order");
  }

  private void sell(JsonObject source) {
    succeeded(
        server.post(
            shop.path("/orders/" + order(source) + "/confirmation"), "{\"payment\":\"own\"}"));
  }

  @Test
  void shouldNameOnlyTheLargestSourcesOfBookedOrders() {
    IntStream.range(0, 11).forEach(each -> sell(JsonObject.of("ref", "site-" + each)));
    sell(JsonObject.of("utm_source", "Weekly", "ref", "footer"));
    sell(JsonObject.of("ref", "weekly"));
    sell(JsonObject.of("ref", "ada@example.org"));
    order(JsonObject.of("ref", "unpaid"));

    assertThat(
            new JsonObject(server.get(shop.path("/daily-sales")).body())
                .getJsonArray("sources").stream()
                    .map(JsonObject.class::cast)
                    .map(row ->
                        row.getString("kind")
                            + ":"
                            + row.getString("source")
                            + ":"
                            + row.getInteger("tickets")))
        .hasSize(12)
        .startsWith("named:weekly:2")
        .endsWith("other::2", "direct::1");
  }

  @Test
  void shouldExportTheSourceAsText() {
    sell(JsonObject.of("utm_source", "news", "ref", "=1+1"));

    assertThat(server.get(shop.path("/orders.csv")).body().replace("\"", ""))
        .contains(String.join(",", OrderSource.NAMES), "news,,,,,'=1+1");
  }

  @Test
  void shouldPutTheSourceIntoTheSnapshot(@TempDir Path directory) throws Exception {
    sell(JsonObject.of("utm_medium", "email", "ref", "footer"));
    sell(JsonObject.of());
    Path file = directory.resolve("sales.sqlite");
    try (InputStream download = server.download("/v1/sales.sqlite")) {
      Files.copy(download, file);
    }

    try (Sql sql = Sql.open(file, List.of(), () -> false)) {
      List<String> rows =
          sql.list(
              "SELECT concat_ws(' ', utm_source, utm_medium, ref) FROM orders",
              row -> row.getString(1));
      assertThat(rows).containsExactlyInAnyOrder("email footer", "");
    }
  }
}
