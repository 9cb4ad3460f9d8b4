package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import java.nio.charset.Charset;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Somebody brings a seat list that can be read in several ways. */
@Tag("slow")
class ListQuestionTest {
  private static final String RANG = "Rang;Platz\nA;1-3\nB;1-4\n";

  @Started private static Browser browser;
  @Started private static RunningServer server;

  @AutoClose private BoxOfficeClerk clerk;

  @BeforeEach
  void enter() {
    clerk = new BoxOfficeClerk(browser, Look.DARK, server);
  }

  private String drawing(String chart) {
    return server.get("/v1/charts/" + chart + "/drawing");
  }

  @Test
  void shouldAskWhetherAColumnHasTheRowOrTheSection() {
    clerk.logIn().go("new");
    clerk.upload("saal.csv", RANG.getBytes(UTF_8));
    clerk.awaitText("Is this the row or the section?");
    clerk.awaitText("capacity 7");
    assertThat(server.get("/v1/charts")).doesNotContain("saal");

    clerk.find("#column-1").selectOption("section");
    clerk.awaitText("2 sections, 2 rows");
    clerk.checkLayout("a list with one question");
    clerk.click("#use-list");
    clerk.find("#name").waitFor();

    assertThat(drawing("saal")).contains("\"section\":\"A\"", "\"section\":\"B\"");
    clerk.assertContent(422);
  }

  @Test
  void shouldAskAboutAnUnreadColumnAndThenAboutItsValues() {
    clerk.logIn().go("new");
    clerk.upload(
        "sala.csv", "Row,Seat,Stan\nA,1,jest\nA,2,brak\nA,3,jest\nA,4,nowe\n".getBytes(UTF_8));
    clerk.awaitText("The highlighted columns may change the seats.");
    clerk.awaitText("capacity 4");

    clerk.find("#meaning-3").selectOption("status");
    clerk.awaitText("capacity 2");
    clerk.page().getByLabel("nowe").check();
    clerk.awaitText("capacity 3");
    clerk.checkLayout("the values of a seat list");
    clerk.click("#use-list");
    clerk.find("#name").waitFor();

    assertThat(server.get("/v1/charts/sala")).contains("\"seats\":3");
    clerk.assertContent(422);
  }

  @Test
  void shouldTakeAListWithoutHeadersByKeyboardAlone() {
    clerk.logIn().go("new");
    clerk.upload("plain.csv", "1,A,1\n1,A,2\n2,A,1\n".getBytes(UTF_8));
    clerk.awaitText("1 section, 2 rows");
    clerk.page().keyboard().press("Tab");
    clerk.page().keyboard().press("Tab");
    clerk.page().keyboard().type("sec");
    clerk.page().keyboard().press("Tab");
    clerk.page().keyboard().type("row");
    clerk.awaitText("2 sections, 2 rows");
    clerk.find("#use-list").focus();
    clerk.page().keyboard().press("Enter");
    clerk.find("#name").waitFor();

    assertThat(drawing("plain")).contains("\"section\":\"1\"", "\"section\":\"2\"");
    clerk.assertContent(422);
  }

  @Test
  void shouldAskForTheVenueAndThenForTheOrderOfSeats() {
    String list =
        """
        Venue;Row;Seats;Sponsor
        Studio;A;1-4;
        Opera;A;1 3 5 7 2 4 6 8;Bakery
        Opera;B;1 3 5 7 9 2 4 6 8 10;
        """;
    clerk.logIn().go("new");
    clerk.upload("houses.csv", list.getBytes(UTF_8));
    clerk.awaitText("The list has several venues");

    clerk.find("#venue").selectOption("Opera");
    clerk.awaitText("What order are the seats in along each row?");
    clerk.awaitText("Column 4 (Sponsor) was not read.");
    clerk.checkLayout("a venue and an order");
    clerk.click("#use-list");
    clerk.find("#name").waitFor();

    assertThat(drawing("houses")).containsSubsequence("\"7\"", "\"1\"", "\"2\"", "\"8\"");
    clerk.assertContent(422);
  }

  @Test
  void shouldShowTheHallOfAPlanInCells() {
    try (BoxOfficeClerk other = new BoxOfficeClerk(browser, Look.PHONE, server)) {
      other.logIn().go("new");
      other.upload("plan.csv", ",,STAGE\nA,1,2,3,,4,5,6\nB,1,2,3,4,5,6,7\n".getBytes(UTF_8));

      other.awaitText("The sheet was read as a plan");
      other.awaitText("capacity 13");
      other.checkLayout("a plan in cells");
      other.assertContent();
    }
  }

  @ParameterizedTest
  @CsvSource({"phone, listed, 33", "phone, totalled, 30", "desk, listed, 33", "desk, totalled, 30"})
  void shouldAskWhetherThePlansLastNumbersAreSeatsOrTotals(
      String screen, String answer, int seats) {
    String plan =
        """
        ,,,,,,,,STAGE
        A,,,9,7,5,3,1,,2,4,6,,,,8
        B,,11,9,7,5,3,1,,2,4,6,8,,,10
        C,13,11,9,7,5,3,1,,2,4,6,8,10,,12
        """;
    String name = screen + "-" + answer;
    Look look = screen.equals("phone") ? Look.PHONE : Look.DARK;
    try (BoxOfficeClerk other = new BoxOfficeClerk(browser, look, server)) {
      other.logIn().go("new");
      other.upload(name + ".csv", plan.getBytes(UTF_8));
      other.awaitText("The last number in each row may be a seat or the row’s total.");
      other.awaitText("capacity 33");

      other.find("#order").selectOption(answer);
      other.awaitText("capacity " + seats);
      other.checkLayout("last numbers " + name);
      other.click("#use-list");
      other.fill("#name", name);
      other.fill("[aria-label^='Price for']", "20");
      other.click("#sell");
      other.click("#sell-anyway");
      other.awaitText(name + " is on sale.");
      other.assertContent(422);
    }

    assertThat(server.get("/v1/events/" + name)).contains("\"seats\":" + seats);
  }

  @Test
  void shouldShowHowWordsAreSpelled() {
    try (BoxOfficeClerk other = new BoxOfficeClerk(browser, Look.PHONE, server)) {
      other.logIn().go("new");
      other.upload(
          "divadlo.csv",
          "Section;Row;Seat\nØada;A;1-3\n".getBytes(Charset.forName("windows-1252")));
      other.awaitText("Which of these is spelled correctly?");
      other.find("#encoding").selectOption("windows-1250");
      other.find("td").getByText("Řada").waitFor();
      other.checkLayout("words in two spellings");
      other.click("#use-list");
      other.find("#name").waitFor();
      other.assertContent(422);
    }

    assertThat(drawing("divadlo")).contains("\"section\":\"Řada\"");
  }
}
