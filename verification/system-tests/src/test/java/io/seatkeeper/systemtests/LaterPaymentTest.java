package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A live event without a card provider is sold on its own page, and paid later. */
@Tag("slow")
class LaterPaymentTest {
  private static final String IBAN = "DE02 1203 0000 0000 2020 51";

  @TempDir private static Path folder;
  @Started private static Browser browser;
  @AutoClose private static RunningServer server;
  private static int shows;

  private SmallShow show;

  @BeforeAll
  static void start() throws IOException {
    server = new RunningServer(folder.resolve("house"), Mode.LIVE);
  }

  @BeforeEach
  void chooseShow() {
    show = new SmallShow(server, "show" + ++shows);
  }

  private void sell(String ways) {
    show.putOnSale();
    show.setPrices(4500);
    server.put(show.path("/payment-ways"), ways);
  }

  private static String transfer() {
    return "'transfer':{'days':7,'holder':'Old Harbour Theatre','iban':'" + IBAN + "'}";
  }

  /** Somebody with a seat in the basket, who is asked how to pay. */
  private PageVisitor atTheTill(Look look) {
    PageVisitor buyer = new PageVisitor(browser, look);
    buyer.page().navigate(server.url("/e/" + show.key()));
    buyer.click("#best");
    buyer.click("#checkout");
    buyer.find("#way-means").waitFor();
    return buyer;
  }

  @Test
  void shouldSellByBankTransfer() {
    sell("{" + transfer() + ",'counter':{'days':3,'text':'Tuesday to Friday, 10 to 18'}}");
    try (PageVisitor buyer = atTheTill(Look.PHONE)) {
      Accessibility.assertAccessible(buyer.page(), "the choice of a way to pay");
      buyer.picture("page-ways");
      buyer.click("#pay");
      buyer.find("a.order").waitFor();
      buyer.picture("page-unpaid");
      buyer.click("a.order");
      buyer.find("#iban").waitFor();
      Accessibility.assertAccessible(buyer.page(), "how to pay a transfer");
      buyer.picture("order-transfer");

      assertThat(buyer.find("#iban").textContent()).isEqualTo(IBAN);
      assertThat(buyer.find("#amount").textContent()).isEqualTo("€93.00");
      assertThat(server.get(show.path("/orders"))).contains("\"confirmed\"");
      buyer.assertContent();
    }
  }

  /** An order that is to be paid by bank transfer. */
  private String ordered(String... labels) {
    JsonObject order = show.order(labels);
    String reference = order.getString("order");
    server.post(show.path("/orders/" + reference + "/payment"), "{'way':'transfer'}");
    return reference;
  }

  @Test
  void shouldHaveAClerkMarkItPaid() {
    sell("{" + transfer() + "}");
    String order = ordered("S-A-1");
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.LIGHT, server)) {
      clerk.logIn().go("payments");
      clerk.fill("#search", order.replace('-', ' '));
      clerk.click("#find");
      clerk.find("button[aria-label*='" + order + "']").waitFor();
      clerk.checkLayout("office-payments");
      clerk.click("button[aria-label*='" + order + "']");
      clerk.awaitText(order + " is marked as paid.");
      clerk.assertContent();
    }

    assertThat(server.get(show.path("/orders/" + order))).contains("\"captured\"");
  }

  @Test
  void shouldAskHowMuchArrivedForAReservationThatWasChanged() {
    sell("{" + transfer() + "}");
    String order = ordered("S-A-1", "S-A-2");
    server.post(show.path("/orders/" + order + "/corrections"), "{'returned':[{'label':'S-A-2'}]}");
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.PHONE, server)) {
      clerk.logIn().go("payments");
      clerk.click("button[aria-label*='" + order + "']");
      assertThat(clerk.find("#received").inputValue()).isEqualTo("46.50");
      clerk.fill("#received", "93");
      clerk.checkLayout("office-payment-amount");
      clerk.click("text=Record payment");
      clerk.awaitText("A refund of €46.50 is due on " + order);
      clerk.assertContent();
    }
  }

  @Test
  void shouldNotCountAReservationAsPaid() {
    sell("{" + transfer() + "}");
    ordered("S-A-1", "S-A-2");
    server.post(show.path("/orders/" + ordered("S-A-3") + "/payments"), "{'payment':'bank'}");
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.LIGHT, server)) {
      clerk.logIn().go("events");

      clerk.find("tr:has(a[href$='/" + show.key() + "']) td:text-is('€46.50')").waitFor();
    }
  }

  @Test
  void shouldReportThatLateMoneyIsToBeReturned() {
    sell("{" + transfer() + "}");
    String order = ordered("S-A-2");
    server.post(show.path("/orders/" + order + "/voiding"), "{}");
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.PHONE, server)) {
      clerk.logIn().go("payments");
      clerk.fill("#search", order);
      clerk.click("#find");
      clerk.click("button[aria-label*='" + order + "']");
      clerk.awaitText("is due on " + order);
    }

    assertThat(server.get(show.path("/orders/" + order))).contains("\"refund-due\"");
  }

  @Test
  void shouldOfferWhatTheOrganiserChooses() {
    show.putOnSale();
    show.setPrices(4500);
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.DARK, server)) {
      clerk.logIn().go("event/" + show.key() + "/prices");
      clerk.click("#payment-settings summary");
      clerk.find("#transfer").check();
      clerk.fill("#holder", "Old Harbour Theatre");
      clerk.fill("#iban", IBAN.replace('5', '6'));
      clerk.click("#save");
      clerk.awaitText("Invalid IBAN");
      clerk.fill("#iban", IBAN);
      clerk.find("#counter").check();
      clerk.fill("#counter-days", "3");
      clerk.click("#save");
      clerk.awaitText("Payment methods saved.");
      clerk.checkLayout("office-ways");
      clerk.assertContent(400);
    }
    try (PageVisitor buyer = atTheTill(Look.LIGHT)) {
      buyer.find("input[value=counter]").check();
      buyer.click("#pay");
      buyer.find("a.order").waitFor();
    }
  }

  @Test
  void shouldListWhatIsLeftAfterAPartOfATransfer() {
    sell("{" + transfer() + "}");
    String order = ordered("S-A-1", "S-A-2");
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.PHONE, server)) {
      clerk.logIn().go("payments");
      clerk.click("tr:has-text('" + order + "') .part");
      clerk.fill("#received", "40");
      clerk.click("text=Record payment");

      clerk.awaitText("€53.00 is still due on " + order);
      clerk.awaitText("€40.00 of €93.00 paid");
      clerk.checkLayout("office-payments-part");
      clerk.click("button[aria-label*='" + order + "']");
      clerk.awaitText(order + " is marked as paid.");
      clerk.assertContent();
    }
  }

  @Test
  void shouldRecordTheListedAmountAlthoughAColleagueHasJustTakenAPart() {
    sell("{" + transfer() + "}");
    String order = ordered("S-A-1");
    String payments = show.path("/orders/" + order + "/payments");
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.LIGHT, server)) {
      clerk.logIn().go("payments");
      clerk
          .page()
          .route(
              "**" + payments,
              route -> {
                server.post(payments, "{'payment':'colleague','amount':1500,'part':true}");
                route.resume();
              });

      clerk.click("button[aria-label*='" + order + "']");

      clerk.awaitText("A refund of €15.00 is due on " + order);
      clerk.assertContent();
    }
  }
}
