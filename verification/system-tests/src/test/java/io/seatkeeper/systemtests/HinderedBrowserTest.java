package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Page.WaitForFunctionOptions;
import com.microsoft.playwright.Route;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.systemtests.lab.HoldingProxy;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Buying with a browser that is hindered: by a proxy, by its own other tabs, by its settings. */
@Tag("slow")
class HinderedBrowserTest {
  private static final double OPEN_MILLIS = 10_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** More than the six connections that a browser opens to a host. */
  private static final int TABS = 8;

  /** A browser that is told to block cookies blocks storage, too. */
  private static final String BLOCK_STORAGE =
      """
      for (const name of ['sessionStorage', 'localStorage']) {
        Object.defineProperty(window, name, {
          get() { throw new DOMException('Access is denied for this document.', 'SecurityError'); },
        });
      }\
      """;

  /** Headless browsers show all tabs at once: a tab is hidden when the test says so. */
  private static final String HIDEABLE =
      """
      window.isHidden = false;
      Object.defineProperty(document, 'hidden', { get: () => window.isHidden });
      window.hide = (hidden) => {
        window.isHidden = hidden;
        document.dispatchEvent(new Event('visibilitychange'));
      };\
      """;

  /** Resolves with the pauses that it took; they are over at once. */
  private static final String LOAD_TEXTS =
      """
      async () => {
        const pauses = [];
        const wait = window.setTimeout;
        window.setTimeout = (then, millis) => pauses.push(millis) && wait(then, 0);
        const { texts } = await import('/page/texts.js');
        await texts('draw');
        return pauses;
      }\
      """;

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int events;

  private String event;

  @BeforeEach
  void putOnSale() {
    event = "hindered" + ++events;
    server.putOnSale(event, "A small show", SmallHall.drawing(), "'purchaseLimit':100");
  }

  private void book(String label) {
    server.post("/v1/events/" + event + "/bookings", "{'objects':['" + label + "']}");
  }

  private static boolean isWatchedBy(int watchers) {
    return server
        .get("/metrics")
        .lines()
        .anyMatch(("seatkeeper_watchers " + watchers + ".0")::equals);
  }

  @Test
  void shouldOpenTheMapAndSellBehindAProxyThatHoldsTheFeedBack() throws IOException {
    try (HoldingProxy proxy = new HoldingProxy(URI.create(server.url("")));
        PageVisitor buyer = new PageVisitor(browser, Look.DARK)) {
      buyer.page().navigate(proxy.url("/e/" + event));
      buyer
          .page()
          .waitForFunction(
              "() => document.querySelector('seat-page')?.map?.ready === true",
              null,
              new WaitForFunctionOptions().setTimeout(OPEN_MILLIS));
      assertThat(proxy.feeds()).isPositive();

      book("S-A-1");
      buyer.awaitStatus("S-A-1", "booked", OPEN_MILLIS);
      assertThat(buyer.askMap("map.stale")).isEqualTo(false);
      buyer.clickSeat("S-A-2");
      buyer.click("#hold");
      buyer.find("#countdown").waitFor();
      buyer.click("#book");
      buyer.awaitText("Booked. Enjoy the show!");
      buyer.assertContent();
    }
  }

  /** A proxy's page of its own, for example, is a module that has no texts. */
  @Test
  void shouldBackOffForTextsThatFailToLoad() {
    try (PageVisitor visitor = new PageVisitor(browser, Look.DARK)) {
      AtomicInteger asked = new AtomicInteger();
      visitor
          .page()
          .route(
              "**/page/texts/en/draw.js*",
              route -> {
                if (asked.getAndIncrement() < 3) {
                  route.fulfill(
                      new Route.FulfillOptions()
                          .setContentType("text/javascript")
                          .setBody("export {};"));
                } else {
                  route.resume();
                }
              });
      visitor.page().navigate(server.url("/orders"));

      List<?> pauses = (List<?>) visitor.page().evaluate(LOAD_TEXTS);

      assertThat(pauses).hasSize(3);
      assertThat(((Number) pauses.get(0)).doubleValue()).isBetween(500.0, 750.0);
      assertThat(((Number) pauses.get(2)).doubleValue()).isBetween(2000.0, 3000.0);
    }
  }

  @Test
  void shouldBuyInTheFirstOfManyTabs() {
    try (PageVisitor buyer = new PageVisitor(browser, Look.DARK)) {
      buyer.page().context().addInitScript(HIDEABLE);
      buyer.open(server.url("/e/" + event));
      List<Page> tabs = new ArrayList<>(List.of(buyer.page()));
      for (int tab = 1; tab < TABS; tab++) {
        tabs.getLast().evaluate("() => window.hide(true)");
        Page next = buyer.page().context().newPage();
        next.navigate(server.url("/e/" + event));
        next.waitForFunction("() => document.querySelector('seat-page')?.map?.ready === true");
        tabs.add(next);
      }
      Until.holds("one tab watches", TIMEOUT, () -> isWatchedBy(1));
      tabs.getLast().evaluate("() => window.hide(true)");

      book("S-A-1");
      buyer.page().evaluate("() => window.hide(false)");
      buyer.awaitStatus("S-A-1", "booked", OPEN_MILLIS);
      buyer.clickSeat("S-A-2");
      buyer.click("#hold");
      buyer.find("#countdown").waitFor();
      buyer.assertContent();
    }
  }

  @Test
  void shouldDrawTheMapOfATabThatIsOpenedBehindOthers() {
    try (PageVisitor buyer = new PageVisitor(browser, Look.DARK)) {
      buyer.page().context().addInitScript(HIDEABLE);
      buyer.page().context().addInitScript("window.isHidden = true;");

      buyer.page().navigate(server.url("/e/" + event));
      buyer
          .page()
          .waitForFunction("() => document.querySelector('seat-page')?.map?.ready === true");

      assertThat(isWatchedBy(0)).isTrue();
      buyer.page().evaluate("() => window.hide(false)");
      buyer.awaitMap("!map.stale");
      assertThat(isWatchedBy(1)).isTrue();
    }
  }

  @Test
  void shouldSellAndWarnOfReloadsWhenStorageIsBlocked() {
    try (PageVisitor buyer = new PageVisitor(browser, Look.DARK)) {
      buyer.page().addInitScript(BLOCK_STORAGE);
      buyer.open(server.url("/e/" + event));

      buyer.clickSeat("S-A-1");
      buyer.click("#hold");
      buyer.find("#countdown").waitFor();
      buyer.awaitHeard("Do not reload this page");
      assertThat(buyer.find(".unkept").textContent()).contains("is blocking");
      Accessibility.assertAccessible(buyer.page(), "held, and storage blocked");
      buyer.click("#book");
      buyer.awaitText("Booked. Enjoy the show!");
      assertThat(buyer.find(".unkept").textContent()).contains("Save the link");
      buyer.assertContent();
    }
  }

  @Test
  void shouldNotWarnOfReloadsWhenStorageWorks() {
    try (PageVisitor buyer = new PageVisitor(browser, Look.DARK).open(server.url("/e/" + event))) {
      buyer.clickSeat("S-A-1");
      buyer.click("#hold");
      buyer.find("#countdown").waitFor();

      assertThat(buyer.find(".unkept").count()).isZero();
    }
  }

  @Test
  void shouldRunTheBoxOfficeWhereOnlyStorageIsBlocked() {
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.DARK, server)) {
      clerk.page().addInitScript(BLOCK_STORAGE);
      clerk.logIn();
      clerk.page().reload();

      clerk.find("#log-out").waitFor();
    }
  }

  @Test
  void shouldReportThatTheBoxOfficeNeedsCookies() {
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.DARK, server)) {
      clerk.page().addInitScript(BLOCK_STORAGE);
      clerk
          .page()
          .route(
              "**/admin/session",
              route -> {
                if (route.request().method().equals("POST")) {
                  route.resume();
                } else {
                  // As a browser asks that has kept no cookie.
                  route.fulfill(new Route.FulfillOptions().setStatus(401));
                }
              });
      clerk.page().navigate(server.url("/admin"));
      clerk.fill("#key", server.secretKey());
      clerk.page().keyboard().press("Enter");

      clerk.awaitText("Allow cookies for this site");
    }
  }
}
