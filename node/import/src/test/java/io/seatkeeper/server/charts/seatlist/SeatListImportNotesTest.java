package io.seatkeeper.server.charts.seatlist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.charts.drawing.ImportResult.Failure;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.jsonformats.DrawingImporter;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Choice;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing of a list is lost in silence: it is read, or named. */
class SeatListImportNotesTest {
  private static final String VENUES = "venue_id,Row,Seat\n7,A,1\n7,A,2\n8,A,1\n8,B,1\n";

  private static String fault(byte[] list) {
    return Lists.rejected(list).faults().getFirst().message();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Sec,Row,Seat\nStalls,A,1-3",
        "SectionName,RowName,SeatNumber\nStalls,A,1-3",
        "Part of house,seat_row,seat_number\nStalls,A,1-3",
        "Section,Row,Start Seat,End Seat\nStalls,A,1,3",
        "Section,Row,Number of seats\nStalls,A,3",
        "Section,Row,No. of seats\nStalls,A,3",
        "Seat,Price\nStalls Row A Seat 1,4\nStalls Row A Seat 2,4\nStalls Row A Seat 3,4",
        "Stalls Reihe A Platz 1\nStalls Reihe A Platz 2\nStalls Reihe A Platz 3",
        "座席\nStalls A列 1番\nStalls A列 2番\nStalls A列 3番"
      })
  void shouldReadHeadersAndPlacesAsPeopleWriteThem(String list) {
    assertThat(Lists.neighbours(Lists.imported(list.getBytes(UTF_8), Lists.ASKING)))
        .isEqualTo("Stalls-A 1 2 3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "A,1"})
  void shouldRejectAFileOfAFewBytes(String list) {
    assertThat(fault(list.getBytes(UTF_8))).contains("Write headers");
  }

  @Test
  void shouldNameAColumnThatIsNotRead() {
    assertThat(Lists.imported("Row,Seat,Sponsor,Empty\nA,1,Bakery,\n").notes())
        .containsExactly("Column 3 (Sponsor) was not read.");
  }

  @Test
  void shouldReportThatSoldSeatsAreForSale() {
    assertThat(Lists.imported("Row,Seat,Status\nA,1,sold\nA,2,free\nA,3,sold\n").notes())
        .singleElement()
        .asString()
        .contains("Column 3 (Status)", "\"sold\" in 2 lines", "for sale like all others");
  }

  @Test
  void shouldImportAndCountWheelchairCompanionAndRestrictedViewSeats() {
    Success imported =
        Lists.imported(
            "Row,Seat,Wheelchair,Companion,Restricted view\nA,1,x,,\nA,2,,x,\nA,3,,,yes\n");

    assertThat(imported.venue().object(1).companion()).isTrue();
    assertThat(imported.venue().object(2).restrictedView()).isTrue();
    assertThat(imported.notes())
        .containsExactly(
            "Wheelchair spaces: 1.", "Companion seats: 1.", "Seats with a restricted view: 1.");
  }

  @Test
  void shouldNameLinesThatWereGuessed() {
    assertThat(Lists.imported("Row;Seats\nA;from 1 to 4\nB;left of 3\n").notes())
        .containsExactly(
            "Seats described in words were read: line 2 (from 1 to 4) as 4 seats.",
            "Each of these was read as the name of one seat: line 3 (left of 3).");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1-12 except 7", "20-1", "1-4, 5-7b", "1-99999"})
  void shouldNotShrinkARangeToOneSeat(String cell) {
    assertThat(fault(("Row;Seats\nA;" + cell + "\n").getBytes(UTF_8))).contains(cell);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "12-Jan",
        "Jan-12",
        "12/01/2026",
        "12.01.2026",
        "2026-01-12",
        "12. Jan",
        "12-janv",
        "1月12日"
      })
  void shouldFindDatesInText(String date) {
    assertThat(fault(("Row;Seats\nA;" + date + "\nB;1-10\n").getBytes(UTF_8)))
        .contains("into a date");
  }

  @Test
  void shouldMakeOneCategoryOfOnePrice() {
    Success imported =
        Lists.imported(
            """
            Row;Seat;Price
            A;1;€45
            A;2;45,00 €
            A;3;EUR 45.00
            A;4;45,-
            B;1;45,50
            C;1;1.200
            C;2;1200
            """);

    assertThat(imported.venue().categories())
        .extracting("label")
        .containsExactly("€45", "45,50", "1.200");
  }

  @ParameterizedTest
  @CsvSource({"windows-31j,1階席", "GBK,一楼池座", "x-windows-949,일층", "Big5,一樓座位"})
  void shouldReadListsFromEastAsia(String charset, String section) {
    byte[] list = ("Section,Row,Seat\n" + section + ",1,1\n").getBytes(Charset.forName(charset));

    assertThat(Lists.imported(list).venue().object(0).label()).isEqualTo(section + "-1-1");
  }

  @Test
  void shouldReadWindowsExtensionsOfAnEncoding() {
    byte[] list = "Section,Row,Seat\n①階,1,1\n".getBytes(Charset.forName("windows-31j"));
    SeatListImportOptions options = new SeatListImportOptions("shift_jis", "", List.of(), true);

    assertThat(Lists.imported(list, options).venue().object(0).label()).isEqualTo("①階-1-1");
  }

  @Test
  void shouldAskWhichVenueIsMeant() {
    Failure rejected = Lists.rejected(VENUES.getBytes(UTF_8));

    assertThat(rejected.question())
        .isNotNull()
        .extracting(SeatListImportQuestion::choices)
        .isEqualTo(List.of(new Choice("7", ""), new Choice("8", ""), new Choice("*", "")));
  }

  @Test
  void shouldImportTheChosenOneOfSeveralVenues() {
    SeatListImportOptions options = new SeatListImportOptions("", "", List.of(), true, null, "8");

    Success imported = Lists.imported(VENUES.getBytes(UTF_8), options);

    assertThat(Lists.neighbours(imported)).isEqualTo("A 1 | B 1");
    assertThat(imported.notes()).isEmpty();
  }

  @Test
  void shouldNameJsonThatComesAsAList() {
    assertThat(fault("[\n [ {\"code\": \"A1\"}]]".getBytes(UTF_8))).startsWith("This is JSON");
  }

  @ParameterizedTest
  @CsvSource({
    "%PDF-1.4, a PDF",
    "<?xml version=\"1.0\"?> <svg/>, (SVG)",
    "<html><table><tr><td>Row</td></tr></table></html>, (HTML)"
  })
  void shouldNameFilesOfOtherKinds(String file, String expectedMessage) {
    assertThat(fault(file.getBytes(UTF_8))).contains(expectedMessage);
    assertThat(((Failure) DrawingImporter.read(file.getBytes(UTF_8))).faults().getFirst().message())
        .contains(expectedMessage);
  }

  @Test
  void shouldOfferThePriceOfEachCategoryThatHasOne() {
    Success imported =
        Lists.imported("Seat;Category;Price\n1;Gold;€45\n2;Gold;45,00 €\n3;Rest;20\n4;Rest;25\n");

    assertThat(imported.prices()).isEqualTo(Map.of("Gold", "€45"));
    assertThat(imported.notes())
        .contains("These categories have several prices in the list, but only one was used: Rest.");
  }

  @Test
  void shouldNameSeatsOnTheSameSpot() {
    assertThat(Lists.imported("Row,Seat,X,Y\nA,1,10,10\nA,2,10,10\nA,3,50,10\n").notes())
        .anyMatch(note -> note.contains("on the same spot"));
  }

  @Test
  void shouldNameHiddenRows() throws IOException {
    List<String> seats = List.of("Seat", "A1", "A2", "A3");
    byte[] book =
        Lists.oneSheet(sheet -> {
          seats.forEach(seat -> sheet.value(seats.indexOf(seat), 0, seat));
          sheet.hideRow(2);
        });

    Success imported = Lists.imported(book);

    assertThat(Lists.neighbours(imported)).isEqualTo("A 1 2 3");
    assertThat(imported.notes())
        .anyMatch(note -> note.contains("hidden") && note.endsWith("line 3."));
  }
}
