package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Frame;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Chromium;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plain HTML page on another site sells tickets to a phone that blocks third-party cookies. */
@Tag("slow")
class EmbeddedShopTest {
  private static final StripeKeys KEYS = new StripeKeys("sk_live_standin", "pk_live_standin");
  private static final String HOST_PAGE =
      """
      <!doctype html><html lang="en"><meta charset="utf-8"><title>Venue</title>
      <meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">
      <script>
        const purchases = [], messages = [];
        document.addEventListener('seatkeeper:purchase', ({ detail }) => purchases.push(detail));
        addEventListener('message', ({ data }) => messages.push(data));
      </script>
      <h1>Our programme</h1>
      """;

  /** Longer than the frame's longest pause between two checks. */
  private static final int PURCHASE_MILLIS = 60_000;

  @TempDir private static Path folder;
  @AutoClose private static Chromium chromium;
  @AutoClose private static FakeStripeServer stripe;
  @AutoClose private static RunningServer server;
  private static Browser browser;
  private static HttpServer website;
  private static volatile String pasted = "";

  @AutoClose private PageVisitor visitor;

  @BeforeAll
  static void start() throws IOException {
    chromium = Chromium.whole();
    browser = chromium.launchWith("--test-third-party-cookie-phaseout");
    stripe = new FakeStripeServer(KEYS.secret());
    StripeSettings settings =
        StripeSettings.of(KEYS).withUrls(stripe.url(), stripe.url() + "/stripe.js");
    server = RunningServer.withStripe(folder, settings);
    server.put("/v1/payment-methods", "{'methods':['ideal','paypal']}");
    server.put("/v1/profile", "{'name':'Old Harbour Theatre'}");
    server.put("/v1/appearance", "{'color':'#7a1fa2'}");
    putOnSale("gala", "Spring Gala", 5);
    putOnSale("gala-2099-03-06", "Spring Gala", 6);
    website = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    website.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().add("content-type", "text/html");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write((HOST_PAGE + pasted).getBytes(UTF_8));
          }
        });
    website.start();
  }

  @AfterAll
  static void stop() {
    website.stop(0);
  }

  @BeforeEach
  void allowTheWebsite() {
    visitor = new PageVisitor(browser, Look.PHONE);
    server.put("/v1/embed-sites", "{'sites':['%s']}".formatted(site()));
  }

  /** Another site than the node's 127.0.0.1. */
  private static String site() {
    return "http://localhost:" + website.getAddress().getPort();
  }

  private static void putOnSale(String event, String name, int day) {
    server.putOnSale(event, name, SmallHall.drawing(), "");
    server.put(
        "/v1/events/" + event + "/prices",
        """
        {'currency':'EUR','feePerTicket':150,'feePerOrder':0,
         'ticketTypes':[{'key':'adult','name':'Adult'},
                        {'key':'member','name':'Member','needsCode':true}],
         'prices':[{'category':'stalls','ticketType':'adult','amount':4500},
                   {'category':'stalls','ticketType':'member','amount':2000}]}
        """);
    server.put(
        "/v1/events/" + event + "/show",
        "{'listed':true,'startsAt':'2099-03-%02dT19:30:00Z','timeZone':'UTC'}".formatted(day));
  }

  private void visit(String html, String query) {
    pasted = html;
    visitor.page().navigate(site() + "/" + query);
  }

  private static String snippet(String attributes) {
    return "<script async src='%s'></script><seatkeeper-shop %s><a href='/'>Tickets</a></seatkeeper-shop>"
        .formatted(server.url("/embed.js"), attributes);
  }

  private Frame embed(String attributes, String query) {
    visit(snippet(attributes), query);
    return frame();
  }

  private Frame frame() {
    return visitor.page().waitForSelector("iframe").contentFrame();
  }

  private Page openShop(Frame frame) {
    Page shop = visitor.page().waitForPopup(() -> frame.locator("a").last().click());
    shop.waitForLoadState();
    return shop;
  }

  private static Page goToBank(Page shop, String method) {
    shop.locator("#best").click();
    shop.locator("#checkout").click();
    shop.frameLocator("iframe[title=Card]").locator("#" + method).check();
    shop.locator("#pay").click();
    shop.locator("#approve").waitFor();
    return shop;
  }

  private void assertOnePurchase() {
    Page host = visitor.page();
    host.bringToFront();
    host.waitForFunction(
        "() => purchases.length > 0",
        null,
        new Page.WaitForFunctionOptions().setTimeout(PURCHASE_MILLIS));
    assertThat(host.evaluate("() => purchases.map((each) => ({ ...each, id: each.id.length }))"))
        .isEqualTo(
            List.of(
                Map.of(
                    "id",
                    32,
                    "event",
                    "gala",
                    "tickets",
                    2,
                    "total",
                    9300,
                    "currency",
                    "EUR",
                    "currencyDigits",
                    2,
                    "paid",
                    true)));
    assertThat((String) host.evaluate("() => JSON.stringify(messages)"))
        .doesNotContain("order", "key");
    visitor.assertContent();
  }

  @Test
  void shouldShowTheEventInTheVenuesColorWithoutCookies() {
    Frame frame = embed("event=gala", "");

    assertThat(
            frame.evaluate(
                "() => { document.cookie = 'a=b; SameSite=None; Secure'; return document.cookie;"
                    + " }"))
        .as("a third-party cookie")
        .isEqualTo("");
    assertThat(frame.evaluate("() => document.hasStorageAccess()")).isEqualTo(false);
    assertThat(frame.locator("body").innerText()).contains("Old Harbour", "Spring Gala", "€46.50");
    assertThat(frame.locator("a").evaluate("a => getComputedStyle(a).backgroundColor"))
        .isEqualTo("rgb(122, 31, 162)");
    frame.waitForFunction("() => Math.abs(innerHeight - document.body.offsetHeight) <= 1");
    Accessibility.assertAccessible(frame, "an event");
    visitor.inspect("embed-event");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ideal", "paypal"})
  void shouldSellATicketAndNotifyTheHostPage(String method) {
    Page shop = openShop(embed("event=gala", ""));
    assertThat(shop.url()).isEqualTo(server.url("/e/gala?ref=localhost"));

    goToBank(shop, method).locator("#approve").click();

    shop.locator("ticket-list svg").first().waitFor();
    assertOnePurchase();
  }

  @Test
  void shouldNotifyTheHostPageOfABuyerWhoNeverReturns() {
    Page bank = goToBank(openShop(embed("event=gala", "")), "ideal");
    String secret = URI.create(bank.url()).getFragment();
    bank.close();
    assertThat(visitor.page().evaluate("() => purchases.length")).isEqualTo(0);

    assertThat(stripe.approve(secret, true)).isTrue();

    assertOnePurchase();
  }

  @Test
  void shouldPassOnTheCampaignAndTheCodeThatUnlocksAPrice() {
    putOnSale("club", "Club", 7);
    server.put("/v1/events/club/codes/FRIENDS", "{'opens':['member']}");
    Frame frame = embed("event=club", "?utm_source=news&code=login&seatkeeper_code=FRIENDS");
    assertThat(frame.content()).doesNotContain("Member");

    Page shop = openShop(frame);

    assertThat(shop.url()).endsWith("/e/club?utm_source=news&code=FRIENDS");
    shop.locator("#drop-code").waitFor();
  }

  @Test
  void shouldAcceptALanguageWithItsRegion() {
    assertThat(embed("event=gala lang=de-CH", "").getAttribute("html", "lang")).isEqualTo("de");
  }

  @Test
  void shouldLeadIntoTheWaitingRoom() {
    putOnSale("rush", "Rush", 8);
    server.put("/v1/events/rush/waiting-room", "{'on':true}");
    server.put("/v1/events/rush/waiting-room/door", "{'paused':true}");

    Page shop = openShop(embed("event=rush", ""));

    shop.locator("waiting-line").waitFor();
    assertThat(shop.locator("seat-page").count()).isZero();
  }

  @Test
  void shouldSearchALongListInsideTheFrame() {
    for (int day = 10; day < 20; day++) {
      putOnSale("jazz" + day, "Jazz " + day, day);
    }
    Frame frame = embed("theme=dark", "");
    Accessibility.assertAccessible(frame, "all events");
    visitor.picture("embed-list");

    frame.locator("input").fill("jazz 17");
    frame.locator("button").click();

    frame.waitForFunction("() => document.links.length === 1 && innerHeight < 500");
    assertThat(openShop(frame).url()).endsWith("/e/jazz17?ref=localhost");
    visitor.assertContent();
  }

  @Test
  void shouldExplainThatASiteIsNotAllowed() {
    server.put("/v1/embed-sites", "{'sites':[]}");

    Frame frame = embed("event=gala", "");

    assertThat(frame.locator("main").innerText()).contains("can’t be shown", "allow " + site());
    assertThat(visitor.page().locator("seatkeeper-shop > a").isVisible()).isTrue();
    Accessibility.assertAccessible(frame, "a site that is not allowed");
    visitor.picture("embed-denied");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/e/gala", "/o/gala/A", "/e/gala/embed?site=https://other.example"})
  void shouldNotFrameTheCheckoutOrAnotherSitesShop(String path) {
    server.put("/v1/embed-sites", "{'sites':['%s','other.example']}".formatted(site()));

    visit("<iframe src='%s'></iframe>".formatted(server.url(path)), "");

    visitor
        .page()
        .waitForCondition(() -> visitor.consoleErrors().toString().contains("frame-ancestors"));
  }

  @Test
  void shouldKeepTheLinkIfTheFrameFails() {
    visitor.page().route(url -> url.contains("/embed?"), route -> route.abort());

    visit(snippet("event=gala"), "");

    assertThat(visitor.find("seatkeeper-shop a").isVisible()).isTrue();
    assertThat(visitor.find("iframe:not(:visible)").count()).isOne();
  }

  @Test
  void shouldShowARunWithTheSnippetFromTheBoxOffice() {
    try (BoxOfficeClerk owner = new BoxOfficeClerk(browser, Look.LIGHT, server)) {
      owner.logIn().go("event/gala/live").click("#to-embed");
      owner.click("#sites button");
      owner.find("#no-sites").waitFor();
      owner.fill("#site", "our website");
      owner.click("#add-site");
      owner.awaitText("such as example.org");
      owner.fill("#site", site() + "/programme");
      owner.click("#add-site");
      owner.awaitText("Website added");
      owner.find("#content").selectOption("run");
      owner.page().frameLocator("iframe:visible").locator(".dates").waitFor();
      owner.checkLayout("embed-office");
      owner.resizeToPhone();
      owner.checkLayout("embed-office-phone");

      visit(owner.find("#snippet").inputValue(), "");
    }

    assertThat(openShop(frame()).url()).contains("/e/gala-2099-03-06");
  }
}
