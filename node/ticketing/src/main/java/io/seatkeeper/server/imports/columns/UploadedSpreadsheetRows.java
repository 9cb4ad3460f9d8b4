package io.seatkeeper.server.imports.columns;

import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.seatlist.SeatListSampler;
import io.seatkeeper.server.events.seatingcharts.SeatListQuery;
import io.seatkeeper.server.imports.columns.ListImportBodies.ImportPreview;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.OpenQuestion;
import io.seatkeeper.server.question.RememberedAnswers;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.sheets.columns.AnswerMemory;
import io.seatkeeper.server.sheets.columns.Asking;
import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.columns.ColumnReview;
import io.seatkeeper.server.sheets.columns.ColumnVocabulary;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.Collection;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An uploaded list of guests or codes, whose columns are clear enough to be read. */
public final class UploadedSpreadsheetRows {
  public static final String CHECK = "check";

  /** The Markdown code fence that chat tools put around a table. */
  private static final String FENCE = "```";

  public final ListCells cells;
  public final QuantityColumns quantities;
  public final UnpaidRule unpaid;

  /** Whether everything that is unclear raises a question, even if it has a default. */
  public final boolean asks;

  private final Asking asking;
  private final boolean isAnswered;
  private final ListForm form;
  private final SheetRow headers;
  private final ExportFormat format;
  private final ColumnReview review;
  private final List<ColumnAnswer> reading;
  private final boolean hasColumns;

  /**
   * What is known about a list before it is read.
   *
   * @param unpaid the caller's answer for rows that are neither paid nor cancelled; null for a kind
   *     of list that has no such parameter
   * @param onRows gets the number of rows before they are interpreted, and may reject the list
   */
  public record Context(
      ListForm form,
      ColumnHints hints,
      AnswerMemory memory,
      @Nullable String unpaid,
      IntConsumer onRows) {}

  /**
   * Reads the body of a request.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it is no table, or with a question
   */
  public UploadedSpreadsheetRows(Exchange exchange, Context context, ListImportReport report) {
    form = context.form;
    List<SheetRow> sheet = UploadedSheet.read(exchange, form, report);
    context.onRows.accept(sheet.size());
    asking = SeatListQuery.parseAsking(exchange);
    asks = asking.asks();
    List<ColumnAnswer> choices =
        SeatListQuery.parseColumns(exchange, form.meanings(), ImportColumnKind::canHaveYesOrNo);
    boolean ofCodes = form.supported().contains(ImportColumnKind.CODE);
    int headingRow = ListHeadings.findNamed(sheet, form);
    hasColumns =
        headingRow >= 0
            || !choices.isEmpty()
            || !ofCodes
            || sheet.stream().anyMatch(row -> row.filledCellCount() > 1);
    int header = headingRow >= 0 || !hasColumns ? headingRow : ListHeadings.guess(sheet);
    headers = header < 0 ? new SheetRow(0, List.of()) : sheet.get(header);
    format = ExportFormat.of(headers);
    List<SheetRow> lines =
        format.completeStatuses(
            headers,
            sheet.stream()
                .skip(header + 1L)
                .filter(
                    row -> !row.cells().equals(headers.cells()) && !row.cell(0).startsWith(FENCE))
                .toList());
    if (headingRow < 0 && header >= 0) {
      report.addNote("Line " + headers.number() + " was read as the headings.");
    }
    AnswerMemory memory = asking.usesEarlierAnswers() ? context.memory : AnswerMemory.EMPTY;
    StatusKeywords statuses = new StatusKeywords(format, ofCodes);
    ListColumnCheck check = new ListColumnCheck(headers, lines, form, format);
    unpaid = UnpaidRule.of(context.unpaid == null ? "" : context.unpaid, check.layoutKey(), memory);
    review = check.review(new ListVocabulary(form, context.hints, statuses, unpaid));
    boolean isBlocked = hasColumns && check.findDoubts(review, context.hints, headingRow >= 0);
    review.applyAnswers(choices, memory);
    isAnswered = !choices.isEmpty();
    boolean isConfirmed = asks || isAnswered;
    reading = check.withoutRepeatedQuantities(isConfirmed ? review.answers() : check.detected());
    if (asks
        ? !review.doubts().isEmpty()
            && !(context.unpaid != null && hasOnlyUnclearStatuses(statuses))
        : isBlocked && choices.isEmpty()) {
      throw columnsRequired(sheet.get(Math.max(0, header)));
    }
    cells = new ListCells(headers, lines, reading, statuses, context.hints);
    quantities = new QuantityColumns(cells, isConfirmed);
    if (hasColumns && !form.hasEssential(ColumnAnswer.meaningsOf(reading))) {
      throw essentialRequired();
    }
    if (asks) {
      report.attachQuestion(question(Code.COLUMNS, ColumnAnswer.join(reading)));
    }
  }

  /** The parameter {@code unpaid} answers those, once the rows of other events are left out. */
  private boolean hasOnlyUnclearStatuses(StatusKeywords statuses) {
    return review.doubts().stream()
        .allMatch(doubt -> {
          int column = doubt.about().getFirst();
          return doubt.code() == Code.STATUS
              && review.answers().get(column).meaning().equals(ColumnVocabulary.STATUS)
              && review.openValues(column).stream()
                  .allMatch(value -> statuses.isUnpaidOrUnknown(value.text()));
        });
  }

  private RuntimeException columnsRequired(SheetRow first) {
    SeatListImportQuestion question = review.question(firstRows(), choices());
    return ListImportReport.rejection(
        "line " + first.number(),
        question.code() == Code.NO_HEADERS
            ? ImportError.Code.MISSING_FIELD
            : ImportError.Code.UNCLEAR,
        review.message(),
        question);
  }

  private RuntimeException essentialRequired() {
    return ListImportReport.rejection(
        "",
        ImportError.Code.MISSING_FIELD,
        form.withoutEssential(),
        question(Code.NO_HEADERS, String.join(",", review.proposedMeanings())));
  }

  /** Asks the caller to confirm the columns, unless the request names them. */
  public void requireConfirmedColumns(Code code, String message) {
    if (!isAnswered) {
      String proposal = ColumnAnswer.join(reading);
      throw ListImportReport.rejection(
          "",
          ImportError.Code.UNCLEAR,
          message + " To confirm that, specify " + ColumnReview.OPTION + "=" + proposal + ".",
          question(code, proposal));
    }
  }

  private SeatListImportQuestion question(Code code, String proposal) {
    return new SeatListImportQuestion(
        code,
        ColumnReview.OPTION,
        proposal,
        List.of(),
        choices().stream().map(word -> new SeatListImportQuestion.Choice(word, "")).toList(),
        sample());
  }

  private List<String> choices() {
    return Stream.concat(form.meanings().stream(), Stream.of("")).toList();
  }

  private ListSample firstRows() {
    return SeatListSampler.sample(
        Stream.concat(Stream.of(headers), review.lines().stream().limit(ListHeadings.MAX_ROWS))
            .toList(),
        0,
        ColumnAnswer.MAX_COLUMNS,
        _ -> ColumnAnswer.meaningsOf(reading));
  }

  /** The first rows, with the meaning of each column. */
  private ListSample sample() {
    ListSample rawSample = firstRows();
    ListSample reviewedSample = asks ? review.describe(rawSample) : rawSample;
    // A repeated quantity is not read, whatever the answer says.
    return new ListSample(
        rawSample.columns(),
        rawSample.lines(),
        reviewedSample.values(),
        reviewedSample.remembered());
  }

  public ImportPreview preview(ListImportReport report) {
    return new ImportPreview(
        format.system.isEmpty() ? null : format.system,
        sample(),
        form.meanings(),
        report.leftOutRows(),
        report.leftOut());
  }

  /** Null for none. */
  public @Nullable List<OpenQuestion> openQuestions() {
    return asks || review.doubts().isEmpty()
        ? null
        : List.of(OpenQuestion.of(review.question(firstRows(), choices()), review.message()));
  }

  /**
   * The caller's answers, to be stored once the list is imported.
   *
   * @param statuses those that {@code unpaid} applied to
   */
  public List<RememberedAnswers> toRemember(Collection<String> statuses) {
    return Stream.concat(
            review.toRemember(asking.usesEarlierAnswers()).stream(),
            unpaid.toRemember(statuses).stream())
        .toList();
  }

  /** The rejection that asks the caller to choose a value for an option. */
  public RuntimeException choiceRequired(
      Code code, String option, String message, List<SeatListImportQuestion.Choice> choices) {
    return ListImportReport.rejection(
        "",
        ImportError.Code.UNCLEAR,
        message,
        new SeatListImportQuestion(
            code, option, choices.getFirst().value(), List.of(), choices, sample()));
  }

  /** False for a single column of codes, which needs no header. */
  public boolean hasColumns() {
    return hasColumns;
  }
}
