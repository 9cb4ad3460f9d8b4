package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A buyer's turn expires. These tests advance time, so they share their node with no others. */
@Tag("slow")
class WaitingTurnTest {
  private static final Duration INSIDE = Duration.ofSeconds(40);

  @Started private static BrowserFixture pages;

  private static Show withShortTurns() {
    return pages.show("'purchaseLimit':20").withWaitingRoom(",'insideMillis':" + INSIDE.toMillis());
  }

  private static PageVisitor open(Show show, Look look) {
    PageVisitor visitor = show.withAdjustableClock(look);
    visitor.page().navigate(show.url());
    return visitor;
  }

  @Test
  void shouldOfferToJoinAgainWhenTheTimeInsideIsOver() {
    Show show = withShortTurns();
    try (PageVisitor buyer = open(show, Look.DARK)) {
      buyer.hold("S-A-1");
      pages.advance(INSIDE, buyer);
      buyer.awaitHeard("Time has run out");

      buyer.askMap("map.select('S-A-2')");
      buyer.click("#hold");

      buyer.awaitText("Your time has run out");
      buyer.click("#go");
      buyer.hold("S-A-1");
    }
  }

  @Test
  void shouldKeepSeatsAndTheirClockThroughAPause() {
    Show show = withShortTurns();
    try (PageVisitor buyer = open(show, Look.PHONE)) {
      buyer.hold("S-A-1");
      show.put("/sale/state", "{'state':'paused'}");
      buyer
          .page()
          .waitForFunction(
              "() => document.querySelector('seat-page').shop.inside.stoppedMillis !== null");
      pages.advance(Duration.ofMillis(1100), buyer);
      String left = buyer.find("#countdown").textContent();

      pages.advance(INSIDE, buyer);

      assertThat(buyer.find("#countdown").textContent()).isEqualTo(left);
      show.put("/sale/state", "{'state':'on-sale'}");
      buyer.click("#checkout");
      buyer.click("#pay");
      buyer.awaitHeard("Booked. Enjoy the show!");
    }
  }

  @Test
  void shouldRecogniseAVisitorWhoReturnsAfterAPurchase() {
    Show show = withShortTurns();
    try (PageVisitor buyer = open(show, Look.PHONE)) {
      buyer.hold("S-A-1");
      buyer.click("#checkout");
      buyer.click("#pay");
      buyer.awaitHeard("Booked. Enjoy the show!");
      pages.advance(INSIDE, buyer);

      buyer.page().reload();

      buyer.awaitText("You have placed your order");
      buyer.click("#tickets");
      buyer.find(".ticket").waitFor();
    }
  }

  @Test
  void shouldFindSeatsAgainWhoseTimeWasExtended() {
    Show show = withShortTurns();
    try (PageVisitor buyer = open(show, Look.DARK)) {
      buyer.hold("S-A-1");
      buyer.click("#extend");
      buyer.awaitHeard("Your seats are held for");
      pages.advance(INSIDE, buyer);

      buyer.page().reload();

      buyer.find("#checkout").waitFor();
      buyer.awaitMap("map.held.objects[0].label === 'S-A-1'");
    }
  }

  @Test
  void shouldLeadAGuestWhoseTimeIsOverToTheLine() {
    Show show = withShortTurns();
    show.pauseQueue(true);
    String link = show.guestUrl();
    try (PageVisitor guest = show.withAdjustableClock(Look.PHONE)) {
      pages.advance(INSIDE, guest);
      Until.holds(
          "the link is over",
          () -> {
            guest.page().navigate("about:blank");
            guest.page().navigate(link);
            guest.find("seat-page, waiting-line #go:visible").first().waitFor();
            return guest.find("seat-page").count() == 0;
          });
      guest.awaitText("This guest link is not valid");
      Accessibility.assertAccessible(guest.page(), "a guest link that is over");
      guest.picture("line-guest-over");

      guest.click("#go");

      guest.find("dt:text-is('Your place')").waitFor();
    }
  }
}
