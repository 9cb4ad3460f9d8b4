package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Route;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the map looks, and what it shows before it knows what is free. */
@Tag("slow")
class MapViewTest {
  private static final String CHOSEN = "map.selection.map(({ label }) => label)";

  /** The map's colour some way below a seat, in units of the drawing. */
  private static final String COLOR =
      """
      (() => {
        const { scale, x, y, pen } = map.layers.front;
        const seat = map.chart.indexOf('S-A-3');
        const at = [map.chart.x[seat] * scale + x, (map.chart.y[seat] + %d) * scale + y];
        return pen.getImageData(...at.map(Math.round), 1, 1).data.join();
      })()
      """;

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int events;

  @BeforeAll
  static void start() {
    server.putOnSale("small", "A small show", SmallHall.drawing(), "");
    server.putOnSale("large", "A large show", new GeneratedVenue(90, 120, 0, 0, 0).drawing(), "");
  }

  @Test
  void shouldStayWhereItIsWhenSeatsInViewAreHeld() {
    try (PageVisitor visitor = new PageVisitor(browser, Look.DARK)) {
      visitor.open(server.url("/e/small"));
      Object before = visitor.askMap("map.camera.view()");

      visitor.click("#best");
      visitor.awaitMap("map.held !== null && !map.camera.flight");

      assertThat(visitor.askMap("map.camera.view()")).isEqualTo(before);
    }
  }

  @Test
  void shouldZoomInWhenSeatsAreTooSmallToAimAt() {
    try (PageVisitor visitor = new PageVisitor(browser, Look.PHONE)) {
      visitor.open(server.url("/e/large"));

      visitor.clickSeat("R40-60");
      visitor.awaitMap("map.camera.scale > 2 * map.camera.whole().scale && !map.camera.flight");
      assertThat(visitor.askMap(CHOSEN)).isEqualTo(List.of());

      visitor.clickSeat("R40-60");
      visitor.awaitMap("map.selection.length > 0");
      assertThat(visitor.askMap(CHOSEN)).isEqualTo(List.of("R40-60"));
    }
  }

  @Test
  void shouldChooseTheSmallestSeatByKeyboard() {
    try (PageVisitor visitor = new PageVisitor(browser, Look.PHONE)) {
      visitor.open(server.url("/e/large"));
      visitor.find("seatkeeper-map").focus();

      visitor.type("ArrowRight", "Enter");

      visitor.awaitMap("map.selection.length === 1");
    }
  }

  @Test
  void shouldShowTheVenueWithoutSeatsUntilAvailabilityIsLoaded() {
    try (PageVisitor visitor = new PageVisitor(browser, Look.LIGHT)) {
      visitor.page().context().route("**/changes*", Route::abort);
      visitor.page().context().route("**/objects*", Route::abort);
      visitor.page().navigate(server.url("/e/small"));

      visitor.awaitMap("map?.fitted && !map.frame");

      assertThat(visitor.askMap(COLOR.formatted(0))).isEqualTo(visitor.askMap(COLOR.formatted(15)));
      visitor.page().context().unroute("**/objects*");
      visitor.awaitMap("map.ready && !map.frame");
      assertThat(visitor.askMap(COLOR.formatted(0)))
          .isNotEqualTo(visitor.askMap(COLOR.formatted(15)));
    }
  }

  @Test
  void shouldShowRowAndSeatOfANumberWithADash() {
    String drawing = new String(SmallHall.drawing(), UTF_8);
    byte[] doubleSeats =
        drawing.replace("{\"label\":\"1\",", "{\"label\":\"1-2\",").getBytes(UTF_8);
    server.putOnSale("double", "With a double seat", doubleSeats, "");
    try (PageVisitor visitor = new PageVisitor(browser, Look.DARK)) {
      visitor.open(server.url("/e/double"));

      visitor.clickSeat("S-A-1-2");
      visitor.awaitMap("map.selection.length === 1");

      assertThat(
              visitor.askMap("map.selection.map(({ section, row, seat }) => [section, row, seat])"))
          .isEqualTo(List.of(List.of("S", "A", "1-2")));
    }
  }

  @Test
  void shouldNameSeatsOfAnOrderAsTheMapDoes() {
    String drawing =
        new String(SmallHall.drawing(), UTF_8)
            .replace("{\"label\":\"1\",", "{\"label\":\"1-2\",")
            .replace(
                "\"rows\":[",
                "\"rows\":[{\"label\":\"D\",\"seats\":[{\"label\":\"3-4\",\"x\":400,\"y\":200}]},");
    server.putOnSale("ordered", "With double seats", drawing.getBytes(UTF_8), "");
    String token = new JsonObject(server.post("/v1/hold-tokens", "{}")).getString("holdToken");
    String named = "'holdToken':'" + token + "'";
    String event = "/v1/events/ordered";
    server.post(event + "/holds", "{" + named + ",'objects':['S-A-1-2','S-A-2','S-D-3-4']}");
    JsonObject order = new JsonObject(server.post(event + "/orders", "{" + named + "}"));
    try (PageVisitor visitor = new PageVisitor(browser, Look.DARK)) {
      visitor.page().navigate(server.url(order.getString("link")));
      visitor.find(".lines b").first().waitFor();

      assertThat(visitor.find(".lines b").allInnerTexts())
          .containsExactlyInAnyOrder(
              "Section S, row A, seat 1-2",
              "Section S, row A, seat 2",
              "Section S, row D, seat 3-4");
    }
  }

  /** Rows of one seat each; what stands beside them in the same section says how rows are named. */
  @ParameterizedTest
  @CsvSource({"A,11-12", "D,1-2", "D,7"})
  void shouldShowRowAndNumberOfASeatWithoutNeighbours(String row, String seat) {
    String drawing = new String(SmallHall.drawing(), UTF_8);
    String alone =
        "{\"label\":\"%s\",\"seats\":[{\"label\":\"%s\",\"x\":400,\"y\":200}]},"
            .formatted(row, seat);
    String event = "alone" + ++events;
    server.putOnSale(
        event,
        "With a seat alone",
        drawing.replace("\"rows\":[", "\"rows\":[" + alone).getBytes(UTF_8),
        "");
    try (PageVisitor visitor = new PageVisitor(browser, Look.DARK)) {
      visitor.open(server.url("/e/" + event));

      String label = "S-" + row + "-" + seat;
      assertThat(
              visitor.askMap(
                  "(({ row, number }) => [row, number])(map.chart.describe(map.chart.indexOf('"
                      + label
                      + "')))"))
          .isEqualTo(List.of(row, seat));
    }
  }
}
