package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Route;
import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An event's page before its sale, in a presale, in a pause, and after its end. */
@Tag("slow")
class SaleDoorsTest {
  /** The part of a countdown that runs in real time. */
  private static final Duration LAST_SECONDS = Duration.ofSeconds(2);

  @Started private static BrowserFixture pages;

  @Test
  void shouldCountDownAndOpenTheDoors() {
    Show show = pages.draft();
    Instant opening = pages.now().plusSeconds(600);
    show.put("/sale/schedule", "{'onSaleAt':'" + opening + "','timeZone':'Europe/Zurich'}");
    try (PageVisitor buyer = show.withAdjustableClock(Look.DARK).open(show.url())) {
      buyer.find("#doors").waitFor();
      assertThat(buyer.find(".doors").textContent()).contains("Europe/Zurich");
      Accessibility.assertAccessible(buyer.page(), "closed doors");
      buyer.clickSeat("S-A-1");
      buyer.awaitText("Sales have not opened yet.");

      pages.advanceTo(opening.minus(LAST_SECONDS), buyer);

      buyer.awaitGone(".doors");
      buyer.clickSeat("S-A-1");
      buyer.click("#hold");
      buyer.find("#countdown").waitFor();
      buyer.assertContent();
    }
  }

  @Test
  void shouldOpenOnTimeForAVisitorRejectedByTheFeed() {
    Show show = pages.draft();
    Instant opening = pages.now().plusSeconds(600);
    show.put("/sale/schedule", "{'onSaleAt':'" + opening + "'}");
    try (PageVisitor buyer = show.withAdjustableClock(Look.DARK)) {
      Route.FulfillOptions full = new Route.FulfillOptions().setStatus(503);
      buyer.page().route("**/changes*", route -> route.fulfill(full));
      buyer.open(show.url());
      buyer.find("#doors").waitFor();

      pages.advanceTo(opening.minus(LAST_SECONDS), buyer);
      buyer.awaitGone(".doors");
      buyer.clickSeat("S-A-1");
      buyer.click("#hold");
      buyer.find("#countdown").waitFor();
    }
  }

  @Test
  void shouldNotCloseAgainWhenAnOlderResponseArrivesLate() {
    Show show = pages.draft();
    show.put("/sale/schedule", "{'onSaleAt':'" + pages.now().plusSeconds(3600) + "'}");
    try (PageVisitor buyer = show.newVisitor(Look.DARK)) {
      List<Route> late = new ArrayList<>();
      String older = show.get("/overview");
      buyer.page().route("**/overview", late::add);
      buyer.open(show.url());
      buyer.find("#doors").waitFor();
      show.put("/sale/state", "{'state':'on-sale'}");
      buyer.awaitGone(".doors");

      late.getFirst().fulfill(new Route.FulfillOptions().setBody(older));
      buyer
          .page()
          .evaluate(
              """
              async () => {
                const page = document.querySelector('seat-page');
                await page.shop.terms.learned;
                await page.updateComplete;
              }\
              """);

      assertThat(buyer.find(".doors").count()).isZero();
    }
  }

  @Test
  void shouldAdmitABuyerWithThePresaleCode() {
    Show show = pages.draft();
    Instant now = pages.now();
    show.put(
        "/sale/schedule",
        "{'onSaleAt':'%s','presales':[{'channel':'','code':'SESAME','from':'%s','until':'%s'}]}"
            .formatted(now.plusSeconds(7200), now.minusSeconds(60), now.plusSeconds(3600)));
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      Accessibility.assertAccessible(buyer.page(), "a presale's door");
      buyer.find("#code").fill("guessed");
      buyer.click("#presale");
      buyer.awaitText("This code does not unlock any tickets right now.");
      Accessibility.assertAccessible(buyer.page(), "a wrong code");

      buyer.find("#code").fill("sesame");
      buyer.click("#presale");
      buyer.awaitGone(".doors");
      buyer.clickSeat("S-A-2");
      buyer.click("#hold");
      buyer.click("#checkout");
      buyer.click("#pay");
      buyer.awaitHeard("Booked. Enjoy the show!");
    }
  }

  @Test
  void shouldOpenAChannelsSeatsToABuyerWithItsCode() {
    Show show = pages.draft();
    show.updateObjects("{'label':'S-A-5','channel':'fanclub'}");
    Instant now = pages.now();
    show.put(
        "/sale/schedule",
        "{'onSaleAt':'%s','presales':[{'channel':'fanclub','code':'SESAME','from':'%s','until':'%s'}]}"
            .formatted(now.plusSeconds(7200), now.minusSeconds(60), now.plusSeconds(3600)));
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buyer.awaitMap(statusOf("S-A-5") + " === 'reserved for others'");
      assertThat(buyer.askMap(statusOf("S-A-6"))).isEqualTo("available");

      buyer.find("#code").fill("sesame");
      buyer.click("#presale");
      buyer.awaitMap(statusOf("S-A-5") + " === 'available'");
      assertThat(buyer.askMap(statusOf("S-A-6"))).isEqualTo("reserved for others");
      buyer.clickSeat("S-A-6");
      buyer.awaitHeard("Section S, row A, seat 6 is reserved for others.");
      buyer.clickSeat("S-A-5");
      buyer.click("#hold");
      buyer.awaitHeard("Held for you: Section S, row A, seat 5.");

      buyer.awaitText("This presale is sold out.");
      buyer.find("#doors").waitFor();
      Accessibility.assertAccessible(buyer.page(), "a presale whose seats are taken");
      Object asked = buyer.askMap("map.shop.keptSeats.asked");
      show.put("/sale/state", "{'state':'on-sale'}");
      buyer.awaitMap("map.sale.state === 'on-sale'");
      assertThat(buyer.askMap("map.shop.keptSeats.asked")).isNotEqualTo(asked);
      buyer.awaitMap(statusOf("S-A-6") + " === 'available'");
      buyer.awaitGone(".doors");
      buyer.assertContent();
    }
  }

  @Test
  void shouldAcceptTheCodeOfAPresaleThatOutlastsTheOpening() {
    Show show = pages.show("'purchaseLimit':20");
    show.updateObjects(
        SmallHall.seats().stream()
            .map("{'label':'%s','channel':'fanclub'}"::formatted)
            .collect(Collectors.joining(",")));
    Instant now = pages.now();
    show.put(
        "/sale/schedule",
        "{'presales':[{'channel':'fanclub','code':'SESAME','from':'%s','until':'%s'}]}"
            .formatted(now.minusSeconds(60), now.plusSeconds(3600)));
    try (PageVisitor buyer = show.visit(Look.PHONE)) {
      buyer.find(".kinds").getByText("presale only").waitFor();
      buyer.click(".presale summary");
      buyer.find("#code").fill("sesame");
      buyer.click("#presale");

      buyer.find(".kinds").getByText("30 left").waitFor();
      buyer.assertContent();
    }
  }

  @Test
  void shouldRemoveSetAsidePlacesFromOpenMaps() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      show.updateObjects("{'label':'S-A-5','channel':'sponsor'}");
      buyer.awaitMap(statusOf("S-A-5") + " === 'reserved for others'");

      buyer.clickSeat("S-A-5");
      buyer.awaitHeard("Section S, row A, seat 5 is reserved for others.");
      buyer.click("#list");
      buyer.awaitText("79 tickets available");
      buyer.find("seatkeeper-list #scroll").focus();
      buyer.type("ArrowDown", "ArrowRight", "ArrowRight", "ArrowRight", "ArrowRight");
      buyer.type("ArrowDown", "ArrowDown", "ArrowDown", "ArrowDown", "Enter");
      buyer.find("seatkeeper-list .here[aria-label$='reserved for others']").waitFor();
      assertThat(buyer.askMap("map.selection.length")).isEqualTo(0);
      buyer.assertContent();
    }
  }

  @Test
  void shouldNotifyEverybodyOfAPauseAtOnce() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK);
        PageVisitor other = show.visit(Look.PHONE)) {
      buyer.clickSeat("S-B-2");
      buyer.click("#hold");
      buyer.find("#checkout").waitFor();

      show.put("/sale/state", "{'state':'paused'}");
      buyer.awaitText("Sales are paused.");
      other.awaitText("Sales are paused.");
      Accessibility.assertAccessible(other.page(), "a pause");
      assertThat(other.find("#best").isDisabled()).isTrue();

      show.put("/sale/state", "{'state':'on-sale'}");
      buyer.awaitHeard("Sales have resumed.");
      buyer.click("#checkout");
      buyer.click("#pay");
      buyer.awaitHeard("Booked. Enjoy the show!");
    }
  }

  @Test
  void shouldReportThatTheSaleIsClosed() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      show.put("/sale/state", "{'state':'closed'}");

      buyer.awaitText("Sales have closed.");
      assertThat(buyer.find("#best").isDisabled()).isTrue();
      Accessibility.assertAccessible(buyer.page(), "a closed sale");
      buyer.assertContent();
    }
  }

  /** What the map calls the status of a seat, in JavaScript. */
  private static String statusOf(String label) {
    return "map.describe(map.chart.indexOf('" + label + "')).status";
  }

  /** The rejection names the limit, which is what the floor is called, too. */
  @Test
  void shouldKeepASelectionThatExceedsALoweredLimit() {
    byte[] drawing =
        new String(SmallHall.drawing(), UTF_8)
            .replace("\"label\":\"Floor\"", "\"label\":\"2\"")
            .getBytes(UTF_8);
    Show show = pages.show(drawing, "'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buyer.find("seatkeeper-map").focus();
      buyer.askMap("map.showCursor(map.chart.indexOf('2'))");
      buyer.type("Enter", "Enter", "Enter");
      buyer.awaitMap("map.shop.selected.get(map.chart.indexOf('2')) === 3");
      show.change("'purchaseLimit':2");
      buyer.click("#hold");

      buyer.awaitHeard("This event has a limit of 2 tickets per customer.");
      buyer.awaitMap("map.shop.selected.get(map.chart.indexOf('2')) === 3");
    }
  }
}
