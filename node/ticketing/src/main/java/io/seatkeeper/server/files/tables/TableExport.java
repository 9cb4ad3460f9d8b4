package io.seatkeeper.server.files.tables;

import io.seatkeeper.server.requests.ApiResponse;

/**
 * A table file that is written cell by cell and emitted in chunks, so it is never fully in memory.
 */
public interface TableExport {
  String contentType();

  /** Returns the file extension, without the dot. */
  String fileExtension();

  /** Returns the suffix for the headers of time columns. */
  String timeZoneSuffix();

  /** Adds the first row, with the columns' names. Call it before all others. */
  TableExport headerRow(String... names);

  TableExport cell(String value);

  TableExport cell(long value);

  /** Adds an amount with its currency's number of decimal places. */
  TableExport amountCell(long minorUnits, int digits);

  TableExport timeCell(long wallMillis);

  TableExport endRow();

  /** Returns the bytes written since the last call; may be empty. */
  byte[] drainBytes();

  /** The rest of the file. No row comes after it. */
  byte[] finish();

  /** Returns the Content-Disposition header for a file name without its extension. */
  default String contentDisposition(String fileName) {
    return "attachment; filename=\"" + fileName + "." + fileExtension() + "\"";
  }

  /** Returns the whole table as one response. Only for small tables. */
  default ApiResponse toResponse(String fileName) {
    return ApiResponse.of(200, contentType(), finish())
        .withHeader("content-disposition", contentDisposition(fileName));
  }
}
