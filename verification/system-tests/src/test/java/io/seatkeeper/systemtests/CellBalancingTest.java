package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.systemtests.TwoCells.column;
import static io.seatkeeper.systemtests.TwoCells.createIn;
import static io.seatkeeper.systemtests.TwoCells.open;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.state.ClusterDocuments;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A third cell in the primary cell's region. */
@Timeout(180)
@Tag("integration")
class CellBalancingTest {
  @Test
  void shouldShareARegionsEventsWithAnAddedCellUntilItIsRetired(@TempDir Path folder)
      throws IOException {
    try (TwoCells cells = new TwoCells(folder, 1, null)) {
      TestServer eu = cells.eu;
      List<TestShop> shops =
          Stream.of("a", "b", "c").map(key -> open(cells.us, key, "europe")).toList();
      List<Opened> orders =
          new ArrayList<>(shops.stream().map(shop -> shop.buy("Stalls-A-1")).toList());
      try (TestServer _ = eu.joinedBy(cells.join("eu2", "europe", "second"))) {
        eu.advanceUntil(
            "the cells are even",
            Duration.ofSeconds(2),
            () -> !new ClusterDocuments(eu.shard()).read("log/shared-with.").isEmpty());

        assertThat(column(cells.us.get("/v1/events"), "cell"))
            .containsExactlyInAnyOrder("default", "default", "second", "second");
        shops.forEach(shop -> orders.add(shop.buy("Stalls-A-2")));

        Until.holds(
            "the cell is empty",
            () -> eu.admin(setup -> setup.retireCell("second", true)).contains("has no events"));
        assertThat(succeeded(createIn(eu, "d", "europe")).json("cell")).isEqualTo("default");
        eu.admin(setup -> {
          setup.removeCell("second", false);
          return true;
        });
      }
      cells.awaitConnected();

      shops.forEach(shop -> orders.add(shop.buy("Stalls-A-3")));
      assertThat(column(cells.us.get("/v1/orders"), "order"))
          .containsExactlyInAnyOrderElementsOf(orders.stream().map(Opened::order).toList());
      cells.join("eu3", "europe", "third");
      assertThat(eu.router().cells().all())
          .as("event numbers are not reused")
          .extracting(Cell::number)
          .containsExactly(0, 1, 3);
    }
  }

  @Test
  void shouldLeavePinnedQueuedAndImminentGroupsInPlace(@TempDir Path folder) throws IOException {
    try (TwoCells cells = new TwoCells(folder, 1, null)) {
      TestServer eu = cells.eu;
      open(eu, "pinned", "america");
      eu.moveToCell("pinned", "default");
      succeeded(eu.put(open(eu, "queued", "europe").path("/waiting-room"), "{\"on\":true}"));
      succeeded(
          eu.post(
              "/v1/events",
              "{\"key\":\"soon\",\"chart\":\"house\",\"region\":\"europe\",\"draft\":true}"));
      succeeded(
          eu.put(
              "/v1/events/soon/sale/schedule",
              "{\"onSaleAt\":\"%s\"}".formatted(eu.time().instant().plusSeconds(3500))));

      try (TestServer second = eu.joinedBy(cells.join("eu2", "europe", "second"))) {
        Until.holds(
            "balancing has ended",
            () -> !new ClusterDocuments(eu.shard()).read("log/shared-with.").isEmpty());

        assertThat(List.of("early", "pinned", "queued", "soon"))
            .filteredOn(key -> second.router().shardWithEvent(key) != null)
            .containsExactly("early");
      }
    }
  }

  @Test
  void shouldNotRetireACellWithUndeliveredWebhooks(@TempDir Path folder) throws IOException {
    try (TwoCells cells = new TwoCells(folder, 1, null)) {
      TestServer eu = cells.eu;
      succeeded(
          eu.put(
              "/v1/webhooks/shop", "{\"url\":\"http://127.0.0.1:%d/\"}".formatted(FreePort.any())));
      open(eu, "west", "america").buy("Stalls-A-1");
      eu.moveToCell("west", "default");

      assertThat(eu.<String>admin(setup -> setup.retireCell("us", true)))
          .contains("The webhook shop has undelivered changes");
    }
  }
}
