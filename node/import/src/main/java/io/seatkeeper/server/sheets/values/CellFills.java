package io.seatkeeper.server.sheets.values;

import java.util.HashMap;
import java.util.Map;

/** The fill colours of a sheet's cells, each as {@code 0xRRGGBB}. */
public final class CellFills {
  /** White is what a cell without a colour shows. */
  public static final int NONE = 0xFFFFFF;

  /** Twice the seats of the largest venue. */
  private static final int MAX_CELLS = 400_000;

  private record Spot(long line, int column) {}

  private final Map<Spot, Integer> colours = new HashMap<>();

  /** Paints a cell; lines count from 1, columns from 0. */
  public void put(long line, int column, int colour) {
    if (colour != NONE && !isFull()) {
      colours.put(new Spot(line, column), colour);
    }
  }

  public int colourAt(int line, int column) {
    return colours.getOrDefault(new Spot(line, column), NONE);
  }

  public boolean isFull() {
    return colours.size() >= MAX_CELLS;
  }
}
