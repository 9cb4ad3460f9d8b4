package io.seatkeeper.server.charts.spreadsheetplan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.seatlist.Lists;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Choice;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans that people draw in the cells of a spreadsheet. */
class PlanInCellsTest {
  private static final String PLAN = "Our hall\n,,,STAGE\nA,,1,2,,3,4,5\nB,,1,2,3,4,5,6\n";

  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
          A,1,2,,3,4,A/B,1,2,3,4,5,B : A 1 2 | A 3 4 | B 1 2 3 4 5
          5,3,1,A,2,4/5,3,1,B,2,4 : A 5 3 1 | A 2 4 | B 5 3 1 | B 2 4
          Our hall/As of March/A,1,2,3,4/B,1,2,3 : A 1 2 3 4 | B 1 2 3
          A1,A2,A3,A4/B1,B2,,B3,B4 : A 1 2 3 4 | B 1 2 | B 3 4
          1,1,2,3,4/2,1,2,3,4/3,1,2,3,4 : 1 1 2 3 4 | 2 1 2 3 4 | 3 1 2 3 4
          Row 7,1,2,3,4/Row 8,1,2,3,4 : 7 1 2 3 4 | 8 1 2 3 4
          1,2,3,4/5,6,7,8 : 1 1 2 3 4 | 2 5 6 7 8
          ,1,2,3,4/A,1,2,3,4/B,1,2,3,4 : A 1 2 3 4 | B 1 2 3 4
          A,1,,2,,3,,,,4/B,1,,2,,3,,4 : A 1 2 3 | A 4 | B 1 2 3 4
          1,x,x,x,,x,x,x,1/2,x,x,x,x,x,x,,2/3,x,x,x,x,x,,,3 : 1 1 2 3 | 1 4 5 6 | 2 1 2 3 4 5 6 | 3 1 2 3 4 5
          STAGE,,,,,,Price/A,1,2,3,4,,45/B,1,2,3,4,,30 : A 1 2 3 4 | B 1 2 3 4
          VI,1,2,3,4/VII,1,2,3,4/VIII,1,2,3,4 : VI 1 2 3 4 | VII 1 2 3 4 | VIII 1 2 3 4
          A1,B1,,C1,D1/A2,B2,,C2,D2/A3,B3,,C3,D3 : 1 A B | 1 C D | 2 A B | 2 C D | 3 A B | 3 C D
          Stalls/A,1,2,3,4/Circle/A,1,2,3,4 : Stalls-A 1 2 3 4 | Circle-A 1 2 3 4
          Stalls,A,1,2,3,4/,B,1,2,3/Circle,A,1,2,3 : Stalls-A 1 2 3 4 | Stalls-B 1 2 3 | Circle-A 1 2 3
          ,Left,,,,Right/A,1,2,3,,1,2/B,1,2,3,,1,2 : Left-A 1 2 3 | Left-B 1 2 3 | Right-A 1 2 | Right-B 1 2
          """)
  void shouldImportAPlanAsAVenue(String plan, String expected) {
    assertThat(Lists.neighbours(Lists.imported(plan.replace('/', '\n')))).isEqualTo(expected);
  }

  @Test
  void shouldHaveItsSeatsWhereTheirCellsAre() {
    Venue venue = Lists.imported(Lists.book(PLAN), Lists.ASKING).venue();

    assertThat(venue.name()).isEqualTo("Our hall");
    assertThat(venue.object(venue.indexOf("A-3")).x())
        .isEqualTo(venue.object(venue.indexOf("B-4")).x());
    assertThat(venue.object(venue.indexOf("A-1")).y())
        .isLessThan(venue.object(venue.indexOf("B-1")).y());
  }

  @Test
  void shouldNameTextsThatAreNotRead() {
    Success imported = Lists.imported(PLAN + "C,,1,2,Pillar,3,4\nAs of March\n");

    assertThat(imported.notes())
        .contains("This text in the plan was not read: Pillar (line 5), As of March.");
  }

  @Test
  void shouldAskWhichRoomIsMeant() {
    SeatListImportQuestion question =
        Lists.rejected(Lists.book(PLAN, PLAN), Lists.ASKING).question();

    assertThat(question)
        .isNotNull()
        .extracting(SeatListImportQuestion::choices)
        .isEqualTo(List.of(new Choice("Room 1", ""), new Choice("Room 2", "")));
  }

  @Test
  void shouldNotGuessWhatMarksMean() {
    byte[] grid = "0,1,1,0,1,1,0\n".repeat(5).getBytes(UTF_8);

    assertThat(Lists.rejected(grid, Lists.ASKING).faults().getFirst().message())
        .contains("only 0 or 1");
  }

  @Test
  void shouldNotMistakeAListOfNumbersForAPlan() {
    Success imported = Lists.imported("Id,Section,Row,Seat\n1,2,3,4\n2,2,3,5\n3,2,3,6\n");

    assertThat(Lists.neighbours(imported)).isEqualTo("2-3 4 5 6");
  }
}
