package io.seatkeeper.systemtests;

import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The organiser cancels an order while its buyer looks at it. */
@Tag("slow")
class CancelledOrderTest {
  @Started private static BrowserFixture pages;

  private static void order(PageVisitor buyer) {
    buyer.clickSeat("S-B-4");
    buyer.click("#hold");
    buyer.click("#checkout");
    buyer.find("#pay").waitFor();
  }

  private static void cancel(Show show) {
    JsonObject orders = new JsonObject(show.get("/orders"));
    String reference = orders.getJsonArray("items").getJsonObject(0).getString("order");
    show.post("/orders/" + reference + "/cancellation", "{}");
  }

  @Test
  void shouldShowTheCancellationToABuyerAboutToPay() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      order(buyer);
      cancel(show);

      buyer.find(".ended").getByText("Cancelled").waitFor();
      buyer.click("#again");
      buyer.find("#best").waitFor();
      buyer.assertContent();
    }
  }

  @Test
  void shouldShowTheCancellationOnThePageOfAPaidOrder() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      order(buyer);
      buyer.click("#pay");
      buyer.click("a.order");
      buyer.awaitText("Your order is paid and the seats are yours.");
      cancel(show);

      buyer.awaitText("Refund pending");
      buyer.assertContent();
    }
  }
}
