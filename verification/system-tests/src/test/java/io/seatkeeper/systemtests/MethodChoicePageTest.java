package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The owner chooses payment methods in the box office of a node whose keys are in a file. */
@Tag("slow")
class MethodChoicePageTest {
  private static final StripeKeys KEYS = new StripeKeys("sk_live_standin", "pk_live_standin");

  @Started private static Browser browser;
  @TempDir private Path folder;
  private FakeStripeServer stripe;
  private RunningServer server;

  @BeforeEach
  void start() throws IOException {
    stripe = new FakeStripeServer(KEYS.secret());
    server = RunningServer.withStripe(folder, StripeSettings.of(KEYS).withFake(stripe.url()));
    server.putOnSale("gala", "Gala", SmallHall.drawing(), "");
    server.put(
        "/v1/events/gala/prices",
        "{'currency':'EUR','feePerTicket':0,'feePerOrder':0,"
            + "'ticketTypes':[{'key':'adult','name':'Adult'}],"
            + "'prices':[{'category':'stalls','ticketType':'adult','amount':4500}]}");
  }

  @AfterEach
  void close() {
    server.close();
    stripe.close();
  }

  @Test
  void shouldChooseMethodsFromAnEvent() {
    stripe.dashboard().setUnavailable("eps");
    try (BoxOfficeClerk owner = new BoxOfficeClerk(browser, Look.LIGHT, server).logIn()) {
      owner.go("event/gala/prices/payment").click("#online-methods a");
      owner.fill("#site", "tickets.example");
      owner.click("#save-address");
      Until.holds("the domain is registered", () -> !stripe.dashboard().domains().isEmpty());
      owner.click("#method-ideal");
      owner.click("#method-twint");
      owner
          .page()
          .waitForResponse(
              response ->
                  response.request().method().equals("PUT")
                      && response.url().endsWith("/payment-methods"),
              () -> owner.click("#save-methods"));
      owner.awaitText("tickets.example is registered for Apple Pay");
      assertThat(owner.find("#method-eps").isDisabled()).isTrue();
      owner.checkLayout("setup-methods");

      owner
          .go("event/gala/prices/payment")
          .awaitText("Offered with cards: iDEAL. Also possible in EUR: PayPal, Klarna");
      owner.find("#online-methods").scrollIntoViewIfNeeded();
      owner.checkLayout("event-methods");
      owner.assertContent();
    }
  }

  @Test
  void shouldNameAMissingPermission() {
    try (BoxOfficeClerk owner = new BoxOfficeClerk(browser, Look.PHONE, server).logIn()) {
      owner.go("connections").click("#method-paypal");
      stripe.dashboard().setDenied("payment_methods");

      owner.click("#save-methods");

      owner.awaitText("needs read access to PaymentMethods");
      owner.checkLayout("setup-methods-error");
      owner.assertContent(409);
    }
  }

  @Test
  void shouldSendNoHeaderThatBlocksWalletsOrTheirPopUps() {
    try (PageVisitor buyer = new PageVisitor(browser, Look.PHONE)) {
      Map<String, String> headers = buyer.page().navigate(server.url("/e/gala")).allHeaders();

      assertThat(headers)
          .doesNotContainKeys(
              "permissions-policy", "cross-origin-opener-policy", "cross-origin-embedder-policy");
      assertThat(headers.get("content-security-policy"))
          .contains("img-src " + stripe.url(), "frame-src " + stripe.url())
          .doesNotContain("sandbox");
    }
  }
}
