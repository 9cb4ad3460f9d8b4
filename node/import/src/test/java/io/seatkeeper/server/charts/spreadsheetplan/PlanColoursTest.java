package io.seatkeeper.server.charts.spreadsheetplan;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.seatlist.Lists;
import io.seatkeeper.server.charts.seatlist.SeatListImportOptions;
import io.seatkeeper.server.sheets.formats.SheetFills;
import io.seatkeeper.server.sheets.values.CellFills;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The colours of a plan in cells. In these plans a letter behind # paints its cell. */
class PlanColoursTest {
  private static final Map<String, String> PAINTS =
      Map.of("y", "FFC000", "b", "9BC2E6", "n", "2F5597", "g", "D9D9D9");
  private static final String ROWS = "A,1#y,2#y,3#y,4#y/B,1#b,2#b,3#b,4";

  private static Success imported(String plan) throws IOException {
    return imported(plan, SeatListImportOptions.NONE);
  }

  private static Success imported(String plan, SeatListImportOptions options) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Workbook book = new Workbook(bytes, "test", "1.0")) {
      book.newWorksheet("Read me").value(0, 0, "Nothing");
      Worksheet sheet = book.newWorksheet("Hall");
      String[] lines = plan.split("/", -1);
      for (int line = 0; line < lines.length; line++) {
        String[] cells = lines[line].split(",", -1);
        for (int column = 0; column < cells.length; column++) {
          String[] cell = cells[column].split("#", -1);
          sheet.value(line, column, cell[0]);
          if (cell.length > 1) {
            sheet.style(line, column).fillColor(PAINTS.get(cell[1])).set();
          }
        }
      }
    }
    return Lists.imported(bytes.toByteArray(), options);
  }

  /** Of the first seat of each row, and of the last seat. */
  private static String categories(Venue venue) {
    return IntStream.of(0, 4, venue.objectCount() - 1)
        .mapToObj(object -> venue.categories().get(venue.object(object).category()).label())
        .collect(Collectors.joining(" | "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
          %s : Yellow | Blue | Seats
          %s//,#y,Gold/,#b,Silver : Gold | Silver | Seats
          %s//#y,Gold,€45/#b,VIP,30 : Gold | VIP | Seats
          %s//45#y/30#b : 45 | 30 | Seats
          %s//Gold#y,45/VIP#b,30 : Gold | VIP | Seats
          ,Gold#y,,Silver#b/,,STAGE#g/%s : Gold | Silver | Seats
          A,1#y,2#y,3#y,4#y,,#y,45/B,1#b,2#b,3#b,4,,#b,30 : 45 | 30 | Seats
          A#y,1#y,2#y,3#y,4#y/B#b,1#b,2#b,3#b,4#n : Yellow | Blue | Blue 2
          A,1#g,2#g,3#g,4#g/B,1#g,2#g,3#g,4#g : Seats | Seats | Seats
          """)
  void shouldMapColoursToTheCategoriesOfTheLegend(String plan, String categories)
      throws IOException {
    Success imported = imported(plan.replace("%s", ROWS));

    assertThat(Lists.neighbours(imported)).isEqualTo("A 1 2 3 4 | B 1 2 3 4");
    assertThat(categories(imported.venue())).isEqualTo(categories);
    assertThat(imported.notes()).noneMatch(note -> note.contains("not read"));
  }

  @Test
  void shouldKeepTheColoursAndPricesOfTheKey() throws IOException {
    Success imported = imported(ROWS + "//#y,Class 1,45/#b,Class 2 (€30)");

    assertThat(imported.venue().categories().getFirst().color()).isEqualTo("#ffc000");
    assertThat(imported.prices()).isEqualTo(Map.of("Class 1", "45", "Class 2 (€30)", "€30"));
  }

  @Test
  void shouldLeaveAColouredHeadingItsSection() throws IOException {
    Success imported = imported("Stalls#y/A,1#y,2#y,3#y,4#y/Circle#b/A,1#b,2#b,3#b,4#b");

    assertThat(Lists.neighbours(imported)).isEqualTo("Stalls-A 1 2 3 4 | Circle-A 1 2 3 4");
    assertThat(categories(imported.venue())).isEqualTo("Stalls | Circle | Circle");
  }

  @Test
  void shouldMarkWheelchairPlacesByTheLegend() throws IOException {
    Venue venue = imported(ROWS + "//#b,Wheelchair").venue();

    assertThat(venue.object(venue.indexOf("B-1")).accessible()).isTrue();
    assertThat(venue.object(venue.indexOf("A-1")).accessible()).isFalse();
  }

  @Test
  void shouldGiveEmptyColouredCellsThePrintedLabels() throws IOException {
    Success imported = imported(",101,102,,103,104/10,#y,#y,#g,#y,#y/11,#b,#b,#g,#b,//,#y,Gold");

    assertThat(Lists.neighbours(imported))
        .isEqualTo("10 101 102 | 10 103 104 | 11 101 102 | 11 103");
  }

  @Test
  void shouldNameTheColoursOfMarksByTheKey() throws IOException {
    Success imported = imported(",5,6,7,8/A,■#y,■#y,■#y,■#y/B,■#b,■#b,■#b,■//,#y,Gold/,#b,Silver");

    assertThat(categories(imported.venue())).isEqualTo("Gold | Silver | Seats");
  }

  @Test
  void shouldResolveThemeAndPaletteColours() throws IOException {
    byte[] book =
        Lists.zip(
            Map.of(
                "xl/workbook.xml",
                "<workbook xmlns:r='r'><sheets><sheet name='Hall' r:id='one'/></sheets></workbook>",
                "xl/_rels/workbook.xml.rels",
                "<Relationships><Relationship Id='one' Target='/xl/hall.xml'/></Relationships>",
                "xl/theme/theme1.xml",
                "<theme><clrScheme><accent1><srgbClr val='4472C4'/></accent1></clrScheme></theme>",
                "xl/styles.xml",
                """
                <styleSheet><fills><fill><patternFill patternType='none'/></fill>
                <fill><patternFill patternType='solid'><fgColor theme='4' tint='0.79998'/></patternFill></fill>
                <fill><patternFill patternType='solid'><fgColor indexed='43'/></patternFill></fill></fills>
                <cellXfs><xf/><xf fillId='1'/><xf fillId='2'/></cellXfs></styleSheet>
                """,
                "xl/hall.xml",
                "<worksheet><row r='3'><c r='AA3' s='1'/><c s='2'/><c/></row></worksheet>"));

    CellFills fills = SheetFills.read(book, "Hall");

    assertThat(IntStream.of(26, 27, 28).map(column -> fills.colourAt(3, column)))
        .containsExactly(0xDAE3F3, 0xFFFF99, CellFills.NONE);
  }

  @Test
  void shouldResolveTheColoursOfLibreOffice() throws IOException {
    byte[] book =
        Lists.zip(
            Map.of(
                "styles.xml",
                "<styles><style name='Good'><table-cell-properties"
                    + " background-color='#ccffcc'/></style></styles>",
                "content.xml",
                """
                <content><style name='ce1' parent-style-name='Good'/>
                <style name='ce2'><table-cell-properties background-color='#ff0000'/></style>
                <spreadsheet><table name='Hall'><table-column default-cell-style-name='ce2'/>
                <table-row number-rows-repeated='2'><table-cell/>
                <table-cell style-name='ce1' number-columns-repeated='2'/></table-row>
                <table-row><table-cell style-name='Default'/></table-row></table></spreadsheet></content>
                """));

    CellFills fills = SheetFills.read(book, "Hall");

    assertThat(List.of(fills.colourAt(2, 0), fills.colourAt(2, 2), fills.colourAt(3, 0)))
        .containsExactly(0xFF0000, 0xCCFFCC, CellFills.NONE);
  }

  @Test
  void shouldLeaveOutSeatsThatTheLegendMarksAsSold() throws IOException {
    Success imported = imported(ROWS + "//,#y,Gold/,#b,Sold", Lists.ASKING);

    assertThat(Lists.neighbours(imported)).isEqualTo("A 1 2 3 4 | B 4");
    assertThat(imported.notes()).anyMatch(note -> note.endsWith("B 1, B 2, B 3."));
  }
}
