package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.charts.drawing.Drawing.Seat;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.charts.seatlist.ImportedSeatRow.RowLayout;
import io.seatkeeper.server.charts.seatlist.SeatListImportOptions.Order;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Choice;
import io.seatkeeper.server.sheets.values.SeatOrder;
import io.seatkeeper.server.sheets.values.SeatOrder.Kind;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Determines the order of a list's seats within their rows, and either reports it or asks the user.
 */
final class SeatOrderResolver {
  private static final int SHOWN_SEATS = 12;

  /** Two seats are in order, whichever comes first. */
  private static final int MIN_SEATS_FOR_ORDER = 3;

  private record RowInfo(String name, ImportedSeatRow row, SeatOrder numbers, Kind kind) {}

  private final Map<ImportedSeatRow, RowInfo> rows = new LinkedHashMap<>();
  private final Map<ImportedSeatRow, RowLayout> laid = new HashMap<>();
  private final @Nullable Order requestedOrder;
  private final boolean hasOrder;
  private final boolean hasSides;

  /**
   * Looks at all rows: one alone may be in order by chance.
   *
   * @param requestedOrder null where the list is to tell
   */
  SeatOrderResolver(
      Map<String, SeatListDrawingBuilder.Section> sections, @Nullable Order requestedOrder) {
    this.requestedOrder = requestedOrder == Order.TOTALLED ? Order.LISTED : requestedOrder;
    sections.forEach((section, content) ->
        content.rows.forEach((name, row) -> {
          SeatOrder numbers = row.numbers();
          rows.put(row, new RowInfo((section + " " + name).strip(), row, numbers, numbers.kind()));
        }));
    List<RowInfo> samples =
        rows.values().stream()
            .filter(info -> info.row().seats.size() >= MIN_SEATS_FOR_ORDER)
            .toList();
    hasOrder =
        2 * samples.stream().filter(info -> info.kind() == Kind.NONE).count() <= samples.size();
    hasSides =
        samples.stream()
            .anyMatch(
                info -> info.numbers().hasSingleParity() || hasOddAndEvenSides(info, order(info)));
  }

  /** A row from the left. */
  RowLayout layoutOf(ImportedSeatRow row) {
    RowInfo info = Objects.requireNonNull(rows.get(row));
    return laid.computeIfAbsent(row, _ -> layOut(info, order(info)));
  }

  private RowLayout layOut(RowInfo info, Order order) {
    boolean isOneSide = info.numbers().hasSingleParity() && (hasSides || info.row().namesSides);
    return info.row().layOut(info.numbers(), order, isOneSide || hasOddAndEvenSides(info, order));
  }

  private static boolean hasOddAndEvenSides(RowInfo info, Order order) {
    return order == Order.SIDES
        || (order == Order.LISTED
            && (info.kind() == Kind.ACROSS_SIDES || info.kind() == Kind.SIDE_AFTER_SIDE));
  }

  private Order order(RowInfo info) {
    if (requestedOrder != null) {
      return requestedOrder;
    }
    if (info.row().namesSides && !info.numbers().hasSingleParity()) {
      return info.kind() == Kind.ACROSS_SIDES && hasSeveralSeatsPerSide(info)
          ? Order.LISTED
          : Order.SIDES;
    }
    return switch (hasOrder ? info.kind() : Kind.NONE) {
      case IN_LINE, IN_LINE_OR_SIDES, ACROSS_SIDES -> Order.LISTED;
      case SIDE_AFTER_SIDE -> Order.SIDES;
      case AS_TEXT, NONE -> Order.COUNTED;
    };
  }

  /** Whether a range counts down: a side of one seat has no direction. */
  private static boolean hasSeveralSeatsPerSide(RowInfo info) {
    int last = info.row().seats.size() - 1;
    SeatOrder numbers = info.numbers();
    return numbers.isOdd(0) == numbers.isOdd(1) && numbers.isOdd(last) == numbers.isOdd(last - 1);
  }

  /** Lists that are sorted by category have each row in pieces, which tells nothing. */
  private boolean isUnclear(RowInfo info) {
    return requestedOrder == null
        && !info.row().namesSides
        && switch (info.kind()) {
          case SIDE_AFTER_SIDE, IN_LINE_OR_SIDES -> true;
          case NONE -> info.row().seats.stream().map(Seat::categoryKey).distinct().count() == 1;
          case IN_LINE, ACROSS_SIDES, AS_TEXT -> false;
        };
  }

  /**
   * Reports how the rows were ordered.
   *
   * @param asks whether an unclear order is a fault
   */
  void reportOrder(ImportErrors errors, boolean asks, ListSample list) {
    RowInfo example = rows.values().stream().filter(this::isUnclear).findFirst().orElse(null);
    if (example != null) {
      String doubt =
          "The order of the seats in "
              + describeRow(example)
              + " is not clear. Specify order=listed, order=counted, or order=sides for odd and"
              + " even numbers on two sides.";
      if (asks) {
        errors.add(example.row().seats.getFirst().place(), "", ImportError.Code.UNCLEAR, doubt);
        errors.setQuestion(question(example, list));
      } else {
        errors.addNote(doubt + " They were read as " + previewRow(layoutOf(example.row())) + ".");
        errors.addOpenQuestion(question(example, list), doubt);
      }
    }
    reportMatchingRows(
        errors,
        "Odd and even numbers are on two sides",
        info -> hasOddAndEvenSides(info, order(info)) && !info.numbers().hasSingleParity());
    reportMatchingRows(
        errors,
        "Missing numbers became gaps, across which seats are not adjacent,",
        info -> layoutOf(info.row()).lacksNumbers());
  }

  private void reportMatchingRows(ImportErrors errors, String note, Predicate<RowInfo> filter) {
    List<RowInfo> matches = rows.values().stream().filter(filter).toList();
    if (!matches.isEmpty()) {
      errors.addNote(
          note
              + " in "
              + (matches.size() == 1 ? "" : matches.size() + " rows, such as ")
              + describeRow(matches.getFirst())
              + ": "
              + previewRow(layoutOf(matches.getFirst().row()))
              + ".");
    }
  }

  private static String describeRow(RowInfo info) {
    return info.name().isEmpty() ? "the row" : "row " + info.name();
  }

  private SeatListImportQuestion question(RowInfo info, ListSample list) {
    Map<String, Choice> choices = new LinkedHashMap<>();
    for (Order order : List.of(order(info), Order.SIDES, Order.COUNTED, Order.LISTED)) {
      String example = previewRow(layOut(info, order));
      choices.putIfAbsent(example, new Choice(order.optionValue(), example));
    }
    return new SeatListImportQuestion(
        SeatListImportQuestion.Code.ORDER,
        "order",
        order(info).optionValue(),
        List.of(),
        List.copyOf(choices.values()),
        list);
  }

  /** Its seats with their aisles; of a long row those around its first aisle, or its middle. */
  private static String previewRow(RowLayout row) {
    int count = row.seats().size();
    int middle = row.aisles().isEmpty() ? count / 2 : row.aisles().getFirst();
    int from = Math.clamp(middle - SHOWN_SEATS / 2, 0, Math.max(0, count - SHOWN_SEATS));
    int to = Math.min(count, from + SHOWN_SEATS);
    return (from > 0 ? "… " : "")
        + IntStream.range(from, to)
            .mapToObj(i -> (row.aisles().contains(i) ? "| " : "") + row.seats().get(i).label())
            .collect(Collectors.joining(" "))
        + (to < count ? " …" : "");
  }
}
