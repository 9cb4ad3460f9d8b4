package io.seatkeeper.server.sheets;

import io.seatkeeper.server.cells.SheetLine;

/** Looks at lines while they come in, so that a list with too many is not read to its end. */
@FunctionalInterface
public interface SheetWatch {
  /** Lets everything in. */
  SheetWatch NONE = _ -> {};

  /** Looks at the next line of its sheet. */
  void count(SheetLine line) throws LineIntake.TooMuchException;
}
