package io.seatkeeper.server.charts.seatlist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Failure;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.question.OpenQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.testsupport.InventedWords;
import io.seatkeeper.testsupport.TestSeed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Questions about seat lists, and the effects of their answers. */
class SeatListQuestionsTest {
  private static final int LISTS = Integer.getInteger("seatkeeper.audiences", 300);

  private static ImportResult read(String list, String columns) {
    return read(list.replace('/', '\n').getBytes(UTF_8), columns);
  }

  private static ImportResult read(byte[] list, String columns) {
    List<ColumnAnswer> answers =
        columns.isEmpty()
            ? List.of()
            : ColumnAnswer.parseAll(
                columns, SeatListImportOptions.COLUMNS, SeatListColumnMapping::canHaveYesOrNo);
    return Lists.read(list, new SeatListImportOptions("", "", answers, true));
  }

  private static SeatListImportQuestion question(String list) {
    return Objects.requireNonNull(((Failure) read(list, "")).question());
  }

  /** The labels, with a star for a wheelchair space. */
  private static List<String> seats(ImportResult result) {
    assertThat(result).isInstanceOf(Success.class);
    return objects((Success) result)
        .map(seat -> seat.label() + (seat.accessible() ? "*" : ""))
        .toList();
  }

  private static Stream<VenueObject> objects(Success imported) {
    return IntStream.range(0, imported.venue().objectCount()).mapToObj(imported.venue()::object);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          Row,First seat,Number of seats/A,101,2/B,5,1 ; A-101 A-102 B-5
          Row,Last seat,Number of seats/A,104,2 ; A-103 A-104
          Row,From,To,Number of seats/A,1,5,3 ; A-1 A-3 A-5
          Row,Seat,Wheelchair/A,1,W/A,2, ; A-1* A-2
          Row,Seat,Wheelchair/A,1,NaN/A,2,yes ; A-1 A-2*
          Section,Seat,Capacity/Floor,NULL,20/Box,1,NULL ; Box-1 Floor
          Section,Seat/Boxes,Ina/Boxes,Nan ; Boxes-Ina Boxes-Nan
          Row,Seat/None,1/None,nan ; None-1
          """)
  void shouldReadWithoutAQuestion(String list, String expected) {
    assertThat(seats(read(list, ""))).containsExactlyInAnyOrder(expected.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          row_name,seat_num,num_seats/A,1,2/B,5,2 ; FIRST_SEAT ; A-1 A-2 B-5 B-6
          Row,Seat,Last seat/A,1,2/A,5,6 ; FIRST_SEAT ; A-1 A-2 A-5 A-6
          Row,Starts at,Number of seats/A,101,2 ; UNKNOWN_COLUMN ; A-101 A-102
          Row,Seat count,Number of seats/A,1,2 ; UNKNOWN_COLUMN ; A-1 A-2 A-3
          Row,Seat,Wheelchair/A,1,nie/A,2,nie/A,3,tak ; STATUS ; A-1 A-2 A-3*
          Sor,Seats,Price/A,1-1,9/B,1-1,9/C,1-1,9/D,1-1,9/E,1-1,9 ; UNKNOWN_COLUMN ; A-1 B-1 C-1 D-1 E-1
          Reihe,Anzahl Plätze,Platzbeginn/A,1,101/B,1,101 ; UNKNOWN_COLUMN ; A-101 B-101
          Row,Seat count,Vanaf/A,1,7/Row,Seats/B,1-2 ; UNKNOWN_COLUMN ; A-7 B-1 B-2
          Row,Seat/A,1/Wheelchair,Row,Seat/nie,B,1/tak,B,2/nie,B,3 ; STATUS ; A-1 B-1 B-2* B-3
          Row,Seat,ADA/A,1,N/A,2,Y ; UNKNOWN_COLUMN ; A-1 A-2*
          Row,Seat,Status/A,1,sold/A,2,free ; UNKNOWN_COLUMN ; A-2
          Row,Seat,Status/A,1,Verkauft/A,2,Verkauft/A,3,/A,4,frei ; UNKNOWN_COLUMN ; A-3 A-4
          Row,Seat,Sold/A,1,x/A,2,/A,3, ; UNKNOWN_COLUMN ; A-2 A-3
          Row,Seat,Hidden/A,1,no/A,2,yes ; UNKNOWN_COLUMN ; A-1
          Row,Seat,Notes/A,1,Sold to Ada/A,2,not sold ; UNKNOWN_COLUMN ; A-2
          Row,Seat,Seating/A,1,Reserved/A,2,Reserved ; UNKNOWN_COLUMN ; A-1 A-2
          Section,Row,First,Last/S,A,1,2/S,B,3,5 ; NO_HEADERS ; S-A-1 S-A-2 S-B-3 S-B-4 S-B-5
          Row,Low Seat,High Seat/A,1,2/B,1,3 ; NO_HEADERS ; A-1 A-2 B-1 B-2 B-3
          Row,Od,Do/A,1,2/B,2,3 ; NO_HEADERS ; A-1 A-2 B-2 B-3
          Row,First seat,Last seat,Increment/A,1,3,2 ; UNKNOWN_COLUMN ; A-1 A-2 A-3
          Section,Seat,Capacity/Left,2,/Right,3, ; NAME_OR_COUNT ; Left-1 Left-2 Right-1 Right-2 Right-3
          """)
  void shouldProposeAnAnswerThatSettlesTheList(
      String list, SeatListImportQuestion.Code code, String expected) {
    SeatListImportQuestion question = question(list);

    assertThat(question.code()).isEqualTo(code);
    assertThat(seats(read(list, question.proposal())))
        .containsExactlyInAnyOrder(expected.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          Row,Seat/A,1/A,2/A,3 ; A-1 A-3
          Seat/A1/A2/A3 ; A-1 A-3
          ,,STAGE/A,1,2,3/B,1,2,3,4/C,1,2,3 ; A-1 A-2 A-3 C-1 C-2 C-3
          """)
  void shouldNotSellTheSeatsOfAHiddenRow(String list, String expected) throws IOException {
    byte[] book =
        Lists.oneSheet(sheet -> {
          String[] lines = list.split("/", -1);
          for (int line = 0; line < lines.length; line++) {
            String[] cells = lines[line].split(",", -1);
            for (int column = 0; column < cells.length; column++) {
              sheet.value(line, column, cells[column]);
            }
          }
          sheet.hideRow(2);
        });

    ImportResult result = Lists.read(book, Lists.ASKING);
    if (result instanceof Failure failure) {
      result = read(book, Objects.requireNonNull(failure.question()).proposal());
    }

    assertThat(seats(result)).containsExactlyInAnyOrder(expected.split(" ", -1));
  }

  @Test
  void shouldApplyAShortAnswerToAllBlocksByPosition() {
    assertThat(seats(read("Row,Seats/A,1/Row,Seat count/B,2", "row,count")))
        .containsExactly("A-1", "B-1", "B-2");
  }

  @Test
  void shouldAskAboutAllColumnsAtOnce() {
    assertThat(question("Rang,Platz,Preis,Art/A,1-2,1,fest/B,1-2,2,klapp").about())
        .containsExactly(1, 3, 4);
  }

  @Test
  void shouldLeaveOutTheLinesThatAnAnswerRejects() {
    ImportResult result =
        read("Section,Seat,Stan/Left,1,brak/,2,jest", "section,seat,status:jest=yes|brak=no");

    assertThat(seats(result)).containsExactly("Left-2");
  }

  @Test
  void shouldNameTheQuestionsThatItDoesNotAsk() {
    assertThat(Lists.imported("Row,Od,Number of seats\nA,101,4\nB,5,3\n").openQuestions())
        .extracting(OpenQuestion::about)
        .containsExactly(List.of(2));
  }

  /** Every second list has only invented headings, the others a random half. */
  @Test
  void shouldImportInventedWordsExactlyOrAskOneAnswerableQuestion() {
    long first = TestSeed.first();
    for (long seed = first; seed < first + LISTS; seed++) {
      Random random = new Random(seed);
      InventedWords words = new InventedWords(random);
      boolean inventsAll = seed % 2 == 0;
      String yes = words.next();
      String no = words.next();
      StringBuilder list =
          new StringBuilder(
              Stream.of("Section", "Row", "First seat", "Number of seats", "Wheelchair")
                  .map(heading -> inventsAll || random.nextBoolean() ? words.next() : heading)
                  .collect(Collectors.joining(",")));
      List<String> expected = new ArrayList<>();
      for (int line = 0, lines = random.nextInt(2, 15); line < lines; line++) {
        String section = 2 * line < lines ? "Stalls" : "Circle";
        char row = (char) ('A' + line);
        int from = line == 0 ? 101 : random.nextInt(1, 50);
        int count = random.nextInt(1, 9);
        boolean isMarked = line > 0 && random.nextInt(4) == 0;
        list.append("/%s,%s,%d,%d,%s".formatted(section, row, from, count, isMarked ? yes : no));
        IntStream.range(from, from + count)
            .forEach(
                seat -> expected.add(section + "-" + row + "-" + seat + (isMarked ? "*" : "")));
      }
      String description = "-Dseatkeeper.seed=%d: %s".formatted(seed, list);

      ImportResult result = read(list.toString(), "");
      if (result instanceof Failure failure) {
        SeatListImportQuestion question = Objects.requireNonNull(failure.question(), description);
        assertThat(question.option()).as(description).isEqualTo("columns");
        ImportResult proposed = read(list.toString(), question.proposal());
        SeatListImportQuestion next = proposed instanceof Failure again ? again.question() : null;
        assertThat(next == null ? "" : next.option()).as(description).isIn("", "order");
        result =
            read(
                list.toString(),
                "section,row,from,count,accessible:%s=yes|%s=no".formatted(yes, no));
      }

      assertThat(seats(result)).as(description).containsExactlyInAnyOrderElementsOf(expected);
    }
  }
}
