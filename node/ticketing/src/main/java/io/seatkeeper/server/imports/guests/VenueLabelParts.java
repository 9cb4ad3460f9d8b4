package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.ROW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SECTION;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.imports.columns.ImportColumnKind;
import io.seatkeeper.server.state.events.LabelResolver;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sections, rows and seats that a venue's labels consist of. They are collected on demand. */
final class VenueLabelParts {
  private final Venue venue;

  /** In lower case. */
  private final Map<ImportColumnKind, Set<String>> parts = new EnumMap<>(ImportColumnKind.class);

  private final Map<ImportColumnKind, Set<String>> words = new EnumMap<>(ImportColumnKind.class);

  private record Part(ImportColumnKind kind, String text) {}

  VenueLabelParts(Venue venue) {
    this.venue = venue;
  }

  /** Whether the venue has such a section, row or seat. An area counts as a section. */
  boolean has(ImportColumnKind kind, String text) {
    return partsOf(kind).contains(text.toLowerCase(Locale.ROOT));
  }

  /**
   * Whether a text has only words that such a column can have, however they are spelled and
   * separated. A cell for the seat may also name its section and row.
   */
  boolean hasWordsOf(ImportColumnKind kind, String text) {
    return wordsOf(kind).containsAll(wordsOf(text));
  }

  /** Whether a text is a section followed by a row, as Stalls A is. */
  boolean hasSectionAndRow(String text) {
    List<String> words = wordsOf(text);
    return words.size() > 1
        && wordsOf(SECTION).containsAll(words.subList(0, words.size() - 1))
        && wordsOf(ROW).contains(words.getLast());
  }

  /**
   * Whether an object is in the section or row of that name. If there is none, the name may be part
   * of a longer one, as Balcony is of Balcony Left.
   */
  boolean isIn(int object, ImportColumnKind kind, String name) {
    List<Part> parts = split(object);
    return has(kind, name)
        ? parts.contains(new Part(kind, name.toLowerCase(Locale.ROOT)))
        : parts.stream()
            .anyMatch(part -> part.kind == kind && wordsOf(part.text).containsAll(wordsOf(name)));
  }

  /** Whether a text leaves out the section or row of an object that has one. */
  boolean omits(String text, ImportColumnKind kind, int object) {
    List<Part> parts = split(object).stream().filter(part -> part.kind == kind).toList();
    return !parts.isEmpty()
        && parts.stream()
            .noneMatch(
                part -> part.text.isEmpty() || wordsOf(text).containsAll(wordsOf(part.text)));
  }

  private Set<String> collectWords(ImportColumnKind kind) {
    return (kind == SEAT ? Stream.of(SECTION, ROW, SEAT) : Stream.of(kind))
        .flatMap(partKind -> partsOf(partKind).stream())
        .filter(part -> !part.isEmpty())
        .flatMap(part -> wordsOf(part).stream())
        .collect(Collectors.toSet());
  }

  private Set<String> wordsOf(ImportColumnKind kind) {
    return words.computeIfAbsent(kind, this::collectWords);
  }

  private static List<String> wordsOf(String text) {
    return List.of(LabelResolver.normaliseWords(text).split(" ", -1));
  }

  private Set<String> partsOf(ImportColumnKind kind) {
    if (parts.isEmpty()) {
      for (int spot = 0; spot < venue.spotCount(); spot++) {
        for (Part part : split(venue.objectAt(spot))) {
          parts.computeIfAbsent(part.kind, _ -> new HashSet<>()).add(part.text);
        }
      }
    }
    return parts.getOrDefault(kind, Set.of());
  }

  private List<Part> split(int object) {
    String label = venue.object(object).label().toLowerCase(Locale.ROOT);
    int index = venue.object(object).section();
    String section = index < 0 ? "" : venue.sections().get(index).label().toLowerCase(Locale.ROOT);
    String rest = label.startsWith(section + "-") ? label.substring(section.length() + 1) : label;
    int dash = rest.lastIndexOf('-');
    List<Part> result = new ArrayList<>();
    result.add(new Part(SECTION, section));
    if (venue.areaOf(object) >= 0) {
      result.add(new Part(SECTION, label));
    } else if (dash > 0) {
      result.add(new Part(ROW, rest.substring(0, dash)));
    }
    result.add(new Part(SEAT, rest.substring(dash + 1)));
    return result;
  }
}
