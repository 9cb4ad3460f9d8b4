package io.seatkeeper.server.sheets.formats;

import io.seatkeeper.server.sheets.values.SheetRow;

/** Inspects rows as they are read, so that an oversized list is not read to the end. */
@FunctionalInterface
public interface RowInspector {
  RowInspector NONE = _ -> {};

  void count(SheetRow row) throws RowCollector.TooMuchException;
}
