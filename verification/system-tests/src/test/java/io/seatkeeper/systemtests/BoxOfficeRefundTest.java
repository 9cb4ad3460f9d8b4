package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.RequestOptions;
import com.microsoft.playwright.options.WaitForSelectorState;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Refunds of standing tickets, at the counter, and after an event was deleted. */
@Tag("slow")
class BoxOfficeRefundTest {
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
    order = show.buy("Floor");
    clerk = new BoxOfficeClerk(browser, Look.LIGHT, server).logIn();
  }

  private void openAtCounter() {
    clerk.go("event/" + show.key() + "/till/" + order);
    clerk.fill("#till-name", show.key());
    clerk.click("#open-till");
  }

  @Test
  void shouldCancelTheStandingTicketWhoseButtonWasChosen() {
    server.post(
        show.path("/orders/" + order + "/corrections"),
        "{'taken':[{'label':'Floor','quantity':2}]}");
    clerk.go("event/" + show.key() + "/orders/" + order);
    // Of the two standing tickets, the node would choose the other by itself.
    List<Locator> tickets = awaitAll("[role=group]:has(.refund)");
    Locator ticket = tickets.get(tickets.size() - 2);
    String number = ticket.getAttribute("aria-label");
    ticket.locator(".refund").click();
    assertThat(clerk.find(".affected").innerText()).isEqualTo(number);
    clerk.click("#correct");

    assertThat(clerk.find("office-order-tickets li:has-text('Cancelled')").innerText())
        .contains(number);
  }

  private List<Locator> awaitAll(String selector) {
    clerk.find(selector).first().waitFor();
    return clerk.find(selector).all();
  }

  @Test
  void shouldMoveSeveralTicketsToAStandingAreaTogether() {
    server.post(
        show.path("/orders/" + order + "/corrections"),
        "{'taken':[{'label':'Floor','quantity':3}]}");
    SmallShow later = new SmallShow(server, show.key() + ".later");
    server.createEvent(later.key(), show.key(), "later", "'purchaseLimit':20");
    later.setPrices(6500);
    clerk.go("event/" + show.key() + "/orders/" + order);
    clerk.click("#change");

    clerk.fill("[name=returned][type=number]", "3");
    clerk.click("#moving");
    clerk.find("#other-date").selectOption(later.key());
    clerk.awaitMap().find("seatkeeper-map").scrollIntoViewIfNeeded();
    clerk.clickSeat("Floor");
    clerk.fill("[name=quantity]", "2");
    clerk.find("#move-warning").getByText("1 ticket gets no new place").waitFor();
    clerk.click(".tickets summary");
    clerk.checkLayout("office-standing-exchange");
    clerk.fill("[name=quantity]", "3");
    clerk.click("#correct");

    clerk.awaitText(order + " has been updated.");
    JsonObject holders = new JsonObject(server.get(show.path("/orders/" + order + "/holders")));
    assertThat(holders.getJsonArray("items"))
        .filteredOn(ticket -> ((JsonObject) ticket).getString("event").equals(later.key()))
        .hasSize(3);
    assertThat(holders.getJsonArray("cancelled")).isEmpty();
  }

  @Test
  void shouldFindAnOrderByTheNumberOfItsTicket() {
    clerk.search(order + "-1");

    assertThat(clerk.find("#order h2:visible").innerText()).contains(order);
  }

  @Test
  void shouldRefundAnOnlinePaymentToItsCardAtTheCounter() {
    openAtCounter();
    clerk.click("#cancel-to-return");
    clerk.find(".told.good").getByText(order).waitFor();

    assertThat(new JsonObject(server.get(show.path("/orders/" + order))).getString("refund"))
        .startsWith("test_refund_");
  }

  @Test
  void shouldStopCountingARefundThatTheCounterPaidOut() {
    server.post(show.path("/orders/" + order + "/cancellation"), "{}");
    openAtCounter();
    clerk.find("#refunds-due").waitFor();
    clerk.click("#found #cash");

    clerk
        .find("#refunds-due")
        .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));
    clerk.assertContent();
  }

  @Test
  void shouldOfferOnlyMoneyAfterTheEventWasDeleted() {
    server.put(show.path("/sale/state"), "{'state':'paused'}");
    RequestOptions asOwner =
        RequestOptions.create().setHeader("Authorization", "Bearer " + server.secretKey());
    assertThat(clerk.page().request().delete(server.url(show.path("?over=true")), asOwner).ok())
        .isTrue();
    clerk.go("event/" + show.key() + "/orders/" + order).find("office-order-tickets li").waitFor();
    assertThat(clerk.find(".refund, .print").count()).isZero();

    clerk.click("#change");
    clerk.awaitText("restore the event first");
    clerk.fill("#allowance", "3.00");
    clerk.click("#correct");
    clerk.awaitText(order + " has been updated, and €3.00 refunded.");
  }

  @Test
  void shouldNotPromiseToRefundWhatTheShopCollected() {
    String own = show.order("S-A-1").getString("order");
    server.post(show.path("/orders/" + own + "/payments"), "{'payment':'charge-1'}");

    clerk.go("event/" + show.key() + "/orders/" + own).click("#change");
    clerk.fill("#allowance", "3.00");

    assertThat(clerk.find("#outcome").innerText()).contains("cannot be refunded automatically");
    assertThat(clerk.find("#refund-now").count()).isZero();
  }
}
