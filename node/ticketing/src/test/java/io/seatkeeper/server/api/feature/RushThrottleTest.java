package io.seatkeeper.server.api.feature;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RushThrottleTest {
  private static final String THROTTLED = "seatkeeper_background_throttled ";

  @Test
  void shouldChargeReportsAndExportsButNotSales(@TempDir Path directory) {
    try (TestServer server = TestServer.start(directory)) {
      TestShop shop = TestShop.open(server, "gala");
      shop.order("Stalls-A-1");
      succeeded(server.get(shop.path("/orders")));
      assertThat(spentSeconds(server, "report")).isZero();

      for (String report : List.of("/report", "/settlement", "/orders.csv", "/receipts.csv")) {
        double before = spentSeconds(server, "report");

        succeeded(server.get(shop.path(report)));

        assertThat(spentSeconds(server, "report")).as(report).isGreaterThan(before);
      }
    }
  }

  @Test
  void shouldChargeIndexingAndTheSqlSnapshot(@TempDir Path directory) {
    try (TestServer server = TestServer.start(directory)) {
      succeeded(server.get("/v1/sales.sqlite"));

      assertThat(spentSeconds(server, "snapshot")).isPositive();
      Until.holds("indexing is charged", () -> spentSeconds(server, "index") > 0);
    }
  }

  @Test
  void shouldThrottleWhileManySeatsChange(@TempDir Path directory) {
    try (TestServer server = TestServer.start(directory)) {
      byte[] drawing = BenchmarkVenue.drawing("House", 1_000);
      succeeded(server.post("/v1/charts/house", new String(drawing, UTF_8)));
      server.createEvent("gala");
      assertThat(metric(server, THROTTLED)).isZero();
      JsonObject seats = JsonObject.of("holdToken", server.token());
      JsonObject best =
          seats
              .copy()
              .put(
                  "bestAvailable",
                  JsonObject.of("count", 50, "fallbacks", List.of("scattered", "acrossSections")));
      JsonArray held =
          new JsonObject(succeeded(server.post("/v1/events/gala/holds", best.encode())).body())
              .getJsonArray("objects");
      seats.put(
          "objects",
          held.stream().map(object -> ((JsonObject) object).getString("label")).toList());

      Until.holds(
          "the node throttles",
          () -> {
            for (int round = 0; round < 3; round++) {
              succeeded(server.post("/v1/events/gala/releases", seats.encode()));
              succeeded(server.post("/v1/events/gala/holds", seats.encode()));
            }
            return metric(server, THROTTLED) == 1;
          });
    }
  }

  @Test
  void shouldThrottleWhileACrowdRequestsATakenSeat(@TempDir Path directory) {
    try (TestServer server = TestServer.start(directory);
        ExecutorService crowd = Executors.newVirtualThreadPerTaskExecutor()) {
      TestShop shop = TestShop.open(server, "gala");
      shop.order("Stalls-A-1");
      String seat = "{\"items\":[{\"label\":\"Stalls-A-1\"}]}";
      for (int buyer = 0; buyer < 200; buyer++) {
        crowd.execute(() -> {
          while (!crowd.isShutdown()) {
            server.post(shop.path("/purchases"), seat);
          }
        });
      }

      Until.holds("the node throttles", () -> metric(server, THROTTLED) == 1);
    }
  }

  private static double spentSeconds(TestServer server, String kind) {
    return metric(server, "seatkeeper_background_seconds_total{kind=\"" + kind + "\"} ");
  }

  private static double metric(TestServer server, String series) {
    return server
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(series))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
        .findFirst()
        .orElseThrow();
  }
}
