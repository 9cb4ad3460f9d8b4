package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The line's page says what is so, and nobody loses a place by a slip of the finger or by being
 * away.
 */
@Tag("slow")
@Order(1)
class WaitingWordsTest {

  private static final String PLACE = "dt:text-is('Your place') + dd";

  @Started private static BrowserFixture pages;

  private static PageVisitor open(Show show) {
    PageVisitor visitor = show.newVisitor(Look.PHONE);
    visitor.page().navigate(show.url());
    return visitor;
  }

  @Test
  void shouldRestoreAPlaceThatTheVisitorLeft() {
    Show show = pages.showWithPausedQueue();
    try (PageVisitor buyer = open(show)) {
      buyer.find(PLACE).waitFor();
      show.post("/line", "{'buyer':'behind'}");
      buyer.click("#leave");
      buyer.click("#leave-now");
      buyer.page().reload();
      buyer.awaitText("You have left the queue");

      buyer.click("#go");

      assertThat(buyer.find(PLACE).textContent()).isEqualTo("1");
    }
  }

  @Test
  void shouldReportWhenAPhoneMustBeAwake() {
    Show show = pages.draft();
    show.put("/waiting-room", "{'on':true}");
    Instant evening =
        LocalDate.now(ZoneOffset.UTC).plusDays(3).atTime(10, 0).toInstant(ZoneOffset.UTC);
    show.put("/sale/schedule", "{'onSaleAt':'" + evening + "'}");
    try (PageVisitor buyer = open(show)) {
      buyer.awaitText("with your device awake");

      assertThat(buyer.find("#text").textContent())
          .containsPattern("between .* 09:00 and .* 09:57");
      buyer.inspect("line-early-phone");
    }
  }

  @Test
  void shouldKeepTheTurnOfAnIdleVisitor() {
    Show show = pages.showWithPausedQueue();
    try (PageVisitor buyer = open(show)) {
      buyer.find(PLACE).waitFor();
      buyer.page().evaluate("() => { const { now } = Date; Date.now = () => now() + 600_000; }");

      show.pauseQueue(false);

      buyer.awaitText("We’re holding your turn.");
      buyer.picture("line-called-phone");
      assertThat(show.get("/waiting-room")).contains("\"came\":0");
      buyer.page().mouse().move(100, 100);
      buyer.find("#inside").waitFor();
      buyer.picture("line-inside-phone");
    }
  }

  @Test
  void shouldCountOnWithTheTimeThatTheOrganiserAdds() {
    Show show = pages.show("'purchaseLimit':20").withWaitingRoom(",'insideMillis':55000");
    try (PageVisitor buyer = open(show)) {
      buyer.hold("S-A-1");

      show.post("/waiting-room/extensions", "{'millis':300000}");

      buyer.find("#countdown:text-matches('^[45]:')").waitFor();
    }
  }

  @Test
  void shouldPromiseNothingToTheFirstInLineOnceAllIsSold() {
    Show show = pages.showWithPausedQueue();
    try (PageVisitor buyer = open(show)) {
      buyer.find(PLACE).waitFor();
      String all = "'" + String.join("','", SmallHall.seats()) + "'";

      show.post("/bookings", "{'objects':[" + all + ",{'label':'Floor','quantity':50}]}");

      buyer.awaitText("This event is sold out.");
      assertThat(buyer.find("dt:text-is('Estimated wait') + dd").textContent())
          .isEqualTo("Not known yet");
    }
  }

  @Test
  void shouldShowTheOrganisersMessageVerbatimAndACancellation() {
    Show show = pages.showWithPausedQueue();
    try (PageVisitor buyer = open(show)) {
      show.put(
          "/waiting-room/message", "{'text':'Cards <b>fail</b> just now. You keep your place.'}");
      buyer.awaitText("Cards <b>fail</b> just now.");
      buyer.inspect("line-message-phone");

      show.put("/calling-off", "{'note':'The singer is ill.'}");

      buyer.awaitText("This event has been cancelled");
      assertThat(buyer.find("main").innerText())
          .contains("The singer is ill.")
          .doesNotContain("left", "Your place is saved");
      buyer.inspect("line-called-off-phone");
    }
  }

  @Test
  void shouldAdmitACodeRegistrantAlsoByALinkOnAnotherDevice() {
    Show show = pages.showWithPausedQueue();
    show.put("/waiting-room/registration", "{'code':true}");
    String code =
        new JsonObject(show.post("/waiting-room/codes", "{'count':1}"))
            .getJsonArray("codes")
            .getString(0);
    try (PageVisitor buyer = open(show);
        PageVisitor other = show.newVisitor(Look.DARK)) {
      buyer.find("#by-code").fill("2222-2222-2222");
      buyer.type("Enter");
      buyer.awaitText("This code is not valid for this queue.");
      buyer.inspect("line-register-phone");

      buyer.find("#by-code").fill(code);
      buyer.type("Enter");

      buyer.find(PLACE).waitFor();
      String registration =
          new JsonObject(show.post("/line/registrations", "{'code':'" + code + "'}"))
              .getString("registration");
      other.page().navigate(show.url() + "#registration=" + registration);
      other.find(PLACE).waitFor();
      assertThat(other.page().url()).isEqualTo(show.url());
      show.pauseQueue(false);
      other.hold("S-A-1");
      buyer.find("seat-page").waitFor();
      assertThat(show.get("/waiting-room")).contains("\"came\":1");
    }
  }
}
