package io.seatkeeper.server.sheets;

import io.seatkeeper.server.cells.SheetRow;

/** Looks at lines while they come in, so that a list with too many is not read to its end. */
@FunctionalInterface
public interface RowInspector {
  /** Lets everything in. */
  RowInspector NONE = _ -> {};

  /** Looks at the next line of its sheet. */
  void count(SheetRow row) throws RowCollector.TooMuchException;
}
