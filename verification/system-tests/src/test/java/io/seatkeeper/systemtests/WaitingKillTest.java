package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Route;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Chromium;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People in line keep their places, and come in, although the node's process is killed. */
@Tag("slow")
class WaitingKillTest {
  private static final String ENTRIES = "**/line/entries";

  @TempDir private static Path folder;
  @AutoClose private static Chromium chromium;
  private static Browser browser;
  @AutoClose private static RunningNode node;
  @AutoClose private static ApiClient organiser;
  private static int shows;

  private String event;

  @BeforeAll
  static void start() throws Exception {
    chromium = new Chromium();
    browser = chromium.launch();
    node = RunningNode.start(folder);
    organiser = new ApiClient(node.url(), node.secretKey());
  }

  @BeforeEach
  void openALineThatStandsStill() {
    event = "show" + ++shows;
    organiser.putOnSale(event, "A small show", SmallHall.drawing(), "'purchaseLimit':20");
    organiser.put(path("/waiting-room"), "{'on':true}");
    pauseLine(true);
  }

  private String path(String rest) {
    return "/v1/events/" + event + rest;
  }

  private void pauseLine(boolean paused) {
    organiser.put(path("/waiting-room/door"), "{'paused':" + paused + "}");
  }

  private PageVisitor wait(Look look) {
    PageVisitor buyer = new PageVisitor(browser, look);
    buyer.page().navigate(node.url() + "/e/" + event);
    buyer.awaitText("The queue is paused");
    return buyer;
  }

  /** Kills the node while somebody comes in, before or after it has heard of that. */
  private void killDuringEntry(PageVisitor buyer, boolean heard)
      throws IOException, InterruptedException {
    List<Route> entries = new ArrayList<>();
    buyer.page().route(ENTRIES, entries::add);
    pauseLine(false);
    buyer.page().waitForCondition(() -> !entries.isEmpty());
    if (heard) {
      assertThat(entries.getFirst().fetch().status()).isEqualTo(201);
    }
    node.process().kill();
    buyer.page().unroute(ENTRIES);
    entries.forEach(Route::abort);
    node.startAgain();
  }

  /** What the browser keeps of the place. */
  private Object place(PageVisitor buyer) {
    return buyer
        .page()
        .evaluate(
            "event => { const { secret, batch, leaf } = JSON.parse(localStorage['seatkeeper:line:'"
                + " + event]); return [secret, batch, leaf].join(); }",
            event);
  }

  private static void assertHolds(PageVisitor buyer) {
    buyer.find("seat-page").waitFor();
    buyer.awaitMap("map?.ready && map.isFree(map.chart.indexOf('S-A-1'))");
    buyer.askMap("map.select('S-A-1')");
    buyer.click("#hold");
    buyer.awaitHeard("Held for you");
  }

  @Test
  void shouldKeepThePlaceOfAWaitingVisitor() throws Exception {
    try (PageVisitor buyer = wait(Look.DARK)) {
      Object place = place(buyer);

      node.killAndRestart();
      pauseLine(false);

      assertHolds(buyer);
      assertThat(place(buyer)).isEqualTo(place);
      assertThat(organiser.get(path("/line"))).contains("\"people\":1,");
    }
  }

  @Test
  void shouldAdmitAVisitorWhoWasCalled() throws Exception {
    try (PageVisitor buyer = wait(Look.DARK)) {
      killDuringEntry(buyer, false);

      assertHolds(buyer);
    }
  }

  @Test
  void shouldReadmitAVisitorWhoseEntryResponseWasLost() throws Exception {
    try (PageVisitor buyer = wait(Look.PHONE)) {
      killDuringEntry(buyer, true);

      assertHolds(buyer);
    }
  }
}
