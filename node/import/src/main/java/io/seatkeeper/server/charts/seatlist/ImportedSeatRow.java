package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.charts.drawing.Drawing.Seat;
import io.seatkeeper.server.charts.seatlist.SeatListImportOptions.Order;
import io.seatkeeper.server.sheets.values.SeatOrder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The seats of one row as listed, and their positions in it. */
final class ImportedSeatRow {
  final List<Seat> seats = new ArrayList<>();

  /** Whether the list says that odd and even numbers are on two sides. */
  boolean namesSides;

  private final BitSet aislesAfter = new BitSet(0);

  /**
   * A row from the left.
   *
   * @param places how many seats' widths each stands from the first
   * @param aisles the seats with an aisle before them, counted from 0
   * @param lacksNumbers whether an aisle is there only because numbers are missing
   */
  record RowLayout(
      List<Seat> seats, List<Integer> places, List<Integer> aisles, boolean lacksNumbers) {
    int width() {
      return places.getLast() + 1;
    }
  }

  /** Ends the neighbours with the seat that was listed last. */
  void addAisle() {
    if (!seats.isEmpty()) {
      aislesAfter.set(seats.size() - 1);
    }
  }

  boolean hasAisleAfter(int seat) {
    return aislesAfter.get(seat);
  }

  SeatOrder numbers() {
    return new SeatOrder(seats.stream().map(Seat::label).toList());
  }

  /**
   * Brings the seats into an order.
   *
   * @param hasSides whether neighbours are two numbers apart
   */
  RowLayout layOut(SeatOrder numbers, Order order, boolean hasSides) {
    List<Integer> from = new ArrayList<>(IntStream.range(0, seats.size()).boxed().toList());
    Comparator<Integer> byLabel =
        Comparator.comparing(seat -> seats.get(seat).label(), SeatListAutoLayout.NATURAL_ORDER);
    if (order == Order.COUNTED) {
      from.sort(byLabel);
    } else if (order == Order.SIDES) {
      from.sort(
          Comparator.comparing((Integer seat) -> !numbers.isOdd(seat))
              .thenComparing((first, other) ->
                  numbers.isOdd(first)
                      ? byLabel.compare(other, first)
                      : byLabel.compare(first, other)));
    }
    List<Integer> places = new ArrayList<>(List.of(0));
    List<Integer> aisles = new ArrayList<>();
    boolean lacksNumbers = false;
    for (int i = 1; i < from.size(); i++) {
      int left = from.get(i - 1);
      int right = from.get(i);
      boolean isSaid =
          aislesAfter.get(order == Order.SIDES ? seatBeforeAisle(numbers, left, right) : left);
      int gap = Math.max(isSaid ? 1 : 0, numbers.countMissingBetween(left, right, hasSides));
      places.add(places.getLast() + 1 + gap);
      if (gap > 0) {
        aisles.add(i);
        lacksNumbers |= !isSaid;
      }
    }
    return new RowLayout(from.stream().map(seats::get).toList(), places, aisles, lacksNumbers);
  }

  /** The seat after which the list would say an aisle between two, where a side is turned round. */
  private int seatBeforeAisle(SeatOrder numbers, int left, int right) {
    int seat = Math.min(left, right);
    boolean isMiddle = numbers.isOdd(left) != numbers.isOdd(right);
    while (isMiddle && numbers.isOdd(seat + 1) == numbers.isOdd(seat)) {
      seat++;
    }
    return seat;
  }
}
