package io.seatkeeper.server.imports.guests;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.imports.columns.ListImportReport;
import io.seatkeeper.server.sheets.values.SeatRangeCell;
import io.seatkeeper.server.sheets.values.SheetRow;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.LabelResolver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves the seats named in a row's cells, in whichever format another system wrote them. */
final class SeatNameResolver {
  private static final Pattern SEPARATOR = Pattern.compile(" ?[,;/+&] ?| (?:and|und|et|y|e) ");
  private static final int NONE = -1;
  private static final int SEVERAL = -2;
  private static final int MAX_CELL_LENGTH = 4_000;

  private final Venue venue;
  private final LabelResolver resolver;

  /** Objects by the last words of their labels; built when a row first omits its section. */
  private @Nullable Map<String, Integer> bySuffix;

  private long namesLeft;

  /**
   * @param maxNames how many seats a list may name in all: a short range can stand for many
   */
  SeatNameResolver(EventMetadata metadata, long maxNames) {
    this.namesLeft = maxNames;
    this.venue = metadata.venue();
    this.resolver = metadata.labels();
  }

  static RuntimeException tooManySeats(SheetRow row) {
    return ListImportReport.rejection(
        "line " + row.number(),
        ImportError.Code.TOO_LARGE,
        "Up to line "
            + row.number()
            + ", the list names far more places than the venue has. Check its ranges and"
            + " quantities.",
        null);
  }

  /** Returns the named objects; empty if any name is unknown or ambiguous. */
  List<Integer> find(String section, String row, String seats, SheetRow sheetRow) {
    if (seats.length() > MAX_CELL_LENGTH) {
      return List.of();
    }
    if ((section + row + seats).isEmpty()) {
      return venue.spotCount() == 1 ? List.of(venue.objectAt(0)) : List.of();
    }
    List<Integer> objects = resolveRange(section, row, seats, sheetRow);
    if (!objects.isEmpty()) {
      return objects;
    }
    List<Integer> result = new ArrayList<>();
    for (String piece : SEPARATOR.splitAsStream(seats).toList()) {
      List<Integer> range = resolveRange(section, row, piece, sheetRow);
      if (range.isEmpty()) {
        return List.of();
      }
      result.addAll(range);
    }
    return result;
  }

  private List<Integer> resolveRange(String section, String row, String seats, SheetRow sheetRow) {
    // 1-2 is two seats in a row, and never row 1, seat 2 of a hall that has such a label.
    SeatRangeCell cell = SeatRangeCell.of(seats, row.isEmpty(), sheetRow);
    namesLeft -= Math.max(1, cell.names().size());
    if (namesLeft < 0) {
      throw tooManySeats(sheetRow);
    }
    int seat = row.isEmpty() || cell.names().size() < 2 ? resolveSeat(section, row, seats) : NONE;
    if (seat >= 0) {
      return List.of(seat);
    }
    String itsSection = section.isEmpty() ? cell.section() : section;
    String itsRow = cell.row().isEmpty() ? row : cell.row();
    List<Integer> objects =
        cell.names().stream()
            .map(name -> resolveSeat(itsSection, itsRow, name))
            .takeWhile(object -> object != NONE)
            .toList();
    return objects.size() < cell.names().size() ? List.of() : objects;
  }

  private int resolveSeat(String section, String row, String seat) {
    String label =
        Stream.of(section, row, seat)
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining("-"));
    int object = resolver.indexOfPasted(label);
    if (object < 0 && section.isEmpty()) {
      object = suffixIndex().getOrDefault(LabelResolver.normaliseWords(label), NONE);
    } else if (object < 0 && venue.sections().isEmpty() && !(row + seat).isEmpty()) {
      // The venue has no sections, so ignore the one in the row.
      object = resolveSeat("", row, seat);
    }
    return Math.max(NONE, object);
  }

  private Map<String, Integer> suffixIndex() {
    Map<String, Integer> index = bySuffix;
    if (index == null) {
      index = new HashMap<>();
      for (int spot = 0; spot < venue.spotCount(); spot++) {
        int object = venue.objectAt(spot);
        String words = LabelResolver.normaliseWords(venue.object(object).label());
        for (int i = words.indexOf(' '); i >= 0; i = words.indexOf(' ', i + 1)) {
          index.merge(words.substring(i + 1), object, (_, _) -> SEVERAL);
        }
      }
      bySuffix = index;
    }
    return index;
  }
}
