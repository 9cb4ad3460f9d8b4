package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A live event is sold on its own page, and paid with a card by way of Stripe's stand-in. */
@Tag("slow")
class LivePurchaseTest {
  private static final StripeKeys KEYS = new StripeKeys("sk_live_standin", "pk_live_standin");

  /** So few that a line forms soon. */
  private static final int CALLS_PER_SECOND = 2;

  @TempDir private static Path folder;
  @Started private static Browser browser;
  @AutoClose private static FakeStripeServer fakeStripeServer;
  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() throws IOException {
    fakeStripeServer = new FakeStripeServer(KEYS.secret());
    StripeSettings settings =
        StripeSettings.of(KEYS)
            .withUrls(fakeStripeServer.url(), fakeStripeServer.url() + "/stripe.js")
            .withRateLimit(CALLS_PER_SECOND, Duration.ofMinutes(1));
    server = RunningServer.withStripe(folder.resolve("house"), settings);
    server.putOnSale("gala", "Gala", SmallHall.drawing(), "");
    server.put("/v1/events/gala/prices", prices(4500));
  }

  private static String prices(int amount) {
    return "{'currency':'EUR','feePerTicket':0,'feePerOrder':0,"
        + "'ticketTypes':[{'key':'adult','name':'Adult'}],"
        + "'prices':[{'category':'stalls','ticketType':'adult','amount':%d}]}".formatted(amount);
  }

  private static PageVisitor atTheTill(Look look) {
    PageVisitor buyer = new PageVisitor(browser, look);
    buyer.page().navigate(server.url("/e/gala"));
    buyer.click("#best");
    buyer.click("#checkout");
    buyer.page().frameLocator("iframe[title=Card]").locator("#number").waitFor();
    return buyer;
  }

  private static void pay(PageVisitor buyer, FakeStripeCard card) {
    Page page = buyer.page();
    page.frameLocator("iframe[title=Card]").locator("#number").fill(card.number());
    buyer.click("#pay");
  }

  private static Locator approval(PageVisitor buyer) {
    return buyer.page().frameLocator("iframe[title='Your bank']").locator("#approve");
  }

  private static String orderOf(PageVisitor buyer) {
    return buyer.find("#reference").textContent();
  }

  @Test
  void shouldSellWithACardThatAsksForApproval() {
    try (PageVisitor buyer = atTheTill(Look.PHONE)) {
      Accessibility.assertAccessible(buyer.page(), "a live payment");
      pay(buyer, FakeStripeCard.APPROVED);
      approval(buyer).click();

      buyer.find("a.order").waitFor();

      String order = orderOf(buyer);
      Until.holds("the money is taken", () -> fakeStripeServer.taken(order) > 0);
      assertThat(server.get("/v1/events/gala/orders/" + order)).contains("\"captured\"");
    }
  }

  @Test
  void shouldAcceptCardsFromBuyersAdmittedByAWaitingRoom() {
    server.putOnSale("awaited", "Awaited", SmallHall.drawing(), "");
    server.put("/v1/events/awaited/prices", prices(4500));
    server.put(
        "/v1/events/awaited/waiting-room",
        "{'on':true,'opensBeforeMillis':60000,'drawBeforeMillis':2000}");
    String guest =
        new JsonObject(server.post("/v1/events/awaited/waiting-room/guests", "{}"))
            .getString("holdToken");
    try (PageVisitor buyer = new PageVisitor(browser, Look.DARK)) {
      buyer.page().navigate(server.url("/e/awaited#guest=" + guest));
      buyer.click("#best");
      buyer.click("#checkout");
      buyer.page().frameLocator("iframe[title=Card]").locator("#number").waitFor();
      pay(buyer, FakeStripeCard.APPROVED);
      approval(buyer).click();

      buyer.find("a.order").waitFor();
    }
  }

  @Test
  void shouldKeepTheSeatsOfADeclinedCardForAnother() {
    try (PageVisitor buyer = atTheTill(Look.DARK)) {
      pay(buyer, FakeStripeCard.DECLINED);
      buyer.click("#checkout");
      buyer.page().frameLocator("iframe[title=Card]").locator("#number").waitFor();
      pay(buyer, FakeStripeCard.GOOD);

      buyer.find("a.order").waitFor();
    }
  }

  @Test
  void shouldContinueThePaymentAfterAReload() {
    try (PageVisitor buyer = atTheTill(Look.LIGHT)) {
      pay(buyer, FakeStripeCard.APPROVED);
      approval(buyer).waitFor();

      buyer.page().reload();
      approval(buyer).click();

      buyer.find("a.order").waitFor();
    }
  }

  @Test
  void shouldTakeACardForAReservationOnTheOrdersPage() {
    SmallShow show = new SmallShow(server, "reserved");
    show.putOnSale();
    server.put(show.path("/prices"), prices(4500));
    server.put(show.path("/payment-ways"), "{'counter':{'days':3}}");
    JsonObject order = show.order("S-A-1");
    String reference = order.getString("order");
    server.post(show.path("/orders/" + reference + "/payment"), "{'way':'counter'}");
    try (PageVisitor buyer = new PageVisitor(browser, Look.PHONE)) {
      buyer.page().navigate(order.getString("url"));
      buyer.click("#by-card");
      buyer
          .page()
          .frameLocator("iframe[title=Card]")
          .locator("#number")
          .fill(FakeStripeCard.APPROVED.number());
      buyer.click("#difference button");
      approval(buyer).click();

      buyer.find("ticket-card").waitFor();
      assertThat(fakeStripeServer.taken(reference)).isEqualTo(4500);
      buyer.assertContent();
    }
  }

  @Test
  void shouldTakeTheDifferenceForADearerSeatOnTheOrdersPage() {
    try (PageVisitor buyer = atTheTill(Look.PHONE)) {
      pay(buyer, FakeStripeCard.GOOD);
      buyer.find("a.order").waitFor();
      String path = "/v1/events/gala/orders/" + orderOf(buyer);
      Until.holds("the money is taken", () -> server.get(path).contains("\"captured\""));
      JsonObject order = new JsonObject(server.get(path));
      String seat = order.getJsonArray("lines").getJsonObject(0).getString("label");
      server.post(
          path + "/corrections",
          "{'returned':[{'label':'%s'}],'taken':[{'label':'S-C-7','price':6000}]}".formatted(seat));

      buyer.page().navigate(order.getString("url"));
      buyer
          .page()
          .frameLocator("iframe[title=Card]")
          .locator("#number")
          .fill(FakeStripeCard.APPROVED.number());
      buyer.click("#difference button");
      approval(buyer).click();
      buyer.awaitGone("#difference");

      // Of two seats, one costs more now.
      assertThat(fakeStripeServer.taken(order.getString("order"))).isEqualTo(4500 + 6000);
      buyer.assertContent();
    }
  }

  @Test
  void shouldShowThePaymentQueueAndKeepTheSeats() {
    server.putOnSale("rush", "Rush", SmallHall.withFloorFor(1_000), "");
    server.put("/v1/events/rush/prices", prices(4500).replace("stalls", "floor"));
    // They take twelve seconds: the browser waits for twenty.
    List<String> others = Stream.generate(LivePurchaseTest::order).limit(24).toList();
    try (PageVisitor buyer = atTheTill(Look.PHONE);
        ExecutorService line = Executors.newVirtualThreadPerTaskExecutor()) {
      others.forEach(order -> line.execute(() -> payWithoutAPage(order)));
      Until.holds("there is a line", () -> server.get("/metrics").contains("payments_line 2"));
      pay(buyer, FakeStripeCard.GOOD);

      buyer.find("#payline").waitFor();
      buyer.picture("payment-line");
      assertThat(buyer.find("#payline").textContent())
          .contains("We’re holding your tickets.", "payments ahead of yours");
      Accessibility.assertAccessible(buyer.page(), "a line before the payment");
      buyer.find("a.order").waitFor();
    }
  }

  /** An order of somebody else. */
  private static String order() {
    String token = field(server.post("/v1/hold-tokens", "{'holdMillis':600000}"), "holdToken");
    String held = "{'holdToken':'%s'".formatted(token);
    server.post("/v1/events/rush/holds", held + ",'objects':['Floor']}");
    return field(server.post("/v1/events/rush/orders", held + "}"), "order");
  }

  private static void payWithoutAPage(String order) {
    server.post(
        "/v1/events/rush/orders/" + order + "/payment",
        "{'card':{'number':'%s'}}".formatted(fakeStripeServer.token(FakeStripeCard.GOOD)));
  }

  private static String field(String json, String name) {
    return new JsonObject(json).getString(name);
  }

  @Test
  void shouldRejectPricesThatNobodyCouldPay() {
    assertThatThrownBy(() -> server.put("/v1/events/gala/prices", prices(20)))
        .hasMessageContaining("below Stripe's minimum");
  }
}
