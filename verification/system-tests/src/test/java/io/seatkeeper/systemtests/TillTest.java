package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.tickets.ParsedPdf;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A clerk sells at a till, returns money and counts the drawer, in a real browser. */
@Tag("slow")
class TillTest {
  @TempDir private static Path folder;
  @Started private static Browser browser;
  @AutoClose private static RunningServer server;
  private static int shows;

  private SmallShow show;
  @AutoClose private BoxOfficeClerk clerk;

  @BeforeAll
  static void start() throws IOException {
    server = new RunningServer(folder.resolve("house"), Mode.LIVE);
  }

  @BeforeEach
  void open() {
    show = new SmallShow(server, "show" + ++shows);
    show.putOnSale();
    show.setPrices(4500);
    clerk = new BoxOfficeClerk(browser, shows % 2 == 0 ? Look.PHONE : Look.LIGHT, server);
    clerk.logIn().go("event/" + show.key() + "/till");
    clerk.fill("#till-name", "Foyer " + show.key());
    clerk.fill("#float", "200");
    clerk.checkLayout("till-opening");
    clerk.click("#open-till");
    clerk.find("#best").waitFor();
  }

  /** Sells the two best places for 90 euros in cash: the counter takes no booking fees. */
  private String sellTwo() {
    clerk.click("#best");
    clerk.click("#to-pay");
    clerk.fill("#received", "100");
    clerk.find("#change").waitFor();
    assertThat(clerk.find("#change").textContent()).isEqualTo("€10.00");
    clerk.checkLayout("till-paying");
    clerk.click("#cash");
    clerk.find("#given").waitFor();
    return clerk.find("#sold code").textContent();
  }

  @Test
  void shouldSellForCashAndCountIt() {
    String order = sellTwo();
    clerk.checkLayout("till-sold");

    assertThat(server.get(show.path("/orders/" + order))).contains("\"captured\"", "\"cash/");
    clerk.click("#count-till");
    clerk.fill("#counted", "289.50");
    clerk.checkLayout("till-counting");
    clerk.click("#close-till");
    clerk.awaitText("Till closed with a difference of -€0.50");
    assertThat(latestTill().getLong("expected")).isEqualTo(29_000);
    clerk.assertContent();
  }

  @Test
  void shouldAddASaleToTheSumsThatAreShown() {
    clerk.click("#count-till");
    clerk.find("#sums").waitFor();

    sellTwo();

    clerk.find("#sums").getByText("€290.00").waitFor();
    clerk.assertContent();
  }

  @Test
  void shouldAddAColleaguesSaleToTheSumsThatAreShown() {
    clerk.click("#count-till");
    clerk.fill("#counted", "12");
    String till = (String) clerk.page().evaluate("() => localStorage.getItem('seatkeeper:till')");
    String order = show.order("S-A-1").getString("order");

    server.post(
        "/v1/tills/" + till + "/payments",
        "{'event':'%s','order':'%s','way':'cash'}".formatted(show.key(), order));

    clerk.find("#sums").getByText("€246.50").waitFor();
    assertThat(clerk.find("#counted").inputValue()).isEqualTo("12");
  }

  @Test
  void shouldApplyFeesAndCodesWhenTheClerkChooses() {
    server.put(show.path("/codes/FRIEND"), "{'percent':10}");
    clerk.click("#best");
    clerk.find("#with-fees").check();
    clerk.awaitText("To pay: €93.00");
    clerk.fill("#code", "friend");
    clerk.click("#use-code");
    clerk.click("text=To pay: €84.00");

    assertThat(clerk.find("#total").textContent()).isEqualTo("€84.00");
  }

  @Test
  void shouldPrintTicketsOnARoll() throws IOException {
    sellTwo();
    clerk.find("#paper").selectOption("roll");

    String link = clerk.find("#sold a.print[href*=roll]").getAttribute("href");
    ParsedPdf pdf = ParsedPdf.of(clerk.page().request().get(server.url(link)).body());
    assertThat(pdf.pages()).hasSize(2);
    BufferedImage ticket = pdf.pages().getFirst();
    assertThat(ticket.getWidth()).as("80 mm at 96 dots an inch").isLessThanOrEqualTo(303);
    assertThat(ParsedPdf.codes(ticket)).hasSize(1);
  }

  @Test
  void shouldReturnTheMoneyInCash() {
    String order = sellTwo();
    clerk.fill("#reference", order);
    clerk.click("#find");
    clerk.click("#cancel-to-return");
    clerk.find("#to-return").waitFor();
    clerk.checkLayout("till-refund");
    clerk.click("#found #cash");
    clerk.awaitText(order + " has been refunded.");

    assertThat(server.get(show.path("/orders/" + order))).contains("\"refunded\"");
    assertThat(latestTill().getLong("expected")).isEqualTo(20_000);
  }

  @Test
  void shouldTakeTheMoneyForAnOrderFromThePage() {
    String order = reserve();
    clerk.fill("#reference", order);
    clerk.click("#find");
    clerk.find("#found #terminal").waitFor();
    clerk.checkLayout("till-order");
    clerk.click("#found #terminal");
    clerk.awaitText(order + " is marked as paid.");

    assertThat(latestTill().getJsonObject("sums").getLong("terminal")).isEqualTo(4650);
  }

  /** Starts a sale of 90 euros, and takes 40 of them from a note of 50. */
  private void takeFortyInCash() {
    clerk.click("#best");
    clerk.click("#to-pay");
    clerk.click("#in-parts");
    clerk.fill("#part", "40");
    clerk.fill("#received", "50");
    clerk.awaitText("€50.00 will be left to pay.");
    clerk.checkLayout("till-part");
    clerk.click("#cash");
    clerk.awaitText("Payment of €40.00 recorded. Give €10.00 in change.");
  }

  private JsonObject latestTill() {
    return new JsonObject(server.get("/v1/tills")).getJsonArray("items").getJsonObject(0);
  }

  /** A reservation of €46.50. */
  private String reserve() {
    server.put(show.path("/payment-ways"), "{'counter':{'days':3}}");
    String order = show.order("S-C-1").getString("order");
    server.post(show.path("/orders/" + order + "/payment"), "{'way':'counter'}");
    return order;
  }

  private void lookUp(String order) {
    clerk.fill("#reference", order);
    clerk.click("#find");
    clerk.find("#found #cash").waitFor();
  }

  /** A colleague at the same till takes or pays out cash. */
  private void colleagueRecords(String what, String order, String more) {
    server.post(
        "/v1/tills/" + latestTill().getString("till") + "/" + what,
        "{'event':'%s','order':'%s','way':'cash'%s}".formatted(show.key(), order, more));
  }

  @Test
  void shouldOfferTicketsOnlyOnceAllPartsArePaid() {
    takeFortyInCash();
    clerk.checkLayout("till-rest");
    assertThat(clerk.find("#total").textContent()).isEqualTo("€50.00");
    assertThat(clerk.find("#paid-so-far").textContent()).isEqualTo("€40.00 of €90.00 paid");
    assertThat(clerk.find("a.print").count()).isZero();

    clerk.click("#terminal");

    clerk.find("#sold a.print").waitFor();
    JsonObject sums = latestTill().getJsonObject("sums");
    assertThat(sums.getLong("cash")).isEqualTo(4000);
    assertThat(sums.getLong("terminal")).isEqualTo(5000);
    clerk.assertContent();
  }

  @Test
  void shouldHandAPartBackWhenTheSaleIsCancelled() {
    takeFortyInCash();

    clerk.click("#give-up");
    assertThat(clerk.find("#to-return").textContent()).isEqualTo("€40.00");
    clerk.click("#cash");

    clerk.awaitText("has been refunded.");
    assertThat(latestTill().getLong("expected")).isEqualTo(20_000);
    clerk.assertContent();
  }

  @Test
  void shouldKeepASaleThatIsPaidInPartForLater() {
    takeFortyInCash();

    clerk.fill("#buyer-name", "Ada Byron");
    clerk.click("#reserve");

    clerk.awaitText("is reserved. The rest must be paid by");
    clerk.go("payments");
    clerk.awaitText("€40.00 of €90.00 paid");
    clerk.assertContent();
  }

  @Test
  void shouldSaveTheBuyerWithTheFirstPart() {
    clerk.click("#best");
    clerk.click("#to-pay");
    clerk.fill("#buyer-name", "Grace Hopper");
    clerk.click("#in-parts");
    clerk.fill("#part", "40");

    clerk.page().waitForResponse("**/buyer", () -> clerk.click("#cash"));

    String order =
        new JsonObject(server.get(show.path("/orders")))
            .getJsonArray("items")
            .getJsonObject(0)
            .getString("order");
    assertThat(server.get(show.path("/orders/" + order + "/buyer"))).contains("Grace Hopper");
    clerk.assertContent();
  }

  @Test
  void shouldKeepShowingTheChangeForAnOrderThatWasLookedUp() {
    lookUp(reserve());
    clerk.fill("#found #received", "50");

    clerk.click("#found #cash");

    assertThat(clerk.find("#found #given").textContent()).isEqualTo("€3.50");
  }

  @Test
  void shouldTakeAPriceDifferenceInParts() {
    String order = sellTwo();
    server.post(
        show.path("/orders/" + order + "/corrections"),
        "{'taken':[{'label':'S-A-1','price':3000}]}");
    lookUp(order);

    clerk.click("#found #in-parts");
    clerk.fill("#found #part", "10");
    clerk.click("#found #terminal");
    clerk.awaitText("€100.00 of €120.00 paid");
    clerk.click("#found #cash");

    clerk.find("#found a.print").waitFor();
    assertThat(latestTill().getJsonObject("sums").getLong("cash")).isEqualTo(11_000);
    clerk.assertContent();
  }

  @Test
  void shouldRecordAPartOnceAlthoughItsResponsesAreLost() {
    lookUp(reserve());
    AtomicInteger losses = new AtomicInteger(Integer.MAX_VALUE);
    PageVisitor.loseResponses(clerk.page(), "**/v1/tills/*/payments", losses);
    clerk.click("#found #in-parts");
    clerk.fill("#found #part", "10");
    clerk.click("#found #cash");
    clerk.find("#found #cash:disabled").waitFor();
    clerk.find("#found #cash:enabled").waitFor();

    losses.set(0);
    clerk.click("#found #cash");

    clerk.awaitText("Payment of €10.00 recorded.");
    assertThat(latestTill().getJsonObject("sums").getLong("cash")).isEqualTo(1000);
  }

  @Test
  void shouldWarnThatAColleagueHasTakenThePayment() {
    String order = reserve();
    lookUp(order);
    colleagueRecords("payments", order, "");

    clerk.click("#found #cash");

    clerk.awaitText("A colleague has already taken this payment");
    clerk.checkLayout("till-already-paid");
  }

  @Test
  void shouldTakeNothingIfAColleagueHasTakenAPart() {
    String order = reserve();
    lookUp(order);
    colleagueRecords("payments", order, ",'amount':2000");

    clerk.click("#found #cash");

    clerk.awaitText("This order has changed in the meantime, so nothing was recorded.");
    assertThat(clerk.find("#found #total").textContent()).isEqualTo("€26.50");
    assertThat(latestTill().getJsonObject("sums").getLong("cash")).isEqualTo(2000);
  }

  @Test
  void shouldTakeNoPartThatAColleagueHasJustMadeTooLarge() {
    String order = reserve();
    lookUp(order);
    clerk
        .page()
        .route(
            "**/v1/tills/*/payments",
            route -> {
              colleagueRecords("payments", order, ",'amount':4000");
              route.resume();
            });
    clerk.click("#found #in-parts");
    clerk.fill("#found #part", "20");

    clerk.click("#found #cash");

    clerk.awaitText("This order has changed in the meantime, so nothing was recorded.");
    assertThat(clerk.find("#found #total").textContent()).isEqualTo("€6.50");
  }

  @Test
  void shouldWarnThatAColleagueHasJustMadeTheRefund() {
    String order = sellTwo();
    server.post(show.path("/orders/" + order + "/cancellation"), "{}");
    lookUp(order);
    clerk
        .page()
        .route(
            "**/v1/tills/*/refunds",
            route -> {
              colleagueRecords("refunds", order, "");
              route.resume();
            });

    clerk.click("#found #cash");

    clerk.awaitText("A colleague has already made this refund. Do not pay out any money.");
    assertThat(latestTill().getLong("expected")).isEqualTo(20_000);
    clerk.assertContent(409);
  }
}
