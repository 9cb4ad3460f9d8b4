package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Route;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Chromium;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two people in two browsers on one event's page. */
@Tag("slow")
class EventPageTest {
  private static final double ONE_SECOND = 1_000;
  private static final double TIMEOUT = 15_000;
  private static final String SETTINGS = "'purchaseLimit':20";

  @TempDir private static Path folder;
  @AutoClose private static Chromium chromium;
  private static Browser firstBrowser;
  private static Browser secondBrowser;
  @Started private static RunningServer server;
  private static int events;

  private PageVisitor first;
  private PageVisitor second;
  private String event;

  @BeforeAll
  static void start() {
    chromium = new Chromium();
    firstBrowser = chromium.launch();
    secondBrowser = chromium.launch();
  }

  @BeforeEach
  void visit() {
    event = "show" + ++events;
    first = new PageVisitor(firstBrowser, Look.DARK);
    second = new PageVisitor(secondBrowser, Look.DARK);
  }

  @AfterEach
  void leave() {
    first.close();
    second.close();
  }

  private void open(String settings) {
    server.putOnSale(event, "A small show", SmallHall.drawing(), settings);
    first.open(server.url("/e/" + event));
    second.open(server.url("/e/" + event));
  }

  @Test
  void shouldShowOthersHoldsBookingsAndReleasesWithinASecond() {
    open(SETTINGS);

    first.clickSeat("S-B-4");
    first.clickSeat("S-B-5");
    first.click("#hold");
    first.find("#countdown").waitFor();
    second.awaitStatus("S-B-4", "held", ONE_SECOND);
    second.awaitStatus("S-B-5", "held", ONE_SECOND);

    first.click("#book");
    first.awaitText("Booked. Enjoy the show!");
    second.awaitStatus("S-B-4", "booked", ONE_SECOND);
    second.awaitStatus("S-B-5", "booked", ONE_SECOND);

    second.clickSeat("S-A-1");
    second.click("#hold");
    second.find("#countdown").waitFor();
    first.awaitStatus("S-A-1", "held", ONE_SECOND);
    second.click("#release");
    first.awaitStatus("S-A-1", "free", ONE_SECOND);
    second.awaitGone("#countdown");
    first.assertContent();
    second.assertContent();
  }

  @Test
  void shouldInviteToWinSeatsAgainstTheFansOfADemonstration() {
    server.putOnSale(event, "A small show", SmallHall.drawing(), SETTINGS);
    first.open(server.url("/e/" + event + "#fans=3000"));

    first.awaitText("Race 3,000 fans for two seats");
    first.click("#best");
    first.click("#book");

    first.awaitText("You beat 3,000 fans");
    first.awaitText("sold per second");
    assertThat(first.find("#proof").innerText()).isEqualTo("Sold twice 0");
    first.assertContent();
  }

  @Test
  void shouldReleaseSeatsWhenAHoldEnds() {
    open("'maxHoldMillis':3000");

    first.clickSeat("S-C-1");
    first.click("#hold");
    first.find("#countdown").waitFor();
    second.awaitStatus("S-C-1", "held", ONE_SECOND);

    second.awaitStatus("S-C-1", "free", TIMEOUT);
    first.awaitStatus("S-C-1", "free", TIMEOUT);
    first.awaitText("Time has run out and your seats have been released.");
    second.clickSeat("S-C-1");
    second.click("#hold");
    second.find("#countdown").waitFor();
    first.awaitStatus("S-C-1", "held", ONE_SECOND);
    first.assertContent();
  }

  @Test
  void shouldFindTheBestSeatsTogether() {
    open(SETTINGS);

    first.click("text=Stalls");
    first.click("#best");
    first.find("#countdown").waitFor();

    second.awaitStatus("S-A-5", "held", ONE_SECOND);
    second.awaitStatus("S-A-6", "held", ONE_SECOND);
    assertThat(second.status("S-A-4")).isEqualTo("free");
  }

  @Test
  void shouldBookPlacesOfAnArea() {
    open(SETTINGS);

    first.clickSeat("Floor");
    first.clickSeat("Floor");
    first.click("#hold");
    first.find("#countdown").waitFor();
    first.click("#book");
    first.awaitText("Booked. Enjoy the show!");

    second
        .page()
        .waitForFunction(
            "() => document.querySelector('seat-page').map.describe("
                + "document.querySelector('seat-page').map.locate('Floor').object).status"
                + " === '48 tickets left'");
    second.assertContent();
  }

  @Test
  void shouldKeepAHoldOverAReload() {
    open(SETTINGS);
    first.clickSeat("S-B-2");
    first.click("#hold");
    first.find("#countdown").waitFor();

    first.open(server.url("/e/" + event));
    first.find("#countdown").waitFor();
    first.click("#book");
    second.awaitStatus("S-B-2", "booked", TIMEOUT);
  }

  @Test
  void shouldRespectReducedMotion() {
    server.putOnSale(event, "A small show", SmallHall.drawing(), SETTINGS);
    try (PageVisitor calm = new PageVisitor(firstBrowser, Look.CALM)) {
      calm.open(server.url("/e/" + event));
      server.post("/v1/events/" + event + "/bookings", "{'objects':['S-B-7','S-B-8']}");
      calm.awaitStatus("S-B-7", "booked", TIMEOUT);

      assertThat(
              calm.page()
                  .evaluate("() => document.querySelector('seat-page').map.glow.glows.length"))
          .isEqualTo(0);
    }
  }

  @Test
  void shouldReconnectAfterTheNodeWasDown() throws IOException {
    open(SETTINGS);

    server.stop();
    first.awaitText("Reconnecting");
    server.startAgain();
    server.post("/v1/events/" + event + "/bookings", "{'objects':['S-A-9']}");

    first.awaitStatus("S-A-9", "booked", 2 * TIMEOUT);
    first.awaitGone(".banner p");
  }

  @Test
  void shouldOfferNoBookingInALiveWorkspace() throws IOException {
    try (RunningServer live = new RunningServer(folder.resolve("live"), Mode.LIVE)) {
      live.putOnSale(event, "A real show", SmallHall.drawing(), SETTINGS);
      first.open(live.url("/e/" + event));

      first.awaitText("This page is view only.");
      assertThat(first.find("#best").count()).isZero();
      first.clickSeat("S-B-4");
      first.awaitText("can’t buy on this page");
    }
  }

  @Test
  void shouldShowTheVenueMarkedAsNotLiveWhenTheFeedIsRejected() {
    server.putOnSale(event, "A small show", SmallHall.drawing(), SETTINGS);
    Route.FulfillOptions full = new Route.FulfillOptions().setStatus(503);
    first.page().route("**/changes*", route -> route.fulfill(full));
    first.page().navigate(server.url("/e/" + event));

    first.awaitStatus("S-A-1", "free", 2 * TIMEOUT);
    first.find("seatkeeper-map[stale]").waitFor();
  }

  @Test
  void shouldShowNothingAsFreeBeforeTheMapHasLoaded() {
    server.putOnSale(event, "A small show", SmallHall.drawing(), SETTINGS);
    first.page().route("**/changes*", Route::abort);
    first.page().navigate(server.url("/e/" + event));

    first.awaitText("Loading seat map");
    assertThat(first.page().getByText("left").count()).isZero();
  }

  @Test
  void shouldReportThatThereIsNoSuchEvent() {
    first.page().navigate(server.url("/e/nothing-here"));

    first.awaitText("We can’t find this event.");
  }
}
