package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A purchase on a phone whose browser leaves the page 390 by 664 points, without scrolling. */
class PhonePurchaseTest {
  private static final Look SMALL =
      new Look(390, 664, 1, ColorScheme.LIGHT, ReducedMotion.NO_PREFERENCE);

  /** Whether all of an element is in the window, nothing lies over it, and a thumb can hit it. */
  private static final String IN_REACH =
      """
      element => {
        const { left, top, right, bottom } = element.getBoundingClientRect();
        const found = element.getRootNode().elementFromPoint((left + right) / 2, (top + bottom) / 2);
        return left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight
          && right - left >= 44 && bottom - top >= 44 && element.contains(found);
      }\
      """;

  /** The buttons and links that are too small for a thumb, in words. */
  private static final String TOO_SMALL =
      """
      () => [...document.querySelector('seat-page').renderRoot.querySelectorAll('button, select, a.go, input')]
        .map((element) => [element, element.getBoundingClientRect()])
        .filter(([, { width, height }]) => height > 0 && (width < 44 || height < 44))
        .map(([element]) => element.id || element.getAttribute('aria-label') || element.textContent.trim())
      """;

  @Started private static BrowserFixture pages;

  /** Presses what comes next where it stands. */
  private static void press(PageVisitor buyer, String selector) {
    Locator next = buyer.find(selector);
    next.waitFor();
    assertThat(next.evaluate(IN_REACH)).as(selector + " is in reach").isEqualTo(true);
    assertThat((List<?>) buyer.page().evaluate(TOO_SMALL)).as("too small for a thumb").isEmpty();
    next.click();
  }

  @Test
  void shouldHaveEveryNextStepInSight() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(SMALL)) {
      assertThat(buyer.find("#best").innerText()).isEqualTo("Find 2 tickets · €133");
      buyer.clickSeat("S-B-4");
      buyer.find("#hold").waitFor();
      buyer.clickSeat("S-B-5");
      buyer.awaitMap("map.selection.length === 2");

      assertThat(buyer.find(".onward").innerText())
          .contains("2 tickets · €133.00", "Section S, row B, seats 4 and 5");
      assertThat(buyer.find("#best").count()).as("what would throw the choice away").isZero();
      press(buyer, "#hold");
      press(buyer, "#checkout");
      press(buyer, "#pay");

      Locator ticket = buyer.find(".ticket");
      ticket.waitFor();
      assertThat(ticket.evaluate(IN_REACH)).as("the ticket is in sight").isEqualTo(true);
      assertThat(ticket.innerText())
          .contains("A small show", "Section\nS", "Row\nB", "Seats\n4, 5");
      press(buyer, "a.order");
      buyer.awaitText("Section S, row B, seat 5");
      buyer.assertContent();
    }
  }

  @Test
  void shouldNotMoveTheMapWhenASeatIsChosen() {
    try (PageVisitor buyer = pages.show("'purchaseLimit':20").visit(SMALL)) {
      Object before = buyer.askMap("JSON.stringify(map.locate('S-B-5'))");
      buyer.clickSeat("S-B-4");
      buyer.click("#hold");
      buyer.find("#checkout").waitFor();

      assertThat(buyer.askMap("JSON.stringify(map.locate('S-B-5'))")).isEqualTo(before);
    }
  }

  @Test
  void shouldPointOutASeatThatWouldBeLeftAlone() {
    try (PageVisitor buyer = pages.show("'purchaseLimit':20").visit(SMALL)) {
      buyer.askMap("map.select('S-B-2', 'S-B-3')");
      buyer.awaitText("This would leave a single-seat gap at Section S, row B, seat 1.");
      press(buyer, "#lone button");

      buyer.awaitGone("#lone");
      assertThat(buyer.askMap("map.selection.map(seat => seat.label).sort().join()"))
          .isEqualTo("S-B-1,S-B-2");
    }
  }

  @Test
  void shouldNotShowSoldOutToTheHolderOfTheLastTicket() {
    Show show = pages.show("'purchaseLimit':20");
    List<String> others = SmallHall.seats().stream().filter(seat -> !seat.equals("S-C-6")).toList();
    show.post(
        "/bookings",
        "{'objects':['" + String.join("','", others) + "',{'label':'Floor','quantity':50}]}");
    try (PageVisitor buyer = show.visit(SMALL)) {
      buyer.clickSeat("S-C-6");
      press(buyer, "#hold");
      press(buyer, "#checkout");
      press(buyer, "#pay");
      buyer.find(".ticket").waitFor();
      buyer.awaitMap("map.soldOut");

      assertThat(buyer.page().getByText("Sold out").count()).isZero();
    }
  }

  @Test
  void shouldShowPricesAndLeaveTheFiguresToTheOrganiser() {
    try (PageVisitor buyer = pages.show("'purchaseLimit':20").visit(SMALL)) {
      buyer.page().getByText("€41.50–€66.50").waitFor();
      assertThat(buyer.find("aside").innerText())
          .contains("Stalls", "30 left", "Floor", "€31.50")
          .doesNotContain("sold per second");
      assertThat(buyer.find(".pulse, #proof").count()).isZero();
    }
  }

  @Test
  void shouldLookForNothingDearerThanTheBuyerWants() {
    try (PageVisitor buyer = pages.show("'purchaseLimit':20").visit(SMALL)) {
      buyer.find("#most").selectOption("Up to €31.50");
      buyer.page().getByText("Find 2 tickets · €63").click();

      buyer.awaitHeard("Held for you: Floor.");
    }
  }
}
