package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Media;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an event's page tells buyers besides its seats. */
@Tag("slow")
class SellingPageTest {
  @Started private static Browser browser;

  @Started private RunningServer server;
  private SmallSeason season;
  @AutoClose private PageVisitor buyer;

  @BeforeEach
  void open() {
    season = SmallSeason.in(server);
    buyer = new PageVisitor(browser, Look.DARK).open(server.url("/e/tempest"));
  }

  @Test
  void shouldLeadToTheOtherDates() {
    Until.holds("it is listed", () -> server.get("/v1/events/tempest/show").contains("otherDates"));
    buyer.open(server.url("/e/tempest")).find(".dates a").waitFor();
    buyer.picture("selling-dates");
    buyer.click(".dates a:has-text('Sat')");

    buyer.page().waitForURL("**/e/" + season.saturday().key());
  }

  @Test
  void shouldShowMarkdownAndLinksAndNoMarkup() {
    buyer.click("#about");

    Locator about = buyer.find("show-about dialog");
    assertThat(about.locator("h2").textContent()).isEqualTo("A storm");
    assertThat(about.locator("b").allTextContents()).containsExactly("music");
    assertThat(about.locator("li").allTextContents()).containsExactly("Interval", "Bar");
    assertThat(about.locator("a[target]").getAttribute("href"))
        .isEqualTo("https://example.org/cast");
    assertThat(about.textContent())
        .contains("Harbour Theatre", "<b>No</b> [script](javascript:alert(1))");
    buyer.picture("selling-about");
  }

  @Test
  void shouldPrintWithoutButtons() {
    buyer.page().emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
    buyer.picture("selling-print");

    assertThat(buyer.find("button:visible").allTextContents())
        .as("only the prices are left")
        .allMatch(words -> words.contains("€"));
    assertThat(buyer.find("#best").isVisible()).isFalse();
  }

  @Test
  void shouldReportWhichSeatsTimedOutAndTakeThemAgain() {
    server.patch("/v1/events/tempest", "{'settings':{'maxHoldMillis':3000}}");
    buyer.open(server.url("/e/tempest"));
    buyer.clickSeat("S-C-2");
    buyer.click("#hold");
    buyer.find("#lapsed").getByText("row C, seat 2").waitFor();
    buyer.picture("selling-lapsed");
    server.patch("/v1/events/tempest", "{'settings':{'maxHoldMillis':600000}}");
    Until.holds("it is free", () -> season.friday().status("S-C-2").equals("free"));

    buyer.click("#take-again");

    buyer.find("#checkout").waitFor();
    assertThat(season.friday().status("S-C-2")).isEqualTo("held");
  }
}
