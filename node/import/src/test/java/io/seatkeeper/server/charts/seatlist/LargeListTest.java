package io.seatkeeper.server.charts.seatlist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.seatkeeper.server.charts.drawing.DrawingLimits;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Failure;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.sheets.formats.RowCollector;
import io.seatkeeper.server.sheets.formats.TableFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.function.ObjIntConsumer;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lists that are larger than any venue, or look as if they were. */
@Order(1)
@Tag("integration")
class LargeListTest {
  private static final int LAST_COLUMN_OF_EXCEL = 16_383;

  @Test
  void shouldNameTheLineThatGoesFarToTheRight() throws IOException {
    byte[] wide = seats(4_000, (sheet, line) -> sheet.value(line, LAST_COLUMN_OF_EXCEL, 1));

    assertThat(rejected(wide).message()).contains("Line 2 ", "column 16384");
  }

  @Test
  void shouldReadAListWhoseFormatsGoFarToTheRight() throws IOException {
    byte[] formatted =
        seats(50, (sheet, line) -> sheet.style(line, LAST_COLUMN_OF_EXCEL).bold().set());

    assertThat(read(formatted)).isInstanceOf(Success.class);
  }

  @Test
  void shouldRejectFormatsFarToTheRightInThousandsOfLines() throws IOException {
    byte[] formatted =
        Lists.oneSheet(sheet -> {
          for (int line = 0; line < 13_000; line++) {
            sheet.style(line, LAST_COLUMN_OF_EXCEL).bold().set();
            // The writer would otherwise keep and measure all 16,384 cells of each line.
            sheet.flush();
          }
        });

    assertThat(rejected(formatted).message()).contains("formatting far to the right");
  }

  @Test
  void shouldRejectMoreLinesThanAVenueHasPlaces() {
    byte[] endless = ("Seat\n" + "1\n".repeat(RowCollector.MAX_LINES + 1)).getBytes(UTF_8);

    assertThat(rejected(endless).message()).contains("250000 lines");
  }

  @Test
  void shouldRejectAShortListThatExpandsToTooManyPlaces() {
    StringBuilder ranges = new StringBuilder("Row,Seat\n");
    for (int line = 0; line < 300; line++) {
      ranges.append("R").append(line).append(",1-900\n");
    }

    assertThat(rejected(ranges.toString().getBytes(UTF_8)).message())
        .contains("200000 places up to line 224");
  }

  @Test
  void shouldRejectTooManyTexts() {
    StringBuilder numbers = new StringBuilder("Row,Seat\n");
    for (int line = 0; line < 100_000; line++) {
      numbers.append("A,x");
      for (int column = 0; column < 17; column++) {
        numbers.append(',').append(1_000_000 + 17 * line + column);
      }
      numbers.append('\n');
    }

    assertThat(rejected(numbers.toString().getBytes(UTF_8)).message())
        .contains("too many different text values");
  }

  @Test
  void shouldCountPlacesBeforeItMakesThem() {
    StringBuilder seats = new StringBuilder("Section,Row,Seat,Category,Price\n");
    for (int line = 0; line <= DrawingLimits.MAX_OBJECTS; line++) {
      seats.append("Block ").append(line / 2_000).append(',').append(line / 50 % 40 + 1);
      seats.append(',').append(line % 50 + 1).append(",Gold,90\n");
    }
    byte[] list = seats.toString().getBytes(UTF_8);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    ImportError error = rejected(list);

    assertThat(threads.getCurrentThreadAllocatedBytes() - before)
        .isLessThan(1_500L * DrawingLimits.MAX_OBJECTS);
    assertThat(error.message()).contains("200000 places up to line 200002");
  }

  @Test
  void shouldRejectAnOversizedCell() {
    String endless = "Row,Seat\nA,1\nA," + "2".repeat(40_000) + "\n";

    assertThat(rejected(endless.getBytes(UTF_8)).message()).startsWith("Line 3 has a cell of more");
  }

  @Test
  void shouldRejectOneEndlessLine() {
    byte[] drawn = "<path d='M1 1'/>".repeat(1_200_000).getBytes(UTF_8);

    assertThat(rejected(drawn).message()).startsWith("Line 1 has a cell of more");
  }

  @Test
  void shouldReportTheLineOfAnUnclosedQuotationMark() {
    String open = "Row,Seat\nA,1\nA,\"2\n" + "A,3\n".repeat(20_000);

    assertThat(read(open.getBytes(UTF_8)))
        .isInstanceOfSatisfying(
            Failure.class,
            result -> {
              assertThat(result.faults().getFirst().place()).isEqualTo("line 3");
              assertThat(result.faults().getFirst().message()).contains("quotation mark");
            });
  }

  @Test
  void shouldRejectBinaryInput() {
    byte[] picture = {'%', 'P', 'D', 'F', '\n', (byte) 0xE2, 0, (byte) 0xFF, '\n'};

    assertThat(read(picture))
        .isInstanceOfSatisfying(
            Failure.class,
            result ->
                assertThat(result.faults().getFirst().message())
                    .startsWith("This is neither a text file nor a workbook."));
  }

  @Test
  void shouldCountTheLinesOfAWorkbookBeforeItReadsThem() throws IOException {
    byte[] endless =
        Lists.oneSheet(sheet -> {
          for (int line = 0; line <= RowCollector.MAX_LINES; line++) {
            sheet.value(line, 0, line);
          }
        });
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    ImportError error = rejected(endless);

    assertThat(threads.getCurrentThreadAllocatedBytes() - before)
        .isLessThan(300L * RowCollector.MAX_LINES);
    assertThat(error.message()).contains("250000 lines");
  }

  @Test
  void shouldReadNoMoreThanItsLimit() {
    byte[] blanks = new byte[TableFile.MAX_BYTES + 1];

    assertThat(rejected(blanks).message()).contains("32 MiB");
  }

  private static ImportError rejected(byte[] list) {
    ImportResult result = read(list);
    assertThat(result).isInstanceOf(Failure.class);
    assertThat(((Failure) result).faults()).hasSize(1);
    ImportError error = ((Failure) result).faults().getFirst();
    assertThat(error.code()).isEqualTo(ImportError.Code.TOO_LARGE);
    return error;
  }

  private static ImportResult read(byte[] list) {
    return SeatListImporter.read(() -> new ByteArrayInputStream(list), SeatListImportOptions.NONE);
  }

  /** A row of seats, each in a line with something more. */
  private static byte[] seats(int seats, ObjIntConsumer<Worksheet> more) throws IOException {
    return Lists.oneSheet(sheet -> {
      sheet.value(0, 0, "Row");
      sheet.value(0, 1, "Seat");
      for (int line = 1; line <= seats; line++) {
        sheet.value(line, 0, "A");
        sheet.value(line, 1, line);
        more.accept(sheet, line);
        sheet.flush();
      }
    });
  }
}
