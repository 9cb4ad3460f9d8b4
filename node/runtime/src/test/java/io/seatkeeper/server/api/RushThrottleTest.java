package io.seatkeeper.server.api;

import static io.seatkeeper.server.http.TestShop.sound;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RushThrottleTest {
  private static final String SPENT = "seatkeeper_background_seconds_total{kind=\"report\"} ";

  @Test
  void shouldChargeReportsAndExportsButNotSales(@TempDir Path directory) {
    try (TestServer server = TestServer.start(directory)) {
      TestShop shop = TestShop.open(server, "gala");
      shop.order("Stalls-A-1");
      sound(server.get(shop.path("/orders")));
      assertThat(spentSeconds(server)).isZero();

      for (String report : List.of("/report", "/settlement", "/orders.csv", "/receipts.csv")) {
        double before = spentSeconds(server);

        sound(server.get(shop.path(report)));

        assertThat(spentSeconds(server)).as(report).isGreaterThan(before);
      }
    }
  }

  private static double spentSeconds(TestServer server) {
    return server
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(SPENT))
        .mapToDouble(line -> Double.parseDouble(line.substring(SPENT.length())))
        .findFirst()
        .orElseThrow();
  }
}
