package io.seatkeeper.server.charts;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.server.cells.CodePage;
import io.seatkeeper.server.cells.ListColumns;
import io.seatkeeper.server.cells.OtherFile;
import io.seatkeeper.server.cells.SheetLine;
import io.seatkeeper.server.charts.ImportResult.Imported;
import io.seatkeeper.server.charts.ImportResult.Refused;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a house from a seat list: a workbook, CSV, or cells that were copied from a spreadsheet.
 * What is not in the list, such as where a seat stands, is worked out; what is unclear is a fault.
 */
public final class SeatListImporter {
  /** What the list of the largest house needs twice over. */
  static final int MOST_BYTES = 32 << 20;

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
    try (BoundedStream stream = new BoundedStream(source.open(), MOST_BYTES)) {
      Drawn drawn =
          draw(
              lines(stream.readAllBytes(), options, faults),
              options,
              faults,
              new KeptMarks(behaviour));
      Venue venue = drawn == null || !faults.isEmpty() ? null : drawn.assembler.assemble();
      return drawn == null || venue == null || !faults.isEmpty()
          ? new Refused(faults.list(), faults.question())
          : new Imported(venue, faults.notes(), drawn.sample);
    } catch (LineIntake.TooMuchException e) {
      return refused(Fault.Code.TOO_LARGE, String.valueOf(e.getMessage()));
    } catch (BoundedStream.TooLongException _) {
      return refused(
          Fault.Code.TOO_LARGE,
          "The list has more than the "
              + (MOST_BYTES >> 20)
              + " MiB that it may have, or "
              + (DrawingImporter.MOST_BYTES >> 20)
              + " MiB unpacked with its pictures: keep only the seats in it.");
    } catch (IOException _) {
      return refused(
          Fault.Code.UNKNOWN_FORMAT,
          "This file is damaged, has a password, or is no workbook. Open it in a spreadsheet, and"
              + " save it again as .xlsx or CSV.");
    }
  }

  /** What is kept of a list: its lines take as much memory as the house that is made of them. */
  private record Drawn(VenueAssembler assembler, ListSample sample) {}

  /** Null, with a fault, where it is not clear what the list says. */
  private static @Nullable Drawn draw(
      List<SheetLine> all, ListOptions options, Faults faults, KeptMarks kept)
      throws LineIntake.TooMuchException {
    if (faults.isEmpty() && options.columns().isEmpty() && PlanReader.isPlan(all)) {
      return new Drawn(
          new VenueAssembler(PlanReader.read(all, faults), faults, kept),
          ListSample.of(all, 0, ListColumns.chosen(List.of())));
    }
    List<SheetLine> lines = faults.isEmpty() ? VenueChoice.lines(all, options, faults) : all;
    ListHead head = faults.isEmpty() ? ListHead.of(lines, options, faults) : null;
    if (head == null) {
      return null;
    }
    ListSample sample = ListSample.of(lines, head.header(), head.columns());
    Drawing drawing = new SeatListReader(lines, head, faults).read(options, sample);
    return new Drawn(new VenueAssembler(drawing, faults, kept), sample);
  }

  private static Refused refused(Fault.Code code, String message) {
    return new Refused(List.of(new Fault("", "", code, message)), null);
  }

  private static List<SheetLine> lines(byte[] bytes, ListOptions options, Faults faults)
      throws IOException {
    String other = OtherFile.told(bytes);
    if (other != null) {
      faults.add("", "", Fault.Code.UNKNOWN_FORMAT, other);
      return List.of();
    }
    if (TableBook.isOld(bytes)) {
      faults.add(
          "",
          "",
          Fault.Code.UNKNOWN_FORMAT,
          "This is a workbook of an old kind (.xls), or one with a password. Save it as .xlsx,"
              + " without a password.");
      return List.of();
    }
    return TableBook.isOne(bytes)
        ? SheetChoice.lines(TableBook.sheets(bytes, options), options, faults)
        : TableText.lines(bytes, options, faults);
  }
}
