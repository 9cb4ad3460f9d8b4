package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Buyers of a live event, who wait at the node and choose seats on their shop's own site. */
@Tag("slow")
@Order(2)
class ShopLineTest {
  private static final Look PHONE =
      new Look(360, 740, 2, ColorScheme.LIGHT, ReducedMotion.NO_PREFERENCE);
  private static final String EVENT = "gala";
  private static final String MAP = "document.querySelector('seatkeeper-map')";

  @TempDir private static Path folder;
  @Started private static Browser browser;
  @AutoClose private static RunningServer server;
  @AutoClose private static ManualShop shop;

  @BeforeAll
  static void start() throws IOException {
    int port = FreePort.any();
    server =
        new RunningServer(
            folder.resolve("house"),
            Mode.LIVE,
            AllowedOrigins.of(List.of("http://127.0.0.1:" + port)));
    String page =
        """
        <!doctype html><title>The shop</title><h1>Choose your seats</h1>
        <script type="module" src="%s"></script>
        <seatkeeper-map style="height: 400px" event="%s" public-key="%s" selectable></seatkeeper-map>
        """
            .formatted(server.url("/page/seatkeeper-map.js"), EVENT, server.publicKey());
    shop = ManualShop.inNodeJs(folder, port, server.secretKey(), page, server.url(""));
    server.putOnSale(EVENT, "The gala", SmallHall.drawing(), "'purchaseLimit':20");
  }

  @BeforeEach
  void standStill() {
    turnRoom("'on':true,'opensBeforeMillis':60000,'drawBeforeMillis':2000");
    pauseLine(true);
  }

  private static void turnRoom(String plan) {
    server.put("/v1/events/gala/waiting-room", "{" + plan + "}");
  }

  private static void pauseLine(boolean paused) {
    server.put("/v1/events/gala/waiting-room/door", "{'paused':" + paused + "}");
  }

  /** Somebody who opens the shop, and is sent to the line before it. */
  private static PageVisitor wait(Look look) {
    PageVisitor buyer = new PageVisitor(browser, look);
    buyer.page().navigate(shop.url("/gala"));
    buyer.awaitText("The queue is paused");
    return buyer;
  }

  private static void awaitShop(PageVisitor buyer) {
    buyer.awaitText("Choose your seats");
    buyer.page().waitForFunction("() => " + MAP + "?.ready === true");
  }

  private static Object hold(PageVisitor buyer, String seat) {
    return buyer
        .page()
        .evaluate(
            "async (seat) => { const map = %s; map.select(seat); return (await map.hold())?.objects[0].label; }"
                .formatted(MAP),
            seat);
  }

  @Test
  void shouldLeadFromTheLineToTheShopWhoseMapHolds() {
    try (PageVisitor buyer = wait(PHONE)) {
      assertThat(buyer.page().url()).startsWith(server.url("/e/gala?shop="));
      buyer.awaitText("We’ll then take you to 127.0.0.1:");
      buyer.inspect("line-shop-phone");

      pauseLine(false);
      awaitShop(buyer);

      assertThat(buyer.page().url()).isEqualTo(shop.url("/gala"));
      buyer.page().reload();
      awaitShop(buyer);
      assertThat(hold(buyer, "S-A-1")).isEqualTo("S-A-1");
      buyer.assertContent();
    }
  }

  @Test
  void shouldRedirectAgainAVisitorWhoReopensTheLine() {
    try (PageVisitor buyer = wait(Look.DARK)) {
      String line = buyer.page().url();
      pauseLine(false);
      awaitShop(buyer);
      pauseLine(true);

      buyer.page().navigate(line);
      awaitShop(buyer);

      assertThat(hold(buyer, "S-A-2")).isEqualTo("S-A-2");
    }
  }

  @Test
  void shouldWaitForAHiddenTabToReturnBeforeRedirecting() {
    try (PageVisitor buyer = wait(Look.DARK)) {
      buyer
          .page()
          .evaluate(
              "() => Object.defineProperty(document, 'hidden', { get: () => true, configurable:"
                  + " true })");
      pauseLine(false);
      buyer.page().waitForFunction("() => document.title === '● It is your turn'");

      buyer
          .page()
          .evaluate(
              "() => { delete document.hidden; document.dispatchEvent(new"
                  + " Event('visibilitychange')); }");

      awaitShop(buyer);
    }
  }

  @Test
  void shouldRedirectEverybodyWhenTheRoomIsTurnedOff() {
    try (PageVisitor buyer = wait(Look.DARK);
        PageVisitor late = new PageVisitor(browser, Look.DARK)) {
      turnRoom("'on':false");

      awaitShop(buyer);
      late.page().navigate(shop.url("/gala"));
      awaitShop(late);

      assertThat(hold(late, "S-A-3")).isEqualTo("S-A-3");
      assertThat(late.page().url()).isEqualTo(shop.url("/gala"));
    }
  }

  @Test
  void shouldNotifyTheShopsPageThatAVisitorMustWait() {
    turnRoom("'on':false");
    try (PageVisitor buyer = new PageVisitor(browser, Look.DARK)) {
      buyer.page().navigate(shop.url("/gala"));
      awaitShop(buyer);
      buyer
          .page()
          .evaluate("() => " + MAP + ".addEventListener('room', () => (window.mustWait = true))");
      turnRoom("'on':true");

      Until.holds("the node refuses", () -> hold(buyer, "S-B-1") == null);

      buyer.page().waitForFunction("() => window.mustWait");
    }
  }

  @Test
  void shouldReportARedirectLoopWithTheShop() {
    String deaf = URLEncoder.encode(shop.url("/gala"), StandardCharsets.UTF_8);
    try (PageVisitor buyer = wait(Look.DARK)) {
      // A shop that knows another key than the node's.
      buyer
          .page()
          .route(
              shop.url("/gala?*"),
              route ->
                  route.fulfill(
                      new Route.FulfillOptions()
                          .setStatus(302)
                          .setHeaders(Map.of("location", server.url("/e/gala?shop=" + deaf)))));
      pauseLine(false);

      buyer.awaitText("The shop sent you back here");
      buyer.inspect("line-shop-returned");
    }
  }

  @Test
  void shouldLeadAGuestToTheShop() {
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, PHONE, server).logIn();
        PageVisitor guest = new PageVisitor(browser, PHONE)) {
      clerk.go("event/gala/room");
      clerk.fill("#guest-shop", shop.url("/gala"));
      clerk.click("#let-in");
      String link = clerk.find("#guest-link").inputValue();
      clerk.find("#copy-guest").scrollIntoViewIfNeeded();
      clerk.checkLayout("office-room-guest-phone");

      guest.page().navigate(link);
      awaitShop(guest);

      assertThat(guest.page().url()).isEqualTo(shop.url("/gala"));
      assertThat(hold(guest, "S-C-1")).isEqualTo("S-C-1");
    }
  }

  @Test
  void shouldReportThatTheSaleIsOver() {
    server.createEvent("past", EVENT, "A night that was", "");
    server.put("/v1/events/past/waiting-room", "{'on':true}");
    server.put("/v1/events/past/sale/state", "{'state':'closed'}");
    try (PageVisitor buyer = new PageVisitor(browser, Look.LIGHT)) {
      buyer.page().navigate(server.url("/e/past?shop=" + shop.url("/gala")));

      buyer.awaitText("Sales have closed");
      buyer.inspect("line-shop-over");
    }
  }

  @Test
  void shouldRejectALinkToASiteThatIsNotListed() {
    try (PageVisitor buyer = new PageVisitor(browser, PHONE)) {
      Response answer =
          buyer.page().navigate(server.url("/e/gala?shop=https://other.example/%3Cb%3Egala"));

      assertThat(answer.status()).isEqualTo(403);
      buyer.awaitText("This link does not lead to the shop");
      buyer.awaitText("https://other.example/<b>gala");
      buyer.inspect("line-stranger-phone");
      buyer.page().emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
      buyer.page().setViewportSize(Look.DARK.width(), Look.DARK.height());
      buyer.inspect("line-stranger-desktop");
    }
  }
}
