package io.seatkeeper.server.api.inventory.export;

import io.seatkeeper.server.exchange.ApiResponse;

/**
 * A table file that is written cell by cell and emitted in chunks, so it is never fully in memory.
 */
public interface TableExport {
  String type();

  /** Returns the file extension, without the dot. */
  String ending();

  /** Returns the suffix for the headers of time columns. */
  String timesIn();

  /** Adds the first row, with the columns' names. Call it before all others. */
  TableExport head(String... names);

  TableExport cell(String value);

  TableExport cell(long value);

  /** Adds an amount with its currency's number of decimal places. */
  TableExport amount(long minorUnits, int digits);

  TableExport time(long wallMillis);

  TableExport end();

  /** Returns the bytes written since the last call; may be empty. */
  byte[] take();

  /** The rest of the file. No row comes after it. */
  byte[] finish();

  /** Returns the Content-Disposition header for a file name without its extension. */
  default String disposition(String fileName) {
    return "attachment; filename=\"" + fileName + "." + ending() + "\"";
  }

  /** Returns the whole table as one response. Only for small tables. */
  default ApiResponse answer(String fileName) {
    return ApiResponse.of(200, type(), finish()).with("content-disposition", disposition(fileName));
  }
}
