package io.seatkeeper.server.json;

import java.util.List;
import java.util.Map;

/**
 * Explains a JSON syntax error in plain words, because the library's messages are written for
 * programmers.
 */
public final class JsonSyntaxHint {
  /** Hints by a fragment of the library's message; the first match wins. */
  private static final List<Map.Entry<String, String>> HINTS =
      List.of(
          Map.entry("end-of-input", "It ends too early: a part of the file is missing"),
          Map.entry("close marker", "A closing bracket has no opening bracket"),
          Map.entry("comment", "JSON does not allow comments"),
          Map.entry("('#'", "JSON does not allow comments"),
          Map.entry("code 39)", "Text must be in double quotation marks"),
          Map.entry("code 822", "Quotation marks must be straight ones (\")"),
          Map.entry("('}' (code 125)): was expecting double", "There is an extra comma"),
          Map.entry("(']' (code 93)): expected a v", "There is an extra comma"),
          Map.entry("double-quote", "A field name must be in quotation marks"),
          Map.entry("expecting comma", "A comma is missing"),
          Map.entry("colon", "A colon is missing"),
          Map.entry("CTRL-CHAR", "A string is not closed, or contains a tab or a line break"),
          Map.entry("escape", "A backslash in a string must be written twice"),
          Map.entry("Non-standard token", "A number is missing: NaN and Infinity are not allowed"),
          Map.entry("numeric", "A number is not in the form 12.5"),
          Map.entry("Unrecognized token", "A word is missing its quotation marks"));

  private JsonSyntaxHint() {}

  /** A sentence without its full stop. */
  public static String explain(String ofLibrary) {
    return HINTS.stream()
        .filter(hint -> ofLibrary.contains(hint.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("There is an unexpected character");
  }
}
