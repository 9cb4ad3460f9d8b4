package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@Tag("integration")
class OpenLoopLoadGeneratorTest {
  private static final String HOUSE = "house";

  @TempDir private Path folder;

  @Test
  void shouldSellTwoSeatsToEverybodyWhoComes() throws Exception {
    try (TestServer node = node(HttpBounds.DEFAULT);
        OpenLoopLoadGenerator generator = open(node, 8)) {
      OpenLoopStatistics statistics = generator.runAtRate(50, 2, 0);
      generator.drain();

      OpenLoopStatistics.Buyers people = statistics.buyers();
      assertThat(people.offeredPerSecond()).isEqualTo(50);
      assertThat(people.arrivedPerSecond()).isPositive().isLessThan(50.5);
      assertThat(people.completed()).isPositive();
      assertThat(people.gaveUp() + people.holdsEnded() + statistics.errors()).isZero();
      assertThat(statistics.rejections().perSecond()).isZero();
      assertThat(statistics.seatsPerSecond()).isEqualTo(2 * statistics.bookings().perSecond());
      assertThat(statistics.seconds()).hasSize(2);
      List<String> statuses = ownedSeats(node);
      assertThat(statuses)
          .hasSizeBetween((int) (2 * people.completed()), 202)
          .containsOnly("booked");
    }
  }

  @Test
  void shouldContinueInTheNextShowWhenOneSellsOutAndEndThemAll() throws Exception {
    try (TestServer node = node(HttpBounds.DEFAULT);
        OpenLoopLoadGenerator generator = open(node, 8)) {
      long sold = 0;
      while (sold <= 1_100) {
        OpenLoopStatistics statistics = generator.runClosedLoop(8, 1);
        assertThat(statistics.errors()).isZero();
        sold += 2 * statistics.buyers().completed();
      }
      generator.drain();
      generator.deleteUsedEvents();

      assertThat(ownedSeats(node)).isEmpty();
    }
  }

  @Test
  void shouldRetryRejectedBuyers() throws Exception {
    HttpBounds few =
        new HttpBounds(
            8,
            1 << 20,
            4,
            30_000,
            2000,
            10,
            0,
            HttpBounds.DEFAULT.idleMillis(),
            HttpBounds.DEFAULT.proxyIdleMillis());
    try (TestServer node = node(few);
        OpenLoopLoadGenerator generator = open(node, 32)) {
      OpenLoopStatistics statistics = generator.runClosedLoop(32, 4);

      assertThat(statistics.rejections().perSecond()).isPositive();
      assertThat(statistics.rejections().withoutRetryAfter()).isZero();
      assertThat(statistics.buyers().completed()).isPositive();
    }
  }

  @Test
  void shouldCountRejectionsWithoutRetryAfter() throws Exception {
    try (FakeNode node = new FakeNode(4_000, 0, FakeNode.Fault.OVERLOADED);
        OpenLoopLoadGenerator generator = open(node, 8)) {
      OpenLoopStatistics statistics = generator.runAtRate(100, 2, 0);

      assertThat(statistics.rejections().withoutRetryAfter())
          .isPositive()
          .isEqualTo(
              statistics.seconds().stream().mapToLong(OpenLoopStatistics.Second::rejected).sum());
      assertThat(statistics.buyers().completed()).isPositive();
    }
  }

  @Test
  void shouldContinueOverANewConnectionWhenOneBreaks() throws Exception {
    try (FakeNode node = new FakeNode(4_000, 0, FakeNode.Fault.BROKEN_CONNECTIONS);
        OpenLoopLoadGenerator generator = open(node, 4)) {
      OpenLoopStatistics statistics = generator.runAtRate(50, 2, 0);

      assertThat(statistics.errors()).isPositive();
      assertThat(statistics.buyers().completed()).isGreaterThan(statistics.errors());
    }
  }

  @Test
  void shouldQueueAndCountBuyersWithoutAConnection() throws Exception {
    try (FakeNode node = new FakeNode(4_000, 0, FakeNode.Fault.NONE);
        OpenLoopLoadGenerator generator = open(node, 1)) {
      OpenLoopStatistics statistics = generator.runAtRate(100_000, 3, 0);

      assertThat(statistics.buyers().offeredPerSecond()).isEqualTo(100_000);
      assertThat(statistics.buyers().stillQueued()).isPositive();
      assertThat(statistics.buyers().unanswered()).isPositive();
      assertThat(statistics.holds().p99Millis()).isGreaterThan(500);
    }
  }

  @Test
  void shouldReportThatTheNodeIsGone() throws Exception {
    FakeNode node = new FakeNode(4_000, 0, FakeNode.Fault.NONE);
    try (OpenLoopLoadGenerator generator = open(node, 4)) {
      node.close();

      assertThatExceptionOfType(IOException.class).isThrownBy(() -> generator.runClosedLoop(4, 1));
    }
  }

  @Test
  void shouldReportThatNobodyCanSitTogether() throws Exception {
    try (FakeNode node = new FakeNode(1, 0, FakeNode.Fault.NONE)) {
      assertThatExceptionOfType(OnSaleException.class)
          .isThrownBy(() -> open(node, 4))
          .withMessageContaining("no two seats next to each other");
    }
  }

  private TestServer node(HttpBounds bounds) {
    return TestServer.start(TestServer.config(folder).withBounds(bounds));
  }

  private static OpenLoopLoadGenerator open(TestServer node, int connections) throws Exception {
    URI url = URI.create("http://127.0.0.1:" + node.port());
    try (EventSetup setup = new EventSetup(url, node.secretKey())) {
      setup.importDrawing(HOUSE, BenchmarkVenue.small());
    }
    return OpenLoopLoadGenerator.open(url, HOUSE, node.secretKey(), node.publicKey(), connections);
  }

  private static OpenLoopLoadGenerator open(FakeNode node, int connections) throws Exception {
    return OpenLoopLoadGenerator.open(node.url(), HOUSE, FakeNode.KEY, FakeNode.KEY, connections);
  }

  /** The status of every seat, in all events, that is not free. */
  private static List<String> ownedSeats(TestServer node) {
    JsonArray events = new JsonObject(node.get("/v1/events").body()).getJsonArray("items");
    return events.stream()
        .map(event -> "/v1/events/" + ((JsonObject) event).getString("key") + "/owners?limit=1000")
        .flatMap(path -> new JsonObject(node.get(path).body()).getJsonArray("items").stream())
        .map(owner -> ((JsonObject) owner).getString("status"))
        .toList();
  }
}
