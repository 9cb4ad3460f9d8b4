package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.HistoryEntry.ObservedObject;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Formats the facts of a history as human-readable text, each with its line number. */
final class ViolationFormatter {
  private static final int TOKEN_CHARACTERS = 16;

  /** Shares of an area that a read names. */
  private static final int MAX_SHARES = 6;

  private final HistoryFile file;
  private final boolean naming;

  /**
   * Creates a formatter.
   *
   * @param naming whether messages name the file, because there are several
   */
  ViolationFormatter(HistoryFile file, boolean naming) {
    this.file = file;
    this.naming = naming;
  }

  String formatConflict(ObjectHistory place, LinearizationSearch.Conflict stuck) {
    HistoryEntry entry = stuck.step().entry();
    HistoryEntry other = conflictingEntry(stuck, entry);
    String first = entry == null ? "a hold must have ended" : formatEntry(entry, place.label());
    String second = other == null ? "" : formatEntry(other, place.label());
    String name = objectHeading(place);
    return switch (stuck.step().kind()) {
      case HOLD, BOOK, GIVE_BACK, UNBOOK, END ->
          name
              + " "
              + first
              + (second.isEmpty()
                  ? "; but that was not possible at any moment in between."
                  : "; but " + second + ", and no order of events allows both.");
      case NO_ROOM ->
          name
              + " "
              + first
              + "; but it was to be had then"
              + (second.isEmpty()
                  ? ": nobody in the history had it."
                  : ": the last before was " + second + ".");
      case NOT_HELD, NOT_BOOKED ->
          name + " " + first + "; but it was so" + (second.isEmpty() ? "." : ": " + second + ".");
      case SEE ->
          name
              + " "
              + first
              + (second.isEmpty()
                  ? "; but nothing in the history made it so."
                  : "; but " + second + ", and no moment that the read may show is like that.");
    };
  }

  private static @Nullable HistoryEntry conflictingEntry(
      LinearizationSearch.Conflict stuck, @Nullable HistoryEntry entry) {
    int line = entry == null ? 0 : entry.line();
    HistoryEntry owner = stuck.owner() == null ? null : stuck.owner().entry();
    if (owner != null && owner.line() != line) {
      return owner;
    }
    HistoryEntry before = stuck.before() == null ? null : stuck.before().entry();
    if (before != null && before.line() != line) {
      return before;
    }
    return null;
  }

  String formatStaleRead(ObjectHistory place, HistoryEntry read, HistoryEntry earlierEntry) {
    return objectHeading(place)
        + " "
        + formatEntry(read, place.label())
        + "; but its client had seen more already: "
        + formatEntry(earlierEntry, place.label())
        + ".";
  }

  String formatTokenConflict(HistoryEntry first, String connective, HistoryEntry other) {
    return filePrefix()
        + "Token "
        + shortTokenName(first.token())
        + ": "
        + formatEntry(first, label(first))
        + "; but "
        + connective
        + formatEntry(other, label(other))
        + ".";
  }

  String formatUndecided(ObjectHistory place) {
    return objectHeading(place)
        + " not decided: "
        + place.steps().size()
        + " steps have too many orders to try them all within the bounds.";
  }

  private static String label(HistoryEntry entry) {
    return entry.affectedParts().isEmpty() ? "" : entry.affectedParts().getFirst().label();
  }

  private String objectHeading(ObjectHistory place) {
    String capacity =
        file.isArea(place.label()) ? " (for " + file.capacity(place.label()) + ")" : "";
    return filePrefix() + place.label() + capacity + ":";
  }

  private String filePrefix() {
    return naming ? file.path().getFileName() + ", " : "";
  }

  String formatEntry(HistoryEntry entry, String label) {
    return String.format(
        Locale.ROOT,
        "line %d (fan %d %s, %.6f to %.6f s)",
        entry.line(),
        entry.fan(),
        describeAction(entry, label),
        entry.startMicros() / 1e6,
        entry.endMicros() / 1e6);
  }

  private String describeAction(HistoryEntry entry, String label) {
    String places = formatQuantity(entry, label);
    String action =
        switch (entry.action()) {
          case TOKEN -> "got a token";
          case HOLD, BEST ->
              "held "
                  + places
                  + " for token "
                  + shortTokenName(entry.token())
                  + formatTimeLeft(entry);
          case BOOK -> "booked " + places + " for order " + entry.order();
          case RELEASE -> "gave back " + places;
          case END -> "ended token " + shortTokenName(entry.token());
          case LOOK, MAP, OWNERS -> "read it as " + formatObserved(entry, label);
        };
    return switch (entry.ending()) {
      case OK -> entry.action().isRead() ? action : action + ", acknowledged";
      case REFUSED -> "was refused, as " + entry.code() + ", what would have " + action;
      case OPEN -> "perhaps " + action + ", nobody said";
    };
  }

  private static String formatTimeLeft(HistoryEntry entry) {
    return entry.ok() && entry.remainingMillis() > 0
        ? " with " + entry.remainingMillis() + " ms to go"
        : "";
  }

  private String formatQuantity(HistoryEntry entry, String label) {
    if (!file.isArea(label)) {
      return label.isEmpty() ? "nothing" : label;
    }
    int quantity =
        entry.affectedParts().stream()
            .filter(part -> part.label().equals(label))
            .mapToInt(HistoryEntry.Part::quantity)
            .sum();
    return quantity + " places of " + label;
  }

  private String formatObserved(HistoryEntry entry, String label) {
    StringJoiner shares = new StringJoiner(", ");
    int shareCount = 0;
    for (ObservedObject object : entry.observed()) {
      if (object.label().equals(label) && !object.isCount()) {
        String owner =
            !object.order().isEmpty()
                ? " by order " + object.order()
                : !object.token().isEmpty() ? " by token " + object.token() : "";
        String quantity = file.isArea(label) ? object.quantity() + " " : "";
        if (++shareCount <= MAX_SHARES) {
          shares.add(quantity + object.status() + owner);
        }
      }
    }
    if (shareCount > MAX_SHARES) {
      shares.add("and " + (shareCount - MAX_SHARES) + " other shares");
    }
    return shares.length() == 0 ? "free" : shares.toString();
  }

  private String shortTokenName(String token) {
    for (Map.Entry<String, String> name : file.tokenNames().entrySet()) {
      if (name.getValue().equals(token)) {
        return name.getKey();
      }
    }
    return token.length() <= TOKEN_CHARACTERS ? token : token.substring(0, TOKEN_CHARACTERS) + "…";
  }
}
