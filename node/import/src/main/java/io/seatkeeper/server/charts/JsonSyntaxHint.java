package io.seatkeeper.server.charts;

import java.util.List;
import java.util.Map;

/**
 * Says in plain words what keeps a text from being JSON: the library's words are for programmers.
 */
final class JsonSyntaxHint {
  /** By what the library says, the first that fits. */
  private static final List<Map.Entry<String, String>> TOLD =
      List.of(
          Map.entry("end-of-input", "It ends too early: a part of the file is missing"),
          Map.entry("close marker", "A bracket is closed that is not open"),
          Map.entry("comment", "JSON may have no comments"),
          Map.entry("('#'", "JSON may have no comments"),
          Map.entry("code 39)", "Texts must stand between double quotation marks"),
          Map.entry("code 822", "Quotation marks must be straight ones (\")"),
          Map.entry("('}' (code 125)): was expecting double", "There is a comma too many"),
          Map.entry("(']' (code 93)): expected a v", "There is a comma too many"),
          Map.entry("double-quote", "A field's name must stand between quotation marks"),
          Map.entry("expecting comma", "A comma is missing"),
          Map.entry("colon", "A colon is missing"),
          Map.entry("CTRL-CHAR", "A text is not closed, or has a tab or a line's end in it"),
          Map.entry("escape", "A backslash in a text must be written twice"),
          Map.entry("Non-standard token", "A number is missing: NaN and Infinity are none"),
          Map.entry("numeric", "A number is not written as in 12.5"),
          Map.entry("Unrecognized token", "A word stands here without quotation marks"));

  private JsonSyntaxHint() {}

  /** A sentence without its full stop. */
  static String told(String ofLibrary) {
    return TOLD.stream()
        .filter(told -> ofLibrary.contains(told.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("A sign stands here that does not belong here");
  }
}
