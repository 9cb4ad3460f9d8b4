package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page of an event whose chart is replaced while somebody looks at it. */
@Tag("slow")
class NewerChartTest {
  private static final String HELD = "map.held.objects.map(({ label }) => label)";

  @Started private static Browser browser;
  @Started private static RunningServer server;

  /** The hall with another row, which comes first in the drawing. */
  private static byte[] withRowD() {
    return new String(SmallHall.drawing(), UTF_8)
        .replace(
            "\"rows\":[",
            "\"rows\":[{\"label\":\"D\",\"seats\":[{\"label\":\"1\",\"x\":20,\"y\":-20},"
                + "{\"label\":\"2\",\"x\":40,\"y\":-20}]},")
        .getBytes(UTF_8);
  }

  @Test
  void shouldShowNewPlacesWithoutAReloadAndKeepTheVisitorsSeats() {
    server.putOnSale("small", "A small show", SmallHall.drawing(), "");
    try (PageVisitor visitor = new PageVisitor(browser, Look.DARK)) {
      visitor.open(server.url("/e/small"));
      visitor.click("#best");
      visitor.awaitMap("map.held !== null");
      Object held = visitor.askMap(HELD);
      visitor.clickSeat("S-C-2");
      visitor.awaitMap("map.selection.length === 1");
      visitor.page().evaluate("() => { window.sameDocument = true; }");

      server.importDrawing("small", withRowD());
      server.patch("/v1/events/small", "{'chartVersion':0}");

      visitor.awaitMap("map.ready && map.chart.indexOf('S-D-1') >= 0 && map.held !== null");
      assertThat(visitor.askMap(HELD)).isEqualTo(held);
      assertThat(visitor.askMap("map.selection[0].label")).isEqualTo("S-C-2");
      assertThat(visitor.page().evaluate("() => window.sameDocument")).isEqualTo(true);
      visitor.clickSeat("S-D-1");
      visitor.awaitMap("map.selection.length === 2");
    }
  }

  @Test
  void shouldSwitchToANewerChartInTheBoxOffice() {
    server.putOnSale("office", "A show at the office", SmallHall.drawing(), "");
    server.importDrawing("office", withRowD());
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.LIGHT, server)) {
      clerk.logIn().go("event/office/map");

      clerk.click("#renew-chart");

      clerk.awaitText("Buyers now see the new seating chart.");
      assertThat(clerk.find("#renew-chart").count()).isZero();
    }
  }

  @Test
  void shouldReturnFromTheEditorAndOfferTheChartToOtherDates() {
    server.putOnSale("run", "A run", SmallHall.drawing(), "");
    server.post(
        "/v1/events/run/copies",
        "{'dates':[{'startsAt':'2099-03-06T19:30:00Z'}],'sameGroup':true}");
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.LIGHT, server)) {
      clerk.logIn().go("event/run/map");
      clerk.click("#edit-chart");
      clerk.click("#tool-booth");
      clerk.page().keyboard().press("Enter");

      clerk.click("#sell");

      clerk.awaitText("1 other date still uses an older seating chart.");
      assertThat(server.get("/v1/events/run")).contains("\"seats\":81");
      clerk.click("#renew-dates");
      clerk.awaitText("The other dates now use this seating chart.");
      assertThat(server.get("/v1/events/run.2099-03-06")).contains("\"seats\":81");
    }
  }

  @Test
  void shouldStayInTheEditorIfASoldSeatIsMissing() {
    server.putOnSale("sold", "A sold seat", withRowD(), "");
    server.post("/v1/events/sold/bookings", "{'objects':['S-D-1'],'order':'first'}");
    server.importDrawing("sold", SmallHall.drawing());
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.LIGHT, server)) {
      clerk.logIn().go("house/sold/sold");

      clerk.click("#sell");

      clerk.awaitText("would be lost (S-D-1)");
      assertThat(clerk.page().url()).endsWith("#/house/sold/sold");
      assertThat(server.get("/v1/events/sold")).contains("\"chartVersion\":1");
    }
  }
}
