package io.seatkeeper.server.state.events;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.text.NormalizedText;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds a venue's objects by labels as people type them: an exact match first, otherwise the only
 * label that matches after normalisation.
 */
public final class LabelResolver {
  private static final Pattern WORD = Pattern.compile("\\d+|[^\\d ,;\"-]+");

  private final Venue venue;
  private final Index byFoldedLabel = new Index(NormalizedText::fold);
  private final Index byWords = new Index(LabelResolver::normaliseWords);

  LabelResolver(Venue venue) {
    this.venue = venue;
  }

  /** Returns the object's index, or -1. The first inexact lookup in a large venue can be slow. */
  public int indexOf(String input) {
    int exactMatch = venue.indexOf(input);
    return exactMatch >= 0 ? exactMatch : byFoldedLabel.find(input);
  }

  /** Like {@link #indexOf}, but accepts any separators: "Stalls A1", or spreadsheet cells. */
  public int indexOfPasted(String input) {
    int index = indexOf(input);
    return index >= 0 ? index : byWords.find(input);
  }

  /** Normalises a label to words and numbers separated by single spaces. */
  public static String normaliseWords(String label) {
    return WORD.matcher(NormalizedText.fold(label))
        .results()
        .map(MatchResult::group)
        .collect(Collectors.joining(" "));
  }

  /** Finds the only object with a given normalised label. */
  private final class Index {
    private final UnaryOperator<String> normaliser;

    /** Sorted and built lazily. Each has a normalised label's hash above the object's index. */
    private volatile long @Nullable [] entries;

    Index(UnaryOperator<String> normaliser) {
      this.normaliser = normaliser;
    }

    int find(String input) {
      String key = normaliser.apply(input);
      long[] index = entries();
      int match = -1;
      int at = Arrays.binarySearch(index, packEntry(key, 0));
      for (at = at < 0 ? -at - 1 : at;
          at < index.length && (int) (index[at] >> Integer.SIZE) == key.hashCode();
          at++) {
        int object = (int) index[at];
        if (normaliser.apply(venue.object(object).label()).equals(key)) {
          if (match >= 0) {
            return -1;
          }
          match = object;
        }
      }
      return match;
    }

    private long[] entries() {
      long[] table = entries;
      if (table == null) {
        table = new long[venue.spotCount()];
        for (int spot = 0; spot < table.length; spot++) {
          table[spot] =
              packEntry(normaliser.apply(venue.objectAtSpot(spot).label()), venue.objectAt(spot));
        }
        Arrays.sort(table);
        entries = table;
      }
      return table;
    }
  }

  private static long packEntry(String label, int object) {
    return ((long) label.hashCode() << Integer.SIZE) | object;
  }

  /** Compares only the venues, ignoring the lazy indexes. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LabelResolver labels && labels.venue.equals(venue);
  }

  @Override
  public int hashCode() {
    return venue.hashCode();
  }
}
