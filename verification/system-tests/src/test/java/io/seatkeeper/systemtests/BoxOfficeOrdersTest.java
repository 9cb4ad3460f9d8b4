package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.options.SelectOption;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.tickets.ParsedPdf;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody looks after orders and single seats from the box office, in a real browser. */
@Tag("slow")
class BoxOfficeOrdersTest {
  @TempDir private static Path folder;

  /** As often as the box office asks. */
  private static final int ANSWERS_LOST = 4;

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int shows;

  @AutoClose private BoxOfficeClerk clerk;
  private SmallShow show;

  @BeforeEach
  void enter() {
    show = new SmallShow(server, "show" + ++shows);
    clerk = new BoxOfficeClerk(browser, Look.DARK, server);
  }

  /** Nothing shows that places of an area were sold already: there are more of them. */
  @Test
  void shouldNotResellPlacesWhoseSaleGotNoResponse() {
    show.putOnSale();
    show.setPrices(6500);
    clerk.logIn().go("event/" + show.key() + "/map").awaitMap();
    clerk.click("#tool-sell");
    clerk.find("#add-category").selectOption(new SelectOption().setLabel(SmallHall.FLOOR));
    clerk.awaitText("1 seat selected");
    AtomicInteger losses = new AtomicInteger(ANSWERS_LOST);
    PageVisitor.loseResponses(clerk.page(), "**/payments", losses);
    clerk.click("#to-pay");
    clerk.click("#paid-elsewhere");
    clerk.awaitText("The server cannot be reached.");

    clerk.click("#paid-elsewhere");
    clerk.find("#sold").waitFor();

    assertThat(losses.get()).isNegative();
    String order = clerk.find("#sold code").textContent();
    assertThat(new JsonObject(server.get(show.path("/orders/" + order))).getLong("refundDue"))
        .isZero();
    JsonObject map = new JsonObject(server.get(show.path("/objects")));
    assertThat(map.getJsonObject("areas").stream())
        .allMatch(area -> ((JsonObject) area.getValue()).getInteger("booked") == 1);
  }

  @Test
  void shouldFindASeatAndItsHistory() {
    show.putOnSale();
    server.post(show.path("/bookings"), "{'objects':['S-C-3'],'order':'by-telephone'}");
    clerk.logIn().go("event/" + show.key() + "/seat");

    clerk.fill("#label", "S-C-3");
    clerk.page().keyboard().press("Enter");
    clerk.find("#history").getByText("Sold").waitFor();
    clerk.find("#seat #release").waitFor();
    clerk.find("#seat").getByText("by-telephone").click();
    clerk.awaitText("Booked without an order");
    clerk.find("office-order #history").getByText("Sold").waitFor();
    clerk.click("#release");
    clerk.awaitText("The seats on by-telephone have been released.");
    clerk.find("office-order #history").getByText("Released").waitFor();

    assertThat(show.status("S-C-3")).isEqualTo("free");
    clerk.assertContent(404);
  }

  @Test
  void shouldFindAnOrderByTheReferenceOfItsShop() {
    show.putOnSale();
    String token = new JsonObject(server.post("/v1/hold-tokens", "{}")).getString("holdToken");
    server.post(show.path("/holds"), "{'holdToken':'" + token + "','objects':['S-A-1']}");
    server.post(show.path("/orders"), "{'holdToken':'" + token + "','reference':'cart #17 & <b>'}");
    clerk.logIn().go("find");

    clerk.search("cart #17 & <b>");

    assertThat(clerk.find("#shop-reference").textContent()).isEqualTo("cart #17 & <b>");
    clerk.assertContent();
  }

  @Test
  void shouldPrintTheTicketsOfAnOrder() throws IOException {
    show.putOnSale();
    show.setPrices(6500);
    String order = show.buy("S-A-1");
    clerk.logIn().go("event/" + show.key() + "/orders/" + order);

    Object paper =
        clerk
            .find("office-order a.print")
            .evaluate(
                """
                async (link) => {
                  const bytes = new Uint8Array(await (await fetch(link.href)).arrayBuffer());
                  return btoa(String.fromCharCode(...bytes));
                }
                """);

    JsonObject tickets = new JsonObject(server.get(show.path("/orders/" + order + "/tickets")));
    assertThat(ParsedPdf.of(Base64.getDecoder().decode(String.valueOf(paper))).codes())
        .containsExactly(tickets.getJsonArray("tickets").getJsonObject(0).getString("code"));
  }

  @Test
  void shouldLeadFromASeatToTheOrderThatKeepsIt() {
    show.putOnSale();
    String order = show.order("S-A-1").getString("order");
    clerk.logIn().go("event/" + show.key() + "/seat/S-A-1");

    clerk.find("#to-order").waitFor();
    assertThat(clerk.find("#seat #release").count()).isZero();
    clerk.click("#to-order");
    clerk.click("#order-menu");
    clerk.click("#cancel");
    clerk.click("#cancel-only");
    clerk.awaitText(order + " has been cancelled and its seats released.");

    assertThat(show.status("S-A-1")).isEqualTo("free");
    clerk.assertContent();
  }

  @Test
  void shouldNameTheRefundDueBeforeItErasesTheBuyer() {
    show.putOnSale();
    show.setPrices(6500);
    String order = show.buy("S-A-1");
    String buyer = show.path("/orders/" + order + "/buyer");
    server.put(buyer, "{'name':'Ada'}");
    clerk.logIn().go("event/" + show.key() + "/seat/S-A-1");
    clerk.click("#to-order");
    clerk.click("#order-menu");
    server.post(show.path("/orders/" + order + "/cancellation"), "{}");

    clerk.click("#forget");

    clerk.find("#open-claims").getByText("A refund of €66.50 is due").waitFor();
    clerk.click("#forget-now");
    clerk.awaitText("No name or email address.");
    assertThat(server.get(buyer)).doesNotContain("Ada");
    clerk.assertContent();
  }

  @Test
  void shouldNameASeatsHolderUntilTheBuyerIsErased() {
    show.putOnSale();
    show.setPrices(6500);
    String buyer = show.path("/orders/" + show.buy("S-A-1") + "/buyer");
    server.put(buyer, "{'name':'Ada <b>'}");
    clerk.logIn().go("event/" + show.key() + "/seat/S-A-1");
    clerk.find("#holder").getByText("Ada <b>").waitFor();

    clerk.click("#to-order");
    clerk.click("#order-menu");
    clerk.click("#forget");
    clerk.click("#forget-now");

    clerk.awaitText("No name or email address.");
    assertThat(server.get(buyer)).doesNotContain("Ada");
    clerk.assertContent();
  }

  @Test
  void shouldShowTimesInTheVenuesTimeZone() {
    show.putOnSale();
    show = show.later();
    server.put(
        show.path("/sale/schedule"), "{'timeZone':'Asia/Tokyo','onSaleAt':'2099-07-01T10:00:00Z'}");
    server.put(show.path("/sale/state"), "{'state':'on-sale'}");
    JsonObject order = show.order("S-A-1");
    String opened =
        Instant.parse(order.getString("openedAt"))
            .atZone(ZoneId.of("Asia/Tokyo"))
            .format(DateTimeFormatter.ofPattern("HH:mm:ss"));
    clerk.logIn().go("event/" + show.key() + "/orders/" + order.getString("order"));

    clerk.awaitText("times in Asia/Tokyo");
    clerk.find("#order dl").getByText(opened).first().waitFor();
    clerk.find("#history").getByText(opened).first().waitFor();
    clerk.click("#all-orders");
    clerk.find("[aria-label=Orders]").getByText(opened).waitFor();
    clerk.assertContent();
  }

  @Test
  void shouldCancelAnOrderAndReturnItsMoney() {
    show.putOnSale();
    show.setPrices(6500);
    String kept = show.buy("S-A-1");
    String cancelled = show.buy("S-A-2");
    String late = show.buy("S-A-3");
    clerk.logIn().go("event/" + show.key() + "/orders");
    clerk.awaitText(kept);

    clerk.go("find");
    clerk.search(cancelled);
    clerk.click("#order-menu");
    clerk.click("#cancel");
    clerk.click("#cancel-refund");
    clerk.find("#order .pill").getByText("Refunded").waitFor();
    clerk.find("#history").getByText("Refunded").waitFor();
    assertThat(clerk.find("#history b").allInnerTexts())
        .containsExactly(
            "Refunded", "Order cancelled", "Payment received", "Tickets booked", "Order created");

    clerk.go("event/" + show.key() + "/orders/" + late);
    clerk.find("#order").getByText("Order " + late).waitFor();
    clerk.click("#order-menu");
    clerk.click("#cancel");
    clerk.click("#cancel-only");
    clerk.find("#order .pill").getByText("Refund due").waitFor();
    clerk.navigate("Refunds due");
    clerk.find("office-refunds").getByText(late).click();
    clerk.click("#refund");
    clerk.find("#order .pill").getByText("Refunded").waitFor();

    assertThat(show.status("S-A-1")).isEqualTo("booked");
    assertThat(show.status("S-A-2")).isEqualTo("free");
    assertThat(server.get("/v1/refunds-due")).doesNotContain(late);
    clerk.assertContent();
  }

  @Test
  void shouldDeleteAnEventWithPaidOrdersWhenItIsOver() {
    show.putOnSale();
    show.setPrices(6500);
    String order = show.buy("S-A-1");
    clerk.logIn().go("event/" + show.key() + "/end");

    clerk.click("#delete");
    clerk.awaitText("It is on sale. Pause sales first.");
    clerk.click("dialog[open] >> text=Keep event");
    clerk.chooseAction("#pause");
    clerk.find("#resume").waitFor();
    clerk.click("#delete");
    clerk.awaitText("Buyers have paid €66.50.");
    clerk.click("#delete-over");
    clerk.awaitText("This event has been deleted. Its orders are shown as they were at that time.");
    clerk.find("[aria-label=Orders]").getByText(order).click();
    clerk.find("#order").getByText("€66.50").first().waitFor();

    // Its money can still be returned.
    clerk.click("#order-menu");
    clerk.find("#cancel").waitFor();
    clerk.assertContent(404);
  }

  @Test
  void shouldUndeleteAnEvent() {
    show.putOnSale();
    clerk.logIn().go("event/" + show.key() + "/end");
    clerk.click("#delete");
    clerk.click("#delete-now");

    clerk.go("events");
    clerk.click("#deleted-events button:has-text('Restore')");
    clerk.awaitText("A small show has been restored. Sales are paused.");

    assertThat(show.status("S-A-1")).isEqualTo("free");
    clerk.assertContent(404);
  }

  @Test
  void shouldOweASecondPaymentUntilAllOfItIsReturned() {
    show.putOnSale();
    show.setPrices(6500);
    String order = show.order("S-A-1").getString("order");
    String path = show.path("/orders/" + order);
    server.post(path + "/confirmation", "{'payment':'charge-1'}");
    server.post(path + "/payments", "{'payment':'charge-1'}");
    server.post(path + "/payments", "{'payment':'charge-2'}");
    clerk.logIn().go("refunds");

    clerk.find("office-refunds").getByText(order).click();
    clerk.find("#order").getByText("charge-2").waitFor();
    clerk.fill("#refund-reference", "transfer-1");
    clerk.fill("#refund-amount", "10.00");
    clerk.click("text=Record refund");
    clerk.awaitText("A refund is still due on " + order + ".");
    clerk.fill("#refund-reference", "transfer-2");
    clerk.click("text=Record refund");
    clerk.awaitText("Refund recorded for " + order + ".");

    assertThat(show.status("S-A-1")).isEqualTo("booked");
    assertThat(server.get("/v1/refunds-due")).doesNotContain(order);
    clerk.assertContent();
  }

  @Test
  void shouldLeaveARefundDueWhereNoProviderReturnsTheMoney() throws IOException {
    try (RunningServer live = new RunningServer(folder.resolve("live"), Mode.LIVE);
        BoxOfficeClerk treasurer = new BoxOfficeClerk(browser, Look.DARK, live)) {
      SmallShow paid = new SmallShow(live, "paid");
      paid.putOnSale();
      paid.setPrices(6500);
      String order = paid.order("S-A-1").getString("order");
      live.post(paid.path("/orders/" + order + "/confirmation"), "{'payment':'card-1'}");
      live.post(paid.path("/orders/" + order + "/payments"), "{'payment':'card-1'}");
      treasurer.logIn().go("event/paid/orders/" + order);

      treasurer.click("#order-menu");
      treasurer.click("#cancel");
      assertThat(treasurer.find("#cancel-refund").count()).isZero();
      treasurer.click("#cancel-only");
      treasurer.awaitText("A refund is still due. This payment cannot be refunded automatically.");
      treasurer.find("#order .pill").getByText("Refund due").waitFor();
      treasurer.click("#all-orders");
      treasurer.click(".orders tr:has-text('Refund due') a");
      treasurer.fill("#refund-reference", "transfer-7");
      treasurer.click("text=Record refund");
      treasurer.find("#order .pill").getByText("Refunded").waitFor();

      assertThat(paid.status("S-A-1")).isEqualTo("free");
      treasurer.assertContent();
    }
  }

  @Test
  void shouldCancelTheShownOrderWhenAnothersResponseIsLate() {
    show.putOnSale();
    show.setPrices(6500);
    String left = show.buy("S-A-1");
    String open = show.buy("S-A-2");
    clerk.logIn();

    String orders = "event/" + show.key() + "/orders/";
    clerk.overtake(orders + left, "/orders/" + left, orders + open, "#order");
    assertThat(clerk.find("#order h2").first().innerText()).contains(open);
    clerk.click("#order-menu");
    clerk.click("#cancel");
    clerk.click("#cancel-only");
    clerk.awaitText(open + " has been cancelled and its seats released.");

    assertThat(show.status("S-A-1")).isEqualTo("booked");
    assertThat(show.status("S-A-2")).isEqualTo("free");
    clerk.assertContent();
  }

  @Test
  void shouldNotReleaseAHeldSeatThatWasPaidForSinceItWasShown() {
    show.putOnSale();
    String token = new JsonObject(server.post("/v1/hold-tokens", "{}")).getString("holdToken");
    String mine = "{'holdToken':'" + token + "','objects':['S-B-3']}";
    server.post(show.path("/holds"), mine);
    clerk.logIn().go("event/" + show.key() + "/seat/S-B-3");
    clerk.find("#seat dd").getByText("held").waitFor();
    server.post(show.path("/bookings"), mine);

    clerk.click("#release");
    clerk.find("#seat dd").getByText("booked").waitFor();

    assertThat(show.status("S-B-3")).isEqualTo("booked");
    clerk.click("#release");
    clerk.awaitText("row B, seat 3 has been released.");
    assertThat(show.status("S-B-3")).isEqualTo("free");
    clerk.assertContent(409);
  }

  @Test
  void shouldReleaseTheShownSeatWhenAnothersResponseIsLate() {
    show.putOnSale();
    server.post(show.path("/bookings"), "{'objects':['S-B-1','S-B-2']}");
    clerk.logIn();

    String seats = "event/" + show.key() + "/seat/";
    clerk.overtake(seats + "S-B-1", "/objects/S-B-1", seats + "S-B-2", "#seat");
    assertThat(clerk.find("#seat h2").innerText()).isEqualTo("Section S, row B, seat 2");
    clerk.click("#release");
    clerk.awaitText("row B, seat 2 has been released.");

    assertThat(show.status("S-B-1")).isEqualTo("booked");
    assertThat(show.status("S-B-2")).isEqualTo("free");
    clerk.assertContent();
  }
}
