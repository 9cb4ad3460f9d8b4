package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Route.FulfillOptions;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The waiting room in the box office: found, turned on, watched, paused, passed by guests. */
@Tag("slow")
class BoxOfficeRoomTest {
  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int shows;

  private SmallShow show;

  @BeforeEach
  void open() {
    show = new SmallShow(server, "show" + ++shows);
    show.putOnSale();
  }

  private BoxOfficeClerk clerk(Look look) {
    return new BoxOfficeClerk(browser, look, server).logIn();
  }

  private JsonObject room() {
    return new JsonObject(server.get(show.path("/waiting-room")));
  }

  /** What stands under a name among the figures. */
  private static void awaitFigure(BoxOfficeClerk clerk, String name, int count) {
    clerk.find(".tile:has(p:text-is('%s')):has(b:text-is('%d'))".formatted(name, count)).waitFor();
  }

  @Test
  void shouldShowWhetherTheNodesAreReadyForAScheduledSale() {
    show = show.later();
    Instant soon = Instant.now().plus(2, ChronoUnit.HOURS).truncatedTo(ChronoUnit.SECONDS);
    server.put(show.path("/sale/schedule"), "{'onSaleAt':'" + soon + "'}");
    JsonObject status = new JsonObject(server.get(show.path("/warm-up"))).put("state", "idle");
    try (BoxOfficeClerk clerk = clerk(Look.DARK)) {
      clerk
          .page()
          .route(
              "**/warm-up",
              route ->
                  route.fulfill(
                      new FulfillOptions()
                          .setContentType("application/json")
                          .setBody(status.encode())));
      clerk.go("event/" + show.key() + "/sale");
      clerk.find("#warm-up:has-text('will start warming up')").waitFor();
      clerk.checkLayout("office-warm-up-later");

      status.put("state", "ready");

      clerk.find("#warm-up:has-text('Ready for the on-sale')").waitFor();
      clerk.checkLayout("office-warm-up-ready");
      clerk.resizeToPhone();
      clerk.checkLayout("office-warm-up-phone");
    }
  }

  @Test
  void shouldBeFoundBeforeTheSaleTurnedOnAndPausedWhilePeopleJoin() throws Exception {
    show = show.later();
    Instant soon = Instant.now().plus(30, ChronoUnit.MINUTES).truncatedTo(ChronoUnit.SECONDS);
    server.put(show.path("/sale/schedule"), "{'onSaleAt':'" + soon + "'}");
    try (BoxOfficeClerk clerk = clerk(Look.DARK);
        WaitingCrowd crowd = new WaitingCrowd(show)) {
      clerk.go("event/" + show.key() + "/sale");
      clerk.find("#room-hint").waitFor();
      clerk.checkLayout("office-room-hint");
      clerk.click("#room-hint a");
      clerk.find("#room-on").waitFor();
      clerk.checkLayout("office-room-off");

      clerk.fill("#inside", "5");
      clerk.fill("#most", "600");
      clerk.click("#room-on");
      clerk.find(".pill:has-text('Queue open')").waitFor();
      crowd.join(2);
      awaitFigure(clerk, "Joined", 2);
      clerk.click("#door-pause");
      clerk.awaitText("Queue paused");

      assertThat(room().getBoolean("paused")).isTrue();
      assertThat(room().getLong("insideMillis")).isEqualTo(300_000);
      assertThat(room().getInteger("perMinute")).isEqualTo(600);
      clerk.click("#undo");
      clerk.find("#door-pause").waitFor();
      assertThat(room().getBoolean("paused")).isFalse();
      clerk.assertContent();
    }
  }

  @Test
  void shouldShowHowTheLineMoves() throws Exception {
    server.put(
        show.path("/waiting-room"),
        "{'on':true,'opensBeforeMillis':3600000,'drawBeforeMillis':2000}");
    server.put(show.path("/waiting-room/door"), "{'paused':false,'perMinute':60}");
    try (BoxOfficeClerk clerk = clerk(Look.DARK);
        BoxOfficeClerk onPhone = clerk(Look.PHONE.with(2));
        WaitingCrowd crowd = new WaitingCrowd(show)) {
      clerk.go("event/" + show.key() + "/room");
      onPhone.go("event/" + show.key() + "/room");
      awaitFigure(clerk, "Joined", 0);

      crowd.join(300);
      crowd.enter(12);

      awaitFigure(clerk, "Joined", 300);
      awaitFigure(clerk, "Entered", 12);
      awaitFigure(clerk, "Choosing seats", 12);
      clerk.find(".tile:has-text('Called') small:has-text('in the last')").waitFor();
      clerk.find("office-plot .uplot").waitFor();
      clerk.checkLayout("office-room");
      onPhone.find("office-plot .uplot").waitFor();
      onPhone.checkLayout("office-room-phone");
      clerk.assertContent();
      onPhone.assertContent();
    }
  }

  @Test
  void shouldShowWhomAPauseDelaysAndAllowManualAdmission() throws Exception {
    server.put(show.path("/waiting-room"), "{'on':true}");
    server.put(show.path("/waiting-room/door"), "{'paused':true}");
    try (BoxOfficeClerk clerk = clerk(Look.LIGHT);
        WaitingCrowd crowd = new WaitingCrowd(show)) {
      crowd.join(30);
      clerk.go("event/" + show.key() + "/room");
      clerk.awaitText("The pause is holding up 30 people in the queue.");

      clerk.fill("#people", "4");
      clerk.click("#call-more");
      crowd.enter(4);
      clerk.awaitText("4 more people have been called.");
      clerk.click("#add-time");
      clerk.awaitText("Everyone inside has 5 more minutes.");
      clerk.fill("#message", "Cards fail just now.");
      clerk.click("#tell-all");
      clerk.find("#tell-none").waitFor();
      clerk.awaitText("At this rate, the last person in the queue will be called in about");
      clerk.find("#call-more").scrollIntoViewIfNeeded();
      clerk.checkLayout("office-room-hand");
      clerk.chooseAction("#pause");

      clerk
          .find(
              "sale-brake .notice:has-text('holding up 26 people in the queue. The timers are"
                  + " stopped for 4 people inside.')")
          .waitFor();
      assertThat(room().getString("message")).isEqualTo("Cards fail just now.");
      clerk.assertContent();
    }
  }

  @Test
  void shouldAskBeforeAnotherOpeningClosesADrawOrOpensOne() throws Exception {
    show = show.later();
    server.put(show.path("/waiting-room"), "{'on':true,'drawBeforeMillis':1000}");
    server.put(
        show.path("/sale/schedule"),
        "{'onSaleAt':'" + Instant.now().plusSeconds(1800) + "','timeZone':'UTC'}");
    try (BoxOfficeClerk clerk = clerk(Look.DARK);
        WaitingCrowd crowd = new WaitingCrowd(show)) {
      crowd.join(3);
      server.put(show.path("/waiting-room"), "{'on':true,'drawBeforeMillis':600000}");
      clerk.go("event/" + show.key() + "/sale");

      moveOpening(clerk, 5, "will close immediately, with 3 people in the queue so far");
      Until.holds("the draw is closed", () -> !room().getBoolean("drawOpen"));
      moveOpening(clerk, 1440, "The 3 people in the queue keep their places.");

      Until.holds("another draw is open", () -> room().getBoolean("drawOpen"));
    }
  }

  private static void moveOpening(BoxOfficeClerk clerk, int minutes, String warning) {
    clerk.fill(
        "#opens",
        LocalDateTime.now(ZoneOffset.UTC)
            .plusMinutes(minutes)
            .truncatedTo(ChronoUnit.MINUTES)
            .toString());
    clerk.click("#announce");
    clerk.find("dialog[open]:has-text('" + warning + "')").waitFor();
    clerk.checkLayout("office-room-moving");
    clerk.click("#move-opening");
  }

  @Test
  void shouldMakeCodesAndTestTheCacheOnTheDayBefore() throws IOException {
    show = show.later();
    server.put(show.path("/waiting-room"), "{'on':true}");
    server.put(show.path("/sale/schedule"), "{'onSaleAt':'2099-07-01T10:00:00Z'}");
    try (BoxOfficeClerk clerk = clerk(Look.PHONE)) {
      clerk.go("event/" + show.key() + "/room");
      clerk.click("#by-code");
      clerk.fill("#count", "3");

      Path file = clerk.page().waitForDownload(() -> clerk.click("#make-codes")).path();
      clerk.click("#test-cache");

      assertThat(Files.readAllLines(file))
          .hasSize(4)
          .last()
          .asString()
          .matches("(\\w{4}-){2}\\w{4}");
      clerk.awaitText("No cache was detected");
      clerk.awaitText("needs an idle processor for 1 min");
      clerk.checkLayout("office-room-eve-phone");
      clerk.assertContent();
    }
  }

  @Test
  void shouldLetAGuestInAndTurnTheRoomOff() {
    server.put(show.path("/waiting-room"), "{'on':true}");
    server.put(show.path("/waiting-room/door"), "{'paused':true}");
    try (BoxOfficeClerk clerk = clerk(Look.LIGHT);
        PageVisitor guest = new PageVisitor(browser, Look.PHONE)) {
      clerk.go("event/" + show.key() + "/room");

      clerk.click("#let-in");
      guest.open(clerk.find("#guest-link").inputValue());

      assertThat(guest.page().url()).isEqualTo(server.url("/e/" + show.key()));
      guest.askMap("map.select('S-A-1')");
      guest.click("#hold");
      guest.awaitHeard("Held for you");
      awaitFigure(clerk, "Guests", 1);
      clerk.checkLayout("office-room-guest");
      clerk.click("#room-off");
      clerk.click("#room-off-now");
      clerk.awaitText("The waiting room is off.");
      assertThat(room().getBoolean("on")).isFalse();
      clerk.assertContent();
    }
  }
}
