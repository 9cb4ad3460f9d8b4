package io.seatkeeper.server.charts.seatlist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.drawing.ImportError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;

/** Seat lists as LibreOffice saves them. */
class OpenBookTest {
  private static final String EMPTY_REST =
      "<table:table-row table:number-rows-repeated=\"1048570\" table:style-name=\"ro1\">"
          + "<table:table-cell table:number-columns-repeated=\"16384\"/></table:table-row>";

  private static byte[] book(String sheets) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry("mimetype"));
      zip.write("application/vnd.oasis.opendocument.spreadsheet".getBytes(UTF_8));
      zip.putNextEntry(new ZipEntry("content.xml"));
      zip.write(
          """
          <?xml version="1.0" encoding="UTF-8"?>
          <office:document-content
            xmlns:office="urn:oasis:names:tc:opendocument:xmlns:office:1.0"
            xmlns:style="urn:oasis:names:tc:opendocument:xmlns:style:1.0"
            xmlns:text="urn:oasis:names:tc:opendocument:xmlns:text:1.0"
            xmlns:table="urn:oasis:names:tc:opendocument:xmlns:table:1.0"
            xmlns:calcext="urn:org:documentfoundation:names:experimental:calc:xmlns:calcext:1.0">
          <office:automatic-styles>
            <style:style style:name="ta1"><style:table-properties table:display="true"/></style:style>
            <style:style style:name="ta2"><style:table-properties table:display="false"/></style:style>
          </office:automatic-styles>
          <office:body><office:spreadsheet>%s</office:spreadsheet></office:body>
          </office:document-content>
          """
              .formatted(sheets)
              .getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }

  private static String sheet(String style, String rows) {
    return "<table:table table:name=\"Saal\" table:style-name=\""
        + style
        + "\">"
        + "<table:table-column table:number-columns-repeated=\"5\"/>"
        + rows
        + EMPTY_REST
        + "</table:table>";
  }

  private static String row(String... cells) {
    return "<table:table-row>" + String.join("", cells) + "</table:table-row>";
  }

  private static String text(String text) {
    return "<table:table-cell office:value-type=\"string\"><text:p>"
        + text
        + "</text:p></table:table-cell>";
  }

  private static String number(String number, String shown) {
    return "<table:table-cell office:value-type=\"float\" office:value=\""
        + number
        + "\"><text:p>"
        + shown
        + "</text:p></table:table-cell>";
  }

  private static Venue venue(byte[] list) {
    return Lists.imported(list).venue();
  }

  private static String objects(Venue venue) {
    return IntStream.range(0, venue.objectCount()).mapToObj(venue::object).toList().toString()
        + venue.categories();
  }

  @Test
  void shouldYieldTheSameVenueAsTheExcelWorkbook() throws IOException {
    String covered = "<table:covered-table-cell/>";
    byte[] open =
        book(
            sheet("ta2", row(text("Row"), text("Seat")) + row(text("Z"), number("9", "9")))
                + sheet(
                    "ta1",
                    row(text("Unser <text:span>Saal</text:span>"))
                        + "<table:table-row table:number-rows-repeated=\"2\"><table:table-cell"
                        + " table:number-columns-repeated=\"16384\"/></table:table-row>"
                        + row(text("Bereich"), text("Reihe"), text("Platz"), text("Preis"))
                        + row(
                            "<table:table-cell table:number-rows-spanned=\"4\""
                                + " office:value-type=\"string\"><office:annotation><text:p>Sabine:"
                                + " neu</text:p></office:annotation><text:p>Größter<text:s/>Rang"
                                + "</text:p></table:table-cell>",
                            text("A"),
                            number("1", "1,00"),
                            "<table:table-cell office:value-type=\"currency\""
                                + " office:value=\"45.5\"><text:p>45,50"
                                + " €</text:p></table:table-cell>")
                        + row(covered, text("A"), number("2", "2"), number("45.5", "45,50"))
                        + row(covered, text("B"), number("1", "1"), number("30", "30"))
                        + row(covered, text("B"), number("2", "2"), number("30", "30"))));
    ByteArrayOutputStream excel = new ByteArrayOutputStream();
    try (Workbook book = new Workbook(excel, "test", "1.0")) {
      Worksheet sheet = book.newWorksheet("Saal");
      sheet.value(0, 0, "Unser Saal");
      String[] headers = {"Bereich", "Reihe", "Platz", "Preis"};
      IntStream.range(0, 4).forEach(column -> sheet.value(3, column, headers[column]));
      sheet.value(4, 0, "Größter Rang");
      for (int seat = 0; seat < 4; seat++) {
        sheet.value(4 + seat, 1, seat < 2 ? "A" : "B");
        sheet.value(4 + seat, 2, seat % 2 + 1);
        sheet.value(4 + seat, 3, seat < 2 ? 45.5 : 30);
      }
      sheet.range(4, 0, 7, 0).merge();
    }

    Venue venue = venue(open);

    assertThat(objects(venue)).isEqualTo(objects(venue(excel.toByteArray())));
    assertThat(venue.name()).isEqualTo("Unser Saal");
    assertThat(venue.object(3).label()).isEqualTo("Größter Rang-B-2");
  }

  @Test
  void shouldRepeatLinesAndCells() throws IOException {
    String wide =
        "<table:table-cell table:number-columns-repeated=\"2\" office:value-type=\"float\""
            + " office:value=\"1\"><text:p>1</text:p></table:table-cell>";
    byte[] list = book(sheet("ta1", row(text("Row"), text("Seat")) + row(wide)));
    byte[] twice =
        book(
            sheet(
                "ta1",
                row(text("Row"), text("Seat"))
                    + row(wide)
                        .replace(
                            "<table:table-row>",
                            "<table:table-row" + " table:number-rows-repeated=\"2\">")));

    assertThat(venue(list).object(0).label()).isEqualTo("1-1");
    assertThat(Lists.rejected(twice).faults().getFirst().place()).isEqualTo("line 3");
  }

  @Test
  void shouldRejectAWorkbookThatExpandsBeyondTheLimit() throws IOException {
    String cell =
        "<table:table-cell table:number-columns-repeated=\"16384\" office:value-type=\"float\""
            + " office:value=\"1\"/>";
    byte[] list =
        book(
            sheet(
                "ta1",
                row(text("Row"), text("Seat"))
                    + "<table:table-row table:number-rows-repeated=\"1048576\">"
                    + cell
                    + "</table:table-row>"));

    assertThat(Lists.rejected(list).faults().getFirst().code())
        .isEqualTo(ImportError.Code.TOO_LARGE);
  }

  @Test
  void shouldRejectAnOversizedCellText() throws IOException {
    byte[] endless = book(sheet("ta1", row(text("Row"), text("x".repeat(2 << 20)))));

    assertThat(Lists.rejected(endless).faults().getFirst().message())
        .startsWith("The workbook has a text of more");
  }

  @Test
  void shouldReportThatAWorkbookIsDamaged() throws IOException {
    byte[] list = book("</wrong>");

    assertThat(Lists.rejected(list).faults().getFirst().message()).contains("password");
  }
}
