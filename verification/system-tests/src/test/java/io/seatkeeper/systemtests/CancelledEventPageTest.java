package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A clerk calls a show off for which somebody has paid. */
@Tag("slow")
class CancelledEventPageTest {
  @Started private static BrowserFixture pages;

  @Test
  void shouldRefundAndNotifyTheBuyer() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK);
        BoxOfficeClerk clerk = pages.clerk(Look.LIGHT)) {
      buyer.clickSeat("S-B-4");
      buyer.click("#hold");
      buyer.click("#checkout");
      buyer.click("#pay");
      buyer.click("a.order");
      buyer.awaitText("Your order is paid and the seats are yours.");

      clerk.logIn().go("event/" + show.event() + "/end").click("#call-off");
      clerk.fill("office-calloff textarea", "The company is ill.\nWe are sorry.");
      Accessibility.assertAccessible(clerk.page(), "a show to be called off");
      clerk.click("#call-off-now");
      clerk.awaitText("1 order has been refunded.");
      Accessibility.assertAccessible(clerk.page(), "a show that was called off");

      buyer.awaitText("Refunded");
      try (PageVisitor late = show.newVisitor(Look.PHONE)) {
        late.page().navigate(show.url());
        late.awaitText("This event has been cancelled.");
        assertThat(late.find("show-about .off").innerText()).contains("The company is ill.");
      }
    }
  }
}
