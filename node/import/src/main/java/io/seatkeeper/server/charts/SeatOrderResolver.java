package io.seatkeeper.server.charts;

import io.seatkeeper.server.cells.SeatOrder;
import io.seatkeeper.server.cells.SeatOrder.Kind;
import io.seatkeeper.server.charts.Drawing.Seat;
import io.seatkeeper.server.charts.ImportedSeatRow.Laid;
import io.seatkeeper.server.charts.SeatListImportOptions.Order;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Choice;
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
  private static final int LEAST_TELLING = 3;

  private record Known(String name, ImportedSeatRow row, SeatOrder numbers, Kind kind) {}

  private final Map<ImportedSeatRow, Known> rows = new LinkedHashMap<>();
  private final Map<ImportedSeatRow, Laid> laid = new HashMap<>();
  private final @Nullable Order said;
  private final boolean hasOrder;
  private final boolean hasSides;

  /**
   * Looks at all rows: one alone may be in order by chance.
   *
   * @param said null where the list is to tell
   */
  SeatOrderResolver(Map<String, SeatListDrawingBuilder.Section> sections, @Nullable Order said) {
    this.said = said;
    sections.forEach(
        (section, content) ->
            content.rows.forEach(
                (name, row) -> {
                  SeatOrder numbers = row.numbers();
                  rows.put(
                      row, new Known((section + " " + name).strip(), row, numbers, numbers.kind()));
                }));
    List<Known> telling =
        rows.values().stream().filter(each -> each.row().seats.size() >= LEAST_TELLING).toList();
    hasOrder =
        2 * telling.stream().filter(each -> each.kind() == Kind.NONE).count() <= telling.size();
    hasSides =
        telling.stream().anyMatch(each -> each.numbers().isOneSide() || isSided(each, order(each)));
  }

  /** A row from the left. */
  Laid of(ImportedSeatRow row) {
    Known known = Objects.requireNonNull(rows.get(row));
    return laid.computeIfAbsent(row, _ -> lay(known, order(known)));
  }

  private Laid lay(Known known, Order order) {
    boolean isOneSide = known.numbers().isOneSide() && (hasSides || known.row().namesSides);
    return known.row().lay(known.numbers(), order, isOneSide || isSided(known, order));
  }

  private static boolean isSided(Known known, Order order) {
    return order == Order.SIDES
        || (order == Order.LISTED
            && (known.kind() == Kind.ACROSS_SIDES || known.kind() == Kind.SIDE_AFTER_SIDE));
  }

  private Order order(Known known) {
    if (said != null) {
      return said;
    }
    if (known.row().namesSides && !known.numbers().isOneSide()) {
      return known.kind() == Kind.ACROSS_SIDES && isTurned(known) ? Order.LISTED : Order.SIDES;
    }
    return switch (hasOrder ? known.kind() : Kind.NONE) {
      case IN_LINE, IN_LINE_OR_SIDES, ACROSS_SIDES -> Order.LISTED;
      case SIDE_AFTER_SIDE -> Order.SIDES;
      case AS_TEXT, NONE -> Order.COUNTED;
    };
  }

  /** Whether a range counts down: a side of one seat has no direction. */
  private static boolean isTurned(Known known) {
    int last = known.row().seats.size() - 1;
    SeatOrder numbers = known.numbers();
    return numbers.isOdd(0) == numbers.isOdd(1) && numbers.isOdd(last) == numbers.isOdd(last - 1);
  }

  /** Lists that are sorted by category have each row in pieces, which tells nothing. */
  private boolean isUnclear(Known known) {
    return said == null
        && !known.row().namesSides
        && switch (known.kind()) {
          case SIDE_AFTER_SIDE, IN_LINE_OR_SIDES -> true;
          case NONE -> known.row().seats.stream().map(Seat::categoryKey).distinct().count() == 1;
          case IN_LINE, ACROSS_SIDES, AS_TEXT -> false;
        };
  }

  /**
   * Reports how the rows were ordered.
   *
   * @param asks whether an unclear order is a fault
   */
  void tell(ImportErrors errors, boolean asks, ListSample list) {
    Known unclear = rows.values().stream().filter(this::isUnclear).findFirst().orElse(null);
    if (unclear != null) {
      String doubt =
          "The order of the seats in "
              + named(unclear)
              + " is not clear. Specify order=listed, order=counted, or order=sides for odd and"
              + " even numbers on two sides.";
      if (asks) {
        errors.add(unclear.row().seats.getFirst().place(), "", ImportError.Code.UNCLEAR, doubt);
        errors.ask(question(unclear, list));
      } else {
        errors.note(doubt + " They were read as " + shown(of(unclear.row())) + ".");
      }
    }
    note(
        errors,
        "Odd and even numbers are on two sides",
        each -> isSided(each, order(each)) && !each.numbers().isOneSide());
    note(
        errors,
        "Missing numbers became gaps, across which seats are not adjacent,",
        each -> of(each.row()).lacksNumbers());
  }

  private void note(ImportErrors errors, String what, Predicate<Known> where) {
    List<Known> found = rows.values().stream().filter(where).toList();
    if (!found.isEmpty()) {
      errors.note(
          what
              + " in "
              + (found.size() == 1 ? "" : found.size() + " rows, such as ")
              + named(found.getFirst())
              + ": "
              + shown(of(found.getFirst().row()))
              + ".");
    }
  }

  private static String named(Known known) {
    return known.name().isEmpty() ? "the row" : "row " + known.name();
  }

  private SeatListImportQuestion question(Known known, ListSample list) {
    Map<String, Choice> choices = new LinkedHashMap<>();
    for (Order order : List.of(order(known), Order.SIDES, Order.COUNTED, Order.LISTED)) {
      String example = shown(lay(known, order));
      choices.putIfAbsent(example, new Choice(order.word(), example));
    }
    return new SeatListImportQuestion(
        SeatListImportQuestion.Code.ORDER,
        "order",
        order(known).word(),
        List.of(),
        List.copyOf(choices.values()),
        list);
  }

  /** Its seats with their aisles; of a long row those around its first aisle, or its middle. */
  private static String shown(Laid row) {
    int count = row.seats().size();
    int middle = row.aisles().isEmpty() ? count / 2 : row.aisles().getFirst();
    int from = Math.clamp(middle - SHOWN_SEATS / 2, 0, Math.max(0, count - SHOWN_SEATS));
    int to = Math.min(count, from + SHOWN_SEATS);
    return (from > 0 ? "… " : "")
        + IntStream.range(from, to)
            .mapToObj(at -> (row.aisles().contains(at) ? "| " : "") + row.seats().get(at).label())
            .collect(Collectors.joining(" "))
        + (to < count ? " …" : "");
  }
}
