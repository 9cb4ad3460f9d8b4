package io.seatkeeper.server.charts.seatlist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.seatlist.SeatListImportOptions.Order;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Choice;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Neighbours in the venue are neighbours on the map, and no others. */
class ListNeighboursTest {
  /** A line for each seat of row A. */
  private static String row(String seats) {
    return "Row,Seat\nA," + seats.replace(" ", "\nA,") + "\n";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
          9 7 5 3 1 2 4 6 8 10 : A 9 7 5 3 1 2 4 6 8 10
          1 3 5 6 4 2 : A 1 3 5 6 4 2
          1 3 5 2 4 6 : A 5 3 1 2 4 6
          9 7 3 1 2 4 : A 9 7 | A 3 1 2 4
          4 3 2 1 : A 4 3 2 1
          1 3 5 9 : A 1 3 5 | A 9
          1 2 3 6 7 : A 1 2 3 | A 6 7
          109 110 201 202 : A 109 110 | A 201 202
          1 10 11 2 3 4 5 6 7 8 9 : A 1 2 3 4 5 6 7 8 9 10 11
          3 4 1 2 6 5 : A 1 2 3 4 5 6
          11 12 12b 13 : A 11 12 12b 13
          1 2 Aisle 3 4 : A 1 2 | A 3 4
          """)
  void shouldInferNeighboursFromTheList(String listed, String expected) {
    assertThat(Lists.neighbours(Lists.imported(row(listed)))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
          1-3, 3b, 4-5 : A 1 2 3 3b 4 5
          1-2 and 5-6 : A 1 2 | A 5 6
          Seats 1-3 : A 1 2 3
          1 thru 3 : A 1 2 3
          from 1 to 3 : A 1 2 3
          du 1 au 3 : A 1 2 3
          1 2 3 : A 1 2 3
          3 seats : A 1 2 3
          Number of seats 3 : A 1 2 3
          Row A, 1-3 : A 1 2 3
          1-2 | 3-4 : A 1 2 | A 3 4
          1-5 odd, 2-6 even : A 5 3 1 2 4 6
          even 6-2, odd 1-5 : A 6 4 2 1 3 5
          odd 1-6 : A 1 3 5
          """)
  void shouldReadRangesInWords(String cell, String expected) {
    Success imported =
        Lists.imported(("Row\tSeats\nA\t" + cell + "\n").getBytes(UTF_8), Lists.ASKING);

    assertThat(Lists.neighbours(imported)).isEqualTo(expected);
  }

  @Test
  void shouldSplitNeighboursAtTheAislesNamedInAColumn() {
    Success imported = Lists.imported("Row;Seats;Aisle after\nA;1-6;2, 4\nB;1-2;yes\nB;3-4;\n");

    assertThat(Lists.neighbours(imported)).isEqualTo("A 1 2 | A 3 4 | A 5 6 | B 1 2 | B 3 4");
  }

  @Test
  void shouldHaveAnAisleBetweenTwoSides() {
    Success imported = Lists.imported("Row;Seats;Aisle after\nA;1-5 odd;x\nA;2-6 even;\n");

    assertThat(Lists.neighbours(imported)).isEqualTo("A 5 3 1 | A 2 4 6");
  }

  @Test
  void shouldLeaveRoomForMissingSeats() {
    Venue venue = Lists.imported(row("1 2 6")).venue();

    int pitch = venue.object(1).x() - venue.object(0).x();
    assertThat(venue.object(2).x() - venue.object(1).x()).isEqualTo(4 * pitch);
  }

  @Test
  void shouldReportWhereItHasMadeGaps() {
    assertThat(Lists.imported(row("11 12 14")).notes())
        .containsExactly(
            "Missing numbers became gaps, across which seats are not adjacent, in row A:"
                + " 11 12 | 14.");
  }

  @Test
  void shouldAskWhenOddAndEvenNumbersMayBeSides() {
    SeatListImportQuestion question =
        Lists.rejected(row("1 3 5 2 4 6").getBytes(UTF_8), Lists.ASKING).question();

    assertThat(question)
        .isNotNull()
        .extracting(SeatListImportQuestion::choices)
        .isEqualTo(
            List.of(
                new Choice("sides", "5 3 1 2 4 6"),
                new Choice("counted", "1 2 3 4 5 6"),
                new Choice("listed", "1 3 5 2 4 6")));
  }

  @ParameterizedTest
  @CsvSource({"LISTED,A 2 1 4 3", "COUNTED,A 1 2 3 4", "SIDES,A 3 1 2 4"})
  void shouldOrderSeatsAsTheOptionsSpecify(Order order, String expected) {
    SeatListImportOptions options = Lists.ordered(order);

    assertThat(Lists.neighbours(Lists.imported(row("2 1 4 3").getBytes(UTF_8), options)))
        .isEqualTo(expected);
  }

  @Test
  void shouldFollowARowThatRunsDownTheMap() {
    Success imported = Lists.imported("Row,Seat,X,Y\nA,1,51,0\nA,2,50,10\nA,3,52,20\n");

    assertThat(Lists.neighbours(imported)).isEqualTo("A 1 2 3");
  }

  @Test
  void shouldReadNumbersThatAProgramHasWrittenWithAnExponent() {
    assertThat(Lists.neighbours(Lists.imported("Row,Seat\nA,9.00E+00\nA,1.00E+01\n")))
        .isEqualTo("A 9 10");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Row,Seat|A,1-4|B,1-4", "STAGE|A,1,2,3,4|B,1,2,3,4"})
  void shouldSpaceSeatsAsInATheatre(String list) {
    Venue venue = Lists.imported(list.replace('|', '\n')).venue();

    // In tenths of a centimetre.
    assertThat(venue.object(venue.indexOf("A-2")).x() - venue.object(0).x()).isEqualTo(500);
    assertThat(venue.object(venue.indexOf("B-1")).y() - venue.object(0).y()).isEqualTo(900);
  }

  @Test
  void shouldKeepAStandingAreaBehindTheSeats() {
    Venue venue =
        Lists.imported("Section,Row,Seat,Capacity\nStalls,A,1-4,\nStalls,Terrace,,500\n").venue();

    assertThat(venue.outlines().getFirst().points())
        .hasSize(4)
        .allMatch(corner -> corner.y() > venue.object(0).y());
  }
}
