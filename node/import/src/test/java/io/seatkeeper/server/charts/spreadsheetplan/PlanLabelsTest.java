package io.seatkeeper.server.charts.spreadsheetplan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.seatlist.Lists;
import io.seatkeeper.server.charts.seatlist.SeatListImportOptions.Order;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Choice;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The labels printed in and beside a plan in cells. In these plans a slash ends a line. */
class PlanLabelsTest {
  private static Success imported(String plan) {
    return Lists.imported(plan.replace('/', '\n'));
  }

  private static String firstError(String plan) {
    return Lists.rejected(plan.replace('/', '\n').getBytes(UTF_8), Lists.ASKING)
        .faults()
        .getFirst()
        .message();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
          ,101,102,103,104/A,x,x,x,x/B,x,x,x,x : A 101 102 103 104 | B 101 102 103 104
          ,11,12,13,14,15,16/A,x,x,x,x,x,x/B,x,x,x,x,x,x/C,x,x,x,x,x,x : A 11 12 13 14 15 16 | B 11 12 13 14 15 16 | C 11 12 13 14 15 16
          A,o,o,o,o/B,,o,o,o/,4,3,2,1 : A 4 3 2 1 | B 3 2 1
          ,5,3,1,,2,4/A,x,x,x,,x,x/B,x,X,x,,x,x/,5,3,1,,2,4 : A 5 3 1 | A 2 4 | B 5 3 1 | B 2 4
          A,x,x,x,x/,11,12,14,15/B,x,x,x,x : A 11 12 14 15 | B 11 12 14 15
          Row,21,22,23,24,Total/A,■,■,■,■,4/B,■,■,■,,3 : A 21 22 23 24 | B 21 22 23
          Seat,4,3,2,1/STAGE/A,x,x,x,x/B,x,x,x,x : A 4 3 2 1 | B 4 3 2 1
          ,1,2,3,4/A,x,x,x,x//,11,12,13,14/B,x,x,x,x : A 1 2 3 4 | B 11 12 13 14
          A,x,x,x,x/,1,2,3,4/B,x,x,x,x/,11,12,13,14 : A 1 2 3 4 | B 11 12 13 14
          ,5,6,7,8/Stalls/A,x,x,x,x/,4,3,2,1/Circle/A,x,x,x,x : Stalls-A 5 6 7 8 | Circle-A 4 3 2 1
          ,5,6,7,8/Stalls/A,x,x,x,x/Circle/A,x,x,x,x/,4,3,2,1 : Stalls-A 5 6 7 8 | Circle-A 4 3 2 1
          ,Left,,,,Right/,3,2,1,,1,2,3/A,x,x,x,,x,x,x/B,x,x,x,,x,x, : Left-A 3 2 1 | Left-B 3 2 1 | Right-A 1 2 3 | Right-B 1 2
          ,101,102,103,104/1,1,1,1,1/2,1,1,1,/3,,1,1,1 : 1 101 102 103 104 | 2 101 102 103 | 3 102 103 104
          ,5,6,7,8/W,X,X,X,X/X,X,X,X,X/Y,X,X,X,X : W 5 6 7 8 | X 5 6 7 8 | Y 5 6 7 8
          ,A,B,,C,D/7,x,x,,x,x/8,x,x,,x,x : 7 A B | 7 C D | 8 A B | 8 C D
          ,11,,,,15,/A,x,x,x,x,x,x/B,x,x,x,x,x, : A 11 12 13 14 15 16 | B 11 12 13 14 15
          ,Seat 5,Seat 6,Seat 7,Seat 8/A,x,x,x,x/B,x,x,x,x : A 5 6 7 8 | B 5 6 7 8
          5,6,7,8/x,x,x,x/x,x,x,x/5,6,7,8 : 1 5 6 7 8 | 2 5 6 7 8
          5,6,7,8/A,x,x,x,x/B,x,x,x,x : A 5 6 7 8 | B 5 6 7 8
          A,101,x,x,x,x/B,5,x,x,x,x : A 101 102 103 104 | B 5 6 7 8
          A,4,x,x,x,x/B,5,x,x,x,x,x : A 1 2 3 4 | B 1 2 3 4 5
          ,Price/A,45,x,x,x,x/B,30,x,x,x,x : A 1 2 3 4 | B 1 2 3 4
          A,11,x,x,x,x,14/B,21,x,x,x,x,24 : A 11 12 13 14 | B 21 22 23 24
          A,11,x,x,x,x,16/B,21,x,x,x,x,26 : A 11 12 13 14 15 16 | B 21 22 23 24 25 26
          ,5,6,7,8/A,x,x,x,x/B,x,x,x,x/C,,x,x,/Total,2,3,3,2 : A 5 6 7 8 | B 5 6 7 8 | C 6 7
          ,5,6,7,8/A,x,x,x,x/B,x,x,x,x/C,1,2,3 : A 5 6 7 8 | B 5 6 7 8 | C 1 2 3
          ,5,6,7,8/A,x,x,x,x/B,x,x,x,x/C,,x//x,Seat : A 5 6 7 8 | B 5 6 7 8 | C 6
          """)
  void shouldGiveMarksThePrintedSeatNumbers(String plan, String expected) {
    assertThat(Lists.neighbours(imported(plan))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
          12,1,2,3,4/14,1,2,3,4/15,1,2,3,4 : 12 1 2 3 4 | 14 1 2 3 4 | 15 1 2 3 4
          1,2,3,4,,14/1,2,3,4,,12/1,2,3,4,,11 : 11 1 2 3 4 | 12 1 2 3 4 | 14 1 2 3 4
          1,2,3,10,4,5/1,2,3,11,4,5 : 10 1 2 3 | 10 4 5 | 11 1 2 3 | 11 4 5
          1,2,3,,3,,4,5/1,2,3,,4,,4,5 : 3 1 2 3 | 3 4 5 | 4 1 2 3 | 4 4 5
          ,,7,1,2,3,4/,8,1,2,3,4,5/9,1,2,3,4,5,6 : 7 1 2 3 4 | 8 1 2 3 4 5 | 9 1 2 3 4 5 6
          10,1,2,3,4/20,1,2,3,4/30,1,2,3,4 : 10 1 2 3 4 | 20 1 2 3 4 | 30 1 2 3 4
          7,x,x,x,x/3,x,x,x,x/12,x,x,x,x : 3 1 2 3 4 | 7 1 2 3 4 | 12 1 2 3 4
          4,1,2,3,4/5,1,2,3,4/6,1,2,3,4 : 4 1 2 3 4 | 5 1 2 3 4 | 6 1 2 3 4
          5,1,2,3,4,,5/6,2,3,4,5,,6/7,4,5,6,7,,7 : 5 1 2 3 4 | 6 2 3 4 5 | 7 4 5 6 7
          Stoelnr,1,2,3,4/A,1,2,3,4/B,1,2,3,4 : A 1 2 3 4 | B 1 2 3 4
          A1,1,2,3,4/A2,1,2,3,4 : A1 1 2 3 4 | A2 1 2 3 4
          x,x,x,14,x,x,x/x,x,x,12,x,x,x/x,x,x,11,x,x, : 11 1 2 3 | 11 4 5 | 12 1 2 3 | 12 4 5 6 | 14 1 2 3 | 14 4 5 6
          12,x,x,x,x,x,45/14,x,x,x,x,x,45/15,x,x,x,x,x,30 : 12 1 2 3 4 5 | 14 1 2 3 4 5 | 15 1 2 3 4 5
          A,1,2,3,4,,K,1,2/B,1,2,3,4,,L,1,2 : A 1 2 3 4 | B 1 2 3 4 | K 1 2 | L 1 2
          1,1,2,3,4,,11,1,2,3/2,1,2,3,4,,12,1,2,3 : 1 1 2 3 4 | 2 1 2 3 4 | 11 1 2 3 | 12 1 2 3
          A,1,2,3,4,,1,2,K/B,1,2,3,4,,1,2,L : A 1 2 3 4 | B 1 2 3 4 | K 1 2 | L 1 2
          Left,,,,,,,Right/1,1,2,,3,4,,1,1,2,3/2,1,2,,3,4,,2,1,2,3 : Left-1 1 2 | Left-1 3 4 | Left-2 1 2 | Left-2 3 4 | Right-1 1 2 3 | Right-2 1 2 3
          ,Left,,,,,,Right/A,,,,1,2,,1,2,3/B,1,2,3,4,5,,1,2,3 : Left-A 1 2 | Left-B 1 2 3 4 5 | Right-A 1 2 3 | Right-B 1 2 3
          ,101,,,,,102/A,1,2,3,4,,1,2/B,1,2,3,4,,1,2 : 101-A 1 2 3 4 | 101-B 1 2 3 4 | 102-A 1 2 | 102-B 1 2
          Box,A,1,2,3,4/,B,1,2,3,4/Pit,A,1,2,3,4/,B,1,2,3,4 : Box-A 1 2 3 4 | Box-B 1 2 3 4 | Pit-A 1 2 3 4 | Pit-B 1 2 3 4
          """)
  void shouldFindRowsAndSectionsWhereverTheirLabelsStand(String plan, String expected) {
    assertThat(Lists.neighbours(imported(plan))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
          None,1,2,3,4/NA,1,2,3,4/Null,1,2,3,4 : NA 1 2 3 4 | None 1 2 3 4 | Null 1 2 3 4
          Total,1,2,3,4/K,1,2,3,4/L,1,2,3,4 : K 1 2 3 4 | L 1 2 3 4 | Total 1 2 3 4
          A,1,2,3,4/Nan,1,2,3,4/Total,1,2,3,4 : A 1 2 3 4 | Nan 1 2 3 4 | Total 1 2 3 4
          ,5,6,7,8/None,x,x,x,x/Total,x,x,x,x : None 5 6 7 8 | Total 5 6 7 8
          Total/7,1,2,3,4/8,1,2,3,4/None/7,1,2,3,4 : Total-7 1 2 3 4 | Total-8 1 2 3 4 | None-7 1 2 3 4
          Null/A,x,x,x,x/NA/A,x,x,x,x : Null-A 1 2 3 4 | NA-A 1 2 3 4
          """)
  void shouldAcceptAnyWordAsAName(String plan, String expected) {
    assertThat(Lists.neighbours(imported(plan))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "',1,2,3,4,5/A,1,2,3,4/B,1,2,3,4,5/,1,2,3,4,5', 'line 1 (numbers without a row), line 4'",
    "'Seat,1,2,3,4,5/A,1,2,3,4/B,1,2,3,4,5', line 1 (numbers without a row)",
    "'Row,1,2,3,4,5/A,1,2,3,4/B,1,2,3,4,5', line 1 (numbers without a row)",
    "'A,1,2,3,4/,1,2,3,4,5/B,1,2,3,4,5', line 2 (numbers without a row)",
    "'A,1,2,3,4/B,1,2,3,4,5/Total,2,2,2,2,1', line 3 (numbers that are not seats)",
    "'A,1,2,3,4/B,1,2,3,4,5/Sum,9', line 3 (numbers that are not seats)",
    "'A,1,2,3,4,4/B,1,2,3,4,5,5', (numbers that are not seats)",
    "'Row,Seats,,,,,Total/A,1,2,3,4,,4/B,1,2,3,4,5,5', column 7 (numbers that are not seats)",
    "'A,x,x,x,x,,,45/B,x,x,x,x,x,,30', column 8 (numbers that are not seats)",
    "',1,2,3,4,5/A,x,x,x,x/B,x,x,x,x,x/,5,4,3,2,1', line 4 (numbers without a row)"
  })
  void shouldNameNumbersThatAreNoSeats(String plan, String note) {
    Success imported = imported(plan);

    assertThat(Lists.neighbours(imported)).isEqualTo("A 1 2 3 4 | B 1 2 3 4 5");
    assertThat(imported.notes()).anyMatch(importNote -> importNote.contains(note));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
          A,1,2,3,4,,,5/B,1,2,3,4,5,,6 : A 1 2 3 4 | A 5 | B 1 2 3 4 5 | B 6
          A,3,4,5,6,,8/B,3,4,5,6,7,,9 : A 3 4 5 6 | A 8 | B 3 4 5 6 7 | B 9
          Stalls,1,2,3,4/Circle,1,2,3,4 : Stalls-1 1 2 3 4 | Circle-1 1 2 3 4
          Posición,1,2,3,4,5/A,1,2,,3,4/B,1,2,,3,4 : A 1 2 | A 3 4 | B 1 2 | B 3 4
          A,9,10,,1,2,3,4/B,11,12,,1,2,3,4 : A 9 10 | A 1 2 3 4 | B 11 12 | B 1 2 3 4
          A,1,2,3,4,4a/B,1,2,3,4,5,5a : A 1 2 3 4 4a | B 1 2 3 4 5 5a
          A,1,2,x,x,5,6,7,8/B,1,2,3,4,5 : A 1 2 | A 5 6 7 8 | B 1 2 3 4 5
          A,1,2,WC,3,4/B,1,2,Bar,3,4 : A 1 2 | A 3 4 | B 1 2 | B 3 4
          A,1,2,3,4/,1,2,3,4/C,1,2,3,4 : 1 1 2 3 4 | A 1 2 3 4 | C 1 2 3 4
          Stalls,1,2,3,4/,1,2,3/Circle,1,2,3,4 : Stalls-1 1 2 3 4 | Stalls-2 1 2 3 | Circle-1 1 2 3 4
          """)
  void shouldNotMistakeSeatsForLabels(String plan, String expected) {
    assertThat(Lists.neighbours(imported(plan))).isEqualTo(expected);
  }

  /** With odd seats on one side and even ones on the other, a total is near the last number. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
          A,3,1,2,4,6,,5/B,5,3,1,2,4,6,8,,7 : A 3 1 2 4 6 | B 5 3 1 2 4 6 8
          A,7,5,3,1,2,4,,6/B,9,7,5,3,1,2,4,6,,8 : A 7 5 3 1 2 4 | A 6 | B 9 7 5 3 1 2 4 6 | B 8
          A,3,1,,2/B,5,3,1,,2,4/C,7,5,3,1,,2,4,6 : A 3 1 | A 2 | B 5 3 1 | B 2 4 | C 7 5 3 1 | C 2 4 6
          ,,3,1,A,2/,5,3,1,B,2,4/7,5,3,1,C,2,4,6 : A 3 1 | A 2 | B 5 3 1 | B 2 4 | C 7 5 3 1 | C 2 4 6
          A,4,2,1,,3/B,6,4,2,1,3,,5 : A 4 2 1 | A 3 | B 6 4 2 1 3 | B 5
          A,1,3,5,2,,4/B,1,3,5,7,2,4,,6 : A 1 3 5 2 | A 4 | B 1 3 5 7 2 4 | B 6
          """)
  void shouldDistinguishATotalFromASeatBeyondAnAisle(String plan, String expected) {
    assertThat(Lists.neighbours(imported(plan))).isEqualTo(expected);
  }

  @Test
  void shouldNotMistakeLastSeatsForLabelsInRowsWithoutASeat13() {
    Success plan =
        imported(
            """
            A,1,2,3,4,5,6,7,8,,9,10,11,12,14,,,,13
            B,,1,2,3,4,5,6,7,,8,9,10,11,12,14,15,,14
            C,,1,2,3,4,5,6,7,,8,9,10,11,12,14,,,13
            D,,,1,2,3,4,5,6,,7,8,9,10,11,12,14,,13
            """);

    assertThat(Lists.runs(plan.venue()).stream().flatMap(List::stream))
        .contains("B-15", "D-14")
        .hasSize(13 + 14 + 13 + 13);
  }

  @Test
  void shouldFindLabelsBehindSectionsThatRepeatTheirSeatNumbers() {
    assertThat(Lists.neighbours(imported("Left,,,,Right/1,2,3,,1,2,3,,5/1,2,3,,1,2,3,4,,6")))
        .isEqualTo("Left-5 1 2 3 | Left-6 1 2 3 | Right-5 1 2 3 | Right-6 1 2 3 4");
  }

  /** The values do not say whether the last number is a seat or the count of the others. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
          5,3,1,2,A,4/5,3,1,2,B,4/5,3,1,2,C,4 : 5 3 1 2 4 : 15 : 12
          A,7,5,3,1,,2,4,,6/B,7,5,3,1,,2,4,,6 : 7 5 3 1 2 4 6 : 14 : 12
          6,4,2,1,3,A,,5/8,6,4,2,1,3,5,B,,7 : 6 4 2 1 3 5 : 14 : 12
          A,5,3,1,2,4/B,5,3,1,2,4 : 5 3 1 2 4 : 10 : 8
          A,5,3,1,2,,,4/B,7,5,3,1,2,4,6 : 5 3 1 2 4 : 12 : 10
          """)
  void shouldAskWhetherLastNumbersAreSeatsOrTotals(
      String plan, String firstRow, int asSeats, int asTotals) {
    byte[] file = plan.replace('/', '\n').getBytes(UTF_8);

    SeatListImportQuestion question =
        Objects.requireNonNull(Lists.rejected(file, Lists.ASKING).question());

    assertThat(question.code()).isEqualTo(SeatListImportQuestion.Code.ROW_TOTALS);
    assertThat(question.choices())
        .containsExactly(
            new Choice("listed", firstRow),
            new Choice("totalled", firstRow.replaceFirst(" .$", "")));
    assertThat(Lists.imported(file, Lists.ordered(Order.LISTED)).venue().spotCount())
        .isEqualTo(asSeats);
    assertThat(Lists.imported(file, Lists.ordered(Order.TOTALLED)).venue().spotCount())
        .isEqualTo(asTotals);
  }

  @Test
  void shouldKeepPossibleTotalsWithANoteWhenQuestionsAreOff() {
    Success plan = imported("5,3,1,2,A,4/5,3,1,2,B,4");

    assertThat(Lists.neighbours(plan)).isEqualTo("A 5 3 1 2 | A 4 | B 5 3 1 2 | B 4");
    assertThat(plan.openQuestions()).singleElement().asString().contains("order=totalled");
  }

  @Test
  void shouldNotMistakeTotalsForLabelsWhereAisleLabelsLookLikeSeats() {
    String plan =
        "14,12,10,8,6,4,,1,,2,1,3,5,7,9,11,,,13/,12,10,8,6,4,,2,,2,1,3,5,7,,,,,10"
            + "/,12,10,8,6,4,,3,,2,1,3,5,7,9,11,,,12/,,10,8,6,4,,4,,2,1,3,5,7,9,11,,,11";

    assertThat(Lists.neighbours(imported(plan)))
        .isEqualTo(
            "1 14 12 10 8 6 4 | 1 2 1 3 5 7 9 11 | 2 12 10 8 6 4 | 2 2 1 3 5 7"
                + " | 3 12 10 8 6 4 | 3 2 1 3 5 7 9 11 | 4 10 8 6 4 | 4 2 1 3 5 7 9 11");
  }

  @Test
  void shouldReportWhichLineGaveTheSeatNumbers() {
    assertThat(imported("STAGE/,5,6,7,8/A,x,x,x,x/B,x,x,x,x").notes())
        .contains("The seats have the numbers printed in line with them: line 2.")
        .noneMatch(note -> note.contains("numbered from the left"));
  }

  @Test
  void shouldReportThatItCountedMarksWithoutNumbers() {
    assertThat(imported("A,x,x,x,x/B,x,x,x,x").notes())
        .anyMatch(note -> note.contains("numbered from the left"));
  }

  @Test
  void shouldRejectAMarkWhoseNumberIsMissing() {
    assertThat(firstError(",5,6,7,8/A,x,x,x,x,,x/B,x,x,x,x"))
        .startsWith("The seat in column 7 has no number");
  }

  @Test
  void shouldAskForTheNamesOfBlocksWithTheSameNumbers() {
    assertThat(firstError(",1,2,3,,1,2,3/A,x,x,x,,x,x,x/B,x,x,x,,x,x,x"))
        .contains("write a section name above each block");
  }

  @Test
  void shouldCountFromTheLeftWithANoteUnlessQuestionsAreOn() {
    Success imported = imported(",1,2,3,,1,2,3/A,x,x,x,,x,x,x/B,x,x,x,,x,x,x");

    assertThat(Lists.neighbours(imported)).isEqualTo("A 1 2 3 | A 4 5 6 | B 1 2 3 | B 4 5 6");
    assertThat(imported.notes()).anyMatch(note -> note.contains("Row A has seat 1 twice"));
  }

  @Test
  void shouldNotGuessWhichOfTwoMarksIsASeat() {
    assertThat(firstError(",1,2,3,4/A,x,x,o,x/B,o,x,x,x/,1,2,3,4")).contains("only o or x");
  }

  @Test
  void shouldRejectLabelsWithoutSeats() {
    assertThat(firstError(",1,2,3,4/A/B/C/,1,2,3,4")).contains("no seat is marked");
  }

  @Test
  void shouldReadLabelsAtBothEndsOfRowsBelowARuler() {
    Success plan =
        imported(
            """
            ,,,,,,,STAGE
            ,,25,24,23,22,21,20,19,18,17,15,14,13,12,11
            10,,,,23,22,21,20,19,18,17,15,14,13,12,11,10,,12
            11,,,,23,22,21,20,19,18,17,15,14,13,,,11,,10
            12,,,,23,22,21,20,19,18,17,15,14,13,12,,12,,11
            14,,,24,23,22,21,20,19,18,17,15,14,13,12,11,14,,13
            """);

    assertThat(Lists.runs(plan.venue()).stream().flatMap(List::stream))
        .hasSize(12 + 10 + 11 + 13)
        .doesNotContain("10-10", "11-11");
  }
}
