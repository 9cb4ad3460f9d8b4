package io.seatkeeper.systemtests;

import com.microsoft.playwright.Browser;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An organiser's own words on the buyers' pages. */
@Tag("slow")
class OwnWordsTest {
  @Started private static Browser browser;
  @Started private static RunningServer server;

  @Test
  void shouldShowBuyersTheOrganisersCustomText() {
    server.putOnSale("gala", "Gala", SmallHall.drawing(), "");
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.PHONE, server)) {
      clerk.logIn().go("texts");
      clerk.fill("#search", "shop.testMode");
      clerk.fill("textarea[lang]", "A <i>rehearsal</i>: no money moves.");
      clerk.page().keyboard().press("Tab");
      clerk.awaitText("Saved.");
      Accessibility.assertAccessible(clerk.page(), "own texts");
    }
    try (PageVisitor visitor = new PageVisitor(browser, Look.LIGHT)) {
      visitor.page().navigate(server.url("/e/gala"));
      visitor.awaitText("A <i>rehearsal</i>: no money moves.");
    }
  }
}
