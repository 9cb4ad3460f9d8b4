package io.seatkeeper.systemtests;

import com.microsoft.playwright.Browser;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Chromium;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An organiser's own words on the buyers' pages. */
@Tag("slow")
class OwnWordsTest {
  @TempDir private static Path folder;
  @AutoClose private static Chromium chromium;
  private static Browser browser;
  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() throws IOException {
    chromium = new Chromium();
    browser = chromium.launch();
    server = new RunningServer(folder.resolve("house"), Mode.TEST);
  }

  @Test
  void shouldTellBuyersWhatTheOrganiserWrote() {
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
