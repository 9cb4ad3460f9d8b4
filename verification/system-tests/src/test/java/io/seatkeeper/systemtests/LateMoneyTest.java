package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.FrameLocator;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Refunds that come back, disputes and approvals, as people see them: Stripe calls the webhook. */
@Tag("slow")
class LateMoneyTest {
  private static final String SECRET = "whsec_standin";
  private static final StripeKeys KEYS =
      new StripeKeys("sk_live_standin", "pk_live_standin", List.of(SECRET));
  private static final String EVENT = "/v1/events/gala";
  private static final String PRICES =
      "{'currency':'EUR','feePerTicket':0,'feePerOrder':0,"
          + "'ticketTypes':[{'key':'adult','name':'Adult'}],"
          + "'prices':[{'category':'stalls','ticketType':'adult','amount':4500}]}";

  /** So long an order of a brief event can be paid. */
  private static final Duration BRIEF = Duration.ofSeconds(28);

  /** When the open order expires, by the page's clock. */
  private static final String DEADLINE =
      "Date.now() + document.querySelector('seat-page').shop.till.clock.remainingMillis";

  @TempDir private static Path folder;
  @Started private static Browser browser;
  @AutoClose private static FakeStripeServer fakeStripeServer;
  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() throws IOException {
    fakeStripeServer = new FakeStripeServer(KEYS.secret());
    StripeSettings settings =
        StripeSettings.of(KEYS)
            .withUrls(fakeStripeServer.url(), fakeStripeServer.url() + "/stripe.js");
    server = RunningServer.withStripe(folder.resolve("house"), settings);
    fakeStripeServer.setWebhook(URI.create(server.url("/v1/payments/webhook")), SECRET);
    server.putOnSale("gala", "Gala", SmallHall.drawing(), "");
    server.put(EVENT + "/prices", PRICES);
  }

  /** The reference of an order of one seat that was paid with a card. */
  private static String paid(FakeStripeCard card) {
    String token = new JsonObject(server.post("/v1/hold-tokens", "{}")).getString("holdToken");
    server.post(
        EVENT + "/holds", "{'holdToken':'%s','bestAvailable':{'count':1}}".formatted(token));
    JsonObject order =
        new JsonObject(server.post(EVENT + "/orders", "{'holdToken':'%s'}".formatted(token)));
    String path = EVENT + "/orders/" + order.getString("order");
    server.post(
        path + "/payment", "{'card':{'number':'%s'}}".formatted(fakeStripeServer.token(card)));
    Until.holds("it is paid", () -> server.get(path).contains("\"captured\""));
    return order.getString("order");
  }

  @Test
  void shouldShowThatARefundCameBack() {
    String order = paid(FakeStripeCard.GOOD);
    server.post(EVENT + "/orders/" + order + "/cancellation", "{}");
    server.post(EVENT + "/orders/" + order + "/refund", "{}");

    fakeStripeServer.failRefunds(order);

    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.LIGHT, server).logIn()) {
      clerk.go("refunds");
      clerk.awaitText("refund failed");
      Accessibility.assertAccessible(clerk.page(), "refunds that came back");
      clerk.click("a:has-text('" + order + "')");
      clerk.find("#came-back").waitFor();
      picture(clerk.page(), "came-back");
    }
    assertThat(server.get("/metrics")).contains("seatkeeper_refunds_failed 1.0");
  }

  @Test
  void shouldShowASellerWhatIsLeftAfterARefundInTheDashboard() {
    String order = paid(FakeStripeCard.GOOD);
    String tickets = EVENT + "/orders/" + order + "/tickets";
    server.put(EVENT + "/resale", "{'returns':true}");
    fakeStripeServer.refund(order, 1000);
    String ticket =
        new JsonObject(server.get(tickets))
            .getJsonArray("tickets")
            .getJsonObject(0)
            .getString("ticket");

    server.put(tickets + "/" + ticket + "/return", "{}");

    assertThat(server.get(tickets)).contains("\"refund\":3500");
    server.put(EVENT + "/resale", "{}");
    Until.holds("the offer has ended", () -> !server.get(tickets).contains("\"offered\""));
  }

  @Test
  void shouldListADisputeUntilItIsOver() {
    String order = paid(FakeStripeCard.DISPUTED);

    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.PHONE, server).logIn()) {
      clerk.go(EVENT.replace("/v1/events", "event"));
      clerk.click("#attention >> text=1 disputed payment needs your response");
      clerk.find("#disputes").waitFor();
      clerk.awaitText("reported as fraud");
      picture(clerk.page(), "dispute");
      Accessibility.assertAccessible(clerk.page(), "a dispute");
      assertThat(server.get("/metrics")).contains("seatkeeper_disputes_open 1.0");

      fakeStripeServer.closeDispute(order, true);

      Until.holds("it is won", () -> server.get("/v1/disputes").contains("\"won\""));
    }
    assertThat(server.get(EVENT + "/orders/" + order)).contains("\"captured\"");
  }

  @Test
  void shouldWarnBeforeTheCardIsSentThatTooLittleTimeIsLeft() {
    try (PageVisitor buyer = new PageVisitor(browser, Look.PHONE)) {
      Page page = buyer.page();
      page.clock().install();
      // Only the page's clock is advanced: a poll of the order would set the countdown back.
      page.route("**/orders/*", Route::abort);
      page.navigate(server.url("/e/gala"));
      buyer.click("#best");
      buyer.click("#checkout");
      page.frameLocator("iframe[title=Card]").locator("#number").waitFor();
      int tokens = fakeStripeServer.calls().size();

      page.clock().pauseAt(((Number) page.evaluate(DEADLINE)).longValue() - 9_000);
      buyer.find("#ends-soon").waitFor();
      picture(page, "ends-soon");
      page.frameLocator("iframe[title=Card]").locator("#number").fill(FakeStripeCard.GOOD.number());
      buyer.click("#pay");

      buyer.awaitHeard("not enough to take a payment");
      assertThat(fakeStripeServer.calls().subList(tokens, fakeStripeServer.calls().size()))
          .noneMatch(call -> call.startsWith("POST"));
    }
  }

  @Test
  void shouldGiveMoreTimeToABuyerWhoApprovesAtTheBank() {
    server.createEvent("brief", "gala", "Brief", "'maxHoldMillis':%d".formatted(BRIEF.toMillis()));
    server.put("/v1/events/brief/prices", PRICES);
    try (PageVisitor buyer = new PageVisitor(browser, Look.LIGHT)) {
      buyer.page().navigate(server.url("/e/brief"));
      buyer.click("#best");
      buyer.click("#checkout");
      FrameLocator card = buyer.page().frameLocator("iframe[title=Card]");
      card.locator("#number").fill(FakeStripeCard.APPROVED.number());
      Instant end = Instant.now().plus(BRIEF);
      buyer.click("#pay");
      Locator approval = buyer.page().frameLocator("iframe[title='Your bank']").locator("#approve");
      approval.waitFor();

      Until.holds(
          "the order would have ended, and the clock goes on",
          BRIEF.plusSeconds(20),
          () -> Instant.now().isAfter(end) && !countdown(buyer).equals("0:00"));
      approval.click();

      buyer.find("a.order").waitFor();
    }
  }

  private static String countdown(PageVisitor buyer) {
    return buyer.find("#countdown").textContent();
  }

  /** For whoever wants to look: {@code -Dseatkeeper.pictures} names a folder. */
  private static void picture(Page page, String name) {
    String pictures = System.getProperty("seatkeeper.pictures");
    if (pictures != null) {
      page.screenshot(
          new Page.ScreenshotOptions().setPath(Path.of(pictures, "late-" + name + ".png")));
    }
  }
}
