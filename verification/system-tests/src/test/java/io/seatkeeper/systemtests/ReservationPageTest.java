package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A buyer with a phone looks at a reservation of €93.00. */
@Tag("slow")
class ReservationPageTest {
  private static final String TRANSFER =
      "'transfer':{'days':7,'holder':'Theatre','iban':'DE02120300000000202051'}";

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int shows;

  @AutoClose private PageVisitor buyer;
  private SmallShow show;
  private String path;
  private JsonObject order;

  @BeforeEach
  void reserve() {
    show = new SmallShow(server, "show" + ++shows);
    show.putOnSale();
    show.setPrices(4500);
    server.put(show.path("/payment-ways"), "{'card':true," + TRANSFER + "}");
    path = show.path("/orders/" + show.order("S-A-1", "S-A-2").getString("order"));
    order = new JsonObject(server.post(path + "/payment", "{'way':'transfer'}"));
    buyer = new PageVisitor(browser, Look.PHONE);
  }

  private void transferForty() {
    server.post(
        path + "/payments",
        "{'payment':'%s','amount':4000,'part':true}".formatted(order.getString("payment")));
  }

  @Test
  void shouldIssueTheTicketsOnceTheRestIsPaidByCard() {
    transferForty();
    buyer.page().navigate(order.getString("url"));
    buyer.click("#by-card");
    Accessibility.assertAccessible(buyer.page(), "a reservation's card form");
    buyer.picture("order-rest-by-card");

    buyer.click("#difference button:has-text('Pay €53.00')");

    buyer.find("ticket-card").first().waitFor();
    assertThat(new JsonObject(server.get(path + "/movements")).getLong("net")).isEqualTo(9300);
    buyer.assertContent();
  }

  @Test
  void shouldKeepTheReservationWhenTheCardIsDeclined() {
    buyer.page().navigate(order.getString("url"));
    buyer.click("#by-card");
    buyer.find("#card").fill("4000 0000 0000 0002");

    buyer.click("#difference button");

    buyer.awaitText("Your card was declined, and no money was taken. Try another card.");
    assertThat(server.get(path)).contains("\"awaited\"");
  }

  @Test
  void shouldAskOnlyForTheRestAsSoonAsAPartHasArrived() {
    buyer.page().clock().install();
    buyer.page().navigate(order.getString("url"));
    buyer.find("#amount").getByText("€93.00").waitFor();

    transferForty();
    buyer.page().clock().fastForward(10_000);

    buyer.awaitText("You have already paid €40.00. €53.00 is left to pay.");
    buyer.find("#amount").getByText("€53.00").waitFor();
    buyer.picture("order-deposit");
  }

  @Test
  void shouldOfferNoCardIfTheEventTakesNone() {
    server.put(show.path("/payment-ways"), "{'card':false," + TRANSFER + "}");

    buyer
        .page()
        .waitForResponse("**/payment-ways", () -> buyer.page().navigate(order.getString("url")))
        .finished();

    buyer.find("#iban").waitFor();
    assertThat(buyer.find("#by-card").count()).isZero();
  }

  /**
   * Makes a change just before the page's first request to a route, so that no poll can show it.
   */
  private void justBefore(String route, Runnable change) {
    buyer
        .page()
        .route(
            "**" + path + route,
            request -> {
              change.run();
              request.resume();
            },
            new Page.RouteOptions().setTimes(1));
  }

  @Test
  void shouldChargeNoMoreThanTheButtonSaid() {
    buyer.page().navigate(order.getString("url"));
    buyer.click("#by-card");
    justBefore(
        "/payment",
        () -> server.post(path + "/corrections", "{'taken':[{'label':'S-A-3','price':3000}]}"));

    buyer.click("#difference button:has-text('Pay €93.00')");

    buyer.awaitText("The amount to pay has just changed, so this payment was not made.");
    assertThat(new JsonObject(server.get(path + "/movements")).getLong("net")).isZero();
    buyer.click("#difference button:has-text('Pay €123.00')");
    buyer.find("ticket-card").first().waitFor();
    assertThat(new JsonObject(server.get(path + "/movements")).getLong("net")).isEqualTo(12_300);
  }

  @Test
  void shouldExplainThatADepositHasPreventedTheCancellation() {
    buyer.page().navigate(order.getString("url"));
    buyer.click("reservation-cancel summary");
    justBefore("/withdrawal", this::transferForty);

    buyer.click("#cancel-reservation");

    buyer.awaitText("Your reservation was not cancelled, because a payment has arrived for it.");
    assertThat(buyer.find("#deposit").textContent()).contains("€40.00");
  }

  @Test
  void shouldPromiseNoTicketsOnceTheReservationHasEnded() {
    transferForty();
    buyer.page().clock().install();
    buyer.page().navigate(order.getString("url"));
    buyer.find("#iban").waitFor();

    server.post(path + "/cancellation", "{}");
    buyer.page().clock().fastForward(10_000);

    Locator tickets = buyer.find("ticket-list");
    buyer.page().waitForCondition(() -> (boolean) tickets.evaluate("list => list.known !== null"));
    assertThat(buyer.find("#unpaid").count()).isZero();
    buyer.click("#receipt");
    buyer.awaitText("There is no receipt, because this order was free or was never paid in full.");
  }
}
