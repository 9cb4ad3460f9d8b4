package io.seatkeeper.server.sheets.values;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Collects the first few examples for a note, and counts them all. */
public final class ExampleCollector {
  private static final int MAX_EXAMPLES = 5;
  private static final int MAX_EXAMPLE_LENGTH = 80;

  private final List<String> first = new ArrayList<>();
  private int count;

  /** The text of a cell, short enough for a note. */
  public static String truncate(String cell) {
    String text = cell.replace("\0", "");
    return text.length() > MAX_EXAMPLE_LENGTH ? text.substring(0, MAX_EXAMPLE_LENGTH) + "…" : text;
  }

  /** Counts an example; its text is built only if it is shown. */
  public void add(Supplier<String> example) {
    if (count++ < MAX_EXAMPLES) {
      first.add(example.get());
    }
  }

  /** Adds a note, unless there are no examples. */
  public void report(Consumer<String> notes, String subject) {
    if (count > 0) {
      String suffix = count > MAX_EXAMPLES ? " and " + (count - MAX_EXAMPLES) + " more" : "";
      notes.accept(subject + ": " + String.join(", ", first) + suffix + ".");
    }
  }
}
