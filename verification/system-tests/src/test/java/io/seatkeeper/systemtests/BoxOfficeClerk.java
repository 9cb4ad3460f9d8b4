package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.WaitForSelectorState;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;

/** Somebody with a browser in the box office. */
final class BoxOfficeClerk implements AutoCloseable {
  private static final String MAP =
      "['office-map', 'office-orders office-order office-correction'].map(path => path.split(' ')"
          + ".reduce((from, name) => from?.shadowRoot?.querySelector(name), document.querySelector("
          + "'box-office').shadowRoot.querySelector('office-event'))).find(Boolean)?.map";

  /** Where the clerk sits: neither at UTC nor at the venues of the tests. */
  static final String ZONE = "America/New_York";

  private final String base;
  private final String secretKey;
  private final PageVisitor visitor;

  BoxOfficeClerk(Browser browser, Look look, RunningServer server) {
    this(browser, look, server.url(""), server.secretKey());
  }

  /** Somebody at a node, or at what is in front of several. */
  BoxOfficeClerk(Browser browser, Look look, String base, String secretKey) {
    this(new PageVisitor(browser, look, ZONE), base, secretKey);
  }

  private BoxOfficeClerk(PageVisitor visitor, String base, String secretKey) {
    this.base = base;
    this.secretKey = secretKey;
    this.visitor = visitor;
  }

  /** Somebody who reads a language. */
  static BoxOfficeClerk reading(String language, Browser browser, Look look, RunningServer server) {
    return new BoxOfficeClerk(
        PageVisitor.reading(language, browser, look), server.url(""), server.secretKey());
  }

  /** Opens the box office and shows the secret key. */
  BoxOfficeClerk logIn() {
    return logIn("/admin");
  }

  /** The same on another of its pages. */
  BoxOfficeClerk logIn(String path) {
    page().navigate(base + path);
    visitor.find("#key").fill(secretKey);
    page().keyboard().press("Enter");
    visitor
        .find("#log-out")
        .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
    return this;
  }

  /** Goes to a place of the box office, as {@code event/show/map}. */
  BoxOfficeClerk go(String place) {
    page().navigate(base + "/admin#/" + place);
    return this;
  }

  /** Follows a link of the navigation, which a phone has in a drawer. */
  void navigate(String label) {
    if (find("#open-drawer").isVisible()) {
      click("#open-drawer");
    }
    find("office-sidebar a:visible").filter(new Locator.FilterOptions().setHasText(label)).click();
  }

  /** Chooses an item of the event's menu. */
  void chooseAction(String selector) {
    click("#event-actions");
    click(selector);
  }

  void awaitSaleState(String label) {
    find(".head .links .pill").getByText(label).waitFor();
  }

  /** Submits the search in the top bar. */
  void search(String query) {
    fill("#search-all", query);
    page().keyboard().press("Enter");
  }

  /** Waits until the map shows what is. */
  BoxOfficeClerk awaitMap() {
    page().waitForFunction("() => " + MAP + "?.ready === true && !" + MAP + ".layers.job");
    return this;
  }

  Page page() {
    return visitor.page();
  }

  Locator find(String selector) {
    return visitor.find(selector);
  }

  void click(String selector) {
    visitor.click(selector);
  }

  void fill(String selector, String text) {
    visitor.find(selector).fill(text);
  }

  void awaitText(String text) {
    visitor.awaitText(text);
  }

  /** Chooses a drawing's file. */
  void upload(String name, byte[] drawing) {
    find("#drawing").setInputFiles(new FilePayload(name, "application/json", drawing));
  }

  /** Clicks on a seat in the map's picture. */
  void clickSeat(String label) {
    double[] at = seat(label);
    page().mouse().click(at[0], at[1]);
  }

  /** Drags a box with one seat at a corner and another at the opposite one. */
  void dragBox(String from, String to) {
    double[] first = seat(from);
    double[] last = seat(to);
    page().mouse().move(first[0] - 8, first[1] - 8);
    page().mouse().down();
    page().mouse().move(last[0] + 8, last[1] + 8);
    page().mouse().up();
  }

  private double[] seat(String label) {
    if (page().evaluate("label => " + MAP + ".locate(label)", label) instanceof Map<?, ?> seat
        && seat.get("x") instanceof Number x
        && seat.get("y") instanceof Number y) {
      return new double[] {x.doubleValue(), y.doubleValue()};
    }
    throw new AssertionError("the map shows no " + label);
  }

  /** Waits until the map shows a seat with a status. */
  void awaitStatus(String label, String status) {
    page()
        .waitForFunction(
            "([label, status]) => " + MAP + ".locate(label).status === status",
            List.of(label, status));
  }

  /** Waits until the map has the colours of the page in a theme. */
  void awaitColors(String theme) {
    page()
        .waitForFunction(
            "theme => { const page = document.documentElement; return page.dataset.theme === theme"
                + " && getComputedStyle(page).getPropertyValue('--map-ground').trim() === "
                + MAP
                + ".style.getPropertyValue('--s-map-ground'); }",
            theme);
  }

  /** Opens a place, and another one before the node has answered what the first one asks. */
  void overtake(String slow, String asked, String other, String shown) {
    List<Route> held = new ArrayList<>();
    page().route(url -> url.endsWith(asked), held::add);
    go(slow);
    page().waitForCondition(() -> !held.isEmpty());
    go(other);
    find(shown).waitFor();
    page()
        .waitForResponse(
            response -> response.url().endsWith(asked), () -> held.forEach(Route::resume))
        .finished();
    page().evaluate("() => new Promise(done => requestAnimationFrame(() => setTimeout(done)))");
  }

  /** The rows of the spreadsheet behind a link, without their empty cells. */
  List<List<String>> downloadSheet(String link) {
    Download download = page().waitForDownload(() -> click(link));
    try (ReadableWorkbook book = new ReadableWorkbook(download.createReadStream())) {
      return book.getFirstSheet().read().stream()
          .map(row -> row.stream().filter(Objects::nonNull).map(Cell::getText).toList())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The sidebar becomes a drawer only in the frame after the resize. */
  void resizeToPhone() {
    page().setViewportSize(Look.PHONE.width(), Look.PHONE.height());
    find("#open-drawer").waitFor();
  }

  /** Holds what is shown to axe, and to being no wider than the screen; pictures it if wanted. */
  void checkLayout(String state) {
    assertThat(page().evaluate("() => document.documentElement.scrollWidth - innerWidth"))
        .as("pixels beyond the screen while the page shows " + state)
        .isEqualTo(0);
    Accessibility.assertAccessible(page(), state);
    visitor.picture(state);
  }

  /** Holds the browser to having complained of nothing but rejections with these statuses. */
  void assertContent(int... rejections) {
    assertThat(visitor.consoleErrors())
        .as("what the browser complained about")
        .allMatch(complaint -> {
          for (int status : rejections) {
            if (complaint.contains("with a status of " + status)) {
              return true;
            }
          }
          return false;
        });
  }

  @Override
  public void close() {
    visitor.close();
  }
}
