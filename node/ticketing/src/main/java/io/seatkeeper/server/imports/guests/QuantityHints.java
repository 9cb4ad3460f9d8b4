package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.COMPANIONS;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.COUNT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.FIRST_SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.ROW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SEAT;

import io.seatkeeper.server.imports.columns.ImportColumnKind;
import io.seatkeeper.server.imports.columns.ListCells;
import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.columns.ColumnProfile;
import io.seatkeeper.server.sheets.columns.ColumnReview;
import io.seatkeeper.server.sheets.columns.ValueShape;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Proposes which columns of small numbers in a guest list count people. */
final class QuantityHints {
  static final Pattern BRINGS =
      Pattern.compile("plus|compan(?!y)|accompa|acompa|begleit|bring|extra|additional");

  private static final Pattern PEOPLE =
      Pattern.compile(
          "adult|child|kid|senior|student|concession|reduced|erwachs|kind|ermass|enfant|nino|bambin");
  private static final Pattern MEASURES =
      Pattern.compile("age$|alter$|year|jahr|rating|score|price|fee|amount");
  private static final Pattern SUMS = Pattern.compile("paid|total");
  private static final Pattern PLACES = Pattern.compile("seat|row$");
  private static final Pattern IDENTIFIES = Pattern.compile("id$|last|position|room|zimmer");
  private static final Pattern NUMBERS = Pattern.compile("n[or]$|num");
  private static final int MAX_PARTY = 20;
  private static final int MAX_GROUP = 99;

  private final TicketTypeMatcher types;

  /** Whether one column has each row's whole quantity, so that no other may be added to it. */
  private boolean hasTotal;

  QuantityHints(TicketTypeMatcher types) {
    this.types = types;
  }

  @Nullable ImportColumnKind propose(ColumnProfile column, Set<ImportColumnKind> knownKinds) {
    if (column.allMatch(CellWords::isNo) || !isQuantity(column)) {
      return null;
    }
    if (column.headingHas(BRINGS) && !knownKinds.contains(COMPANIONS)) {
      return COMPANIONS;
    }
    if (countsPeople(column)) {
      return hasTotal ? null : COUNT;
    }
    // In a single row, every column is constant.
    return (column.mayMatter() || (column.rows() == 1 && column.maxNumber() > 1))
            && column.maxNumber() <= MAX_PARTY
            && !column.headingHas(NUMBERS)
            && Stream.of(COUNT, ROW, SEAT, FIRST_SEAT).noneMatch(knownKinds::contains)
        ? COUNT
        : null;
  }

  static boolean isQuantity(ColumnProfile column) {
    return column.allMatch(text -> ValueShape.of(text) == ValueShape.SMALL_NUMBER)
        && column.maxNumber() <= MAX_GROUP
        && !isMeasure(column)
        && !column.headingHas(IDENTIFIES);
  }

  /** Whether a column is headed as an age, a price or the like, which is no count and no place. */
  static boolean isMeasure(ColumnProfile column) {
    return column.shape() == ValueShape.SMALL_NUMBER
        && (column.headingHas(MEASURES) || (column.headingHas(SUMS) && !column.headingHas(PLACES)));
  }

  private boolean countsPeople(ColumnProfile column) {
    return types.named(column.heading()) != null || column.headingHas(PEOPLE);
  }

  /** Checks a single quantity against the columns that may break it down. */
  void reviewRead(ColumnReview review) {
    List<String> meanings = review.proposedMeanings();
    List<Integer> counts =
        IntStream.range(0, meanings.size())
            .filter(column -> meanings.get(column).equals(COUNT.parameterName()))
            .boxed()
            .toList();
    if (counts.size() != 1 || countsPeople(review.profile(counts.getFirst()))) {
      return;
    }
    ColumnProfile total = review.profile(counts.getFirst());
    List<Integer> parts =
        IntStream.range(0, meanings.size())
            .filter(i -> meanings.get(i).isEmpty())
            .filter(i -> isQuantity(review.profile(i)) && countsPeople(review.profile(i)))
            .boxed()
            .toList();
    hasTotal = true;
    if (parts.size() > 1
        && review.lines().stream().allMatch(row -> sum(row, parts) == sum(row, counts))) {
      review.propose(total.column(), "");
      parts.forEach(part -> review.propose(part, COUNT.parameterName()));
      review.addDoubt(
          new ColumnReview.Doubt(
              Code.TWO_COLUMNS,
              Stream.concat(counts.stream(), parts.stream()).toList(),
              "Other columns add up to %s.".formatted(total.describe())));
    } else if (!meanings.contains(COMPANIONS.parameterName())) {
      reviewCompanions(review, total);
    }
  }

  static int sum(SheetRow row, List<Integer> columns) {
    return columns.stream().mapToInt(at -> Math.max(0, ListCells.parseWhole(row.cell(at)))).sum();
  }

  /** Guests, and any quantity that can be 0, may count only the people whom somebody brings. */
  private static void reviewCompanions(ColumnReview review, ColumnProfile column) {
    boolean hasZero = column.anyMatch(CellWords::isNo);
    boolean isGuests = CellWords.normalise(column.heading()).endsWith("guests");
    if (hasZero || (isGuests && !column.values().isEmpty())) {
      if (isGuests && (hasZero || column.emptyRows() > 0)) {
        review.propose(column.column(), COMPANIONS.parameterName());
      }
      review.addDoubt(
          new ColumnReview.Doubt(
              Code.UNKNOWN_COLUMN,
              List.of(column.column()),
              "It is not clear whether %s counts everybody, or only the additional guests."
                  .formatted(column.describe())));
    }
  }
}
