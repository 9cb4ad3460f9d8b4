package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route.FulfillOptions;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.http.TestBackups;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestMailServer.Received;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.server.restore.offline.ClusterRestore;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What buyers' open pages show once their keys are withdrawn or lost, or their details erased. */
@Tag("slow")
class EndedKeysInBrowserTest {
  private static final String ADA = "ada@example.org";
  private static final StripeKeys KEYS = new StripeKeys("sk_live_standin", "pk_live_standin");
  private static final String KEPT_ORDERS =
      """
      async () => (await (await caches.open('seatkeeper-tickets')).keys())
        .filter(({ url }) => url.includes('/orders/')).length
      """;

  @Started private static Browser browser;
  @TempDir private Path folder;
  @AutoClose private PageVisitor buyer;
  @AutoClose private TestServer server;
  @AutoClose private TestMailServer smtp;
  @AutoClose private FakeStripeServer stripe;
  private String pages;
  private TestResale gala;

  @BeforeEach
  void start() throws IOException {
    int port = FreePort.any();
    pages = "http://localhost:" + port;
    smtp = TestMailServer.open();
    stripe = new FakeStripeServer(KEYS.secret());
    var config =
        TestServer.adjustableConfig(folder.resolve("original"))
            .onPort(port)
            .withWorkspace("house", Mode.LIVE)
            .withMail(smtp.settings(pages));
    StripeSettings cards = StripeSettings.of(KEYS).withFake(stripe.url());
    server = TestServer.start(config, StripeProvider.settings(cards, config.node().scheduler()));
    succeeded(server.put("/v1/seller", "{\"name\":\"Theatre Ltd\"}"));
    gala = TestResale.open(server, "gala", 4);
    buyer = new PageVisitor(browser, Look.PHONE);
  }

  private void endKeys() {
    succeeded(server.post("/v1/signing-keys", "{\"endOld\":true}"));
  }

  private void checkOut() {
    buyer.open(pages + "/e/gala").click("#best");
    buyer.click("#checkout");
    buyer.find("#buyer-mail").fill(ADA);
  }

  private Locator inFrame(String title, String selector) {
    return buyer.page().frameLocator("iframe[title='" + title + "']").locator(selector);
  }

  private void payWith(FakeStripeCard card) {
    inFrame("Card", "#number").fill(card.number());
    buyer.click("#pay");
  }

  private void awaitWorkingTickets() {
    server.advanceUntil(
        "tickets are emailed", Duration.ofSeconds(1), () -> !smtp.emailsTo(ADA).isEmpty());
    Until.holds(
        "the newest email opens the order",
        () -> {
          String[] link = linkIn(smtp.emailsTo(ADA).getLast(), "/o/").split(".*/|#", -1);
          String path = "/v1/events/gala/orders/" + link[1] + "/tickets?" + link[2];
          return gala.anonymous("GET", path, null).body().contains("\"valid\"");
        });
  }

  private String linkIn(Received mail, String path) {
    return mail.text("text/plain")
        .lines()
        .filter(line -> line.startsWith(pages + path))
        .findFirst()
        .orElseThrow();
  }

  private void inspect(String state) {
    buyer.inspect(state + "-phone");
    buyer.page().setViewportSize(Look.DARK.width(), Look.DARK.height());
    buyer.inspect(state);
    buyer.page().setViewportSize(Look.PHONE.width(), Look.PHONE.height());
  }

  @Test
  void shouldLetABuyerWithABasketStartAgain() {
    buyer.open(pages + "/e/gala").click("#best");
    buyer.find("#checkout").waitFor();
    endKeys();

    buyer.click("#checkout");

    buyer.find("#interruption").waitFor();
    inspect("ended-basket");
    buyer.click("#start-again");
    buyer.click("#best");
    buyer.click("#checkout");
    buyer.find("#buyer-mail").fill(ADA);
    payWith(FakeStripeCard.GOOD);
    buyer.find("a.order").waitFor();
  }

  @Test
  void shouldEmailTheTicketsOfABuyerWhoWasApprovingTheCard() {
    checkOut();
    payWith(FakeStripeCard.APPROVED);
    inFrame("Your bank", "#approve").waitFor();
    endKeys();

    inFrame("Your bank", "#approve").click();

    assertThat(buyer.find("#interruption").innerText()).contains("don’t pay again", "by email");
    inspect("ended-payment");
    awaitWorkingTickets();
  }

  @Test
  void shouldEmailTheTicketsOfABuyerWhoWasAtTheBank() {
    succeeded(server.put("/v1/payment-methods", "{\"methods\":[\"ideal\"]}"));
    checkOut();
    inFrame("Card", "#ideal").check();
    buyer.click("#pay");
    buyer.find("#approve").waitFor();
    endKeys();

    buyer.click("#approve");

    buyer.awaitText("don’t pay again: your tickets will come by email");
    inspect("ended-at-bank");
    awaitWorkingTickets();
  }

  @Test
  void shouldTakeTheTicketOffTheConfirmation() {
    buyer.page().clock().install();
    checkOut();
    payWith(FakeStripeCard.GOOD);
    buyer.find(".ticket figure svg").waitFor();
    endKeys();

    buyer.page().clock().fastForward(Duration.ofMinutes(1).toMillis());

    assertThat(buyer.find("#interruption").innerText()).contains("have been replaced");
    assertThat(buyer.find(".ticket, a.order").count()).isZero();
    inspect("ended-confirmation");
  }

  @Test
  void shouldTakeTheCodeOffATicketsPageAndItsOfflineCopy() {
    TestShop.Opened order = gala.sell(ADA, "A-1");
    smtp.awaitEmail(ADA, 1);
    openUntilKept(pages + gala.tickets(order).getFirst().getString("link"), 1);
    succeeded(server.put(gala.path(order, "/buyer"), "{\"mail\":\"grace@example.org\"}"));

    buyer.lookAway(false);

    awaitWithdrawal("ended-ticket");
  }

  @Test
  void shouldTakeTheCodesOffAnOrdersPageAndItsOfflineCopy() {
    gala.sell(ADA, "A-1", "A-2");
    openUntilKept(linkIn(smtp.awaitEmail(ADA, 1), "/o/"), 2);
    inspect("order-with-pdf-buttons");
    // A link that is opened in a new tab would lack the key.
    assertThat(buyer.find("a[href*='.pdf']").count()).isZero();
    buyer.page().waitForDownload(() -> buyer.click("button.print"));

    endKeys();

    awaitWithdrawal("ended-order");
  }

  @Test
  void shouldKeepTheTicketsWhenAProxyRejectsTheirRequest() {
    gala.sell(ADA, "A-1", "A-2");
    openUntilKept(linkIn(smtp.awaitEmail(ADA, 1), "/o/"), 2);
    AtomicInteger rejected = new AtomicInteger();
    buyer
        .page()
        .context()
        .route(
            "**/v1/events/gala/orders/**",
            route -> {
              route.fulfill(new FulfillOptions().setStatus(403).setContentType("text/html"));
              rejected.incrementAndGet();
            });

    buyer.page().reload();

    buyer.page().waitForCondition(() -> rejected.get() >= 2);
    buyer.find("ticket-card figure").first().waitFor();
    assertThat(buyer.page().evaluate(KEPT_ORDERS)).isEqualTo(2);
  }

  private void openUntilKept(String link, int responses) {
    buyer.page().navigate(link);
    buyer.find("ticket-card figure").first().waitFor();
    Until.holds(
        "there is an offline copy", () -> buyer.page().evaluate(KEPT_ORDERS).equals(responses));
  }

  private void awaitWithdrawal(String state) {
    buyer.awaitText("Use the link in our newest email");
    assertThat(buyer.find("ticket-card").count()).isZero();
    assertThat(buyer.find("a[href='/orders']").count()).isOne();
    Until.holds("the copy is deleted", () -> buyer.page().evaluate(KEPT_ORDERS).equals(0));
    inspect(state);
  }

  @Test
  void shouldExplainAWithdrawnLinkToABuyerWhoPrintsTheReceipt() {
    openReceipt(gala.sell(ADA, "A-1"));
    assertThat(buyer.find("a[href*='.pdf']").count()).isZero();
    endKeys();

    buyer.click("button.paper");

    buyer.awaitText("Use the link in our newest email");
    inspect("ended-receipt");
  }

  private void openReceipt(TestShop.Opened order) {
    buyer.page().navigate(pages + "/o/gala/" + order.order() + "/receipt#key=" + order.key());
    buyer.find("button.paper").waitFor();
  }

  @Test
  void shouldExplainThatAKeptInvoiceCannotBeChanged() {
    TestShop.Opened order = gala.sell(ADA, "A-1");
    succeeded(server.put(gala.path(order, "/receipt/recipient"), "{\"name\":\"Example Ltd\"}"));
    openReceipt(order);
    buyer.click("receipt-recipient summary");
    succeeded(server.delete(gala.path(order, "/buyer")));

    buyer.click("receipt-recipient button");

    buyer.awaitText("can no longer be changed here");
    buyer.page().reload();
    buyer.awaitText("can no longer be changed here");
    assertThat(buyer.find("receipt-recipient form").count()).isZero();
    inspect("kept-invoice");
  }

  @Test
  void shouldKeepAFansPlaceAndSendANewLink() {
    gala.sell("grace@example.org", "A-1", "A-2", "A-3", "A-4");
    String first = "{\"mail\":\"" + ADA + "\",\"quantity\":2}";
    succeeded(gala.anonymous("POST", "/v1/events/gala/waiting-list/requests", first));
    buyer.page().navigate(linkIn(smtp.awaitEmail(ADA, 1), "/e/gala/waiting-list"));
    buyer.click("#confirm");
    buyer.find("#position").waitFor();
    gala.join("later@example.org", 1);
    endKeys();

    buyer.page().reload();

    buyer.awaitText("you keep your place");
    inspect("ended-waiting-list");
    buyer.find("#mail").fill(ADA);
    buyer.page().getByText("Send me a new link").click();
    buyer.awaitText("We sent a new link");
    buyer.page().navigate(linkIn(smtp.awaitEmail(ADA, 2), "/e/gala/waiting-list"));
    assertThat(buyer.find("#position").textContent()).isEqualTo("1");
    buyer.awaitText("2 tickets");
  }

  @Test
  void shouldReportThatPaymentIsUnavailableWhileTheStripeKeyIsLost()
      throws IOException, InterruptedException {
    Path backup = folder.resolve("backup");
    Path copy = folder.resolve("copy");
    try (TestServer lost =
        TestServer.start(
            TestServer.config(folder.resolve("lost")).withWorkspace("house", Mode.LIVE))) {
      JsonObject keys = JsonObject.of("secret", KEYS.secret(), "publishable", KEYS.publishable());
      succeeded(lost.put("/v1/connections/cards", keys.encode()));
      lost.createEvent("gala");
      lost.awaitPersonalData();
      lost.backUpTo(backup);
    }
    var _ = ClusterRestore.restore(new FullBackup(backup), SealingKeys.NONE, copy, server.time());

    try (TestServer restored = TestBackups.promote(server.joinedBy(TestServer.config(copy)))) {
      Until.holds(
          "the settings are applied",
          () -> restored.get("/e/gala").body().contains("payment-down"));
      buyer.open("http://localhost:" + restored.port() + "/e/gala");

      buyer.awaitText("Payment is unavailable for now.");
      assertThat(buyer.page().getByText("view only").count()).isZero();
      inspect("payment-down");
    }
  }
}
