package io.seatkeeper.server.sheets.formats;

import com.fasterxml.aalto.UncheckedStreamException;
import io.seatkeeper.server.sheets.values.DateCorruptedRange;
import io.seatkeeper.server.sheets.values.SeatRangeCell;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ExcelReaderException;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.jspecify.annotations.Nullable;

/** Reads the tables of a workbook that a spreadsheet has saved. */
final class WorkbookReader {
  /** The text of a cell whose formula failed. */
  static final String ERROR = "#ERROR!";

  /** Days, months or years in a cell's format, outside of quoted text. */
  private static final Pattern DATED =
      Pattern.compile("^(?:[^\"\\[]|\"[^\"]*\"|\\[[^]]*])*?[dmy]", Pattern.CASE_INSENSITIVE);

  /** The format of cells that nobody has given one. */
  private static final String GENERAL = "General";

  /** The file in Excel's workbooks that has the texts of all cells. */
  private static final String TEXTS = "sharedStrings.xml";

  /** No workbook is shorter, and the library does not look at less. */
  private static final int SIGNATURE_BYTES = 8;

  private static final Pattern ZEROS = Pattern.compile("0{4,20}");

  /** Times are parts of a day, and seldom whole seconds. */
  private static final long HALF_SECOND_NANOS = 500_000_000;

  static final String XML = ".xml";

  private WorkbookReader() {}

  static boolean isWorkbook(byte[] bytes) {
    return bytes.length >= SIGNATURE_BYTES && ReadableWorkbook.isOOXMLZipHeader(bytes);
  }

  /** Whether it is a workbook of before 2007, or one with a password. */
  static boolean isLegacyOrEncrypted(byte[] bytes) {
    return bytes.length >= SIGNATURE_BYTES && ReadableWorkbook.isOLE2Header(bytes);
  }

  /**
   * Returns the visible, non-empty sheets.
   *
   * @throws IOException if the file is damaged or not a workbook
   * @throws RowCollector.TooMuchException if it is larger than any venue needs
   */
  static List<NamedSheet> sheets(byte[] bytes, Function<String, RowInspector> inspectors)
      throws IOException {
    try (ZipFile zip =
        ZipFile.builder().setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes)).get()) {
      ZipArchiveEntry content = zip.getEntry(OdsReader.CONTENT);
      if (content != null) {
        try (InputStream sheets =
            new WorkbookStream(zip.getInputStream(content), TableFile.MAX_UNPACKED_BYTES)) {
          return OdsReader.sheets(sheets, inspectors, new RowCollector());
        }
      }
      checkSize(zip);
      try {
        return excelSheets(bytes, zip, inspectors);
      } catch (NumberFormatException | IndexOutOfBoundsException _) {
        return excelSheets(WorkbookRepair.withoutInvalidStyles(zip), zip, inspectors);
      }
    } catch (NumberFormatException | IndexOutOfBoundsException e) {
      throw new IOException("The workbook has an invalid index", e);
    }
  }

  private static List<NamedSheet> excelSheets(
      byte[] bytes, ZipFile zip, Function<String, RowInspector> inspectors) throws IOException {
    RowCollector collector = new RowCollector();
    try (ReadableWorkbook book =
        new ReadableWorkbook(
            new ByteArrayInputStream(bytes),
            new ReadingOptions(WorkbookXml.hasStyles(zip), true))) {
      List<NamedSheet> sheets = new ArrayList<>();
      for (Sheet sheet : book.getSheets().toList()) {
        boolean isSeen = sheet.getVisibility() == SheetVisibility.VISIBLE;
        RowInspector places = isSeen ? inspectors.apply(sheet.getName()) : RowInspector.NONE;
        List<SheetRow> lines = lines(sheet, collector, places);
        if (isSeen && !lines.isEmpty()) {
          sheets.add(
              new NamedSheet(sheet.getName(), lines, WorkbookXml.hiddenRows(zip, sheet.getName())));
        }
      }
      return sheets;
    } catch (ExcelReaderException
        | UncheckedIOException
        | XMLStreamException
        | UncheckedStreamException e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    }
  }

  /** A few packed bytes can be very many, and the texts of a workbook are read as a whole. */
  private static void checkSize(ZipFile zip) throws IOException {
    long left = TableFile.MAX_UNPACKED_BYTES;
    for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
      long limit = entry.getName().endsWith(TEXTS) ? TableFile.MAX_BYTES : left;
      InputStream in = zip.getInputStream(entry);
      try (InputStream stream =
          entry.getName().endsWith(XML)
              ? new WorkbookStream(in, Math.min(limit, left))
              : new BoundedStream(in, Math.min(limit, left))) {
        left -= stream.transferTo(OutputStream.nullOutputStream());
      }
    }
  }

  private static List<SheetRow> lines(Sheet sheet, RowCollector collector, RowInspector places)
      throws IOException {
    List<SheetRow> lines = new ArrayList<>();
    try (Stream<Row> rows = sheet.openStream()) {
      for (Row row : (Iterable<Row>) rows::iterator) {
        collector.countScannedCells(row.getRowNum(), row.getCellCount());
        int width = width(row);
        if (width > 0) {
          collector.count(row.getRowNum(), width);
          lines.add(new SheetRow(row.getRowNum(), cells(row, width, collector)));
          places.count(lines.getLast());
        }
      }
    }
    return lines;
  }

  /** Up to the last cell with a text; formats alone can go on for thousands. */
  private static int width(Row row) {
    int width = row.getCellCount();
    while (width > 0 && text(row, width - 1).isEmpty()) {
      width--;
    }
    return width;
  }

  private static List<String> cells(Row row, int width, RowCollector collector)
      throws RowCollector.TooMuchException {
    String[] cells = new String[width];
    for (int column = 0; column < width; column++) {
      cells[column] = collector.intern(text(row, column));
    }
    return List.of(cells);
  }

  private static String text(Row row, int column) {
    Cell cell = row.getCell(column);
    return cell == null ? "" : text(cell);
  }

  private static String text(Cell cell) {
    String raw = cell.getRawValue();
    if (cell.getType() == CellType.ERROR) {
      return ERROR;
    }
    if (raw == null) {
      return "";
    }
    if (cell.getType() == CellType.STRING) {
      return CellText.normalise(raw);
    }
    if (cell.getType() == CellType.NUMBER && isDate(cell.getDataFormatString())) {
      return date(cell);
    }
    String number = CellText.normaliseNumber(raw);
    return number == null
        ? CellText.normalise(raw)
        : padWithZeros(number, cell.getDataFormatString());
  }

  private static String date(Cell cell) {
    try {
      return DateCorruptedRange.markWorkbookDate(
          cell.asDate().plusNanos(HALF_SECOND_NANOS).withNano(0).toString());
    } catch (DateTimeException | ArithmeticException _) {
      return DateCorruptedRange.markWorkbookDate("");
    }
  }

  /** The numbers of members often have zeros in front, which only the cell's format knows. */
  private static String padWithZeros(String number, @Nullable String format) {
    return format != null && ZEROS.matcher(format).matches() && SeatRangeCell.isNumber(number)
        ? "0".repeat(Math.max(0, format.length() - number.length())) + number
        : number;
  }

  /** Most cells have the format General, or none. */
  private static boolean isDate(@Nullable String format) {
    return format != null && !format.equals(GENERAL) && DATED.matcher(format).find();
  }
}
