package io.seatkeeper.server.sheets;

import io.seatkeeper.server.cells.SheetRow;

/** Inspects rows as they are read, so that an oversized list is not read to the end. */
@FunctionalInterface
public interface RowInspector {
  /** Lets everything in. */
  RowInspector NONE = _ -> {};

  /** Looks at the next line of its sheet. */
  void count(SheetRow row) throws RowCollector.TooMuchException;
}
