package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import io.seatkeeper.server.CommandLineFactory;
import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Chromium;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** People who stand in line before an event's map, and come in when it is their turn. */
@Tag("slow")
@Order(1)
class WaitingPageTest {
  private static final int MAX_BYTES = 50_000;
  private static final String PLACE =
      "() => JSON.stringify(Object.entries(localStorage).filter(([name]) =>"
          + " name.startsWith('seatkeeper:line:')))";

  /** Hears from the browser itself which notifications it has shown. */
  private static final String WATCH_NOTIFICATIONS =
      """
      window.notified = [];
      window.Notification = class extends Notification {
        constructor(title, options) {
          super(title, options);
          this.addEventListener('show', () => window.notified.push(`${this.title}: ${this.body}`));
        }
      };
      """;

  @Started private static BrowserFixture pages;

  private static PageVisitor join(Show show, Look look) {
    PageVisitor visitor = show.newVisitor(look);
    visitor.page().navigate(show.url());
    return visitor;
  }

  private static void awaitPlace(PageVisitor visitor) {
    visitor.awaitText("Your place is saved in this browser.");
    visitor.awaitText("Your place");
    visitor.find("dt:text-is('Your place')").waitFor();
  }

  /** The line's document is up to a second old, a moment more on a busy machine. */
  private static void awaitOnePerson(Show show) {
    Until.holds("one person is in the line", () -> show.get("/line").contains("\"people\":1,"));
  }

  @Test
  void shouldAdmitEarlyJoinersAndHoldTheirSeats() {
    Show show = pages.draft().withWaitingRoom("");
    Instant opening = pages.now().plusSeconds(60);
    show.put("/sale/schedule", "{'onSaleAt':'" + opening + "'}");
    List<Response> loaded = new ArrayList<>();
    try (PageVisitor buyer = show.withAdjustableClock(Look.PHONE)) {
      buyer.page().onResponse(loaded::add);
      buyer.page().navigate(show.url());
      buyer.awaitText("You are in the draw");
      // Asking for sizes lets more answers in.
      List<Response> until = List.copyOf(loaded);
      assertThat(until).noneMatch(each -> each.url().contains("lit"));
      assertThat(until.stream().mapToInt(each -> each.request().sizes().responseBodySize).sum())
          .isLessThan(MAX_BYTES);
      Accessibility.assertAccessible(buyer.page(), "a draw");

      pages.advanceTo(opening.minusSeconds(2), buyer);
      buyer.find("seat-page").waitFor();
      buyer.awaitHeard("It is your turn.");
      buyer.hold("S-A-1");
      buyer.assertContent();
    }
  }

  @Test
  void shouldKeepThePlaceOverAReloadAndInAnotherTab() {
    Show show = pages.showWithPausedQueue();
    try (PageVisitor buyer = join(show, Look.DARK)) {
      awaitPlace(buyer);
      Object place = buyer.page().evaluate(PLACE);

      buyer.page().reload();
      awaitPlace(buyer);

      assertThat(buyer.page().evaluate(PLACE)).isEqualTo(place);
      Page tab = buyer.page().context().newPage();
      tab.navigate(show.url());
      tab.locator("dt:text-is('Your place')").waitFor();
      assertThat(tab.evaluate(PLACE)).isEqualTo(place);
      tab.close();
      awaitOnePerson(show);
      show.pauseQueue(false);
      buyer.find("seat-page").waitFor();
      buyer.hold("S-A-1");
      buyer.page().reload();
      buyer.find("#checkout").waitFor();
      buyer.assertContent();
    }
  }

  @Test
  void shouldExplainHowToCheckTheDrawThatItHasSeen() {
    Show show = pages.showWithPausedQueue();
    try (PageVisitor buyer = join(show, Look.PHONE)) {
      awaitPlace(buyer);
      buyer.click("#proof summary");
      Accessibility.assertAccessible(buyer.page(), "a line with its proof");
      List<String> command = List.of(buyer.find("#check").textContent().split(" ", -1));

      StringWriter said = new StringWriter();
      int code =
          CommandLineFactory.seatkeeper()
              .setOut(new PrintWriter(said, true))
              .execute(command.subList(1, command.size()).toArray(String[]::new));

      assertThat(code).as(said.toString()).isZero();
      assertThat(said.toString())
          .contains("Your place is 1 of 1", "The node has signed that you joined");
    }
  }

  @Test
  void shouldContinueOnAnotherDeviceWithTheLink() {
    Show show = pages.showWithPausedQueue();
    try (PageVisitor buyer = join(show, Look.DARK);
        PageVisitor phone = show.newVisitor(Look.PHONE)) {
      awaitPlace(buyer);
      buyer.click("#device summary");
      String link = buyer.find("#link").inputValue();

      phone.page().navigate(link);
      awaitPlace(phone);

      assertThat(phone.page().url()).isEqualTo(show.url());
      awaitOnePerson(show);
      show.pauseQueue(false);
      phone.find("seat-page").waitFor();
      phone.hold("S-A-1");
      phone.assertContent();
    }
  }

  @Test
  void shouldCallAVisitorInAnotherTabAndAdmitOnlyOnReturn() {
    Show show = pages.showWithPausedQueue();
    try (PageVisitor buyer = join(show, Look.DARK)) {
      awaitPlace(buyer);
      buyer.lookAway(true);

      show.pauseQueue(false);

      buyer.page().waitForFunction("() => document.title === '● It is your turn'");
      buyer.awaitText("We’re holding your turn.");
      assertThat(show.get("/waiting-room")).contains("\"came\":0");

      buyer.lookAway(false);

      buyer.find("#inside:text-matches('^(10:00|9:5.)$')").waitFor();
      buyer.page().waitForFunction("() => document.title.startsWith('A small show')");
    }
  }

  @Test
  void shouldNotifyAnOptedInVisitorInAnotherTab() {
    Show show = pages.showWithPausedQueue();
    try (Chromium chromium = Chromium.whole();
        PageVisitor buyer = new PageVisitor(chromium.launch(), Look.DARK)) {
      buyer.page().context().grantPermissions(List.of("notifications"));
      buyer.page().addInitScript(WATCH_NOTIFICATIONS);
      buyer.page().navigate(show.url());
      awaitPlace(buyer);
      buyer.lookAway(true);

      show.pauseQueue(false);

      buyer.page().waitForFunction("() => window.notified.length > 0");
      assertThat(buyer.page().evaluate("() => window.notified"))
          .isEqualTo(List.of("It is your turn: Choose your seats: A small show"));
    }
  }

  @Test
  void shouldComeInLateAfterASleep() {
    Show show = pages.showWithPausedQueue();
    try (PageVisitor buyer = join(show, Look.DARK)) {
      awaitPlace(buyer);
      buyer.page().context().setOffline(true);
      buyer.awaitText("Connection lost. Your place is safe");
      show.pauseQueue(false);
      try (PageVisitor other = join(show, Look.DARK)) {
        other.find("seat-page").waitFor();
      }

      buyer.page().context().setOffline(false);

      buyer.find("seat-page").waitFor();
      buyer.hold("S-A-1");
    }
  }

  @Test
  void shouldOfferToWaitForSeatsThatComeBack() {
    Show show = pages.showWithPausedQueue();
    try (PageVisitor buyer = join(show, Look.PHONE)) {
      awaitPlace(buyer);
      String all = "'" + String.join("','", SmallHall.seats()) + "'";
      show.post("/bookings", "{'objects':[" + all + ",{'label':'Floor','quantity':50}]}");
      buyer.awaitText("No tickets available");
      Accessibility.assertAccessible(buyer.page(), "a line without seats");

      show.pauseQueue(false);
      show.post("/releases", "{'objects':['S-A-1']}");

      buyer.find("seat-page").waitFor();
      buyer.hold("S-A-1");
      buyer.assertContent();
    }
  }

  @Test
  void shouldKeepThePlaceWhileTheNodeIsAway() throws IOException {
    Show show = pages.showWithPausedQueue();
    try (PageVisitor buyer = join(show, Look.DARK)) {
      awaitPlace(buyer);
      pages.stop();
      try {
        buyer.awaitText("Connection lost. Your place is safe");
      } finally {
        pages.startAgain();
      }
      show.pauseQueue(false);

      buyer.find("seat-page").waitFor();
      buyer.hold("S-A-1");
    }
  }

  @Test
  void shouldBeUsedWithTheKeyboardAlone() {
    Show show = pages.showWithPausedQueue();
    try (PageVisitor buyer = join(show, Look.LIGHT)) {
      awaitPlace(buyer);
      tabTo(buyer, "#device summary");
      buyer.type("Enter", "Tab");
      assertThat(buyer.find("#link").evaluate("it => it === document.activeElement"))
          .isEqualTo(true);
      Accessibility.assertAccessible(buyer.page(), "a line with its link");
      tabTo(buyer, "#leave");
      buyer.type("Enter");
      buyer.find("#stay:focus").waitFor();
      buyer.type("Tab", "Enter");
      buyer.awaitText("You have left the queue");
      Accessibility.assertAccessible(buyer.page(), "a line that was left");
      buyer.type("Enter");
      awaitPlace(buyer);
      buyer.assertContent();
    }
  }

  private static void tabTo(PageVisitor buyer, String selector) {
    Locator aim = buyer.find(selector);
    while (!Boolean.TRUE.equals(aim.evaluate("it => it === document.activeElement"))) {
      buyer.type("Tab");
    }
  }

  @Test
  void shouldRedirectAVisitorWhoBypassedTheLine() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      show.withWaitingRoom("").pauseQueue(true);
      buyer.clickSeat("S-A-1");
      buyer.click("#hold");

      awaitPlace(buyer);
      assertThat(buyer.find("seat-page").count()).isZero();
    }
  }
}
