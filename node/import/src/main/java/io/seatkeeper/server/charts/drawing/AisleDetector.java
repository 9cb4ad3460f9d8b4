package io.seatkeeper.server.charts.drawing;

import io.seatkeeper.core.chart.Outline;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Finds the aisles that split a row of seats. */
public final class AisleDetector {
  /** A gap this many times the row's usual one is an aisle. */
  private static final double AISLE_FACTOR = 1.75;

  private AisleDetector() {}

  /** Splits a row, given in order, into its runs of seats that stand next to each other. */
  static List<List<PositionedDrawingObject>> split(List<PositionedDrawingObject> row) {
    return split(
        row, find(row.stream().map(seat -> new Outline.Point(seat.x(), seat.y())).toList()));
  }

  /** The seats of a row, counted from 0, that have an aisle before them. */
  public static List<Integer> find(List<Outline.Point> row) {
    if (row.size() < 3) {
      return List.of();
    }
    double[] gaps = new double[row.size() - 1];
    for (int seat = 0; seat < gaps.length; seat++) {
      Outline.Point point = row.get(seat);
      Outline.Point next = row.get(seat + 1);
      gaps[seat] = Math.hypot(point.x() - next.x(), point.y() - next.y());
    }
    double medianGap = median(gaps);
    List<Integer> aisles = new ArrayList<>();
    for (int seat = 0; seat < gaps.length; seat++) {
      if (gaps[seat] > medianGap * AISLE_FACTOR) {
        aisles.add(seat + 1);
      }
    }
    return aisles;
  }

  /** Splits a row before the seats that are said to have an aisle there, counted from 0. */
  static List<List<PositionedDrawingObject>> split(
      List<PositionedDrawingObject> row, List<Integer> aisles) {
    List<List<PositionedDrawingObject>> runs = new ArrayList<>();
    int start = 0;
    for (int aisle : aisles.stream().sorted().distinct().toList()) {
      if (aisle > start && aisle < row.size()) {
        runs.add(row.subList(start, aisle));
        start = aisle;
      }
    }
    runs.add(row.subList(start, row.size()));
    return runs;
  }

  private static double median(double[] gaps) {
    double[] copy = gaps.clone();
    Arrays.sort(copy);
    return copy[(copy.length - 1) / 2];
  }
}
