package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A purchase on an event's page, from the choice to the order's link. */
@Tag("slow")
@Order(2)
class PurchaseTest {
  private static final double TIMEOUT = 15_000;
  private static final String DECLINED = "4000 0000 0000 0002";
  private static final String SLOW = "4000 0000 0000 0077";

  /** As often as the page asks for one thing before it says that nobody answers. */
  private static final int ANSWERS_LOST = 3;

  private static final String LATE = "4000 0000 0000 0093";

  @Started private static BrowserFixture pages;

  private static void hold(PageVisitor visitor, String... seats) {
    for (String seat : seats) {
      visitor.clickSeat(seat);
    }
    visitor.click("#hold");
    visitor.find("#checkout").waitFor();
  }

  private static void pay(PageVisitor visitor, String card) {
    visitor.find("#card").fill(card);
    visitor.click("#pay");
  }

  @Test
  void shouldSellTicketsOfDifferentTypesByMouse() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      hold(buyer, "S-B-4", "S-B-5");
      buyer.page().getByLabel("Ticket type for Section S, row B, seat 5").selectOption("child");
      assertThat(buyer.find("#total").textContent()).isEqualTo("€108.00");
      Accessibility.assertAccessible(buyer.page(), "a basket");
      buyer.page().reload();
      buyer.find("#total").waitFor();
      assertThat(buyer.find("#total").textContent()).isEqualTo("€108.00");

      buyer.click("#checkout");
      buyer.find("#pay").waitFor();
      assertThat(buyer.find("#pay").textContent()).isEqualTo("Pay €108.00");
      Accessibility.assertAccessible(buyer.page(), "an order to pay");
      buyer.click("#pay");

      buyer.awaitText("Booked. Enjoy the show!");
      buyer.awaitStatus("S-B-4", "booked", TIMEOUT);
      Accessibility.assertAccessible(buyer.page(), "a paid order");
      buyer.click("a.order");
      buyer.awaitText("the seats are yours");
      buyer.awaitText("€108.00");
      Accessibility.assertAccessible(buyer.page(), "an order's page");
      buyer.assertContent();
    }
  }

  @Test
  void shouldListLinesThatAddUpToTheOrderTotal() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.newVisitor(Look.DARK)) {
      buyer.page().navigate(show.orderUrl("{'label':'Floor','quantity':4}"));

      assertThat(buyer.find(".lines em").innerText()).isEqualTo("€126.00");
      assertThat(buyer.find("dl.sum dd").allInnerTexts()).containsExactly("€126.00", "€6.00");
    }
  }

  @Test
  void shouldSellByKeyboardAlone() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.LIGHT)) {
      buyer.find(".skip").waitFor();
      buyer.type("Tab", "Enter");
      buyer.find("seatkeeper-list .here").waitFor();
      buyer.find("seatkeeper-list #scroll").focus();
      buyer.type("ArrowDown", "ArrowRight", "ArrowRight", "ArrowRight", "ArrowRight", "Enter");
      buyer.tabTo("hold");
      buyer.type("Enter");
      buyer.awaitHeard("Held for you: Section S, row A, seat 1.");
      buyer.awaitFocus("#checkout");
      buyer.type("Enter");
      buyer.awaitFocus("#pay");
      buyer.type("Enter");

      buyer.awaitHeard("Booked. Enjoy the show!");
      buyer.awaitFocus("a.order");
      buyer.assertContent();
    }
  }

  @Test
  void shouldSellASeatToOneOfTwoAndTheNeighboursToTheOther() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor one = show.visit(Look.DARK);
        PageVisitor other = show.visit(Look.PHONE)) {
      one.clickSeat("S-B-6");
      other.clickSeat("S-B-6");
      one.find("#hold").waitFor();
      other.find("#hold").waitFor();
      one.click("#hold");
      other.awaitHeard("Section S, row B, seat 6 has just gone to someone else.");
      one.find("#checkout").waitFor();

      other.click("#take");
      if (other.find("#hold").count() > 0) {
        other.click("#hold");
      }
      other.find("#checkout").waitFor();
      for (PageVisitor buyer : List.of(one, other)) {
        buyer.click("#checkout");
        buyer.click("#pay");
        buyer.awaitHeard("Booked. Enjoy the show!");
      }
      one.awaitStatus("S-B-6", "booked", TIMEOUT);
      String orders = show.get("/orders?state=captured");
      assertThat(orders).containsOnlyOnce("\"label\":\"S-B-6\"").containsPattern("\"S-B-[57]\"");
    }
  }

  @Test
  void shouldSellOnAPhone() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.PHONE)) {
      buyer.click("#best");
      buyer.click("#checkout");
      buyer.click("#pay");

      buyer.awaitHeard("Booked. Enjoy the show!");
      Object overflow =
          buyer.page().evaluate("() => document.documentElement.scrollWidth - innerWidth");
      assertThat(overflow).isEqualTo(0);
      buyer.assertContent();
    }
  }

  @Test
  void shouldKeepTheSeatsOfADeclinedCardForAnotherOne() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      hold(buyer, "S-C-3");
      buyer.click("#checkout");
      pay(buyer, DECLINED);
      buyer.awaitHeard("Your card was declined.");
      buyer.find("#checkout").waitFor();
      buyer.find(".declined").waitFor();
      buyer.awaitStatus("S-C-3", "held", TIMEOUT);
      Accessibility.assertAccessible(buyer.page(), "a declined card");

      buyer.click("#checkout");
      buyer.find("#pay").waitFor();
      buyer.click("#pay");
      buyer.awaitHeard("Booked. Enjoy the show!");
      assertThat(show.get("/orders?state=failed")).contains("S-C-3");
      assertThat(show.get("/orders?state=captured")).contains("S-C-3");
    }
  }

  @Test
  void shouldRecoverTheOrderAfterEveryResponseWasLost() {
    Show show = pages.show("'purchaseLimit':20");
    AtomicInteger losses = new AtomicInteger(ANSWERS_LOST);
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      hold(buyer, "S-A-3");
      PageVisitor.loseResponses(buyer.page(), "**/orders", losses);
      buyer.click("#checkout");
      buyer.awaitText("We can’t reach the server.");

      buyer.click("#checkout");
      buyer.find("#pay").waitFor();
      assertThat(show.get("/orders?state=open")).containsOnlyOnce("\"label\":\"S-A-3\"");
      assertThat(losses.get()).isNegative();
    }
  }

  @Test
  void shouldRetryWhenAResponseIsCutOff() {
    Show show = pages.show("'purchaseLimit':20");
    AtomicInteger breaks = new AtomicInteger(1);
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buyer
          .page()
          .route(
              "**/holds",
              route -> {
                if (breaks.getAndDecrement() > 0) {
                  route.fetch();
                  route.fulfill(
                      new Route.FulfillOptions().setStatus(201).setBody("{\"objects\":[{\"la"));
                } else {
                  route.resume();
                }
              });
      hold(buyer, "S-A-4");

      buyer.awaitMap("map.held.objects[0].label === 'S-A-4'");
      assertThat(breaks.get()).isNegative();
    }
  }

  @Test
  void shouldWaitForASlowCardAlsoOverAReload() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      hold(buyer, "S-C-5");
      buyer.click("#checkout");
      pay(buyer, SLOW);
      buyer.awaitText("Keep this page open");
      buyer.page().reload();

      buyer.find("a.order").waitFor();
      buyer.awaitStatus("S-C-5", "booked", TIMEOUT);
    }
  }

  @Test
  void shouldHoldNothingMoreWhileAnOrderIsToBePaid() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      hold(buyer, "S-A-1");
      buyer.click("#checkout");
      buyer.find("#pay").waitFor();

      buyer.clickSeat("S-A-2");
      buyer.awaitHeard("Pay for your order first, or cancel it.");
      buyer.askMap("map.holdBest(1)");
      buyer.click("#pay");

      buyer.awaitHeard("Booked. Enjoy the show!");
      assertThat(show.get("/owners")).contains("booked").doesNotContain("held");
    }
  }

  @Test
  void shouldRecoverSeatsAndTicketsThoughNoNodeRespondsAtFirst() {
    Show show = pages.show("'purchaseLimit':20");
    AtomicInteger losses = new AtomicInteger(2 * ANSWERS_LOST);
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      hold(buyer, "S-B-1");
      buyer.click("#checkout");
      buyer.click("#pay");
      buyer.find("a.order").waitFor();
      hold(buyer, "S-B-2");
      Pattern lookedUp = Pattern.compile("/(hold-tokens|orders)/");
      buyer
          .page()
          .route(
              lookedUp,
              route -> {
                if (losses.getAndDecrement() > 0) {
                  route.abort();
                } else {
                  route.resume();
                }
              });
      buyer.page().reload();
      buyer.awaitText("No response yet.");
      buyer.page().reload();

      buyer.find("#checkout").waitFor();
      buyer.find("a.order").waitFor();
      buyer.awaitMap("map.held.objects[0].label === 'S-B-2'");
      assertThat(losses.get()).isNegative();
    }
  }

  @Test
  void shouldReportThatASeatHasBeenKeptForOthersMeanwhile() {
    Show show = pages.show("'purchaseLimit':20");
    Route.FulfillOptions overview = new Route.FulfillOptions().setBody(show.get("/overview"));
    show.updateObjects("{'label':'S-A-5','channel':'sponsor'}");
    try (PageVisitor buyer = show.newVisitor(Look.DARK)) {
      buyer.page().route("**/overview", route -> route.fulfill(overview));
      Route.FulfillOptions before = new Route.FulfillOptions().setBody("{\"ranges\":[]}");
      buyer.page().route("**/kept", route -> route.fulfill(before));
      buyer.open(show.url());
      buyer.clickSeat("S-A-5");
      buyer.clickSeat("S-A-6");
      buyer.click("#hold");

      buyer.awaitHeard("Section S, row A, seat 5 is reserved for a presale or sponsors");
      buyer.awaitMap("map.selection.map(({ label }) => label).join() === 'S-A-6'");
      assertThat(buyer.find("#take").count()).isZero();
      buyer.awaitFocus("#hold");
    }
  }

  @Test
  void shouldCountABuyersTicketsOverSeveralHoldTokens() {
    Show show = pages.show("'purchaseLimit':2");
    String buyer = "#buyer=anna-7&buyer-signature=" + pages.signatureOf("anna-7");
    for (String seat : List.of("S-A-1", "S-A-2")) {
      try (PageVisitor visitor = show.newVisitor(Look.DARK).open(show.url() + buyer)) {
        hold(visitor, seat);
      }
    }
    try (PageVisitor visitor = show.newVisitor(Look.DARK).open(show.url() + buyer)) {
      visitor.clickSeat("S-A-3");
      visitor.click("#hold");

      visitor.awaitHeard("This event has a limit of 2 tickets per customer");
    }
  }

  @Test
  void shouldReportThatALatePaymentIsRefunded() {
    Show show = pages.show("'maxHoldMillis':4000");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      hold(buyer, "S-A-6");
      buyer.click("#checkout");
      pay(buyer, LATE);

      buyer.find(".ended").waitFor();
      buyer.awaitStatus("S-A-6", "free", TIMEOUT);
      Accessibility.assertAccessible(buyer.page(), "a late payment");
      buyer.click(".ended a");
      buyer.awaitText("Refund pending");
      assertThat(show.get("/orders?state=refund-due")).contains("S-A-6");
      Accessibility.assertAccessible(buyer.page(), "the page of an order that is to be refunded");
    }
  }

  @Test
  void shouldExtendTheHoldOnRequest() {
    Show show = pages.show("'maxHoldMillis':20000,'maxExtensions':10,'maxExtendedMillis':100000");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      hold(buyer, "S-A-8");
      buyer.find("#extend").waitFor();
      buyer.awaitMap("map.held.remainingMillis < 17000");
      Accessibility.assertAccessible(buyer.page(), "the last minute of a hold");
      Request request = buyer.page().waitForRequest("**/extensions", () -> buyer.click("#extend"));

      assertThat(request.postData()).as("a tenth of the time").contains(":10000}");
      buyer.awaitMap("map.held.remainingMillis > 17000");
      buyer.awaitText("more minute");
      buyer.assertContent();
    }
  }

  @Test
  void shouldContinueWithTheRestOfABasket() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      hold(buyer, "S-C-1", "S-C-2", "S-C-3");
      buyer.click("[aria-label='Release Section S, row C, seat 1']");
      buyer.awaitStatus("S-C-1", "free", TIMEOUT);
      show.post("/releases", "{'objects':['S-C-2']}");
      buyer.click("#checkout");
      buyer.awaitHeard(
          "No longer held for you: Section S, row C, seat 2. You can continue with the rest.");

      buyer.click("#checkout");
      buyer.click("#pay");
      buyer.awaitHeard("Booked. Enjoy the show!");
      assertThat(show.get("/orders?state=captured")).contains("S-C-3").doesNotContain("S-C-2");
      hold(buyer, "S-C-1");
      buyer.click("[aria-label='Release Section S, row C, seat 1']");
      buyer.awaitGone("#countdown");
    }
  }

  @Test
  void shouldNeitherOfferNorHoldUnpricedPlaces() {
    Show show = pages.show("'purchaseLimit':20");
    show.put(
        "/prices",
        "{'currency':'EUR','feePerTicket':0,'feePerOrder':0,'ticketTypes':["
            + "{'key':'adult','name':'Adult'}],'prices':["
            + "{'category':'floor','ticketType':'adult','amount':3000}]}");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buyer.awaitMap("map.describe(map.chart.indexOf('S-A-5')).status === 'not for sale'");
      buyer.awaitMap("map.counts.free() === 50");

      buyer.click("#best");
      buyer.awaitHeard("Held for you: Floor.");
      buyer.click("#checkout");
      buyer.find("#pay").waitFor();
      buyer.assertContent();
    }
  }

  @Test
  void shouldRankCategoriesByTheirNearestFreeNeighbours() {
    try (PageVisitor buyer = pages.show("'purchaseLimit':20").visit(Look.DARK)) {
      String order =
          """
          async taken => {
            const { bestFirst } = await import('/page/map-neighbours.js');
            const chart = {
              categories: [{ key: 'none' }, { key: 'rear' }, { key: 'front' }],
              runs: [0, 6],
              category: [0, 0, 1, 1, 2, 2],
              accessible: [0, 0, 0, 0, 0, 0],
              companion: [0, 0, 0, 0, 0, 0],
              distance: [1, 1, 8, 9, 2, 9],
            };
            return bestFirst(chart, [0], 2, seat => seat !== taken).join();
          }\
          """;

      assertThat(buyer.page().evaluate(order, -1)).isEqualTo("front,rear");
      assertThat(buyer.page().evaluate(order, 4)).isEqualTo("rear,front");
    }
  }

  @Test
  void shouldCancelAnOrderAndReleaseItsSeats() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      hold(buyer, "S-B-9");
      buyer.click("#checkout");
      buyer.click("#giveup");

      buyer.awaitStatus("S-B-9", "free", TIMEOUT);
      buyer.awaitGone("#pay");
      buyer.assertContent();
    }
  }
}
