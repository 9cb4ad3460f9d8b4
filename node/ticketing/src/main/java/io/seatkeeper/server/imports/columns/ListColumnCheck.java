package io.seatkeeper.server.imports.columns;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.COUNT;

import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.columns.ColumnReview;
import io.seatkeeper.server.sheets.columns.ColumnReview.Doubt;
import io.seatkeeper.server.sheets.columns.ColumnVocabulary;
import io.seatkeeper.server.sheets.columns.ListLayout;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Detects the columns of a list of guests or codes, and collects the doubts about them. */
final class ListColumnCheck {
  private final SheetRow headers;
  private final List<SheetRow> lines;
  private final ListForm form;
  private final ExportFormat format;
  private final int width;
  private final ColumnDetector detector;
  private final List<String> detected;

  ListColumnCheck(SheetRow headers, List<SheetRow> lines, ListForm form, ExportFormat format) {
    this.headers = headers;
    this.lines = lines;
    this.form = form;
    this.format = format;
    int maxWidth = lines.stream().mapToInt(SheetRow::width).max().orElse(0);
    this.width = Math.min(ColumnAnswer.MAX_COLUMNS, Math.max(headers.width(), maxWidth));
    this.detector = new ColumnDetector(headers, lines, form.supported(), format);
    this.detected = detector.columns.kindNames(Math.max(width, headers.width()));
  }

  /** The meanings by the headings alone. */
  List<ColumnAnswer> detected() {
    return detected.stream().map(ColumnAnswer::of).toList();
  }

  /** Quantities add up, unless a second one is also headed as the total and only repeats it. */
  List<ColumnAnswer> withoutRepeatedQuantities(List<ColumnAnswer> answers) {
    String count = COUNT.parameterName();
    List<Integer> totals =
        IntStream.range(0, answers.size())
            .filter(i -> detected.get(i).equals(count) && answers.get(i).meaning().equals(count))
            .boxed()
            .toList();
    List<ColumnAnswer> left = new ArrayList<>(answers);
    for (int other : totals.stream().skip(1).toList()) {
      if (lines.stream()
          .allMatch(row ->
              !isFilled(row, other) || row.cell(other).equals(row.cell(totals.getFirst())))) {
        left.set(other, ColumnAnswer.IGNORED);
      }
    }
    return left;
  }

  String layoutKey() {
    return ListLayout.of(form.name(), headers, width).key();
  }

  ColumnReview review(ColumnVocabulary vocabulary) {
    return new ColumnReview(
        headers,
        lines.stream().filter(row -> !row.isEmpty() && !isSum(row)).toList(),
        detected,
        vocabulary);
  }

  private static boolean isSum(SheetRow row) {
    return row.isTotal()
        && row.cells().stream().filter(cell -> cell.chars().anyMatch(Character::isLetter)).count()
            == 1;
  }

  /**
   * Adds all doubts to a review.
   *
   * @param isNamed whether the headers were found by their words
   * @return whether any of them stops an import that does not ask
   */
  boolean findDoubts(ColumnReview review, ColumnHints hints, boolean isNamed) {
    List<Doubt> ambiguities = detector.findAmbiguities(width);
    List<String> guesses = detector.columns.kindNames(width);
    IntStream.range(0, width).forEach(column -> review.propose(column, guesses.get(column)));
    boolean lacksHeaders = !isNamed || !form.hasEssential(detected);
    if (lacksHeaders) {
      guessEssential(review, hints);
    }
    ambiguities.forEach(review::addDoubt);
    dropRepeatedQuantities(review);
    hints.reviewPlaces(review);
    if (!format.isComplete) {
      hints.reviewRead(review);
    }
    review.reviewUnread(_ -> format.isComplete);
    return lacksHeaders || !ambiguities.isEmpty();
  }

  private void guessEssential(ColumnReview review, ColumnHints hints) {
    List<String> meanings = review.proposedMeanings();
    String essential = form.essential().getFirst().parameterName();
    int best =
        IntStream.range(0, width)
            .boxed()
            .min(
                Comparator.comparing((Integer column) -> !meanings.get(column).equals(essential))
                    .thenComparing(column -> !meanings.get(column).isEmpty())
                    .thenComparingInt(column -> -hints.scoreAsEssential(review.profile(column))))
            .orElse(0);
    if (!form.hasEssential(meanings)
        || (meanings.get(best).isEmpty()
            && hints.scoreAsEssential(review.profile(best)) >= ColumnHints.LIKELY)) {
      review.propose(best, essential);
    }
    review.addDoubt(new Doubt(Code.NO_HEADERS, List.of(best), form.withoutEssential()));
  }

  /** Quantities add up, so of two columns that agree, only one may be read. */
  private void dropRepeatedQuantities(ColumnReview review) {
    List<Integer> counts = detector.columns.indexesOf(COUNT);
    for (int other : counts.stream().skip(1).toList()) {
      int first = counts.getFirst();
      if (lines.stream().anyMatch(row -> isFilled(row, first) && isFilled(row, other))) {
        review.propose(other, "");
      }
    }
  }

  private static boolean isFilled(SheetRow row, int column) {
    return ListCells.parseWhole(row.cell(column)) >= 0;
  }
}
