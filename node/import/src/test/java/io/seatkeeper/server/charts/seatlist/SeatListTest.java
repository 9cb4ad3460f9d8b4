package io.seatkeeper.server.charts.seatlist;

import static io.seatkeeper.server.charts.jsonformats.Drawings.labels;
import static io.seatkeeper.server.charts.seatlist.Lists.imported;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportResult.Failure;
import io.seatkeeper.server.question.SeatListImportQuestion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Venues from the lists that people keep of their seats. */
class SeatListTest {
  private static final String CLEAN =
      """
      Section,Row,Seat,Category
      Größe,A,1,Gold
      Größe,A,2,Gold
      Größe,A,10,Gold
      Größe,B,1,Silver
      """;

  private static final List<String> LABELS =
      List.of("Größe-A-1", "Größe-A-2", "Größe-A-10", "Größe-B-1");

  private static void row(Worksheet sheet, int row, Object... cells) {
    for (int column = 0; column < cells.length; column++) {
      if (cells[column] instanceof Number number) {
        sheet.value(row, column, number);
      } else {
        sheet.value(row, column, String.valueOf(cells[column]));
      }
    }
  }

  static Stream<byte[]> listsOfOneVenue() throws IOException {
    String german =
        CLEAN
            .replace("Section,Row,Seat,Category", "Block;Reihe;Sitz-Nr.;Preiskategorie")
            .replace(',', ';');
    String english = CLEAN.replace(',', '\t');
    return Stream.of(
        CLEAN.getBytes(UTF_8),
        ("\uFEFF" + german).getBytes(UTF_8),
        german.getBytes(Charset.forName("windows-1252")),
        ("\uFEFF" + english.replace("\n", "\r\n")).getBytes(UTF_16LE),
        ("sep=;\n" + german).getBytes(UTF_8),
        ("Saalplan 2026;;;\n;;;\n" + german + ";;;\nGesamt;;4;\nStand: 12.3.2026;;;\n")
            .getBytes(UTF_8),
        "Seat,Category,Section,Row\n10,Gold,Größe,A\n1,Gold,Größe,A\n2,Gold,Größe,A\n1,Silver,Größe,B\n"
            .getBytes(UTF_8),
        "Bloc;Rang;Place;Catégorie\nGröße;A;1-2;Gold\n;;10;\n;B;1;Silver\n".getBytes(UTF_8),
        Lists.oneSheet(sheet -> {
          row(sheet, 0, "Unser Saal");
          row(sheet, 2, "Bereich", "Reihe", "Platz", "Kategorie");
          row(sheet, 3, "Größe", "A", 1, "Gold");
          row(sheet, 4, "", "", 2, "");
          row(sheet, 5, "", "", 10, "");
          row(sheet, 6, "", "B", 1, "Silver");
          sheet.range(3, 0, 6, 0).merge();
        }));
  }

  @ParameterizedTest
  @MethodSource("listsOfOneVenue")
  void shouldYieldTheSameVenueHoweverTheListIsSaved(byte[] list) {
    Venue venue = imported(list).venue();

    assertThat(labels(venue)).containsExactlyElementsOf(LABELS);
    assertThat(venue.categories()).extracting("label").containsExactly("Gold", "Silver");
    VenueObject first = venue.object(0);
    assertThat(venue.object(1).x() - first.x()).isPositive();
    assertThat(venue.object(3).y() - first.y()).isPositive();
  }

  @Test
  void shouldHaveStandingAreas() {
    Venue venue =
        imported("Bereich;Reihe;Platz;Kapazität\nParkett;1;1;\nStehplatz;;;300\n".getBytes(UTF_8))
            .venue();

    VenueObject standing = venue.object(venue.objectCount() - 1);
    assertThat(standing.label()).isEqualTo("Stehplatz");
    assertThat(standing.kind()).isEqualTo(ObjectKind.AREA);
    assertThat(standing.capacity()).isEqualTo(300);
  }

  @Test
  void shouldPlaceSeatsAtTheListedPositions() {
    Venue venue = imported("Row;Seat;X;Y\nA;1;2,5;1\nA;2;1,5;1\n".getBytes(UTF_8)).venue();

    assertThat(labels(venue)).containsExactly("A-2", "A-1");
    assertThat(venue.object(1).x() - venue.object(0).x()).isEqualTo(500);
  }

  @Test
  void shouldNameTheLineOfASeatThatIsThereTwice() {
    Failure rejected = Lists.rejected((CLEAN + "Größe,A,2,Gold\n").getBytes(UTF_8));

    assertThat(rejected.faults())
        .singleElement()
        .satisfies(fault -> {
          assertThat(fault.place()).isEqualTo("line 6");
          assertThat(fault.code()).isEqualTo(ImportError.Code.DUPLICATE_LABEL);
          assertThat(fault.message()).contains("line 3");
        });
  }

  @Test
  void shouldDistinguishRowsWithNearlyTheSameName() {
    Venue venue = imported("Row,Seat\nA,1\na,1\n1,1\n01,1\n".getBytes(UTF_8)).venue();

    assertThat(labels(venue)).containsExactlyInAnyOrder("A-1", "a-1", "1-1", "01-1");
  }

  @Test
  void shouldNotMistakeARunningNumberForTheSeat() {
    Venue venue = imported("Nr.;Reihe;Platz\n1;A;7\n2;A;8\n".getBytes(UTF_8)).venue();

    assertThat(labels(venue)).containsExactly("A-7", "A-8");
  }

  @Test
  void shouldNotLoseSeatsWithADateInAnotherColumn() throws IOException {
    byte[] list =
        Lists.oneSheet(sheet -> {
          row(sheet, 0, "Row", "Seat", "Repaired");
          row(sheet, 1, "A", 1, 46_000);
          row(sheet, 2, "A", 2);
          sheet.style(1, 2).format("d. mmm").set();
        });

    assertThat(labels(imported(list).venue())).containsExactly("A-1", "A-2");
  }

  @Test
  void shouldNameTheLineWhoseQuotationMarkIsNotClosed() {
    Failure rejected = Lists.rejected("Row,Seat\nA,1\n\"B,1\nC,1\nD,1\n".getBytes(UTF_8));

    assertThat(rejected.faults().getFirst().place()).isEqualTo("line 3");
  }

  @Test
  void shouldAskForHeaders() {
    Failure rejected = Lists.rejected("A,1\nA,2\n".getBytes(UTF_8));

    assertThat(rejected.faults().getFirst().message())
        .contains("headers such as Section, Row and Seat");
  }

  @Test
  void shouldReportThatExcelHasMadeADateOfASeat() throws IOException {
    byte[] list =
        Lists.oneSheet(sheet -> {
          row(sheet, 0, "Row", "Seat");
          row(sheet, 1, "A", 46_000);
          sheet.style(1, 1).format("d. mmm").set();
        });

    assertThat(Lists.rejected(list).faults().getFirst().message())
        .contains("turned this line's seat into a date");
  }

  @Test
  void shouldReadEachSheetAsASectionOrOnlyOneSheet() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Workbook book = new Workbook(bytes, "test", "1.0")) {
      Worksheet stalls = book.newWorksheet("Stalls");
      row(stalls, 0, "Our house");
      row(stalls, 1, "Row", "Seat");
      row(stalls, 2, "A", "1-2");
      Worksheet balcony = book.newWorksheet("Balcony");
      row(balcony, 0, "Seat", "Category", "Row");
      row(balcony, 1, 1, "Gold", "A");
      row(book.newWorksheet("Notes"), 0, "Call the fire brigade");
    }
    byte[] list = bytes.toByteArray();

    Failure rejected = Lists.rejected(list);
    assertThat(rejected.faults().getFirst().code()).isEqualTo(ImportError.Code.TOO_MANY_OBJECTS);
    assertThat(rejected.question())
        .isNotNull()
        .satisfies(
            question -> assertThat(question.code()).isEqualTo(SeatListImportQuestion.Code.SHEET))
        .satisfies(question ->
            assertThat(question.choices())
                .extracting(SeatListImportQuestion.Choice::value)
                .containsExactly("*", "Stalls", "Balcony"));
    assertThat(labels(ofSheet(list, "*")))
        .containsExactly("Stalls-A-1", "Stalls-A-2", "Balcony-A-1");
    assertThat(labels(ofSheet(list, "Balcony"))).containsExactly("A-1");
  }

  private static Venue ofSheet(byte[] list, String sheet) {
    return imported(list, new SeatListImportOptions("", sheet, List.of(), true)).venue();
  }
}
