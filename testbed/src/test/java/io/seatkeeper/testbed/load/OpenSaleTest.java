package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.server.charts.BenchmarkVenue;
import io.seatkeeper.server.exchange.HttpBounds;
import io.seatkeeper.server.http.TestServer;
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
class OpenSaleTest {
  private static final String HOUSE = "house";

  @TempDir private Path folder;

  @Test
  void shouldSellTwoSeatsToEverybodyWhoComes() throws Exception {
    try (TestServer node = node(HttpBounds.DEFAULT);
        OpenSale sale = open(node, 8)) {
      SaleFigures figures = sale.come(50, 2, 0);
      sale.settle();

      SaleFigures.People people = figures.people();
      assertThat(people.offeredPerSecond()).isEqualTo(50);
      assertThat(people.camePerSecond()).isPositive().isLessThan(50.5);
      assertThat(people.gotThrough()).isPositive();
      assertThat(people.gaveUp() + people.holdsEnded() + figures.otherwise()).isZero();
      assertThat(figures.refusals().perSecond()).isZero();
      assertThat(figures.seatsPerSecond()).isEqualTo(2 * figures.bookings().perSecond());
      assertThat(figures.seconds()).hasSize(2);
      List<String> statuses = ownedSeats(node);
      assertThat(statuses)
          .hasSizeBetween((int) (2 * people.gotThrough()), 202)
          .containsOnly("booked");
    }
  }

  @Test
  void shouldGoOnInTheNextShowWhenAHouseIsFullAndEndThemAll() throws Exception {
    try (TestServer node = node(HttpBounds.DEFAULT);
        OpenSale sale = open(node, 8)) {
      long sold = 0;
      while (sold <= 1_100) {
        SaleFigures figures = sale.serve(8, 1);
        assertThat(figures.otherwise()).isZero();
        sold += 2 * figures.people().gotThrough();
      }
      sale.settle();
      sale.endShows();

      assertThat(ownedSeats(node)).isEmpty();
    }
  }

  @Test
  void shouldLetPeopleComeBackWhoWereTurnedAway() throws Exception {
    HttpBounds few = new HttpBounds(8, 1 << 20, 4, 30_000, 2000, 10, 0);
    try (TestServer node = node(few);
        OpenSale sale = open(node, 32)) {
      SaleFigures figures = sale.serve(32, 4);

      assertThat(figures.refusals().perSecond()).isPositive();
      assertThat(figures.refusals().silent()).isZero();
      assertThat(figures.people().gotThrough()).isPositive();
    }
  }

  @Test
  void shouldCountRefusalsThatDoNotSayWhenToComeBack() throws Exception {
    try (FakeNode node = new FakeNode(4_000, 0, FakeNode.Fault.OVERLOADED);
        OpenSale sale = open(node, 8)) {
      SaleFigures figures = sale.come(100, 2, 0);

      assertThat(figures.refusals().silent())
          .isPositive()
          .isEqualTo(figures.seconds().stream().mapToLong(SaleFigures.Second::refused).sum());
      assertThat(figures.people().gotThrough()).isPositive();
    }
  }

  @Test
  void shouldGoOnOverANewConnectionWhenOneBreaks() throws Exception {
    try (FakeNode node = new FakeNode(4_000, 0, FakeNode.Fault.BROKEN_CONNECTIONS);
        OpenSale sale = open(node, 4)) {
      SaleFigures figures = sale.come(50, 2, 0);

      assertThat(figures.otherwise()).isPositive();
      assertThat(figures.people().gotThrough()).isGreaterThan(figures.otherwise());
    }
  }

  @Test
  void shouldHaveThoseWaitInLineWhoFindNoConnectionAndCountThat() throws Exception {
    try (FakeNode node = new FakeNode(4_000, 0, FakeNode.Fault.NONE);
        OpenSale sale = open(node, 1)) {
      SaleFigures figures = sale.come(100_000, 2, 0);

      assertThat(figures.people().offeredPerSecond()).isEqualTo(100_000);
      assertThat(figures.people().stillInLine()).isPositive();
      assertThat(figures.holds().p99Millis()).isGreaterThan(500);
    }
  }

  @Test
  void shouldSayThatTheNodeIsGone() throws Exception {
    FakeNode node = new FakeNode(4_000, 0, FakeNode.Fault.NONE);
    try (OpenSale sale = open(node, 4)) {
      node.close();

      assertThatExceptionOfType(IOException.class).isThrownBy(() -> sale.serve(4, 1));
    }
  }

  @Test
  void shouldSayThatNobodyCanSitTogether() throws Exception {
    try (FakeNode node = new FakeNode(1, 0, FakeNode.Fault.NONE)) {
      assertThatExceptionOfType(OnSaleException.class)
          .isThrownBy(() -> open(node, 4))
          .withMessageContaining("no two seats next to each other");
    }
  }

  private TestServer node(HttpBounds bounds) {
    return TestServer.start(TestServer.config(folder).withBounds(bounds));
  }

  private static OpenSale open(TestServer node, int connections) throws Exception {
    URI url = URI.create("http://127.0.0.1:" + node.port());
    try (EventSetup setup = new EventSetup(url, node.secretKey())) {
      setup.importDrawing(HOUSE, BenchmarkVenue.small());
    }
    return OpenSale.open(url, HOUSE, node.secretKey(), connections);
  }

  private static OpenSale open(FakeNode node, int connections) throws Exception {
    return OpenSale.open(node.url(), HOUSE, FakeNode.KEY, connections);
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
