package io.seatkeeper.server.cells;

import java.util.HashMap;
import java.util.Map;

/** The fill colours of a sheet's cells, each as {@code 0xRRGGBB}. */
public final class CellFills {
  /** White is what a cell without a colour shows. */
  public static final int NONE = 0xFFFFFF;

  /** The seats of the largest house twice over. */
  private static final int MAX_CELLS = 400_000;

  private record Spot(long line, int column) {}

  private final Map<Spot, Integer> colours = new HashMap<>();

  /** Paints a cell; lines count from 1, columns from 0. */
  public void put(long line, int column, int colour) {
    if (colour != NONE && !isFull()) {
      colours.put(new Spot(line, column), colour);
    }
  }

  /** The colour of a cell. */
  public int at(int line, int column) {
    return colours.getOrDefault(new Spot(line, column), NONE);
  }

  /** Whether the sheet has more colours than were kept. */
  public boolean isFull() {
    return colours.size() >= MAX_CELLS;
  }
}
