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
}
