package io.seatkeeper.server.tickets.resale;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestResale.Link;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class ReturnTest {
  @Started private static ResaleNode node;

  private static String resaleStatus(TestResale resale, Opened order) {
    return resale.tickets(order).getFirst().getJsonObject("resale").getString("status");
  }

  private static Response withdraw(TestResale resale, Opened order) {
    return resale.anonymous("DELETE", resale.ticket(order) + "/return?key=" + order.key(), null);
  }

  @Test
  void shouldKeepATicketValidUntilSomebodyElseHasPaid() {
    TestResale resale = node.open("kept", 1);
    Opened seller = resale.sell("seller@example.org", "A-1");
    String code = resale.tickets(seller).getFirst().getString("code");

    succeeded(resale.offerReturn(seller));
    resale.shop().order("A-1");

    assertThat(resale.tickets(seller).getFirst().getString("code")).isEqualTo(code);
    assertThat(resaleStatus(resale, seller)).isEqualTo("offered");
    assertThat(node.doorList("kept")).contains("" + TicketCode.orderNumber(seller.order()));
    assertThat(resale.shop().getAsShop(seller).number("refundDue")).isZero();
  }

  @Test
  void shouldVoidTheTicketAndOweItsPriceWhenItIsResold() {
    TestResale resale = node.open("resold", 2);
    Opened seller = resale.sell("resold@example.org", "A-1", "A-2");
    node.mail("resold@example.org", "Your tickets");
    succeeded(resale.offerReturn(seller));

    Opened buyer = resale.sell("buyer@example.org", "A-1");

    assertThat(resale.shop().getAsShop(seller).number("refundDue")).isEqualTo(6650);
    assertThat(resale.tickets(seller))
        .extracting(each -> each.getString("label"))
        .containsExactly("A-2");
    assertThat(resale.tickets(buyer))
        .extracting(each -> each.getString("label"))
        .containsExactly("A-1");
    assertThat(node.changes("resold", "order"))
        .containsSubsequence("order.return-offered", "order.changed");
    node.await(
        "the seller is told",
        () ->
            node.post().emailsTo("resold@example.org").stream()
                .anyMatch(each -> each.text("text/plain").contains("Someone has bought")));
  }

  @Test
  void shouldRefundACardWithoutStaff() {
    TestResale resale = node.open("card", 1);
    Opened seller = resale.shop().order("A-1");
    succeeded(resale.shop().pay(seller, TestCard.SUCCEEDS));
    succeeded(resale.offerReturn(seller));

    resale.sell("buyer@example.org", "A-1");

    node.await(
        "the card is refunded", () -> resale.shop().getAsShop(seller).number("refunded") == 6750);
  }

  @Test
  void shouldRestoreTheSeatWhenTheOfferIsWithdrawn() {
    TestResale resale = node.open("withdrawn", 1);
    Opened seller = resale.sell("seller@example.org", "A-1");
    Link fan = resale.join("fan@example.org", 1);
    succeeded(resale.offerReturn(seller));

    succeeded(withdraw(resale, seller));

    assertThat(resale.shop().orderOf("A-1")).isEqualTo(seller.order());
    assertThat(resale.entry(fan).getInteger("position")).isEqualTo(1);
  }

  @Test
  void shouldRejectAWithdrawalWhileSomebodyIsPaying() {
    TestResale resale = node.open("paying", 1);
    Opened seller = resale.sell("seller@example.org", "A-1");
    succeeded(resale.offerReturn(seller));
    resale.shop().order("A-1");

    assertThat(withdraw(resale, seller).code()).isEqualTo("RETURN_RESERVED");
  }

  @Test
  void shouldRejectAScannedTicket() {
    TestResale resale = node.open("scanned", 1);
    Opened seller = resale.sell("seller@example.org", "A-1");
    node.scan(resale, seller);

    assertThat(resale.offerReturn(seller).code()).isEqualTo("TICKET_USED");
    assertThat(resale.transfer(seller, "friend@example.org").code()).isEqualTo("TICKET_USED");
  }

  @Test
  void shouldWithdrawAnOfferWhoseTicketIsScanned() {
    TestResale resale = node.open("inside", 1);
    Opened seller = resale.sell("seller@example.org", "A-1");
    succeeded(resale.offerReturn(seller));

    node.scan(resale, seller);

    node.await("it is withdrawn", () -> resale.shop().orderOf("A-1").equals(seller.order()));
  }

  @Test
  void shouldWithdrawAnOfferWhosePaymentIsDisputed() {
    TestResale resale = node.open("chargeback", 1);
    Opened seller = resale.sell("seller@example.org", "A-1");
    succeeded(resale.offerReturn(seller));

    node.dispute("chargeback", seller);

    node.await("it is withdrawn", () -> resale.shop().orderOf("A-1").equals(seller.order()));
  }

  @Test
  void shouldRejectADisputedTicket() {
    TestResale resale = node.open("disputed", 1);
    Opened seller = resale.sell("seller@example.org", "A-1");
    node.dispute("disputed", seller);

    assertThat(resale.offerReturn(seller).code()).isEqualTo("PAYMENT_DISPUTED");
  }

  @Test
  void shouldWithdrawOffersWhenReturnsAreSwitchedOff() {
    TestResale resale = node.open("off", 1);
    Opened seller = resale.sell("seller@example.org", "A-1");
    succeeded(resale.offerReturn(seller));

    resale.set("{}");

    node.await("it is withdrawn", () -> resale.shop().orderOf("A-1").equals(seller.order()));
    assertThat(resale.offerReturn(seller).code()).isEqualTo("RESALE_NOT_OFFERED");
  }

  @Test
  void shouldKeepTheNumbersOfTheOtherTickets() {
    TestResale resale = node.open("numbers", 3);
    Opened seller = resale.sell("seller@example.org", "A-1", "A-2", "A-3");
    succeeded(resale.offerReturn(seller));

    resale.sell("buyer@example.org", "A-1");

    assertThat(resale.tickets(seller))
        .extracting(each -> each.getString("number"))
        .containsExactly(seller.order() + "-2", seller.order() + "-3");
  }

  @Test
  void shouldRejectThePaymentForASeatWhoseSellerIsInside() {
    TestResale resale = node.open("admitted", 1);
    Opened seller = resale.sell("seller@example.org", "A-1");
    succeeded(resale.offerReturn(seller));
    Opened buyer = resale.shop().order("A-1");

    node.scan(resale, seller);

    assertThat(resale.shop().step(buyer, "confirmation", "{\"payment\":\"auth\"}").code())
        .isEqualTo("ORDER_ENDED");
    assertThat(resale.shop().getAsShop(seller).number("refundDue")).isZero();
  }

  @Test
  void shouldWarnStaffWhoBlockAnOfferedSeat() {
    TestResale resale = node.open("camera", 1);
    succeeded(resale.offerReturn(resale.sell("seller@example.org", "A-1")));

    assertThat(
            node.server()
                .patch(
                    "/v1/events/camera/objects",
                    "{\"updates\":[{\"label\":\"A-1\",\"blockReason\":\"camera\"}]}")
                .body())
        .contains("It is offered for return.");
  }

  @Test
  void shouldReserveAReturnedSeatOnlyUntilReturnsClose() {
    TestResale resale = node.open("reserved", 1);
    Instant starts =
        node.server().time().instant().plus(Duration.ofDays(2)).truncatedTo(ChronoUnit.HOURS);
    succeeded(
        node.server()
            .put(
                "/v1/events/reserved/show", JsonObject.of("startsAt", starts.toString()).encode()));
    succeeded(node.server().put("/v1/events/reserved/payment-ways", "{\"counter\":{\"days\":7}}"));
    succeeded(resale.offerReturn(resale.sell("seller@example.org", "A-1")));
    Opened buyer = resale.shop().order("A-1");

    succeeded(resale.shop().step(buyer, "payment", "{\"way\":\"counter\"}"));

    assertThat(node.server().get(resale.path(buyer, "/payment")).json("until"))
        .isEqualTo(starts.minus(Duration.ofHours(2)).toString());
  }

  @Test
  void shouldWithdrawAnOfferWhoseFormerCodeIsScanned() {
    TestResale resale = node.open("former", 2);
    Opened seller = resale.sell("seller@example.org", "A-1");
    String former = resale.tickets(seller).getFirst().getString("ticket");
    succeeded(
        resale
            .shop()
            .step(
                seller,
                "corrections",
                "{\"returned\":[{\"label\":\"A-1\"}],\"taken\":[{\"label\":\"A-2\"}]}"));
    succeeded(resale.offerReturn(seller));

    node.scan(resale, seller, former);

    node.await("it is withdrawn", () -> resale.shop().orderOf("A-2").equals(seller.order()));
  }
}
