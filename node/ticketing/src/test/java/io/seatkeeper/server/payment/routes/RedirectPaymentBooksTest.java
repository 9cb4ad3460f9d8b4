package io.seatkeeper.server.payment.routes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.tickets.ParsedPdf;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Receipts, settlements, refunds and emails of orders that are paid with iDEAL. */
@Tag("integration")
class RedirectPaymentBooksTest {
  private static final String CANCEL = "cancellation-with-refund";
  private static final String SEAT = "Stalls-A-1";
  private static final Duration PAST_PERIOD = Duration.ofDays(181);
  private static final ScriptedBank BANK = new ScriptedBank();

  @TempDir private static Path directory;
  @AutoClose private static TestMailServer post;
  @AutoClose private static TestServer server;
  private static int events;

  private TestShop shop;
  private Opened order;
  private OrderName name;
  private String address;

  @BeforeAll
  static void start() {
    post = TestMailServer.open();
    server =
        TestServer.start(
            TestServer.adjustableConfig(directory).withMail(post.settings("https://t.example")),
            BANK.settings());
    server.awaitPersonalData();
  }

  @BeforeEach
  void openOrder() {
    shop = TestShop.open(server, "show" + ++events);
    order = shop.order(SEAT);
    name = new OrderName(shop.event(), order.order());
    address = shop.event() + "@example.org";
    saveBuyer();
  }

  private void saveBuyer() {
    succeeded(server.put(path("/buyer"), JsonObject.of("mail", address).encode()));
  }

  private String path(String rest) {
    return shop.path("/orders/" + order.order() + rest);
  }

  private void pay(String token) {
    succeeded(
        shop.step(
            order, "payment", JsonObject.of("card", JsonObject.of("number", token)).encode()));
  }

  private void refundPart(long amount) {
    succeeded(
        shop.step(
            order, "corrections", JsonObject.of("allowance", amount, "refund", true).encode()));
  }

  private Response status() {
    return succeeded(server.get(path("/refund")));
  }

  private Response addSeat() {
    return shop.step(order, "corrections", "{\"taken\":[{\"label\":\"Stalls-A-2\"}]}");
  }

  private void expireDuringPayment() {
    pay(ScriptedBank.SLOW);
    server.advanceUntil(
        "it expires", Duration.ofMinutes(5), () -> shop.state(order).equals("expired"));
  }

  @Test
  void shouldAskTheProviderWhenABuyerReadsTheOrderBeforeTheWebhook(@TempDir Path data) {
    ScriptedBank bank = new ScriptedBank();
    // No scheduled check comes early enough to find the money.
    PaymentSettings settings =
        new PaymentSettings(
            new Providers(bank, null), 1, Duration.ofSeconds(10), Duration.ofDays(1));
    try (TestServer node = TestServer.start(TestServer.config(data), settings)) {
      shop = TestShop.open(node, "gala");
      order = shop.order(SEAT);
      pay(ScriptedBank.SLOW);

      bank.arriveSilently(new OrderName(shop.event(), order.order()));

      Until.holds("the order is paid", () -> shop.state(order).equals("captured"));
    }
  }

  @Test
  void shouldNameTheMethodOnTheReceipt() throws IOException, InterruptedException {
    pay(ScriptedBank.QUICK);

    assertThat(server.get(path("/receipt")).json())
        .containsEntry("paidBy", "card")
        .containsEntry("paymentMethod", Map.of("method", "ideal", "name", "iDEAL"));
    try (InputStream pdf = server.download(path("/receipt.pdf"))) {
      assertThat(ParsedPdf.of(pdf.readAllBytes()).text()).contains("Paid with iDEAL.");
    }
  }

  @Test
  void shouldExportTheMethod() {
    pay(ScriptedBank.QUICK);

    assertThat(server.get(shop.path("/orders.csv")).body()).contains("ideal");
    assertThat(server.get(shop.path("/receipts.csv")).body()).contains("ideal");
  }

  @Test
  void shouldSettleAPriceDifferenceUnderCards() {
    pay(ScriptedBank.QUICK);
    succeeded(addSeat());
    pay(ScriptedBank.QUICK);

    assertThat(server.get(shop.path("/settlement")).body().replace('"', '\''))
        .contains(
            "{'way':'card','taken':6650,'returned':0},{'way':'card','taken':6750,'returned':0,'paymentMethod':{'method':'ideal'");
  }

  @Test
  void shouldNameTheMethodOfADispute() throws InterruptedException {
    pay(ScriptedBank.QUICK);

    BANK.dispute(name);

    assertThat(server.get("/v1/disputes").body()).contains("iDEAL");
  }

  @Test
  void shouldKeepABuyerUntilAPeriodAfterADispute() throws InterruptedException {
    pay(ScriptedBank.QUICK);
    server.advanceUntil(
        "the tickets are sent", Duration.ofSeconds(1), () -> !post.emailsTo(address).isEmpty());
    BANK.dispute(name, "du_long", Dispute.State.OPEN);
    assertThat(addressAfter(200)).isEqualTo(address);
    assertThat(addressAfter(10)).isEqualTo(address);

    BANK.dispute(name, "du_long", Dispute.State.WON);

    assertThat(addressAfter(29)).isEqualTo(address);
    assertThat(addressAfter(2)).isEqualTo("");
  }

  private Object addressAfter(int days) {
    server.advance(Duration.ofDays(days));
    server.advance(Duration.ofMinutes(1));
    return server.get(path("/buyer")).json("mail");
  }

  @Test
  void shouldIssueASecondRefundOnceWhileTheFirstIsPending() {
    pay(ScriptedBank.QUICK);

    refundPart(1000);
    refundPart(500);

    assertThat(shop.step(order, "refund", "{}").code()).isEqualTo("REFUND_UNDER_WAY");
    assertThat(BANK.refundAmounts(name)).containsExactly(1000L, 500L);
    assertThat(status().number("underWay")).isEqualTo(1500);
  }

  @Test
  void shouldRecordACompletedRefundWhenItsStatusIsRead() {
    pay(ScriptedBank.QUICK);
    refundPart(1000);

    BANK.endRefunds(name, MadeRefund.State.RETURNED);

    assertThat(status().number("refundDue")).isZero();
    assertThat(shop.getAsShop(order).number("refunded")).isEqualTo(1000);
  }

  @Test
  void shouldLeaveARefundThatFailedWhilePendingToStaff() {
    pay(ScriptedBank.QUICK);
    refundPart(1000);

    BANK.endRefunds(name, MadeRefund.State.FAILED);

    assertThat(status().json("automatic")).isEqualTo(false);
    assertThat(shop.getAsShop(order).list("failedRefunds")).hasSize(1);
  }

  @Test
  void shouldNotPayForASeatWithAPendingRefund() {
    pay(ScriptedBank.QUICK);
    refundPart(1000);

    assertThat(addSeat().code()).isEqualTo("REFUND_UNDER_WAY");
  }

  @Test
  void shouldNotPayForASeatWithARefundWhoseStatusIsUnknown() {
    pay(ScriptedBank.QUICK);
    refundPart(1000);
    BANK.stopListingRefunds(name);

    assertThat(addSeat().code()).isEqualTo("PROVIDER_SILENT");
  }

  @Test
  void shouldRejectARefundAfterItsPeriod() {
    pay(ScriptedBank.QUICK);
    server.advance(PAST_PERIOD);

    assertThat(status().json())
        .containsEntry("automatic", false)
        .containsEntry("obstacle", "REFUND_PERIOD_ENDED");
    succeeded(shop.step(order, CANCEL, "{}"));

    assertThat(shop.step(order, "refund", "{}").code()).isEqualTo("REFUND_PERIOD_ENDED");
    assertThat(BANK.refundAmounts(name)).isEmpty();
  }

  @Test
  void shouldNotAskStaffToRepayWhatIsStillPendingAfterThePeriod() {
    pay(ScriptedBank.QUICK);
    refundPart(1000);

    server.advance(PAST_PERIOD);

    assertThat(shop.step(order, "refund", "{}").code()).isEqualTo("REFUND_UNDER_WAY");
  }

  @Test
  void shouldAskForBankDetailsWhenAnEventIsCancelledAfterThePeriod() {
    String startsAt =
        server.time().instant().plus(Duration.ofDays(300)).truncatedTo(ChronoUnit.DAYS).toString();
    succeeded(
        server.put(
            shop.path("/show"), JsonObject.of("startsAt", startsAt, "timeZone", "UTC").encode()));
    saveBuyer();
    pay(ScriptedBank.QUICK);
    post.awaitEmail(address, 1);
    server.advance(PAST_PERIOD);

    succeeded(server.put(shop.path("/calling-off"), "{}"));

    assertThat(post.awaitEmail(address, 2).text("text/plain"))
        .containsIgnoringWhitespaces("too old to be refunded through iDEAL")
        .doesNotContain("few days");
    assertThat(server.get("/v1/refunds-due").body()).contains(order.order());
  }

  @Test
  void shouldSendOnlyTheTicketsAfterALateBooking() {
    expireDuringPayment();

    BANK.arrive(name);

    assertThat(post.awaitEmail(address, 1).subject()).startsWith("Your ticket");
  }

  @Test
  void shouldReportOnceThatAPaymentCameTooLate() {
    expireDuringPayment();
    shop.buy(SEAT);

    BANK.arrive(name);

    TestMailServer.Received mail = post.awaitEmail(address, 1);
    assertThat(mail.subject()).startsWith("Your payment arrived too late");
    assertThat(mail.text("text/plain")).contains("67.50", "iDEAL").doesNotContain("cancelled");
    Until.holds("it is being refunded", () -> !BANK.refundAmounts(name).isEmpty());
    BANK.endRefunds(name, MadeRefund.State.RETURNED);
    assertThat(status().number("refundDue")).isZero();
    // Orders are checked for emails in the sequence of their changes.
    String buyer = path("/buyer");
    openOrder();
    pay(ScriptedBank.QUICK);
    post.awaitEmail(address, 1);
    assertThat(server.get(buyer).list("mails")).hasSize(1);
  }
}
