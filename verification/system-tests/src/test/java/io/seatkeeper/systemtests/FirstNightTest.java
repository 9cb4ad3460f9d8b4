package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Chromium;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From the buyer's card to the turnstile: a live show, sold with Seatkeeper alone. */
@Tag("slow")
class FirstNightTest {
  private static final StripeKeys KEYS = new StripeKeys("sk_live_standin", "pk_live_standin");
  private static final String EVENT = "/v1/events/gala";
  private static final String PRICES =
      """
      {"currency":"EUR","feePerTicket":150,"feePerOrder":0,
       "ticketTypes":[{"key":"adult","name":"Adult"}],
       "prices":[{"category":"1","ticketType":"adult","amount":6500},
        {"category":"2","ticketType":"adult","amount":4000}]}
      """;

  @TempDir private Path folder;

  @Test
  void shouldSellSendLetInAndRefund() throws Exception {
    int port = FreePort.any();
    String pages = "http://localhost:" + port;
    try (FakeStripeServer fakeStripeServer = new FakeStripeServer(KEYS.secret());
        TestMailServer smtp = TestMailServer.open();
        TestServer server =
            TestServer.start(
                TestServer.config(folder)
                    .onPort(port)
                    .withWorkspace("house", Mode.LIVE)
                    .withMail(smtp.settings(pages)),
                StripeProvider.settings(
                    StripeSettings.of(KEYS)
                        .withUrls(fakeStripeServer.url(), fakeStripeServer.url() + "/stripe.js"),
                    new Scheduler(TimeSource.SYSTEM)));
        Chromium chromium = new Chromium();
        Browser browser = chromium.launch()) {
      server.createEvent("gala");
      succeeded(server.put(EVENT + "/prices", PRICES));

      String order = buy(browser, pages);
      Until.holds("the money is taken", () -> fakeStripeServer.taken(order) > 0);
      Until.holds("the mail has come", () -> smtp.emails().size() == 1);
      String ticket = smtp.emails().getFirst().pdf().codes().getFirst();

      String pass = "{\"events\":[\"gala\"],\"entrance\":\"Foyer\"}";
      Response door = succeeded(server.post("/v1/door-passes", pass));
      try (DoorPhone phone = new DoorPhone(browser, pages + door.json("link"))) {
        phone.network(false);
        phone.photograph(ticket, DoorPhone.CHECKED_IN);
        phone.photograph(ticket, "Already checked in");
        phone.network(true);

        succeeded(server.post(EVENT + "/orders/" + order + "/cancellation", "{}"));
        succeeded(server.post(EVENT + "/orders/" + order + "/refund", "{}"));

        assertThat(fakeStripeServer.taken(order)).isZero();
        phone.awaitExpected(0);
        phone.photograph(ticket, "Cancelled");
      }
      Until.holds("the buyer hears of the money", () -> smtp.emails().size() > 1);
    }
  }

  /** Buys with a card whose bank asks for approval; the order's reference. */
  private static String buy(Browser browser, String pages) {
    try (PageVisitor buyer = new PageVisitor(browser, Look.PHONE)) {
      buyer.page().navigate(pages + "/e/gala");
      buyer.click("#best");
      buyer.click("#checkout");
      buyer.find("#buyer-mail").fill("ada@example.org");
      buyer
          .page()
          .frameLocator("iframe[title=Card]")
          .locator("#number")
          .fill(FakeStripeCard.APPROVED.number());
      buyer.click("#pay");
      buyer.page().frameLocator("iframe[title='Your bank']").locator("#approve").click();
      return buyer.find("#reference").textContent();
    }
  }
}
