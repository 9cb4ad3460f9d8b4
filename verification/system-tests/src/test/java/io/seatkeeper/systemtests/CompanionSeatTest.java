package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody in a wheelchair who comes with a companion: seat 9 of each row goes with place 10. */
@Tag("slow")
class CompanionSeatTest {
  private static final double TIMEOUT = 15_000;
  private static final String CHOSEN = "map.selection.map(({ label }) => label).join()";

  @Started private static BrowserFixture pages;

  private Show show;
  private PageVisitor visitor;

  @BeforeEach
  void visit() {
    String drawing =
        new String(SmallHall.drawing(), UTF_8)
            .replace("\"label\":\"9\"", "\"label\":\"9\",\"companionSeat\":true");
    show = pages.show(drawing.getBytes(UTF_8), "'purchaseLimit':20");
    visitor = show.visit(Look.DARK);
  }

  @AfterEach
  void leave() {
    visitor.assertContent();
    visitor.close();
  }

  private void awaitChosen(String labels) {
    visitor.awaitMap(CHOSEN + " === '" + labels + "'");
  }

  private void book(String... labels) {
    String objects = String.join("','", labels);
    show.post("/bookings", "{'objects':['" + objects + "']}");
    visitor.awaitStatus(labels[0], "booked", TIMEOUT);
  }

  @Test
  void shouldChooseTheCompanionsSeatWithItsWheelchairPlace() {
    visitor.clickSeat("S-A-10");

    awaitChosen("S-A-10,S-A-9");
    visitor.awaitText("We have also selected the companion seat, Section S, row A, seat 9.");
    assertThat(visitor.find(".mine").innerText()).contains("Stalls · companion seat");
  }

  @Test
  void shouldLetASoloBuyerDeselectTheCompanionSeat() {
    visitor.clickSeat("S-A-10");
    visitor.click("[aria-label='Remove Section S, row A, seat 9']");

    awaitChosen("S-A-10");
  }

  @Test
  void shouldTakeTheCompanionsSeatOutWithItsWheelchairPlace() {
    visitor.clickSeat("S-A-10");
    awaitChosen("S-A-10,S-A-9");
    visitor.click("[aria-label='Remove Section S, row A, seat 10']");

    awaitChosen("");
  }

  @Test
  void shouldReleaseTheCompanionSeatWithItsWheelchairPlace() {
    visitor.clickSeat("S-A-10");
    visitor.click("#hold");
    visitor.awaitStatus("S-A-9", "held", TIMEOUT);
    visitor.click("[aria-label='Release Section S, row A, seat 10']");

    visitor.awaitStatus("S-A-9", "free", TIMEOUT);
  }

  @Test
  void shouldShowWhichPlaceACompanionSeatBelongsTo() {
    visitor.clickSeat("S-A-9");

    visitor.awaitText(
        "Section S, row A, seat 9 is the companion seat for Section S, row A, seat 10. Select that"
            + " wheelchair space to get both.");
    awaitChosen("");
  }

  @Test
  void shouldNameACompanionsSeatInTheList() {
    visitor.click("#list");
    visitor.click("seatkeeper-list .item:has-text('Section S')");
    visitor.click("seatkeeper-list .item:has-text('Row A')");

    visitor
        .find(
            "[aria-label='Section S, row A, seat 9, Stalls, €41.50–€66.50, companion seat,"
                + " available']")
        .waitFor();
  }

  @Test
  void shouldNotOfferACompanionsSeatToOthers() {
    book("S-A-1", "S-A-2", "S-A-3", "S-A-4", "S-A-5", "S-A-6", "S-A-7");
    visitor.clickSeat("S-A-8");
    awaitChosen("S-A-8");
    book("S-A-8");

    // Seat 9 is nearer than any of the other rows.
    visitor.awaitText("Section S, row B, seat 8 instead?");
  }

  @Test
  void shouldOfferAWheelchairPlaceWithItsCompanionsSeat() {
    visitor.clickSeat("S-A-10");
    awaitChosen("S-A-10,S-A-9");
    book("S-A-10");

    visitor.awaitText("Section S, row B, seats 9 and 10 instead?");
    visitor.click("#take");
    awaitChosen("S-B-9,S-B-10");
  }
}
