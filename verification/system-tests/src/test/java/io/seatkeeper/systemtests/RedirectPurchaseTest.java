package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways in which a buyer comes back from a bank's site. */
@Tag("slow")
class RedirectPurchaseTest {
  private static final StripeKeys KEYS = new StripeKeys("sk_live_standin", "pk_live_standin");

  @TempDir private static Path folder;
  @Started private static Browser browser;
  @AutoClose private static FakeStripeServer stripe;
  @AutoClose private static RunningServer server;
  @AutoClose private PageVisitor buyer;

  @BeforeAll
  static void start() throws IOException {
    stripe = new FakeStripeServer(KEYS.secret());
    server =
        RunningServer.withStripe(
            folder.resolve("house"), StripeSettings.of(KEYS).withFake(stripe.url()));
    putOnSale("gala", 4500);
  }

  private static void putOnSale(String event, int price) {
    server.putOnSale(event, "Gala", SmallHall.drawing(), "");
    server.put(
        "/v1/events/" + event + "/prices",
        "{'currency':'EUR','feePerTicket':0,'feePerOrder':0,'ticketTypes':[{'key':'adult','name':'Adult'}],'prices':[{'category':'stalls','ticketType':'adult','amount':%d}]}"
            .formatted(price));
  }

  @BeforeEach
  void checkOut() {
    server.put("/v1/payment-methods", "{'methods':['ideal','paypal','twint']}");
    buyer = new PageVisitor(browser, Look.PHONE);
    buyer.page().navigate(server.url("/e/gala"));
    buyer.click("#best");
    buyer.click("#checkout");
    inForm("#ideal").waitFor();
  }

  private Locator inForm(String selector) {
    return buyer.page().frameLocator("iframe[title=Card]").locator(selector);
  }

  /** Returns the address of the bank's page. */
  private String leaveFor(String method) {
    inForm("#" + method).check();
    buyer.click("#pay");
    buyer.find("#approve").waitFor();
    return buyer.page().url();
  }

  private void payByCard() {
    inForm("#number").fill(FakeStripeCard.GOOD.number());
    buyer.click("#pay");
    buyer.find("a.order").waitFor();
  }

  @Test
  void shouldShowOnlyTheResultInAnotherBrowser() {
    try (PageVisitor bankApp = new PageVisitor(browser, Look.PHONE)) {
      bankApp.page().navigate(leaveFor("ideal"));
      bankApp.click("#approve");
      bankApp.find("#tickets-elsewhere").waitFor();
      bankApp.picture("order-result");
      assertThat(stripe.taken(bankApp.find("#order").textContent())).isEqualTo(9000);
      assertThat(bankApp.page().url()).doesNotContain("secret", "key=");
      assertThat(bankApp.find("ticket-card").count()).isZero();
      assertThat(bankApp.consoleErrors()).noneMatch(error -> error.contains("payment_intent"));
    }
  }

  @Test
  void shouldContinueAfterTheBackButton() {
    leaveFor("paypal");
    buyer.page().goBack();
    buyer.find("#unfinished").waitFor();
    Accessibility.assertAccessible(buyer.page(), "an unfinished payment");

    buyer.click("#continue-payment");
    buyer.click("#approve");

    buyer.find(".state.paid").waitFor();
  }

  @Test
  void shouldChargeOnceWhenTheBuyerPaysAnotherWay() {
    String secret = URI.create(leaveFor("ideal")).getFragment();
    buyer.page().goBack();

    buyer.click("#another-way");
    buyer.find("#kept-until").waitFor();
    payByCard();

    assertThat(stripe.approve(secret, true)).isFalse();
  }

  @Test
  void shouldKeepTheSeatsWhenTheBankDeclines() {
    leaveFor("ideal");
    buyer.click("#refuse");
    buyer.page().getByText("Payment not completed").waitFor();

    buyer.click("#back-to-checkout");
    buyer.click("#checkout");

    payByCard();
  }

  @Test
  void shouldRenewAFormWhoseMethodWasDisabled() {
    server.put("/v1/payment-methods", "{'methods':['paypal']}");

    inForm("#ideal").check();
    buyer.click("#pay");

    buyer.find("iframe[src$='#card,paypal']").waitFor();
    payByCard();
  }

  @Test
  void shouldOfferNoCheckoutInABrowserWithoutTheBasket() {
    try (PageVisitor bankApp = new PageVisitor(browser, Look.PHONE)) {
      bankApp.page().navigate(leaveFor("ideal"));
      bankApp.click("#refuse");

      bankApp.find("#retry-elsewhere").waitFor();
      assertThat(bankApp.find("#back-to-checkout").count()).isZero();
    }
  }

  @Test
  void shouldAwaitACardPaymentInAnotherBrowser() {
    Object link =
        buyer
            .find("seat-page")
            .evaluate(
                "({ shop: { till: { order } } }) =>"
                    + " `/o/gala/${order.order}?return=${order.returnToken}`");
    inForm("#number").fill(FakeStripeCard.APPROVED.number());
    buyer.click("#pay");
    try (PageVisitor bankApp = new PageVisitor(browser, Look.PHONE)) {
      bankApp.page().navigate(server.url(link + "&payment_intent=pi_1"));
      bankApp.awaitText("Not paid yet");

      buyer.page().frameLocator("iframe[title='Your bank']").locator("#approve").click();
      bankApp.find("#tickets-elsewhere").waitFor();
    }
  }

  @Test
  void shouldNotNameAMethodThatCannotTakeTheTotal() {
    server.put("/v1/payment-methods", "{'methods':['ideal','klarna']}");
    putOnSale("ball", 300_000);
    server.put("/v1/events/ball/payment-ways", "{'counter':{'days':3}}");

    buyer.open(server.url("/e/ball")).click("#best");
    buyer.click("#checkout");

    assertThat(buyer.find(".pay .ways").innerText()).contains("iDEAL").doesNotContain("Klarna");
  }

  @Test
  void shouldKeepTheAnswersForTheNextAttempt() {
    putOnSale("dinner", 4500);
    server.put(
        "/v1/events/dinner/checkout",
        "{'asksMarketingConsent':true,'questions':[{'key':'diet','label':'Diet','type':'text'}]}");
    buyer.open(server.url("/e/dinner")).click("#best");
    buyer.click("#checkout");
    buyer.find("#buyer-mail").fill("ada@example.org");
    buyer.find("#answer-diet").fill("Vegan");
    buyer.click("#marketing");
    leaveFor("ideal");
    buyer.click("#refuse");

    buyer.click("#back-to-checkout");
    buyer.click("#checkout");

    assertThat(buyer.find("#answer-diet").inputValue()).isEqualTo("Vegan");
    assertThat(buyer.find("#marketing").isChecked()).isTrue();
  }
}
