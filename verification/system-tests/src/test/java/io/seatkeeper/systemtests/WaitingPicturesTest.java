package io.seatkeeper.systemtests;

import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The line before an event, state by state. With {@code -Dseatkeeper.pictures=FOLDER} each is
 * written there as a picture.
 */
@Tag("long")
class WaitingPicturesTest {
  private static final Look PHONE =
      new Look(360, 740, 2, ColorScheme.LIGHT, ReducedMotion.NO_PREFERENCE);
  private static final Look SMALL =
      new Look(320, 568, 2, ColorScheme.DARK, ReducedMotion.NO_PREFERENCE);
  private static final int PEOPLE = 60;

  @Started private static BrowserFixture pages;

  private static PageVisitor join(Show show, Look look) {
    PageVisitor visitor = show.newVisitor(look);
    visitor.page().navigate(show.url());
    return visitor;
  }

  private static void show(PageVisitor visitor, String state) {
    Accessibility.assertAccessible(visitor.page(), state);
    visitor.picture(state);
  }

  /** Others whom the shop knows join the line. */
  private static void crowd(Show show) {
    IntStream.range(0, PEOPLE)
        .parallel()
        .forEach(person -> show.post("/line", "{'buyer':'fan-" + person + "'}"));
  }

  @Test
  void shouldShowTheTimeBeforeTheDoors() {
    Show show = pages.draft();
    show.put("/waiting-room", "{'on':true,'opensBeforeMillis':3600000,'drawBeforeMillis':200}");
    show.put("/sale/schedule", "{'onSaleAt':'" + Instant.now().plusSeconds(7200) + "'}");
    try (PageVisitor desktop = join(show, Look.DARK);
        PageVisitor phone = join(show, PHONE)) {
      phone.awaitText("The queue is not open yet");
      show(phone, "line-soon-phone");
      show.put("/sale/schedule", "{'onSaleAt':'" + Instant.now().plusSeconds(1800) + "'}");
      crowd(show);
      desktop.awaitText("You are in the draw");
      phone.awaitText("You are in the draw");
      show(desktop, "line-draw-desktop");
      show(phone, "line-draw-phone");
      // People are in line: the draw still takes seconds, now long before the doors.
      show.put(
          "/waiting-room", "{'on':true,'opensBeforeMillis':3600000,'drawBeforeMillis':600000}");
      show.put("/sale/schedule", "{'onSaleAt':'" + Instant.now().plusSeconds(605) + "'}");
      phone.page().reload();
      phone.awaitText("You have a place in the queue");
      show(phone, "line-drawn-phone");
    }
  }

  @Test
  void shouldShowTheLineAsItMovesAndStandsStill() {
    Show show = pages.show("'purchaseLimit':20").withWaitingRoom("");
    show.pauseQueue(true);
    crowd(show);
    try (PageVisitor desktop = join(show, Look.LIGHT);
        PageVisitor phone = join(show, PHONE);
        PageVisitor small = join(show, SMALL)) {
      phone.awaitText("The queue is paused");
      show(phone, "line-paused-phone");
      show.put("/waiting-room/door", "{'paused':false,'perMinute':60}");
      phone.awaitText("You are in the queue");
      desktop.awaitText("You are in the queue");
      small.awaitText("You are in the queue");
      desktop.awaitText(" min");
      show(desktop, "line-moving-desktop");
      phone.click("#device summary");
      show(phone, "line-moving-phone");
      show(small, "line-moving-small");
      show.pauseQueue(true);
      String all = "'" + String.join("','", SmallHall.seats()) + "'";
      show.post("/bookings", "{'objects':[" + all + ",{'label':'Floor','quantity':50}]}");
      phone.awaitText("No tickets available");
      show(phone, "line-sold-out-phone");
      phone.click("#leave");
      show(phone, "line-leaving-phone");
      phone.click("#leave-now");
      show(phone, "line-left-phone");
    }
  }
}
