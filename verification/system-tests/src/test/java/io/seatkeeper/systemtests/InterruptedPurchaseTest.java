package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Route;
import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Buyers whose network or device leaves them in the middle of a purchase. */
@Tag("slow")
class InterruptedPurchaseTest {
  private static final double TIMEOUT = 15_000;

  /** As often as the page asks for one thing before it says that nobody answers. */
  private static final int ANSWERS_LOST = 3;

  @Started private static BrowserFixture pages;

  @Test
  void shouldRecoverSeatsAfterEveryResponseWasLost() {
    Show show = pages.show("'purchaseLimit':20");
    AtomicInteger losses = new AtomicInteger(ANSWERS_LOST);
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buyer
          .page()
          .route(
              "**/holds",
              route -> {
                losses.getAndDecrement();
                route.fetch();
                route.abort();
              });
      buyer.clickSeat("S-A-6");
      buyer.click("#hold");

      buyer.awaitHeard("Held for you: Section S, row A, seat 6.");
      buyer.awaitStatus("S-A-6", "held", TIMEOUT);
      buyer.awaitMap("map.held.objects[0].label === 'S-A-6' && map.selection.length === 0");
      assertThat(losses.get()).isZero();
      assertThat(buyer.find("#take").count()).isZero();
    }
  }

  @Test
  void shouldRecoverSeatsAfterAReloadBeforeTheResponse() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buyer.page().route("**/holds", Route::fetch);
      buyer.clickSeat("S-A-7");
      buyer.click("#hold");
      buyer.awaitStatus("S-A-7", "held", TIMEOUT);

      buyer.page().reload();

      buyer.find("#checkout").waitFor();
      buyer.awaitMap("map.held.objects[0].label === 'S-A-7'");
    }
  }

  @Test
  void shouldKeepTheSelectionWhileAHoldIsPending() {
    Show show = pages.show("'purchaseLimit':20");
    List<Route> late = new ArrayList<>();
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buyer.page().route("**/holds", late::add);
      buyer.clickSeat("S-B-1");
      buyer.clickSeat("Floor");
      buyer.page().waitForRequest("**/holds", () -> buyer.click("#hold"));
      buyer.clickSeat("S-B-2");
      buyer.clickSeat("Floor");
      buyer.awaitMap("map.shop.selected.size === 3");

      late.getFirst().resume();

      buyer.awaitMap("map.held?.objects.length === 2");
      buyer.awaitMap(
          "map.selection.map(({ label, quantity }) => label + quantity).sort().join()"
              + " === 'Floor1,S-B-21'");
    }
  }

  @Test
  void shouldChangeNothingWhileTheOrderIsPending() {
    Show show = pages.show("'purchaseLimit':20");
    AtomicInteger losses = new AtomicInteger(ANSWERS_LOST);
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buyer.clickSeat("S-C-1");
      buyer.click("#hold");
      buyer.find("#checkout").waitFor();
      PageVisitor.loseResponses(buyer.page(), "**/orders", losses);
      buyer.click("#checkout");
      buyer.awaitText("Press Check out again");
      assertThat(buyer.page().getByLabel("Ticket type for Section S, row C, seat 1").isDisabled())
          .isTrue();
      assertThat(buyer.find("#release").isDisabled()).isTrue();
      Accessibility.assertAccessible(buyer.page(), "an order without an answer");

      buyer.clickSeat("S-C-2");
      buyer.awaitHeard("Press Check out again");
      buyer.askMap("map.holdBest(1)");
      buyer.click("#checkout");

      buyer.find("#pay").waitFor();
      assertThat(show.get("/owners")).containsOnlyOnce("held");
      assertThat(show.get("/orders?state=open")).containsOnlyOnce("\"label\":\"S-C-1\"");
    }
  }

  /**
   * Has the page's monotonic clock stand still for 100 seconds, as it does while a device sleeps.
   */
  private static void sleep(PageVisitor buyer) {
    buyer
        .page()
        .evaluate(
            "() => { const now = performance.now.bind(performance);"
                + " performance.now = () => now() - 100_000; }");
  }

  @Test
  void shouldCountDeviceSleepAgainstTheRemainingTime() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buyer.clickSeat("S-C-4");
      buyer.click("#hold");
      buyer.find("#checkout").waitFor();
      sleep(buyer);
      buyer.awaitMap("map.held.remainingMillis <= 600_000");

      buyer.click("#checkout");
      buyer.find("#pay").waitFor();
      sleep(buyer);
      buyer.awaitMap("map.shop.remainingMillis <= 600_000");
      buyer.click("#pay");
      buyer.awaitHeard("Booked. Enjoy the show!");
      buyer.assertContent();
    }
  }

  @Test
  void shouldReportAnExpiryDuringDeviceSleep() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buyer.clickSeat("S-C-5");
      buyer.click("#hold");
      buyer.find("#checkout").waitFor();
      buyer
          .page()
          .evaluate(
              "async () => { const { shop } = document.querySelector('seat-page');"
                  + " await shop.desk.ask('DELETE', `/v1/hold-tokens/${shop.lease.token}`); }");
      buyer.awaitStatus("S-C-5", "free", TIMEOUT);
      sleep(buyer);

      buyer.awaitHeard("Time has run out and your seats have been released.");
      buyer.awaitGone("#countdown");
    }
  }

  @Test
  void shouldRecoverALaterPagesHoldsWhenTheBuyerGoesBack() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buyer.clickSeat("S-C-6");
      buyer.click("#hold");
      buyer.find("#checkout").waitFor();
      Object token = buyer.askMap("map.held.holdToken");
      Object kept = buyer.page().evaluate("() => JSON.stringify({ ...sessionStorage })");
      buyer.click("#release");
      buyer.awaitGone("#countdown");

      show.post("/holds", "{'holdToken':'" + token + "','objects':['S-C-7']}");
      buyer
          .page()
          .evaluate(
              "kept => { Object.assign(sessionStorage, JSON.parse(kept));"
                  + " dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true })); }",
              kept);

      buyer.find("#checkout").waitFor();
      buyer.awaitMap("map.held.objects[0].label === 'S-C-7'");
      buyer.awaitMap("map.live");
      buyer.assertContent();
    }
  }
}
