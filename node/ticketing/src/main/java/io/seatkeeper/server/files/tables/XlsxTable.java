package io.seatkeeper.server.files.tables;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import org.dhatim.fastexcel.TimestampUtil;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/**
 * A table in .xlsx format for spreadsheet users. Cells are typed, so no locale mistakes a seat
 * label for a date, a reference for a number, or an amount for text.
 */
public final class XlsxTable implements TableExport {
  private static final String TIME_FORMAT = "yyyy-mm-dd hh:mm:ss";
  private static final int AMOUNT_WIDTH = 12;
  private static final int MIN_WIDTH = 8;
  private static final int MAX_WIDTH = 50;

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final Workbook workbook = new Workbook(bytes, "Seatkeeper", null);
  private final String name;
  private final ZoneId zone;
  private final int rowsOfSheet;
  private Worksheet sheet;
  private int sheets = 1;
  private String[] names = {};
  private int[] widths = {};
  private int row;
  private int column;

  /** The number format of the row's cells from {@link #formattedFrom} on. */
  private String format = "";

  private int formattedFrom;

  /** Creates an empty table with a sheet name, and the zone in which times are shown. */
  public XlsxTable(String name, ZoneId zone) {
    this(name, zone, Worksheet.MAX_ROWS);
  }

  /** Creates a table that continues on a new sheet after the given number of rows. */
  XlsxTable(String name, ZoneId zone, int rowsOfSheet) {
    this.name = name;
    this.zone = zone;
    this.rowsOfSheet = rowsOfSheet;
    this.sheet = workbook.newWorksheet(name);
  }

  @Override
  public String contentType() {
    return "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
  }

  @Override
  public String fileExtension() {
    return "xlsx";
  }

  @Override
  public String timeZoneSuffix() {
    return " (" + zone.getId() + ")";
  }

  @Override
  public XlsxTable headerRow(String... columns) {
    names = columns;
    widths = new int[columns.length];
    return writeHeader();
  }

  /** Adds a row that stands out, for sheets with several tables. Call {@link #headerRow} first. */
  public XlsxTable boldRow(String... texts) {
    for (String value : texts) {
      cell(value);
    }
    sheet.range(row, 0, row, texts.length - 1).style().bold().set();
    return endRow();
  }

  /** Prints the sheet in landscape, one page wide. */
  public XlsxTable fitToPageWidth() {
    sheet.pageOrientation("landscape");
    sheet.setFitToPage(true);
    sheet.fitToWidth((short) 1);
    sheet.fitToHeight((short) 0);
    return this;
  }

  private XlsxTable writeHeader() {
    for (String name : names) {
      cell(name);
    }
    sheet.range(0, 0, 0, names.length - 1).style().bold().set();
    sheet.freezePane(0, 1);
    return endRow();
  }

  @Override
  public XlsxTable cell(String value) {
    beginRow();
    if (!value.isEmpty()) {
      // Inline, because texts that cells share stay in memory until the end.
      sheet.inlineString(row, column, value);
    }
    return advanceColumn("", value.length());
  }

  @Override
  public XlsxTable cell(long value) {
    return numberCell(value, "", MIN_WIDTH);
  }

  @Override
  public XlsxTable amountCell(long minorUnits, int digits) {
    int behindPoint = Math.max(0, digits);
    return numberCell(
        BigDecimal.valueOf(minorUnits, behindPoint),
        behindPoint == 0 ? "#,##0" : "#,##0." + "0".repeat(behindPoint),
        AMOUNT_WIDTH);
  }

  @Override
  public XlsxTable timeCell(long wallMillis) {
    Instant second = Instant.ofEpochMilli(wallMillis).truncatedTo(ChronoUnit.SECONDS);
    return numberCell(
        TimestampUtil.convertDate(LocalDateTime.ofInstant(second, zone)),
        TIME_FORMAT,
        TIME_FORMAT.length());
  }

  private XlsxTable numberCell(Number value, String cellFormat, int width) {
    beginRow();
    sheet.value(row, column, value);
    return advanceColumn(cellFormat, width);
  }

  private void beginRow() {
    if (row == rowsOfSheet) {
      writeSheet(Worksheet::finish);
      sheets++;
      sheet = workbook.newWorksheet(name + " " + sheets);
      row = 0;
      writeHeader();
    }
  }

  private XlsxTable advanceColumn(String cellFormat, int width) {
    if (!cellFormat.equals(format)) {
      applyFormat();
      format = cellFormat;
    }
    widths[column] = Math.clamp(width, Math.max(MIN_WIDTH, widths[column]), MAX_WIDTH);
    column++;
    return this;
  }

  /** Neighbours are formatted at once: a call costs more than a cell. */
  private void applyFormat() {
    if (!format.isEmpty()) {
      sheet.range(row, formattedFrom, row, column - 1).style().format(format).set();
    }
    formattedFrom = column;
  }

  @Override
  public XlsxTable endRow() {
    applyFormat();
    format = "";
    formattedFrom = 0;
    column = 0;
    row++;
    return this;
  }

  @Override
  public byte[] drainBytes() {
    writeSheet(Worksheet::flush);
    return drainBuffer();
  }

  @Override
  public byte[] finish() {
    writeSheet(last -> {
      last.finish();
      workbook.finish();
    });
    return drainBuffer();
  }

  private byte[] drainBuffer() {
    byte[] result = bytes.toByteArray();
    bytes.reset();
    return result;
  }

  /** Column widths depend only on the cells added before the sheet's first flush. */
  private void writeSheet(SheetWriter step) {
    for (int i = 0; i < widths.length; i++) {
      sheet.width(i, widths[i] + 2);
    }
    try {
      step.write(sheet);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private interface SheetWriter {
    void write(Worksheet sheet) throws IOException;
  }
}
