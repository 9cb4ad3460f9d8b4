package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.WaitForSelectorState;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What the page shows when not everything goes the visitor's way; each state holds up to axe. */
@Tag("slow")
class PageStatesTest {
  private static final double TIMEOUT = 15_000;
  private static final Look LIGHT_PHONE =
      new Look(390, 844, 1, ColorScheme.LIGHT, ReducedMotion.NO_PREFERENCE);

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int events;

  private String event;

  @BeforeEach
  void putOnSale() {
    event = "state" + ++events;
    server.putOnSale(event, "A small show", SmallHall.drawing(), "'purchaseLimit':100");
  }

  private PageVisitor visit(Look look) {
    return new PageVisitor(browser, look).open(server.url("/e/" + event));
  }

  private void book(String... labels) {
    String objects = String.join("','", labels);
    server.post("/v1/events/" + event + "/bookings", "{'objects':['" + objects + "']}");
  }

  private void sellOut() {
    String seats = SmallHall.seats().stream().collect(Collectors.joining("','"));
    server.post(
        "/v1/events/" + event + "/bookings",
        "{'objects':['" + seats + "',{'label':'Floor','quantity':50}]}");
  }

  /** The looks that every step of a purchase is held up to. */
  static Stream<Arguments> looks() {
    return Stream.of(
        Arguments.of("dark", Look.DARK),
        Arguments.of("light", Look.LIGHT),
        Arguments.of("dark phone", Look.PHONE),
        Arguments.of("light phone", LIGHT_PHONE));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("looks")
  void shouldBeReadableAtEveryStepOfAPurchase(String name, Look look) {
    try (PageVisitor visitor = visit(look)) {
      Accessibility.assertAccessible(visitor.page(), name + " at the start");
      visitor.click("#list");
      visitor.find("seatkeeper-list .here").waitFor();
      visitor.find("seatkeeper-list #scroll").focus();
      visitor.type("ArrowDown", "ArrowRight", "ArrowDown", "ArrowRight", "ArrowDown", "Enter");
      visitor.find("#hold").waitFor();
      Accessibility.assertAccessible(visitor.page(), name + " list with a chosen seat");
      visitor.click("#hold");
      visitor.find("#countdown").waitFor();
      Accessibility.assertAccessible(visitor.page(), name + " held");
      visitor.click("#book");
      visitor.awaitHeard("Booked");
      Accessibility.assertAccessible(visitor.page(), name + " booked");
      visitor.assertContent();
    }
  }

  @Test
  void shouldOfferTheNeighboursOfASeatThatHasJustGone() {
    try (PageVisitor visitor = visit(Look.DARK)) {
      visitor.clickSeat("S-B-4");
      visitor.clickSeat("S-B-5");
      visitor.find("#hold").waitFor();
      book("S-B-3", "S-B-4");

      visitor.awaitText("has just gone to someone else.");
      visitor.awaitHeard(
          "Section S, row B, seat 4 has just gone to someone else. Section S, row B, seat 6"
              + " instead?");
      Accessibility.assertAccessible(visitor.page(), "an offer of neighbours");
      visitor.find("seatkeeper-map").focus();
      visitor.type("t");

      visitor.awaitMap("map.selection.map(({ label }) => label).sort().join() === 'S-B-5,S-B-6'");
      visitor.awaitGone("#take");

      visitor.clickSeat("S-C-9");
      visitor.awaitMap("map.selection.length === 3");
      book("S-C-8", "S-C-9");
      visitor.awaitHeard(
          "Section S, row C, seat 9 has just gone to someone else. Section S, row C, seat 7"
              + " instead?");
    }
  }

  @Test
  void shouldHoldTheNeighboursWhenAHoldIsRejected() {
    try (PageVisitor visitor = visit(Look.DARK)) {
      visitor.clickSeat("S-C-7");
      visitor.find("#hold").waitFor();
      visitor
          .page()
          .evaluate("() => document.querySelector('seat-page').map.link.worker.terminate()");
      book("S-C-7");
      visitor.click("#hold");

      visitor.find("#take").waitFor();
      visitor
          .page()
          .waitForFunction("() => document.activeElement.shadowRoot.activeElement?.id === 'take'");
      visitor.type("Enter");
      visitor.find("#countdown").waitFor();
      visitor.awaitMap("['S-C-6', 'S-C-8'].includes(map.held.objects[0].label)");
    }
  }

  @Test
  void shouldOfferNothingWhereNothingIsLeft() {
    try (PageVisitor visitor = visit(Look.DARK)) {
      visitor.clickSeat("S-A-1");
      visitor.find("#hold").waitFor();
      sellOut();

      visitor.awaitHeard("Section S, row A, seat 1 has just gone to someone else.");
      visitor.awaitGone("#take");
      visitor.awaitGone("#hold");
    }
  }

  @Test
  void shouldReportSoldOutAndShowReleasedSeats() {
    sellOut();
    try (PageVisitor visitor = visit(Look.LIGHT)) {
      visitor.awaitText("Check back here for returns.");
      assertThat(visitor.find("#best").isDisabled()).isTrue();
      Accessibility.assertAccessible(visitor.page(), "sold out");

      server.post("/v1/events/" + event + "/releases", "{'objects':['S-B-3']}");
      visitor.awaitHeard("Back on sale: Section S, row B, seat 3.");
      assertThat(visitor.askMap("map.glow.glows.some(({ kind }) => kind === 'returned')"))
          .isEqualTo(true);
      visitor.clickSeat("S-B-3");
      visitor.find("#hold").waitFor();
    }
  }

  @Test
  void shouldNotOfferAnAreaThatIsBlocked() {
    server.updateObjects(event, "{'label':'Floor','blockReason':'wet paint'}");
    try (PageVisitor visitor = visit(Look.DARK)) {
      visitor.awaitMap("map.counts.free() === 30");
      assertThat(visitor.askMap("map.describe(map.chart.indexOf('Floor')).status"))
          .isEqualTo("not for sale");
      server.updateObjects(event, "{'label':'Floor','blockReason':''}");
      visitor.awaitMap("map.counts.free() === 80 && map.isFree(map.chart.indexOf('Floor'))");
      server.updateObjects(event, "{'label':'Floor','blockReason':'wet paint'}");
      book(SmallHall.seats().toArray(String[]::new));

      visitor.awaitMap("map.soldOut");
    }
  }

  @Test
  void shouldWaitKindlyForANodeThatIsOverloadedAtTheDoor() {
    AtomicInteger rejections = new AtomicInteger(2);
    try (PageVisitor visitor = new PageVisitor(browser, Look.DARK)) {
      reject(visitor, "**/chart", rejections);
      visitor.page().navigate(server.url("/e/" + event));

      visitor.awaitText("We’re very busy right now");
      Accessibility.assertAccessible(visitor.page(), "overload at the door");
      visitor.awaitMap("map.ready");
      assertThat(rejections.get()).isNegative();
    }
  }

  @Test
  void shouldRetryAutomaticallyWhenTheNodeIsOverloaded() {
    AtomicInteger rejections = new AtomicInteger(2);
    try (PageVisitor visitor = visit(Look.DARK)) {
      reject(visitor, "**/holds", rejections);
      visitor.clickSeat("S-A-5");
      visitor.click("#hold");

      visitor.awaitText("Very busy right now.");
      Accessibility.assertAccessible(visitor.page(), "overload at a hold");
      visitor.find("#countdown").waitFor();
      visitor.awaitGone(".banner p");
    }
  }

  /** Answers so many requests with 503 and a Retry-After of a second, and lets the others pass. */
  private static void reject(PageVisitor visitor, String path, AtomicInteger rejections) {
    visitor
        .page()
        .route(
            path,
            route -> {
              if (rejections.getAndDecrement() > 0) {
                route.fulfill(
                    new Route.FulfillOptions()
                        .setStatus(503)
                        .setHeaders(Map.of("retry-after", "1"))
                        .setContentType("application/problem+json")
                        .setBody("{\"code\":\"OVERLOADED\",\"title\":\"Overloaded\"}"));
              } else {
                route.resume();
              }
            });
  }

  @Test
  void shouldShowTheAgeOfTheMapWhileTheNodeIsDown() throws IOException {
    try (PageVisitor visitor = visit(Look.DARK)) {
      server.stop();
      try {
        visitor.awaitMap("map.stale");
        visitor.awaitText("The map was last updated");
        Accessibility.assertAccessible(visitor.page(), "stale");
      } finally {
        server.startAgain();
      }
      visitor.awaitMap("!map.stale");
      visitor
          .find(".banner p")
          .waitFor(
              new Locator.WaitForOptions()
                  .setState(WaitForSelectorState.DETACHED)
                  .setTimeout(TIMEOUT));
    }
  }
}
