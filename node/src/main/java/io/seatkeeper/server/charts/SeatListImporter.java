package io.seatkeeper.server.charts;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.server.cells.CellFills;
import io.seatkeeper.server.cells.CodePage;
import io.seatkeeper.server.cells.ListColumns;
import io.seatkeeper.server.cells.OtherFile;
import io.seatkeeper.server.cells.SheetLine;
import io.seatkeeper.server.charts.ImportResult.Imported;
import io.seatkeeper.server.charts.ImportResult.Refused;
import io.seatkeeper.server.sheets.LineIntake;
import io.seatkeeper.server.sheets.SheetFills;
import io.seatkeeper.server.sheets.TableFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a house from a seat list: a workbook, CSV, or cells that were copied from a spreadsheet.
 * What is not in the list, such as where a seat stands, is worked out; what is unclear is a fault.
 */
public final class SeatListImporter {
  private SeatListImporter() {}

  /** Whether a list can be in an encoding of this name. */
  public static boolean isEncoding(String name) {
    return CodePage.isKnown(name);
  }

  /** Reads a list, with all its marks. */
  public static ImportResult read(DrawingImporter.Source source, ListOptions options) {
    return read(source, options, SeatEngine.NEWEST_BEHAVIOUR);
  }

  /**
   * Reads a list.
   *
   * @param behaviour the behaviour version that every shard has
   */
  public static ImportResult read(
      DrawingImporter.Source source, ListOptions options, int behaviour) {
    Faults faults = new Faults();
    try {
      Drawn drawn = draw(TableFile.bytes(source.open()), options, faults, new KeptMarks(behaviour));
      Venue venue = drawn == null || !faults.isEmpty() ? null : drawn.assembler.assemble();
      return drawn == null || venue == null || !faults.isEmpty()
          ? new Refused(faults.list(), faults.question())
          : new Imported(venue, faults.notes(), drawn.sample, drawn.prices);
    } catch (LineIntake.TooMuchException e) {
      return refused("", Fault.Code.TOO_LARGE, e);
    } catch (TableFile.UnreadableException e) {
      return refused(
          e.place(), e.place().isEmpty() ? Fault.Code.UNKNOWN_FORMAT : Fault.Code.BAD_LABEL, e);
    } catch (IOException _) {
      faults.add("", "", Fault.Code.UNKNOWN_FORMAT, "This file is damaged. Send it again.");
      return new Refused(faults.list(), null);
    }
  }

  /** What is kept of a list: its lines take as much memory as the house that is made of them. */
  private record Drawn(VenueAssembler assembler, ListSample sample, Map<String, String> prices) {}

  /** Null, with a fault, where it is not clear what the list says. */
  private static @Nullable Drawn draw(
      byte[] bytes, ListOptions options, Faults faults, KeptMarks kept) throws IOException {
    String other = OtherFile.toldOfTable(bytes);
    if (other != null) {
      faults.add("", "", Fault.Code.UNKNOWN_FORMAT, other);
      return null;
    }
    TableFile file =
        TableFile.read(bytes, options.encoding(), sheet -> new SurePlaces(sheet, options));
    List<SheetLine> all =
        file.isBook()
            ? SheetChoice.lines(file.sheets(), options, faults)
            : text(file, options, faults);
    ListCategories categories = new ListCategories();
    if (faults.isEmpty() && options.columns().isEmpty() && PlanReader.isPlan(all)) {
      CellFills fills =
          file.sheets().stream()
              .filter(sheet -> file.isBook() && sheet.lines().equals(all))
              .min(Comparator.comparing(sheet -> !sheet.name().equals(options.sheet())))
              .map(sheet -> SheetFills.of(bytes, sheet.name()))
              .orElseGet(CellFills::new);
      return new Drawn(
          new VenueAssembler(PlanReader.read(all, fills, categories, faults), faults, kept),
          ListSample.of(all, 0, ListColumns.chosen(List.of())),
          categories.prices());
    }
    List<SheetLine> lines = faults.isEmpty() ? VenueChoice.lines(all, options, faults) : all;
    ListHead head = faults.isEmpty() ? ListHead.of(lines, options, faults) : null;
    if (head == null) {
      return null;
    }
    ListSample sample = ListSample.of(lines, head.header(), head.columns());
    Drawing drawing = new SeatListReader(lines, head, categories, faults).read(options, sample);
    return new Drawn(new VenueAssembler(drawing, faults, kept), sample, categories.prices());
  }

  private static Refused refused(String place, Fault.Code code, IOException told) {
    return new Refused(
        List.of(new Fault(place, "", code, String.valueOf(told.getMessage()))), null);
  }

  /** The lines of a text, with a note or a question where its encoding was guessed. */
  private static List<SheetLine> text(TableFile file, ListOptions options, Faults faults) {
    List<SheetLine> lines = file.sheets().getFirst().lines();
    String note = file.encodingNote();
    if (file.guessed().size() > 1 && options.asks()) {
      faults.add(
          "",
          "",
          Fault.Code.UNCLEAR,
          "The list is not in UTF-8, and its letters with accents can be read in several ways. Say"
              + " which encoding it has, or save it as \"CSV UTF-8\".");
      List<ListQuestion.Choice> choices = new ArrayList<>();
      file.guessed()
          .forEach(
              (charset, example) -> choices.add(new ListQuestion.Choice(charset.name(), example)));
      faults.ask(
          new ListQuestion(
              ListQuestion.Code.ENCODING,
              "encoding",
              choices.getFirst().value(),
              List.of(),
              choices,
              ListSample.of(lines, 0, ListColumns.chosen(List.of()))));
    } else if (note != null) {
      faults.note(note);
    }
    return lines;
  }
}
