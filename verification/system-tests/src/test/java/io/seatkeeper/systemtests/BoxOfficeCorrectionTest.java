package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.SelectOption;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A clerk changes parts of paid orders; a ticket costs €66.50 with its fee. */
@Tag("slow")
class BoxOfficeCorrectionTest {
  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int shows;

  @AutoClose private BoxOfficeClerk clerk;
  private SmallShow show;
  private String order;

  @BeforeEach
  void sell() {
    show = new SmallShow(server, "show" + ++shows);
    show.putOnSale();
    show.setPrices(6500);
    order = show.buy("S-A-1", "S-A-2");
    clerk = new BoxOfficeClerk(browser, Look.DARK, server);
    clerk.logIn().go("event/" + show.key() + "/orders/" + order);
    clerk.click("#change");
  }

  /** Another event that is sold together with the show. */
  private SmallShow inSameGroup(String name) {
    SmallShow other = new SmallShow(server, show.key() + "." + name);
    server.createEvent(other.key(), show.key(), name, "'purchaseLimit':20");
    return other;
  }

  /** The order, the list, the figures, the spreadsheet and the buyer's page say what it costs. */
  private void assertEverywhere(String total, long captured, long kept, long refunded) {
    clerk.find("#order tfoot tr:first-child").getByText(total).waitFor();
    clerk.click("#all-orders");
    clerk.find("[aria-label=Orders]").getByText(total).waitFor();
    JsonObject money = new JsonObject(server.get(show.path("/figures"))).getJsonObject("money");
    assertThat(money.getLong("captured")).isEqualTo(captured);
    assertThat(money.getLong("kept", 0L)).isEqualTo(kept);
    assertThat(money.getLong("refunded")).isEqualTo(refunded);
    assertThat(money.getLong("refundDue")).isZero();
    assertThat(server.get(show.path("/orders.csv"))).contains("," + total.substring(1) + ",");
    JsonObject document = new JsonObject(server.get(show.path("/orders/" + order)));
    assertThat(document.getLong("total")).isEqualTo(captured + kept);
    try (PageVisitor buyer = new PageVisitor(browser, Look.DARK)) {
      buyer.page().navigate(document.getString("url"));
      buyer.page().locator("order-page .sum").getByText(total).waitFor();
    }
  }

  @Test
  void shouldTakeASeatBackAndKeepAFee() {
    clerk.find("[name=returned][value=S-A-2]").check();
    clerk.fill("#kept", "5.00");
    clerk
        .find("#outcome")
        .getByText("The buyer will be refunded €61.50. You retain €5.00.")
        .waitFor();
    clerk.click("#correct");
    clerk.awaitText(order + " has been updated, and €61.50 refunded.");
    clerk.find("#order .pill").getByText("Partly refunded").waitFor();

    assertThat(show.status("S-A-1")).isEqualTo("booked");
    assertThat(show.status("S-A-2")).isEqualTo("free");
    assertEverywhere("€71.50", 6650, 500, 6150);
    clerk.assertContent();
  }

  @Test
  void shouldTakeASeatOffAReservation() {
    server.put(show.path("/payment-ways"), "{'counter':{'days':3}}");
    String token = new JsonObject(server.post("/v1/hold-tokens", "{}")).getString("holdToken");
    String held = "'holdToken':'" + token + "'";
    server.post(show.path("/holds"), "{" + held + ",'objects':['S-B-1','S-B-2']}");
    String reserved =
        new JsonObject(server.post(show.path("/orders"), "{" + held + "}")).getString("order");
    server.post(show.path("/orders/" + reserved + "/payment"), "{'way':'counter'}");
    clerk.page().reload();
    clerk.go("event/" + show.key() + "/orders/" + reserved);
    clerk.find("#order").getByText(reserved).first().waitFor();
    clerk.click("#change");

    clerk.find("[name=returned][value=S-B-2]").check();
    clerk.find("#outcome").getByText("The buyer will have €66.50 to pay.").waitFor();
    clerk.checkLayout("office-reservation-change");
    clerk.click("#correct");

    clerk.awaitText(reserved + " has been updated.");
    assertThat(show.status("S-B-2")).isEqualTo("free");
    clerk.assertContent();
  }

  @Test
  void shouldRefundOneTicketOnceAlthoughTheResponseIsLost() {
    clerk.click("#correction >> text=Discard");
    clerk
        .page()
        .route(
            "**/corrections",
            route -> {
              route.fetch();
              route.abort();
            },
            new Page.RouteOptions().setTimes(1));

    clerk.click("office-order-tickets li:nth-child(2) .refund");
    clerk.click("text=Confirm and refund €66.50");

    clerk
        .find("office-order-tickets li:has-text('" + order + "-2')")
        .getByText("Cancelled")
        .waitFor();
    assertThat(show.status("S-A-2")).isEqualTo("free");
    assertEverywhere("€66.50", 6650, 0, 6650);
    assertThat(clerk.find(".orders tbody").innerText()).contains("1 × Adult", "Partly refunded");
  }

  @Test
  void shouldReturnMoneyWithoutASeatLater() {
    clerk.fill("#allowance", "3.00");
    clerk.find("#refund-now").uncheck();
    clerk.click("#correct");
    clerk.awaitText(order + " has been updated. A refund of €3.00 is due.");
    clerk.find("#order .pill").getByText("Refund due").waitFor();
    clerk.click("#refund");
    clerk.awaitText(order + " has been refunded");

    assertEverywhere("€130.00", 13_000, 0, 300);
    clerk.assertContent();
  }

  @Test
  void shouldMoveABuyerToADearerSeatAndTakeTheDifference() {
    show.setPrices(7500);
    clerk.page().reload();
    clerk.click("#change");
    clerk.find("[name=returned][value=S-A-1]").check();
    clerk.click("#moving");
    clerk.awaitMap().find("seatkeeper-map").scrollIntoViewIfNeeded();
    clerk.clickSeat("S-C-3");
    clerk.find("#new-seats").getByText("row C, seat 3").waitFor();
    assertThat(clerk.find("#outcome").innerText()).doesNotContain("€10.00");
    clerk.find("#new-price").selectOption("now");
    clerk.find("#outcome").getByText("The buyer still has to pay €10.00.").waitFor();
    clerk.click("#correct");
    clerk.awaitText(order + " has been updated. €10.00 is still to be paid.");
    assertThat(show.status("S-A-1")).isEqualTo("free");
    assertThat(show.status("S-C-3")).isEqualTo("booked");
    clerk.fill("#paid-reference", "till-17");
    clerk.click("#note-payment");
    clerk.awaitText("Payment recorded for " + order + ".");

    assertEverywhere("€143.00", 14_300, 0, 0);
    clerk.assertContent();
  }

  @Test
  void shouldLetTheBuyerPayTheDifferenceByCard() {
    server.post(
        show.path("/orders/" + order + "/corrections"),
        "{'returned':[{'label':'S-A-1'}],'taken':[{'label':'S-C-3','price':7650}]}");
    String url = new JsonObject(server.get(show.path("/orders/" + order))).getString("url");
    try (PageVisitor buyer = new PageVisitor(browser, Look.PHONE)) {
      buyer.page().navigate(url);
      buyer.awaitText("You still have €10.00 to pay. Your seats are reserved.");
      buyer.find("#card").fill("4000 0000 0000 0002");
      buyer.click("#difference button");
      buyer.awaitText("Your card was declined, and no money was taken. Try another card.");
      Accessibility.assertAccessible(buyer.page(), "a difference to pay");
      buyer.find("#card").fill("4242 4242 4242 4242");
      buyer.click("#difference button");
      buyer.awaitGone("#difference");
      assertThat(buyer.consoleErrors()).allMatch(complaint -> complaint.contains("status of 402"));
    }

    clerk.page().reload();
    assertEverywhere("€143.00", 14_300, 0, 0);
  }

  @Test
  void shouldMoveABuyerForThePriceThatWasPaid() {
    show.setPrices(7500);
    clerk.page().reload();
    clerk.click("#change");
    clerk.find("[name=returned][value=S-A-1]").check();
    clerk.click("#moving");
    clerk.awaitMap().find("seatkeeper-map").scrollIntoViewIfNeeded();
    clerk.clickSeat("S-C-4");
    clerk.find("#new-price").selectOption(new SelectOption().setValue("before"));
    clerk.find("#outcome").getByText("There is nothing to pay or refund.").waitFor();
    clerk.click("#correct");
    clerk.awaitText(order + " has been updated.");

    assertEverywhere("€133.00", 13_300, 0, 0);
    clerk.assertContent();
  }

  @Test
  void shouldMoveABuyerToAnotherDate() {
    SmallShow later = inSameGroup("later");
    later.setPrices(7500);
    SmallShow foreign = inSameGroup("foreign");
    server.put(
        foreign.path("/prices"),
        "{'currency':'CHF','feePerTicket':0,'feePerOrder':0,"
            + "'ticketTypes':[{'key':'adult','name':'Adult'}],"
            + "'prices':[{'category':'stalls','ticketType':'adult','amount':6500}]}");
    clerk.find("[name=returned][value=S-A-1]").check();
    clerk.find("[name=returned][value=S-A-2]").check();
    clerk.click("#moving");
    clerk.find("[data-why=other-currency]").getByText("foreign").waitFor();
    clerk.find("#other-date").selectOption(later.key());
    clerk.awaitMap().find("seatkeeper-map").scrollIntoViewIfNeeded();
    clerk.clickSeat("S-C-3");
    clerk.clickSeat("S-C-4");
    clerk.find("#outcome").getByText("The buyer still has to pay €20.00.").waitFor();
    clerk.click("#correct");
    clerk.awaitText(order + " has been updated. €20.00 is still to be paid.");

    assertThat(List.of(show.status("S-A-1"), show.status("S-A-2"))).containsOnly("free");
    assertThat(List.of(later.status("S-C-3"), later.status("S-C-4"))).containsOnly("booked");
    clerk.find("office-order-tickets small:text-is('later')").first().waitFor();
    clerk.assertContent();
  }

  @Test
  void shouldRejectAChangeBasedOnAStaleOrder() {
    server.post(show.path("/orders/" + order + "/corrections"), "{'allowance':100}");
    clerk.fill("#allowance", "3.00");
    clerk.click("#correct");
    clerk.awaitText("Someone else has just changed this order.");

    assertThat(List.of(show.status("S-A-1"), show.status("S-A-2"))).containsOnly("booked");
    clerk.assertContent(409);
  }
}
