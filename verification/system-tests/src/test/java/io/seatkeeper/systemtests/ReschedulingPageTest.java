package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The box office shows what a new date does before it is saved. */
@Tag("slow")
class ReschedulingPageTest {
  private static final String MAY =
      "{'startsAt':'2099-05-06T19:30:00Z','doorsAt':'2099-05-06T18:45:10Z','timeZone':'UTC',"
          + "'endsAt':'2099-05-06T22:00:00Z','saleEndsAt':'2099-05-06T19:00:00Z'}";

  @TempDir private static Path folder;
  @Started private static Browser browser;
  @AutoClose private static TestServer server;
  @AutoClose private static TestMailServer smtp;

  @BeforeAll
  static void start() {
    smtp = TestMailServer.open();
    server = smtp.serverIn(folder);
  }

  private static TestShop open(String event, String details) {
    TestShop shop = TestShop.open(server, event);
    succeeded(server.put(shop.path("/show"), details.replace('\'', '"')));
    return shop;
  }

  private static BoxOfficeClerk clerk(Look look, String place) {
    return new BoxOfficeClerk(
            browser, look, "http://127.0.0.1:" + server.port(), server.secretKey())
        .logIn()
        .go("event/" + place);
  }

  @Test
  void shouldMoveTheTimesThatWereNotEditedAndOfferToEmailBuyers() {
    TestShop shop = open("postponed", MAY);
    try (BoxOfficeClerk clerk = clerk(Look.LIGHT, "postponed/show")) {
      clerk.find("#tell").waitFor();
      clerk.fill("#subtitle", "Two acts");
      assertThat(clerk.find("#consequences").count()).isZero();
      clerk.fill("#ends", "2099-06-10T23:00");

      clerk.fill("#starts", "2099-06-10T20:00");

      assertThat(clerk.find("#notify").isChecked()).isTrue();
      clerk.checkLayout("office-rescheduling");
      clerk.click("#save-show");
      clerk.awaitText("Saved. Buyers will be emailed.");
      assertThat(server.get(shop.path("/show")).body())
          .contains("\"doorsAt\":\"2099-06-10T19:15", "\"endsAt\":\"2099-06-10T23:00")
          .contains("\"saleEndsAt\":\"2099-06-10T19:30");
    }
  }

  @Test
  void shouldMoveTheTimesOfAClearedStartToTheNextOne() {
    TestShop shop = open("cleared", MAY);
    try (BoxOfficeClerk clerk = clerk(Look.LIGHT, "cleared/show")) {
      clerk.find("#tell").waitFor();
      clerk.fill("#starts", "");
      clerk.click("#save-show");
      clerk.awaitText("Saved.");
    }
    try (BoxOfficeClerk clerk = clerk(Look.LIGHT, "cleared/show")) {
      clerk.find("#tell").waitFor();

      clerk.fill("#starts", "2099-06-10T20:00");
      clerk.click("#save-show");

      clerk.awaitText("Saved.");
      assertThat(server.get(shop.path("/show")).body())
          .contains("\"doorsAt\":\"2099-06-10T19:15", "\"endsAt\":\"2099-06-10T22:30")
          .contains("\"saleEndsAt\":\"2099-06-10T19:30");
    }
  }

  @Test
  void shouldOfferToAnnounceTheStartOfAnEventThatHadNone() {
    open("undated", "{'timeZone':'UTC'}");
    try (BoxOfficeClerk clerk = clerk(Look.LIGHT, "undated/show")) {
      clerk.find("#tell").waitFor();

      clerk.fill("#starts", "2099-07-10T16:00");

      assertThat(clerk.find("#notify").isChecked()).isTrue();
    }
  }

  @Test
  void shouldNotMoveAnEventBackFromAFormThatWasLeftOpen() {
    TestShop shop = open("overtaken", MAY);
    try (BoxOfficeClerk clerk = clerk(Look.LIGHT, "overtaken/show")) {
      clerk.fill("#subtitle", "Two acts");
      succeeded(server.put(shop.path("/show"), MAY.replace("05-06", "06-10").replace('\'', '"')));

      clerk.click("#save-show");
      clerk.awaitText("Saved.");

      assertThat(server.get(shop.path("/show")).body())
          .contains("Two acts", "2099-06-10T19:30")
          .doesNotContain("2099-05-06");
      assertThat(clerk.find("#starts").inputValue()).isEqualTo("2099-06-10T19:30");
    }
  }

  @Test
  void shouldWarnOfASalesEndInThePast() {
    open("mistyped", MAY);
    try (BoxOfficeClerk clerk = clerk(Look.PHONE, "mistyped/show")) {
      clerk.fill("#sale-ends", "2020-05-06T19:00");

      assertThat(clerk.find("#consequences").innerText()).contains("saving closes sales");
    }
  }

  @Test
  void shouldAskBeforeADateTakesTheTimeOfAnother() {
    TestShop shop = open("clash", MAY);
    succeeded(
        server.post(shop.path("/copies"), "{\"dates\":[{\"startsAt\":\"2099-05-07T19:30:00Z\"}]}"));
    try (BoxOfficeClerk clerk = clerk(Look.DARK, "clash/show")) {
      clerk.fill("#starts", "2099-05-07T19:30");
      clerk.click("#save-show");
      clerk.awaitText("Another date of this run starts at the same time.");

      clerk.click("#twin");
      clerk.click("#save-show");

      clerk.awaitText("Saved.");
    }
  }

  @Test
  void shouldPreviewDatesAndSkipThoseThatExist() {
    open("macbeth", MAY);
    try (BoxOfficeClerk clerk = clerk(Look.PHONE, "macbeth/dates")) {
      clerk.fill("#first", "2099-05-06");
      clerk.fill("#last", "2099-05-08");
      clerk.fill("#times", "2:30, 7:30 p.m.");
      assertThat(clerk.find("#unclear").innerText()).contains("“2:30” is not a clear time");
      assertThat(clerk.find("#make").isDisabled()).isTrue();
      clerk.fill("#times", "7:30 p.m.");
      clerk.awaitText("skipped: exists already");
      clerk.checkLayout("office-dates-preview");
      clerk.click("#make");
      clerk.awaitText("2 dates added.");

      clerk.fill("#last", "2099-05-09");
      clerk.click("#make:has-text('Add 1 date')");

      clerk.awaitText("One date added.");
      clerk.page().reload();
      clerk.click("#open-all:has-text('all 3 draft dates')");
      clerk.awaitText("The dates are on sale.");
    }
  }

  @Test
  void shouldShowTheLastDayOfAFestival() {
    open(
        "festival",
        "{'startsAt':'2099-07-10T16:00:00Z','endsAt':'2099-07-12T23:00:00Z','timeZone':'UTC'}");
    try (PageVisitor visitor = new PageVisitor(browser, Look.PHONE)) {
      visitor.page().navigate("http://127.0.0.1:" + server.port() + "/e/festival");

      visitor.page().getByText(Pattern.compile("Fri.*–.*Sun")).first().waitFor();
      visitor.picture("festival");
    }
    try (BoxOfficeClerk clerk = clerk(Look.PHONE, "festival/show")) {
      clerk.page().getByText(Pattern.compile("Fri.*–.*Sun")).first().waitFor();
      clerk.checkLayout("office-festival");
    }
  }
}
