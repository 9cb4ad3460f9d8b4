package io.seatkeeper.server.sheets;

import io.seatkeeper.server.cells.SheetRow;

/** Inspects rows as they are read, so that an oversized list is not read to the end. */
@FunctionalInterface
public interface RowInspector {
  RowInspector NONE = _ -> {};

  void count(SheetRow row) throws RowCollector.TooMuchException;
}
