package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sidebar, the search, and where each role lands. */
@Tag("slow")
class BoxOfficeNavigationTest {
  /** The links of the sidebar that wrap or are cut off. */
  private static final String CLIPPED =
      """
      links => links.filter(link => {
        const text = new Range();
        text.selectNodeContents(link);
        const limit = link.nextElementSibling?.localName === 'button'
          ? link.nextElementSibling.firstElementChild.getBoundingClientRect().left
          : link.getBoundingClientRect().right;
        return link.offsetHeight > 44 || text.getBoundingClientRect().right > limit;
      }).map(link => link.textContent)
      """;

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static SmallSeason season;

  @BeforeAll
  static void open() {
    season = SmallSeason.in(server);
  }

  private static BoxOfficeClerk owner(Look look) {
    return new BoxOfficeClerk(browser, look, server).logIn();
  }

  private static BoxOfficeClerk staff(String role) {
    String made = server.post("/v1/keys", "{'name':'%s','role':'%s'}".formatted(role, role));
    return new BoxOfficeClerk(
            browser, Look.PHONE, server.url(""), new JsonObject(made).getString("key"))
        .logIn();
  }

  @Test
  void shouldOfferEightEntriesForAnEvent() {
    try (BoxOfficeClerk clerk = owner(Look.LIGHT).go("event/tempest")) {
      clerk.find("nav [aria-current=page]").getByText("Overview").waitFor();

      assertThat(clerk.find("nav > ul > li > a").allInnerTexts())
          .containsExactly(
              "Overview",
              "Orders",
              "Tickets and prices",
              "Seating",
              "Event page",
              "Marketing",
              "Door and counter",
              "Reports");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "de", "fr", "es", "it"})
  void shouldFitEveryLinkOnOneLine(String language) {
    try (BoxOfficeClerk clerk =
        BoxOfficeClerk.reading(language, browser, Look.LIGHT, server).logIn()) {
      for (String place : List.of("find", "event/tempest/orders")) {
        clerk.go(place).find("nav [aria-current=page][href$='" + place + "']").waitFor();
        for (Locator section : clerk.find("office-sidebar button").all()) {
          section.click();

          assertThat(clerk.find("office-sidebar a:visible").evaluateAll(CLIPPED))
              .isEqualTo(List.of());
        }
      }
    }
  }

  @Test
  void shouldReachAPageThroughTheDrawerOnAPhone() {
    try (BoxOfficeClerk clerk = owner(Look.PHONE).go("event/tempest/live")) {
      clerk.click("#open-drawer");
      clerk.click("[aria-label='Pages in Tickets and prices']");
      clerk.checkLayout("office-drawer");
      clerk.click("nav >> text=Limits");

      clerk.awaitText("Tickets held at once");
      assertThat(clerk.find("#drawer").isVisible()).isFalse();
    }
  }

  @Test
  void shouldFindAnEventFromAPageWithItsOwnPath() {
    try (BoxOfficeClerk clerk =
        new BoxOfficeClerk(browser, Look.LIGHT, server).logIn("/admin/cluster")) {
      clerk.fill("#search-all", "tempest");
      clerk.click("#results a:has-text('Sat,')");

      clerk.page().waitForURL(server.url("/admin#/event/" + season.saturday().key() + "/live"));
      assertThat(clerk.find(".head h1").innerText()).contains("The Tempest", "Sat,");
    }
  }

  @Test
  void shouldOpenTheOnlyOrderThatMatches() {
    try (BoxOfficeClerk clerk = owner(Look.PHONE)) {
      clerk.search("eva müller");

      clerk.find("#order").waitFor();
      assertThat(clerk.page().url()).endsWith("/tempest/orders/" + season.muellers());
    }
  }

  @Test
  void shouldLetAVolunteerScanWithOneTap() {
    try (BoxOfficeClerk volunteer = staff("door")) {
      volunteer.awaitText("Scan tickets");
      volunteer.checkLayout("office-volunteer");
      volunteer.find("#scan").first().click();

      volunteer.find("#verdict").waitFor();
      assertThat(volunteer.find("#inside").innerText()).contains("of 3");
      volunteer.assertContent();
    }
  }

  @Test
  void shouldLeadCounterStaffToTheCounter() {
    try (BoxOfficeClerk clerk = staff("box-office")) {
      clerk.page().getByText("Sell tickets").first().click();

      clerk.awaitText("Open a till");
      clerk.assertContent();
    }
  }

  @Test
  void shouldShowAReaderTheFiguresWithoutActions() {
    try (BoxOfficeClerk reader = staff("reader").go("event/tempest")) {
      reader.find("#revenue").waitFor();
      reader.find("#event-link").waitFor();

      assertThat(reader.find("#event-actions, overview-checklist").count()).isZero();
      reader.assertContent();
    }
  }
}
