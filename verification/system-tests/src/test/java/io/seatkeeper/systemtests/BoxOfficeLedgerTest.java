package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Staff follow the money of a reservation of €93.00 that is paid by bank transfer. */
@Tag("slow")
class BoxOfficeLedgerTest {
  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int shows;

  @AutoClose private BoxOfficeClerk clerk;
  private SmallShow show;
  private String order;

  @BeforeEach
  void recordAPart() {
    show = new SmallShow(server, "show" + ++shows);
    show.putOnSale();
    show.setPrices(4500);
    server.put(
        show.path("/payment-ways"),
        "{'card':true,'transfer':{'days':7,'holder':'Theatre','iban':'DE02120300000000202051'}}");
    order = show.order("S-A-1", "S-A-2").getString("order");
    server.post(path("/payment"), "{'way':'transfer'}");
    clerk = new BoxOfficeClerk(browser, shows % 2 == 0 ? Look.PHONE : Look.LIGHT, server);
    clerk.logIn().go("event/" + show.key() + "/orders/" + order);
    clerk.click("#part-paid");
    clerk.fill("#part-amount", "40");
    clerk.click("#record-part");
    clerk.find("#movements").waitFor();
  }

  private String path(String rest) {
    return show.path("/orders/" + order + rest);
  }

  private String movement(int number) {
    return clerk.find("#movements li:nth-child(" + number + ")").innerText();
  }

  @Test
  void shouldListEachMovementAsItIsRecorded() {
    assertThat(movement(1)).contains("Part payment", "+€40.00", "Bank transfer", "by ");
    clerk.click("#mark-paid");
    assertThat(movement(2)).contains("Payment", "+€53.00", "Bank transfer", "seats 1 and 2");

    clerk.click("#change");
    clerk.find("[name=returned][value=S-A-2]").check();
    clerk.fill("#kept", "10");
    clerk.click("#correct");
    assertThat(movement(3)).contains("Fee retained", "€10.00", "seat 2").doesNotContain("+");
    clerk.fill("#refund-reference", "bank-17");
    clerk.click("button:text-is('Record refund')");
    assertThat(movement(4)).contains("Refund", "-€36.50", "seat 2", "bank-17");

    clerk.find("#movements").scrollIntoViewIfNeeded();
    clerk.checkLayout("office-order-ledger");
    clerk.assertContent();
  }

  @Test
  void shouldAskForTheRestOfAReservation() {
    assertThat(clerk.find("office-order-balance h3").textContent()).isEqualTo("€53.00 to pay");
    clerk.checkLayout("office-order-deposit");
  }

  @Test
  void shouldOfferToPrintOnlyOnceTheRestIsPaid() {
    assertThat(clerk.find("#order a.print").count()).isZero();

    clerk.click("#mark-paid");

    clerk.find("#order a.print").waitFor();
  }

  @Test
  void shouldNotCallAPartPaymentAChange() {
    clerk.find("#history").getByText("Part payment received").waitFor();

    assertThat(clerk.find("#history b").allTextContents())
        .containsExactly("Part payment received", "Tickets booked", "Order created");
  }

  @Test
  void shouldSayThatCancellingMakesTheDepositDue() {
    clerk.click("#order-menu");
    clerk.click("#cancel");
    clerk.awaitText("A refund of €40.00 will be due.");
    clerk.click("#cancel-only");

    clerk.find("#order .pill").getByText("Refund due").waitFor();
    assertThat(new JsonObject(server.get(path(""))).getLong("refundDue")).isEqualTo(4000);
  }

  @Test
  void shouldShowDepositsAfterTheSettlementsTotal() {
    clerk.go("event/" + show.key() + "/books");

    assertThat(clerk.find("tfoot tr:nth-child(2)").innerText())
        .contains("Deposits for unpaid reservations", "€40.00");
    clerk.checkLayout("office-settlement-deposits");
  }

  private JsonObject current() {
    return new JsonObject(server.get(path("")));
  }

  @Test
  void shouldRecordTheAmountThatWasShownAlthoughAColleagueHasTakenAPart() {
    server.post(path("/payments"), "{'payment':'colleague','amount':1500,'part':true}");

    clerk.click("#mark-paid");

    clerk.awaitText("A refund of €15.00 is due on " + order);
    assertThat(new JsonObject(server.get(path("/movements"))).getLong("net")).isEqualTo(10_800);
  }

  @Test
  void shouldRecordNothingIfTheAmountThatWasShownHasBecomeTooSmall() {
    server.post(path("/corrections"), "{'taken':[{'label':'S-A-3','price':3000}]}");

    clerk.click("#mark-paid");

    clerk.awaitText("Nothing was recorded");
    clerk.awaitText("€83.00 to pay");
    clerk.assertContent(409);
  }

  @Test
  void shouldRejectAPartAboveTheRest() {
    clerk.fill("#part-amount", "1000");
    clerk.click("#record-part");

    assertThat(clerk.find("#part-amount").evaluate("field => field.validationMessage"))
        .isEqualTo("Enter an amount up to €53.00.");
    clerk.fill("#part-amount", "10");
    clerk.click("#record-part");
    clerk.awaitText("€43.00 is still due on " + order);
  }

  private void payTheRestByCard() {
    server.post(
        path("/payment"),
        "{'key':'%s','card':{'number':'4242424242424242'}}".formatted(current().getString("key")));
    clerk.page().waitForCondition(() -> current().getString("state").equals("captured"));
    clerk.page().reload();
  }

  @Test
  void shouldRefundTheCardsPartOfACancelledOrderAndNameTheRest() {
    payTheRestByCard();
    clerk.click("#order-menu");
    clerk.click("#cancel");
    assertThat(clerk.find("#cancellation").innerText())
        .contains("€53.00 goes back to the card", "Pay back the remaining €40.00 yourself");

    clerk.click("#cancel-refund");

    clerk.find(".told").getByText("Pay back the remaining €40.00 yourself").waitFor();
    assertThat(current().getLong("refunded")).isEqualTo(5300);
  }

  @Test
  void shouldSayWhichPartOfARefundTheProviderIssues() {
    payTheRestByCard();
    clerk.click("#change");
    clerk.find("[name=returned][value=S-A-2]").check();
    assertThat(clerk.find("#outcome").innerText())
        .contains("€6.50 goes back to the card", "Pay back the remaining €40.00 yourself");
    assertThat(clerk.find("#correct").innerText()).isEqualTo("Confirm and refund €6.50");
    clerk.find("#refund-now").uncheck();
    clerk.click("#correct");

    clerk.find("office-order-balance").getByText("Pay back the remaining €40.00").waitFor();
    clerk.checkLayout("office-order-split-refund");
    clerk.click("#refund:has-text('Issue refund of €6.50')");

    clerk.awaitText("€40.00 to refund");
    assertThat(current().getLong("refunded")).isEqualTo(650);
    clerk.assertContent();
  }

  @Test
  void shouldRefundTheCardsPartAtTheCounterAndPayOutTheRest() {
    payTheRestByCard();
    clerk.go("event/" + show.key() + "/till/" + order);
    clerk.fill("#till-name", show.key());
    clerk.click("#open-till");
    assertThat(clerk.find("#split").innerText()).contains("€53.00 goes back to the card");

    clerk.click("#cancel-to-return");

    assertThat(clerk.find("#to-return").textContent()).isEqualTo("€40.00");
    assertThat(current().getLong("refunded")).isEqualTo(5300);
  }

  private void searchAwaitedPayments() {
    clerk.go("payments");
    clerk.fill("#search", order);
    clerk.click("#find");
  }

  private void recordAnotherPayment(String amount) {
    clerk.fill("#another-amount", amount);
    clerk.fill("#another-reference", "statement-12");
    clerk.checkLayout("office-order-another-payment");
    clerk.click("#record-another");
  }

  @Test
  void shouldRecordATransferThatArrivesAfterACardHasPaid() {
    payTheRestByCard();
    searchAwaitedPayments();

    clerk.click("a.unlisted");
    clerk.click("#another-payment");
    recordAnotherPayment("53");

    clerk.awaitText("A refund of €53.00 is due on " + order);
    clerk.assertContent();
  }

  @Test
  void shouldAskForTheAmountWhenAnOrderInPartsIsPaidTwice() {
    clerk.click("#mark-paid");
    clerk.awaitText("has been marked as paid");
    searchAwaitedPayments();

    clerk.click("a.another:text-is('Paid twice')");
    recordAnotherPayment("93");

    clerk.awaitText("A refund of €93.00 is due on " + order);
  }

  @Test
  void shouldRecordALatePaymentForAReservationThatEndedWithADeposit() {
    server.post(path("/cancellation"), "{}");
    searchAwaitedPayments();

    clerk.click("a.another:text-is('Paid late')");
    recordAnotherPayment("53");

    clerk.awaitText("A refund of €93.00 is due on " + order);
  }
}
