package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody who has a keyboard and perhaps a screen reader, and no mouse. */
@Tag("slow")
class SeatListTest {
  private static final double TIMEOUT = 15_000;
  private static final String ACTIVE =
      "document.activeElement?.shadowRoot?.activeElement?.shadowRoot?.activeElement?.id";

  /** What the map has said last. */
  private static final String VOICE = "map.shadowRoot.getElementById('voice').textContent";

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int events;

  private PageVisitor visitor;
  private String event;

  @BeforeEach
  void visit() {
    event = "list" + ++events;
    server.putOnSale(event, "A small show", SmallHall.drawing(), "'purchaseLimit':20");
    visitor = new PageVisitor(browser, Look.DARK);
    visitor.open(server.url("/e/" + event));
  }

  @AfterEach
  void leave() {
    visitor.assertContent();
    visitor.close();
  }

  /** Opens the list, which the first press of Tab leads to, and goes to seat A-1. */
  private void openRowA() {
    visitor.find(".skip").waitFor();
    visitor.type("Tab", "Enter");
    visitor.find("seatkeeper-list").waitFor();
    visitor.page().waitForFunction("() => " + ACTIVE + " === 'scroll'");
    visitor.type("ArrowDown", "ArrowRight", "ArrowRight", "ArrowRight", "ArrowRight");
  }

  /** The name of the item that the keyboard is on, as a screen reader has it. */
  private String here() {
    return String.valueOf(
        visitor
            .page()
            .evaluate(
                "() => { const root = document.querySelector('seat-page').shadowRoot"
                    + ".querySelector('seatkeeper-list').shadowRoot;"
                    + " return root.getElementById(root.getElementById('scroll')"
                    + ".getAttribute('aria-activedescendant')).getAttribute('aria-label'); }"));
  }

  @Test
  void shouldChooseHoldAndBookByKeyboardAlone() {
    openRowA();
    assertThat(here()).isEqualTo("Section S, row A, seat 1, Stalls, available");
    visitor.type("ArrowDown", "Enter", "ArrowDown", "Enter");
    assertThat(here()).isEqualTo("Section S, row A, seat 3, Stalls, selected");

    visitor.tabTo("hold");
    visitor.type("Enter");
    visitor.find("#countdown").waitFor();
    visitor.awaitHeard("Held for you: Section S, row A, seats 2 and 3.");

    visitor.awaitFocus("#book");
    visitor.type("Enter");
    visitor.awaitHeard("Booked. Enjoy the show!");
    visitor.awaitStatus("S-A-2", "booked", TIMEOUT);
    visitor.awaitStatus("S-A-3", "booked", TIMEOUT);
  }

  @Test
  void shouldChooseHowManyPlacesOfAnArea() {
    visitor.find(".skip").waitFor();
    visitor.type("Tab", "Enter");
    visitor.find("seatkeeper-list").waitFor();
    visitor.page().waitForFunction("() => " + ACTIVE + " === 'scroll'");
    assertThat(here()).isEqualTo("Floor, Floor, 50 tickets left");

    visitor.type("+", "+", "+", "-");
    assertThat(here()).isEqualTo("Floor, Floor, 2 selected");
    visitor.tabTo("hold");
    visitor.type("Enter");
    visitor.awaitHeard("Held for you: Floor.");
    visitor.awaitMap("map.held.objects[0].quantity === 2");
  }

  @Test
  void shouldAnnounceConcurrentSeatChanges() {
    openRowA();
    visitor.type("PageDown", "ArrowUp");
    assertThat(here()).isEqualTo("Section S, row A, seat 10, Stalls, wheelchair space, available");
    server.post("/v1/events/" + event + "/bookings", "{'objects':['S-A-1']}");
    visitor.awaitStatus("S-A-1", "booked", TIMEOUT);

    visitor.type("Home", "ArrowDown", "ArrowDown", "ArrowDown");
    awaitHere("Section S, row A, seat 1, Stalls, sold");
  }

  @Test
  void shouldStayWhereASeatWasThatIsGoneFromTheList() {
    openRowA();
    visitor.find("seatkeeper-list #free").check();
    visitor.find("seatkeeper-list #scroll").focus();
    visitor.type("ArrowDown", "ArrowDown");
    assertThat(here()).isEqualTo("Section S, row A, seat 3, Stalls, available");

    server.post("/v1/events/" + event + "/bookings", "{'objects':['S-A-3']}");

    awaitHere("Section S, row A, seat 4, Stalls, available");
  }

  @Test
  void shouldAcceptOfferedAlternativesFromTheListToo() {
    openRowA();
    visitor.type("Enter");
    visitor.awaitMap("map.selection[0]?.label === 'S-A-1'");
    server.post("/v1/events/" + event + "/bookings", "{'objects':['S-A-1']}");
    visitor.awaitHeard(
        "Section S, row A, seat 1 has just gone to someone else. Section S, row A, seat 2"
            + " instead?");

    visitor.type("t");

    visitor.awaitMap("map.selection[0]?.label === 'S-A-2'");
  }

  private void awaitHere(String name) {
    visitor
        .page()
        .waitForFunction(
            "name =>"
                + " document.querySelector('seat-page').shadowRoot.querySelector('seatkeeper-list').shadowRoot.querySelector('.here').getAttribute('aria-label')"
                + " === name",
            name);
  }

  @Test
  void shouldAnnounceThePlaceAtTheMapsCursor() {
    visitor.find("seatkeeper-map").focus();
    visitor.type("ArrowDown", "ArrowLeft");
    visitor.awaitMap(VOICE + ".match(/Section S, row [ABC], seat \\d+, Stalls, available/)");

    visitor.type("Enter");
    visitor.awaitMap("map.shop.selected.size === 1");
    visitor.awaitMap(VOICE + ".match(/Section S, row [ABC], seat \\d+, Stalls, selected/)");
    visitor.askMap("map.showCursor(map.chart.indexOf('Floor'))");
    visitor.type("Enter", "Enter");
    visitor.awaitMap(VOICE + " === 'Floor, Floor, 2 selected'");
    visitor.find("#hold").click();
    visitor.find("#countdown").waitFor();
    visitor.awaitMap("map.marks.held.size > 0");
  }
}
