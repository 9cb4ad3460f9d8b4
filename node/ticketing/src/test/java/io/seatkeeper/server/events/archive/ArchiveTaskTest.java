package io.seatkeeper.server.events.archive;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.http.MovingNode;
import io.seatkeeper.server.http.TestArchives;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the archive task takes out of memory, and when. */
@Tag("integration")
class ArchiveTaskTest {
  @Started("startAdjustable")
  private TestServer server;

  private String in(int days) {
    return server
        .time()
        .instant()
        .plus(Duration.ofDays(days))
        .truncatedTo(ChronoUnit.MINUTES)
        .toString();
  }

  private TestShop show(String event, JsonObject details) {
    TestShop shop = TestShop.open(server, event);
    succeeded(server.put(shop.path("/show"), details.encode()));
    return shop;
  }

  private TestShop show(String event, int inDays) {
    return show(event, JsonObject.of("startsAt", in(inDays)));
  }

  private List<String> archivedAfter(int days, String... events) {
    server.advance(Duration.ofDays(days));
    return Stream.of(events).filter(event -> TestArchives.isArchived(server, event)).toList();
  }

  @Test
  void shouldArchiveAnEventThirtyDaysAfterItsEnd() {
    show("concert", 0);
    show("festival", JsonObject.of("startsAt", in(0), "endsAt", in(3)));

    assertThat(archivedAfter(29, "concert", "festival")).isEmpty();
    assertThat(archivedAfter(2, "concert", "festival")).containsExactly("concert");
    assertThat(archivedAfter(3, "concert", "festival")).hasSize(2);
    assertThat(server.get("/metrics").body())
        .contains("seatkeeper_archived_events{shard=\"main\"} 2.0")
        .contains("seatkeeper_limit_used{limit=\"events\",shard=\"main\"} 0.0");
  }

  @Test
  void shouldWaitForTheLastEventOfAGroup() {
    show("run.first", 0);
    show("run.last", 10);

    assertThat(archivedAfter(35, "run.first", "run.last")).isEmpty();
    assertThat(archivedAfter(6, "run.first", "run.last")).hasSize(2);
  }

  @Test
  void shouldArchiveAnEventWithoutADateOnlyAfterItsSaleWasClosed() {
    server.createEvent("open");
    server.createEvent("closed");
    succeeded(server.put("/v1/events/closed/sale/state", "{\"state\":\"closed\"}"));

    assertThat(archivedAfter(29, "open", "closed")).isEmpty();
    assertThat(archivedAfter(2, "open", "closed")).containsExactly("closed");
  }

  @Test
  void shouldCloseASaleThatEndedDuringALongDowntime() {
    TestShop shop = show("gala", JsonObject.of("startsAt", in(2), "saleEndsAt", in(1)));

    server.advance(Duration.ofDays(40));

    server.advanceUntil(
        "the sale is closed",
        Duration.ofSeconds(1),
        () -> "closed".equals(server.get(shop.path("/sale")).json("state")));
  }

  @Test
  void shouldWaitADayAfterTheLastChange() {
    TestShop shop = show("gala", 0);
    server.advance(Duration.ofDays(40));
    succeeded(server.patch(shop.path(""), "{\"name\":\"Renamed\"}"));

    server.advance(Duration.ofHours(23));

    assertThat(TestArchives.isArchived(server, "gala")).isFalse();
    assertThat(archivedAfter(1, "gala")).hasSize(1);
  }

  @Test
  void shouldWaitUntilARefundIsPaid() {
    TestShop shop = show("gala", 0);
    Opened order = shop.buy("Stalls-A-1");
    succeeded(shop.step(order, "cancellation", "{}"));

    assertThat(archivedAfter(40, "gala")).isEmpty();
    succeeded(shop.step(order, "refund", "{}"));
    assertThat(archivedAfter(2, "gala")).hasSize(1);
  }

  @Test
  void shouldMoveAnArchivedGroupToAnotherShard(@TempDir Path other) throws Exception {
    try (MovingNode node = new MovingNode(other)) {
      TestShop shop = TestShop.open(node.server(), "gala");
      Opened order = shop.buy("Stalls-A-1");
      TestArchives.all(node.server(), "gala");
      String from = node.placement("gala").shard();
      String to =
          node.server().router().eventShards().stream()
              .map(Shard::name)
              .filter(name -> !name.equals(from))
              .findFirst()
              .orElseThrow();

      node.move("gala", to);

      assertThat(node.placement("gala").shard()).isEqualTo(to);
      assertThat(shop.state(order)).isEqualTo("captured");
    }
  }
}
