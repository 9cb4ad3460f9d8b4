package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.WaitForSelectorState;
import io.seatkeeper.testsupport.Accessibility;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Somebody with a browser on an event's page. */
final class PageVisitor implements AutoCloseable {
  private static final double TIMEOUT_MILLIS = 20_000;
  private static final int MAX_TABS = 40;
  private static final String SEAT =
      "label => document.querySelector('seat-page')?.map?.locate(label) ?? null";

  /** The panel comes with the first news; on a phone it takes half of the map's height. */
  private static final String SETTLED =
      """
      () => {
        const page = document.querySelector('seat-page');
        if (!page?.map?.ready || page.renderRoot.querySelector('.wait')) {
          return false;
        }
        const { width, height } = page.map.getBoundingClientRect();
        return page.map.camera.width === width && page.map.camera.height === height;
      }\
      """;

  private final BrowserContext context;
  private final Page page;
  private final List<String> consoleErrors = new ArrayList<>();

  /** How a visitor looks at the page; {@code pixels} are those of the screen to a CSS pixel. */
  record Look(int width, int height, int pixels, ColorScheme scheme, ReducedMotion motion) {
    static final Look DARK = new Look(1440, 900, 1, ColorScheme.DARK, ReducedMotion.NO_PREFERENCE);
    static final Look LIGHT =
        new Look(1440, 900, 1, ColorScheme.LIGHT, ReducedMotion.NO_PREFERENCE);
    static final Look CALM = new Look(1440, 900, 1, ColorScheme.DARK, ReducedMotion.REDUCE);
    static final Look PHONE = new Look(390, 844, 1, ColorScheme.DARK, ReducedMotion.NO_PREFERENCE);

    Look with(int otherPixels) {
      return new Look(width, height, otherPixels, scheme, motion);
    }
  }

  PageVisitor(Browser browser, Look look) {
    this(browser, look, "UTC");
  }

  /** A visitor whose clock shows a time zone, by its IANA name. */
  PageVisitor(Browser browser, Look look, String zone) {
    this(browser, look, zone, "en");
  }

  /** A visitor who reads a language. */
  static PageVisitor reading(String language, Browser browser, Look look) {
    return new PageVisitor(browser, look, "UTC", language);
  }

  private PageVisitor(Browser browser, Look look, String zone, String language) {
    this.context =
        browser.newContext(
            new Browser.NewContextOptions()
                .setLocale(language)
                .setViewportSize(look.width(), look.height())
                .setDeviceScaleFactor(look.pixels())
                .setTimezoneId(zone)
                .setColorScheme(look.scheme())
                .setReducedMotion(look.motion()));
    context.setDefaultTimeout(TIMEOUT_MILLIS);
    this.page = context.newPage();
    listen();
  }

  /** The same person in another tab; who opened the first one closes all. */
  private PageVisitor(PageVisitor other) {
    this.context = other.context;
    this.page = context.newPage();
    listen();
  }

  /** Opens one more tab of the same browser. */
  PageVisitor newTab() {
    return new PageVisitor(this);
  }

  private void listen() {
    page.onPageError(consoleErrors::add);
    page.onConsoleMessage(message -> {
      if (message.type().equals("error")) {
        consoleErrors.add(message.text() + " at " + message.location());
      }
    });
  }

  /** Opens a page and waits until its map is live and has its place beside the panel. */
  PageVisitor open(String url) {
    page.navigate(url);
    page.waitForFunction(SETTLED);
    return this;
  }

  /** Has another tab stand in front of this one, or brings it back. */
  void lookAway(boolean away) {
    page.evaluate(
        """
        away => {
          Object.defineProperty(document, 'hidden', { get: () => away, configurable: true });
          document.dispatchEvent(new Event('visibilitychange'));
        }
        """,
        away);
  }

  Page page() {
    return page;
  }

  /** Clicks on a seat in the map's picture. */
  void clickSeat(String label) {
    Map<?, ?> seat = seat(label);
    page.mouse().click(coordinate(seat, "x"), coordinate(seat, "y"));
  }

  /** Holds a seat, once the visitor is past any line and the map shows the seat as available. */
  void hold(String label) {
    find("seat-page").waitFor();
    awaitMap("map?.ready && map.isFree(map.chart.indexOf('" + label + "'))");
    askMap("map.select('" + label + "')");
    click("#hold");
    awaitHeard("Held for you");
  }

  private Map<?, ?> seat(String label) {
    if (page.evaluate(SEAT, label) instanceof Map<?, ?> seat) {
      return seat;
    }
    throw new AssertionError("the map shows no " + label);
  }

  private static double coordinate(Map<?, ?> seat, String axis) {
    return seat.get(axis) instanceof Number number ? number.doubleValue() : Double.NaN;
  }

  /** What the map shows a seat as. */
  String status(String label) {
    return String.valueOf(seat(label).get("status"));
  }

  /** Waits until the map shows a seat with a status, for a bounded time. */
  void awaitStatus(String label, String status, double millis) {
    page.waitForFunction(
        "([label, status]) => document.querySelector('seat-page')?.map?.locate(label)?.status"
            + " === status",
        List.of(label, status),
        new Page.WaitForFunctionOptions().setTimeout(millis));
  }

  Locator find(String selector) {
    return page.locator(selector);
  }

  void click(String selector) {
    page.locator(selector).click();
  }

  /** Waits until nothing on the page answers to a selector. */
  void awaitGone(String selector) {
    page.locator(selector)
        .first()
        .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));
  }

  /** Waits until a text is on the page. */
  void awaitText(String text) {
    page.getByText(text).filter(new Locator.FilterOptions().setVisible(true)).first().waitFor();
  }

  /** Presses keys one after the other, wherever the focus is. */
  void type(String... keys) {
    for (String key : keys) {
      page.keyboard().press(key);
    }
  }

  /** Presses Tab until the focus is on an element of the page. */
  void tabTo(String id) {
    for (int press = 0; press < MAX_TABS; press++) {
      type("Tab");
      Object focused = page.evaluate("() => document.activeElement?.shadowRoot?.activeElement?.id");
      if (id.equals(focused)) {
        return;
      }
    }
    throw new AssertionError("Tab does not lead to #" + id);
  }

  /** Waits until an element of the page has the focus. */
  void awaitFocus(String selector) {
    page.waitForFunction(
        "selector => document.activeElement?.shadowRoot?.activeElement?.matches(selector)",
        selector);
  }

  /** Waits until a screen reader has been told something. */
  void awaitHeard(String text) {
    page.waitForFunction(
        "text => [...document.querySelector('seat-page').shadowRoot.querySelectorAll('.ear')]"
            + ".some(ear => ear.textContent.includes(text))",
        text);
  }

  /** Waits for a condition on the map, {@code map} in JavaScript. */
  void awaitMap(String condition) {
    page.waitForFunction(
        "() => { const map = document.querySelector('seat-page').map; return " + condition + "; }");
  }

  /** What the map says to an expression, {@code map} in JavaScript. */
  Object askMap(String expression) {
    return page.evaluate(
        "() => { const map = document.querySelector('seat-page').map; return "
            + expression
            + "; }");
  }

  /**
   * Writes a picture of the page into the folder that {@code -Dseatkeeper.pictures=FOLDER} names;
   * without it, does nothing.
   */
  void picture(String name) {
    String folder = System.getProperty("seatkeeper.pictures", "");
    if (!folder.isEmpty()) {
      page.screenshot(new Page.ScreenshotOptions().setPath(Path.of(folder, name + ".png")));
    }
  }

  /** What the browser has complained about so far. */
  List<String> consoleErrors() {
    return List.copyOf(consoleErrors);
  }

  /** Holds the browser to having had nothing to complain about. */
  void assertContent() {
    assertThat(consoleErrors).as("what the browser complained about").isEmpty();
  }

  /** Lets requests reach the server, but drops their responses until the counter has run out. */
  static void loseResponses(Page page, String urls, AtomicInteger losses) {
    page.route(
        urls,
        route -> {
          if (losses.getAndDecrement() > 0) {
            route.fetch();
            route.abort();
          } else {
            route.resume();
          }
        });
  }

  @Override
  public void close() {
    // For the report of a test that timed out waiting for the page.
    consoleErrors.forEach(complaint -> System.err.println("Browser: " + complaint));
    context.close();
  }

  /** Checks the accessibility of the current state, and takes its screenshot. */
  void inspect(String state) {
    Accessibility.assertAccessible(page(), state);
    picture(state);
  }
}
