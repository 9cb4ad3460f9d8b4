package io.seatkeeper.server.cells;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Collects the first few examples for a note, and counts them all. */
public final class ExampleCollector {
  private static final int TOLD = 5;
  private static final int LONGEST_TOLD = 80;

  private final List<String> first = new ArrayList<>();
  private int count;

  /** The text of a cell, short enough for a note. */
  public static String cut(String cell) {
    String text = cell.replace("\0", "");
    return text.length() > LONGEST_TOLD ? text.substring(0, LONGEST_TOLD) + "…" : text;
  }

  /** Counts an example; its text is built only if it is shown. */
  public void add(Supplier<String> thing) {
    if (count++ < TOLD) {
      first.add(thing.get());
    }
  }

  /** Adds a note, unless there are no examples. */
  public void note(Consumer<String> notes, String what) {
    if (count > 0) {
      String more = count > TOLD ? " and " + (count - TOLD) + " more" : "";
      notes.accept(what + ": " + String.join(", ", first) + more + ".");
    }
  }
}
