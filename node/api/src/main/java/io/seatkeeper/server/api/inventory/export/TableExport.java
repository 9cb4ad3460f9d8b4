package io.seatkeeper.server.api.inventory.export;

import io.seatkeeper.server.exchange.ApiResponse;

/**
 * A table file that is written cell by cell and emitted in chunks, so it is never fully in memory.
 */
public interface TableExport {
  /** The file's media type. */
  String type();

  /** What the file's name ends with, after the point. */
  String ending();

  /** What the heads of columns with times add to their names. */
  String timesIn();

  /** Adds the first row, with the columns' names. Call it before all others. */
  TableExport head(String... names);

  /** Adds a text's cell. */
  TableExport cell(String value);

  /** Adds a number's cell. */
  TableExport cell(long value);

  /** Adds an amount's cell, with a point where the currency has one. */
  TableExport amount(long minorUnits, int digits);

  /** Adds a moment's cell. */
  TableExport time(long wallMillis);

  /** Ends the row. */
  TableExport end();

  /** What the file has got since the last time; may be nothing yet. */
  byte[] take();

  /** The rest of the file. No row comes after it. */
  byte[] finish();

  /** How browsers are told to keep the file, and under which name. */
  default String disposition(String fileName) {
    return "attachment; filename=\"" + fileName + "." + ending() + "\"";
  }

  /** The answer with a whole table that is small. */
  default ApiResponse answer(String fileName) {
    return ApiResponse.of(200, type(), finish()).with("content-disposition", disposition(fileName));
  }
}
