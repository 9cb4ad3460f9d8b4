package io.seatkeeper.server.charts.drawing;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Determines which part of a seat's label is the row name, given that both row and seat may contain
 * dashes.
 */
public final class SeatLabelRowSplitter {
  private final Venue venue;

  /** By run. Finding one reads all labels of the run, which a list would repeat for each seat. */
  private final Map<Integer, Integer> rowEnds = new ConcurrentHashMap<>();

  /** By section; made when a seat that stands alone needs them. */
  private @Nullable Map<Integer, KnownRows> rows;

  /**
   * A section's rows, inferred from adjacent seats.
   *
   * @param beginnings of their seats' labels, the dash after the row included
   * @param dashes how many each beginning has; 0 where they differ
   */
  private record KnownRows(Set<String> beginnings, int dashes) {
    private static final KnownRows NONE = new KnownRows(Set.of(), 0);

    static KnownRows of(Set<String> beginnings) {
      long[] dashes =
          beginnings.stream().mapToLong(SeatLabelRowSplitter::countDashes).distinct().toArray();
      return new KnownRows(beginnings, dashes.length == 1 ? (int) dashes[0] : 0);
    }
  }

  public SeatLabelRowSplitter(Venue venue) {
    this.venue = venue;
  }

  public static String displayedLabel(VenueObject object) {
    return object.displayedLabel().isEmpty() ? object.label() : object.displayedLabel();
  }

  /** Returns the name shown to buyers; empty if there is none. */
  public static String displayedLabel(Section section) {
    return section.displayedLabel().isEmpty() ? section.label() : section.displayedLabel();
  }

  /** Returns the row name shown to buyers; empty if there is none. */
  public String rowOf(int seat) {
    VenueObject object = venue.object(seat);
    if (object.kind() != ObjectKind.SEAT) {
      return "";
    }
    String label = displayedLabel(object);
    String section = displayedLabel(venue.sections().get(object.section()));
    int start = !section.isEmpty() && label.startsWith(section + "-") ? section.length() + 1 : 0;
    int spot = venue.spotOf(seat);
    int run = spot < 0 ? -1 : venue.runAt(spot);
    int end = run < 0 ? label.lastIndexOf('-') : rowNameEnd(run);
    return end > start ? label.substring(start, end) : "";
  }

  /** Returns the index of the dash after the row in a run's labels; -1 if there is none. */
  int rowNameEnd(int run) {
    return hasNeighbours(run)
        ? rowEnds.computeIfAbsent(run, this::rowEndFromNeighbours)
        : rowEndFromOtherRows(venue.objectAtSpot(venue.runStart(run)));
  }

  private boolean hasNeighbours(int run) {
    return venue.runEnd(run) - venue.runStart(run) > 1;
  }

  /** Neighbours have the same label up to there. */
  private int rowEndFromNeighbours(int run) {
    List<String> labels = new ArrayList<>(venue.runEnd(run) - venue.runStart(run));
    for (int spot = venue.runStart(run); spot < venue.runEnd(run); spot++) {
      labels.add(displayedLabel(venue.objectAtSpot(spot)));
    }
    return labels.getFirst().lastIndexOf('-', SeatLabelParts.commonPrefixLength(labels) - 1);
  }

  /**
   * For a lone seat, uses another part of its row, or else the section's rows if all their names
   * have equally many dashes.
   */
  private int rowEndFromOtherRows(VenueObject seat) {
    String label = displayedLabel(seat);
    int last = label.lastIndexOf('-');
    if (label.indexOf('-') == last) {
      return last;
    }
    if (rows == null) {
      rows = rowsBySection();
    }
    KnownRows others = rows.getOrDefault(seat.section(), KnownRows.NONE);
    for (int end = last; end >= 0; end = label.lastIndexOf('-', end - 1)) {
      if (others.beginnings.contains(label.substring(0, end + 1))) {
        return end;
      }
    }
    return others.dashes > 0 ? indexOfNthDash(label, others.dashes) : last;
  }

  private Map<Integer, KnownRows> rowsBySection() {
    Map<Integer, Set<String>> prefixes = new HashMap<>();
    for (int run = 0; run < venue.runCount(); run++) {
      VenueObject first = venue.objectAtSpot(venue.runStart(run));
      int end = hasNeighbours(run) ? rowEndFromNeighbours(run) : -1;
      if (end >= 0) {
        prefixes
            .computeIfAbsent(first.section(), _ -> new HashSet<>())
            .add(displayedLabel(first).substring(0, end + 1));
      }
    }
    Map<Integer, KnownRows> knownRows = new HashMap<>();
    prefixes.forEach((section, beginnings) -> knownRows.put(section, KnownRows.of(beginnings)));
    return knownRows;
  }

  private static long countDashes(String row) {
    return row.chars().filter(letter -> letter == '-').count();
  }

  /** Returns the index of the nth dash, from 1, or of the last if there are fewer. */
  private static int indexOfNthDash(String label, int number) {
    int at = label.indexOf('-');
    for (int dash = 1; dash < number && label.indexOf('-', at + 1) >= 0; dash++) {
      at = label.indexOf('-', at + 1);
    }
    return at;
  }
}
