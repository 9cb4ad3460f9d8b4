package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.charts.seatlist.columns.SeatListAmbiguityDetector;
import io.seatkeeper.server.charts.seatlist.columns.SeatListAmbiguityDetector.Ambiguity;
import io.seatkeeper.server.charts.seatlist.columns.SeatListBlocks;
import io.seatkeeper.server.charts.seatlist.columns.SeatListVocabulary;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.RememberedAnswers;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import io.seatkeeper.server.sheets.columns.AnswerMemory;
import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.columns.ColumnReview;
import io.seatkeeper.server.sheets.columns.ColumnReview.Doubt;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides how the columns of a seat list are read, or asks about them. */
final class SeatListColumnCheck {
  private static final SheetRow NO_HEADINGS = new SheetRow(0, List.of());

  private final List<SheetRow> lines;
  private final SeatListHeaderRow headerRow;
  private final SeatListImportOptions options;
  private final SheetRow headings;
  private final List<SheetRow> below;
  private final SeatListBlocks blocks;
  private final List<String> detected;
  private final ColumnReview review;
  private final List<Ambiguity> ambiguities = new ArrayList<>();

  /**
   * The columns to read a list by.
   *
   * @param answers one for each column of the blocks
   * @param toRemember the caller's answers, to be stored once the list is imported
   */
  record Result(
      SeatListHeaderRow row,
      SeatListBlocks blocks,
      List<ColumnAnswer> answers,
      ListSample sample,
      List<RememberedAnswers> toRemember) {}

  SeatListColumnCheck(
      List<SheetRow> lines, SeatListHeaderRow headerRow, SeatListImportOptions options) {
    this.lines = lines;
    this.headerRow = headerRow;
    this.options = options;
    this.headings = headerRow.header() < 0 ? NO_HEADINGS : lines.get(headerRow.header());
    this.below = lines.subList(headerRow.header() + 1, lines.size());
    SeatListBlocks ownBlocks =
        new SeatListBlocks(headings, headerRow.columns(), below, !headerRow.isChosen());
    // An answer for only the first block's columns applies to the other blocks by position.
    boolean isShort =
        !options.columns().isEmpty() && options.columns().size() < ownBlocks.meanings().size();
    this.blocks =
        isShort ? new SeatListBlocks(headings, headerRow.columns(), below, false) : ownBlocks;
    this.detected = blocks.meanings();
    this.review =
        new ColumnReview(blocks.headings(), blocks.seatRows(), detected, new SeatListVocabulary());
  }

  /** Null, with a fault and a question, if the columns are not clear. */
  @Nullable Result run(ImportErrors errors) {
    findDoubts();
    boolean asks = options.asks();
    boolean remembers = options.asking().usesEarlierAnswers();
    review.applyAnswers(options.columns(), remembers ? options.memory() : AnswerMemory.EMPTY);
    boolean isGiven = !options.columns().isEmpty();
    boolean isAmbiguous = !isGiven && !ambiguities.isEmpty();
    boolean isOpen = !review.doubts().isEmpty();
    if (isOpen && (asks || (headerRow.isGuessed() && !isGiven))) {
      SeatListImportQuestion question = question();
      errors.setQuestion(question);
      errors.add(
          "line " + lines.get(Math.max(0, headerRow.header())).number(),
          "",
          question.code() == Code.NO_HEADERS
              ? ImportError.Code.MISSING_FIELD
              : ImportError.Code.UNCLEAR,
          review.message());
      return null;
    }
    if (isOpen) {
      errors.addOpenQuestion(question(), review.message());
    }
    if (isOpen && isAmbiguous) {
      errors.setQuestion(question());
      errors.addNote(ambiguities.getFirst().message() + " " + ambiguities.getFirst().guess());
    }
    List<ColumnAnswer> answers =
        isGiven || asks ? review.answers() : detected.stream().map(ColumnAnswer::of).toList();
    SeatListColumnMapping columns =
        SeatListColumnMapping.fromOption(
            ColumnAnswer.meaningsOf(blocks.answersBelow(headings, answers)));
    if (!columns.hasSeats() && !columns.has(Column.CAPACITY)) {
      errors.add("", "", ImportError.Code.MISSING_FIELD, "Specify which column has the seats.");
      return null;
    }
    ListSample sample = SeatListSampler.sample(lines, headerRow.header(), columns);
    return new Result(
        new SeatListHeaderRow(headerRow.header(), columns, headerRow.isChosen(), false),
        blocks,
        answers,
        asks ? review.describe(sample) : sample,
        review.toRemember(remembers));
  }

  private void findDoubts() {
    if (headerRow.isGuessed()) {
      review.addDoubt(
          new Doubt(
              Code.NO_HEADERS,
              IntStream.range(0, detected.size())
                  .filter(column -> !detected.get(column).isEmpty())
                  .boxed()
                  .toList(),
              SeatListHeaderRow.NO_HEADERS));
    } else if (!headerRow.isChosen()) {
      SeatListAmbiguityDetector detector = new SeatListAmbiguityDetector(headings, below);
      ambiguities.addAll(detector.findAmbiguities(headerRow.columns()));
      ambiguities.forEach(this::addDoubt);
      Ambiguity first =
          detector.firstSeat(
              ambiguities.isEmpty() ? headerRow.columns() : ambiguities.getLast().proposal());
      if (first != null) {
        addDoubt(first);
      }
    }
    doubtSteps();
    int venues = SeatListVenueFilter.findVenueColumn(headings);
    review.reviewUnread(column -> column == venues);
  }

  /** Beside a first and a last seat, a 2 may say that only every other seat exists. */
  private void doubtSteps() {
    SeatListColumnMapping columns = SeatListColumnMapping.fromOption(review.proposedMeanings());
    if (!columns.has(Column.FROM) || !columns.has(Column.TO) || columns.has(Column.COUNT)) {
      return;
    }
    for (int column = 0; column < review.proposedMeanings().size(); column++) {
      if (review.proposedMeanings().get(column).isEmpty()
          && review.profile(column).anyMatch("2"::equals)
          && review.profile(column).allMatch(List.of("1", "2")::contains)) {
        review.addDoubt(
            new Doubt(
                Code.UNKNOWN_COLUMN,
                List.of(column),
                ("The values in %s may be the step between seat numbers, which is not read. For"
                        + " every other seat, write 1-7 odd, or add the number of seats.")
                    .formatted(review.profile(column).describe())));
      }
    }
  }

  private void addDoubt(Ambiguity ambiguity) {
    List<String> meanings = ambiguity.proposal().optionValues(headings.width());
    IntStream.range(0, meanings.size()).forEach(i -> review.propose(i, meanings.get(i)));
    review.addDoubt(new Doubt(ambiguity.code(), ambiguity.about(), ambiguity.message()));
  }

  private SeatListImportQuestion question() {
    boolean isSingle =
        review.doubts().size() == 1
            && !ambiguities.isEmpty()
            && ambiguities.getFirst().code() == review.doubts().getFirst().code();
    return review.question(
        SeatListSampler.sample(lines, headerRow.header(), headerRow.columns()),
        isSingle
            ? ambiguities.getFirst().choices()
            : Stream.concat(SeatListImportOptions.COLUMNS.stream(), Stream.of("")).toList());
  }
}
