package io.seatkeeper.server.files.tables;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.sheets.formats.FormulaGuard;
import java.math.BigDecimal;
import java.time.Instant;

/**
 * A table of comma-separated values (RFC 4180) for programs. {@link FormulaGuard} protects
 * spreadsheet users from formula injection.
 */
public final class CsvTable implements TableExport {
  private final StringBuilder text = new StringBuilder();
  private boolean inRow;

  @Override
  public String contentType() {
    return "text/csv; charset=utf-8; header=present";
  }

  @Override
  public String fileExtension() {
    return "csv";
  }

  /** Empty, because each timestamp is marked as UTC. */
  @Override
  public String timeZoneSuffix() {
    return "";
  }

  @Override
  public CsvTable headerRow(String... names) {
    for (String name : names) {
      cell(name);
    }
    return endRow();
  }

  @Override
  public CsvTable cell(String value) {
    appendSeparator();
    String safeValue = FormulaGuard.guard(value);
    if (!needsQuotes(safeValue)) {
      text.append(safeValue);
    } else {
      text.append('"').append(safeValue.replace("\"", "\"\"")).append('"');
    }
    return this;
  }

  private static boolean needsQuotes(String cell) {
    return cell.contains("\"") || cell.contains(",") || cell.contains("\n") || cell.contains("\r");
  }

  @Override
  public CsvTable cell(long value) {
    appendSeparator();
    text.append(value);
    return this;
  }

  @Override
  public CsvTable amountCell(long minorUnits, int digits) {
    appendSeparator();
    text.append(BigDecimal.valueOf(minorUnits, Math.max(0, digits)).toPlainString());
    return this;
  }

  @Override
  public CsvTable timeCell(long wallMillis) {
    return cell(Instant.ofEpochMilli(wallMillis).toString());
  }

  @Override
  public CsvTable endRow() {
    text.append("\r\n");
    inRow = false;
    return this;
  }

  private void appendSeparator() {
    if (inRow) {
      text.append(',');
    }
    inRow = true;
  }

  @Override
  public byte[] drainBytes() {
    byte[] result = text.toString().getBytes(UTF_8);
    text.setLength(0);
    return result;
  }

  @Override
  public byte[] finish() {
    return drainBytes();
  }
}
