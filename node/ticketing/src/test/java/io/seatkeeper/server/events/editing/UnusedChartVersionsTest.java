package io.seatkeeper.server.events.editing;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.http.MovingNode;
import io.seatkeeper.server.http.TestArchives;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestVenue;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnusedChartVersionsTest {
  private static final String UNUSED = "/v1/charts/house/unused-versions";

  @Started private MovingNode node;
  private TestServer server;

  @BeforeEach
  void start() throws IOException {
    server = node.server();
  }

  private void storeVersion() {
    succeeded(server.post("/v1/charts/house", TestVenue.DRAWING));
  }

  private List<Integer> versions(Shard shard) {
    return shard.read(view -> view.chartVersions("main", "house")).stream()
        .map(ChartView::version)
        .toList();
  }

  @Test
  void shouldKeepTheNewestVersionAndThoseOfEventsAndReceipts() {
    TestShop sold = TestShop.open(server, "sold");
    succeeded(sold.pay(sold.order("Stalls-A-1"), TestCard.SUCCEEDS));
    storeVersion();
    server.createEvent("archived");
    storeVersion();
    server.createEvent("deleted");
    storeVersion();
    storeVersion();
    storeVersion();
    succeeded(server.patch(sold.path(""), "{\"chartVersion\":5}"));
    succeeded(server.delete("/v1/events/deleted"));
    TestArchives.all(server, "sold");
    TestArchives.all(server, "archived");

    succeeded(server.delete(UNUSED));

    assertThat(versions(server.shard())).containsExactly(1, 2, 3, 5, 6);
  }

  @Test
  void shouldRemoveTheCopiesOfAShardToo() {
    server.createEvent("gala");
    storeVersion();
    succeeded(server.patch("/v1/events/gala", "{\"chartVersion\":0}"));

    succeeded(server.delete(UNUSED));

    assertThat(versions(Objects.requireNonNull(server.router().shardWithEvent("gala"))))
        .containsExactly(2);
    assertThat(server.post("/v1/charts/house", TestVenue.DRAWING).number("version")).isEqualTo(3);
  }

  @Test
  void shouldRejectAnUnknownChart() {
    assertThat(server.delete(UNUSED).code()).isEqualTo("CHART_UNKNOWN");
  }
}
