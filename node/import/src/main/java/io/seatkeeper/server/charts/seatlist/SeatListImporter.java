package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.server.charts.details.ChartDetails;
import io.seatkeeper.server.charts.drawing.Drawing;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Failure;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.drawing.VenueAssembler;
import io.seatkeeper.server.charts.jsonformats.DrawingImporter;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.RememberedAnswers;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.sheets.formats.NamedSheet;
import io.seatkeeper.server.sheets.formats.RowCollector;
import io.seatkeeper.server.sheets.formats.SheetFills;
import io.seatkeeper.server.sheets.formats.TableFile;
import io.seatkeeper.server.sheets.values.CellFills;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SheetRow;
import io.seatkeeper.server.sheets.values.WrongFileDetector;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Imports a venue from a seat list: a workbook, CSV, or cells copied from a spreadsheet. Missing
 * information, such as seat positions, is derived; an ambiguity is an error.
 */
public final class SeatListImporter {
  private SeatListImporter() {}

  public static boolean isEncoding(String name) {
    try {
      return Charset.isSupported(name);
    } catch (IllegalCharsetNameException _) {
      return false;
    }
  }

  public static ImportResult read(DrawingImporter.Source source, SeatListImportOptions options) {
    return read(source, options, _ -> {});
  }

  /**
   * Reads a list.
   *
   * @param onPlaces gets the number of places so far before they take memory, and may throw
   */
  public static ImportResult read(
      DrawingImporter.Source source, SeatListImportOptions options, IntConsumer onPlaces) {
    ImportErrors errors = new ImportErrors();
    try {
      ParsedList list = parseList(TableFile.readBytes(source.open()), options, errors, onPlaces);
      Venue venue = list == null || !errors.isEmpty() ? null : list.assembler.assemble();
      if (venue != null) {
        noteOverlaps(venue, errors);
      }
      return list == null || venue == null || !errors.isEmpty()
          ? new Failure(errors.list(), errors.question())
          : new Success(
              venue,
              errors.notes(),
              list.sample,
              list.prices,
              ChartDetails.NONE,
              errors.openQuestions(),
              list.answers);
    } catch (RowCollector.TooMuchException e) {
      return toFailure("", ImportError.Code.TOO_LARGE, e);
    } catch (TableFile.UnreadableException e) {
      return toFailure(
          e.location(),
          e.location().isEmpty() ? ImportError.Code.UNKNOWN_FORMAT : ImportError.Code.BAD_LABEL,
          e);
    } catch (IOException _) {
      errors.add("", "", ImportError.Code.UNKNOWN_FORMAT, "This file is damaged. Send it again.");
      return new Failure(errors.list(), null);
    }
  }

  /** Omits the list's rows, which take as much memory as the venue built from them. */
  private record ParsedList(
      VenueAssembler assembler,
      ListSample sample,
      Map<String, String> prices,
      List<RememberedAnswers> answers) {}

  /** Null, with a fault, where it is not clear what the list says. */
  private static @Nullable ParsedList parseList(
      byte[] bytes, SeatListImportOptions options, ImportErrors errors, IntConsumer onPlaces)
      throws IOException {
    String other = WrongFileDetector.describeIfNotTable(bytes);
    if (other != null) {
      errors.add("", "", ImportError.Code.UNKNOWN_FORMAT, other);
      return null;
    }
    TableFile tableFile =
        TableFile.read(bytes, options.encoding(), sheet -> new SeatCountGuard(sheet, options));
    TableFile file = options.asks() ? withHiddenRowsInColumn(tableFile) : tableFile;
    List<SheetRow> rows =
        file.isBook()
            ? SheetSelector.selectRows(file.sheets(), options, errors)
            : rowsOfTextFile(file, options, errors);
    SeatListCategories categories = new SeatListCategories();
    if (errors.isEmpty() && options.columns().isEmpty() && SpreadsheetSeatPlanReader.isPlan(rows)) {
      Optional<NamedSheet> plan =
          file.sheets().stream()
              .filter(sheet -> file.isBook() && sheet.lines().equals(rows))
              .min(Comparator.comparing(sheet -> !sheet.name().equals(options.sheet())));
      CellFills fills =
          plan.map(sheet -> SheetFills.read(bytes, sheet.name())).orElseGet(CellFills::new);
      BitSet hiddenRows = plan.map(NamedSheet::hidden).orElseGet(BitSet::new);
      if (!options.asks()) {
        reportHiddenRows(file, rows, errors);
      }
      return new ParsedList(
          new VenueAssembler(
              SpreadsheetSeatPlanReader.read(rows, fills, hiddenRows, options, categories, errors),
              errors),
          SeatListSampler.sample(rows),
          categories.prices(),
          List.of());
    }
    reportHiddenRows(file, rows, errors);
    List<SheetRow> lines =
        errors.isEmpty() ? SeatListVenueFilter.filterRows(rows, options, errors) : rows;
    SeatListHeaderRow row = errors.isEmpty() ? SeatListHeaderRow.of(lines, options, errors) : null;
    SeatListColumnCheck.Result check =
        row == null ? null : new SeatListColumnCheck(lines, row, options).run(errors);
    if (check == null) {
      return null;
    }
    Drawing drawing =
        new SeatListReader(lines, check, categories, errors, onPlaces)
            .read(options, check.sample());
    return new ParsedList(
        new VenueAssembler(drawing, errors),
        check.sample(),
        categories.prices(),
        check.toRemember());
  }

  private static TableFile withHiddenRowsInColumn(TableFile file) {
    return new TableFile(
        file.sheets().stream()
            .map(sheet ->
                sheet.hidden().isEmpty() || SpreadsheetSeatPlanReader.isPlan(sheet.lines())
                    ? sheet
                    : withHiddenRowsInColumn(sheet))
            .toList(),
        file.isBook(),
        file.guessed());
  }

  private static NamedSheet withHiddenRowsInColumn(NamedSheet sheet) {
    int first = SeatListHeaderRow.find(sheet.lines());
    int headerIndex = first < 0 ? SeatListHeaderRow.guessHeaderIndex(sheet.lines()) : first;
    return sheet.withHiddenRowsInColumn(row ->
        SeatListColumnMapping.of(row) != null
            || (headerIndex >= 0 && row.equals(sheet.lines().get(headerIndex))));
  }

  private static void reportHiddenRows(TableFile file, List<SheetRow> rows, ImportErrors errors) {
    for (NamedSheet sheet : file.sheets()) {
      boolean isRead =
          rows.equals(sheet.lines())
              || file.sheets().stream().noneMatch(other -> rows.equals(other.lines()));
      if (errors.isEmpty() && isRead) {
        sheet.reportHiddenRows(errors::addNote);
      }
    }
  }

  private static void noteOverlaps(Venue venue, ImportErrors errors) {
    LongHashSet spots = new LongHashSet();
    ExampleCollector overlaps = new ExampleCollector();
    for (int object = 0; object < venue.objectCount(); object++) {
      VenueObject seat = venue.object(object);
      if (seat.kind() == ObjectKind.SEAT
          && !spots.add(((long) seat.x() << Integer.SIZE) + seat.y())) {
        overlaps.add(seat::label);
      }
    }
    overlaps.report(
        errors::addNote,
        "These seats are on the same spot as another, so buyers cannot tap them. Check the X and Y"
            + " columns, or remove them");
  }

  private static Failure toFailure(String place, ImportError.Code code, IOException cause) {
    return new Failure(
        List.of(new ImportError(place, "", code, String.valueOf(cause.getMessage()))), null);
  }

  /** The lines of a text, with a note or a question where its encoding was guessed. */
  private static List<SheetRow> rowsOfTextFile(
      TableFile file, SeatListImportOptions options, ImportErrors errors) {
    List<SheetRow> lines = file.sheets().getFirst().lines();
    String note = file.encodingNote();
    SeatListImportQuestion question = EncodingQuestion.about(file);
    if (question != null) {
      if (options.asks()) {
        errors.add("", "", ImportError.Code.UNCLEAR, EncodingQuestion.MESSAGE);
        errors.setQuestion(question);
        return lines;
      }
      errors.addOpenQuestion(question, EncodingQuestion.MESSAGE);
    }
    if (note != null) {
      errors.addNote(note);
    }
    return lines;
  }
}
