package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whoever goes through a page by keyboard sees where they are (WCAG 2.4.11): bars that stick to an
 * edge, and what is said over the page, hide nothing that has the focus.
 */
@Tag("slow")
class FocusTest {
  private static final int MAX_STOPS = 150;

  /** More than fit into the window. */
  private static final int SHOWS = 30;

  /** What has the focus, in words, and whether any of some points of it can be seen. */
  private static final String FOCUSED =
      """
      () => {
        let element = document.activeElement;
        while (element?.shadowRoot?.activeElement) {
          element = element.shadowRoot.activeElement;
        }
        if (!element || element === document.body) {
          return null;
        }
        const inside = (found) => {
          for (let at = found; at; at = at.parentNode ?? at.host) {
            if (at === element) {
              return true;
            }
          }
          return false;
        };
        const top = (x, y) => {
          let found = document.elementFromPoint(x, y);
          while (found?.shadowRoot) {
            const deeper = found.shadowRoot.elementFromPoint(x, y);
            if (!deeper || deeper === found) {
              break;
            }
            found = deeper;
          }
          return found;
        };
        const box = element.getBoundingClientRect();
        const left = Math.max(0, box.left);
        const upper = Math.max(0, box.top);
        const width = Math.min(innerWidth, box.right) - left;
        const height = Math.min(innerHeight, box.bottom) - upper;
        let seen = false;
        for (const across of [0.08, 0.3, 0.5, 0.7, 0.92]) {
          for (const down of [0.15, 0.5, 0.85]) {
            seen ||= inside(top(left + width * across, upper + height * down));
          }
        }
        const name = element.getAttribute('aria-label') ?? element.textContent.trim().slice(0, 30);
        return [`${element.localName}#${element.id} ${name} at ${Math.round(upper)}`, seen];
      }\
      """;

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int events;

  static Stream<Look> looks() {
    return Stream.of(Look.DARK, Look.PHONE);
  }

  private static String putOnSale() {
    String event = "focus" + ++events;
    server.putOnSale(event, "A small show", SmallHall.drawing(), "'purchaseLimit':100");
    return event;
  }

  /** Goes once through the page in one direction, and tells what had the focus unseen. */
  private static List<String> unseen(Page page, String key) {
    Set<String> stops = new LinkedHashSet<>();
    List<String> unseen = new ArrayList<>();
    for (int stop = 0; stop < MAX_STOPS; stop++) {
      page.keyboard().press(key);
      if (page.evaluate(FOCUSED) instanceof List<?> found) {
        stops.add(String.valueOf(found.getFirst()));
        if (Boolean.FALSE.equals(found.getLast())) {
          unseen.add(String.valueOf(found.getFirst()));
        }
      } else if (!stops.isEmpty()) {
        break;
      }
    }
    assertThat(stops).as("what has had the focus").hasSizeGreaterThan(1);
    return unseen;
  }

  private static void assertSeen(Page page) {
    assertThat(unseen(page, "Tab")).as("hidden on the way down").isEmpty();
    assertThat(unseen(page, "Shift+Tab")).as("hidden on the way up").isEmpty();
  }

  /** Waits for content, because a page shows its heading while it is still loading. */
  private static void assertSeenAt(BoxOfficeClerk clerk, String place, String content) {
    clerk.go(place).find(content).first().waitFor();
    assertSeen(clerk.page());
  }

  @ParameterizedTest
  @MethodSource("looks")
  void shouldShowTheFocusedElementInABasketOfManySeats(Look look) {
    try (PageVisitor buyer = new PageVisitor(browser, look)) {
      buyer.open(server.url("/e/" + putOnSale()));
      buyer.page().evaluate("() => document.querySelector('seat-page').shop.holdBest(14, '')");
      buyer.find("#countdown").waitFor();
      assertSeen(buyer.page());
    }
  }

  @ParameterizedTest
  @MethodSource("looks")
  void shouldShowTheFocusedElementAmongManyChosenSeats(Look look) {
    try (PageVisitor buyer = new PageVisitor(browser, look)) {
      buyer.open(server.url("/e/" + putOnSale()));
      buyer.askMap("map.select(...Array.from({ length: 10 }, (_, at) => `S-A-${at + 1}`))");
      buyer.find("#hold").waitFor();
      assertSeen(buyer.page());
    }
  }

  @ParameterizedTest
  @MethodSource("looks")
  void shouldShowTheFocusedElementBesideAnOffer(Look look) {
    try (PageVisitor buyer = new PageVisitor(browser, look)) {
      String event = putOnSale();
      buyer.open(server.url("/e/" + event));
      buyer.clickSeat("S-B-4");
      server.post("/v1/events/" + event + "/bookings", "{'objects':['S-B-4']}");
      buyer.find("#take").waitFor();
      assertSeen(buyer.page());
    }
  }

  @ParameterizedTest
  @MethodSource("looks")
  void shouldShowTheFocusedElementInTheBoxOffice(Look look) {
    String event = putOnSale();
    for (int show = 0; show < SHOWS; show++) {
      server.createEvent(event + "-" + show, event, "One of many", "'purchaseLimit':10");
    }
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, look, server).logIn()) {
      assertSeenAt(clerk, "", "office-events .event a");
      assertSeenAt(clerk, "new", "#draw");
      assertSeenAt(clerk, "event/" + event + "/prices", "#free");
      assertSeenAt(clerk, "event/" + event + "/sale", "#opens");
    }
  }
}
