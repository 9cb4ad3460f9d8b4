package io.seatkeeper.server.events.details;

import java.util.regex.Pattern;

/** A run is the events of a workspace whose keys differ only in their date suffixes (ADR 0075). */
public final class RunKeys {
  /** The suffix that a copy adds to the original's key, after a dash or dot. */
  public static final String DATE = "\\d{4}-\\d{2}-\\d{2}(-\\d{4})?";

  private static final Pattern SUFFIXES = Pattern.compile("([.-]" + DATE + ")+$");

  private RunKeys() {}

  /** Returns the key of an event's run, with which the keys of all its dates begin. */
  public static String of(String eventKey) {
    return SUFFIXES.matcher(eventKey).replaceFirst("");
  }
}
