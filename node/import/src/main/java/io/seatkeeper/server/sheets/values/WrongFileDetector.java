package io.seatkeeper.server.sheets.values;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognises uploaded files that are neither a seat list nor a drawing, and suggests what to do
 * with them.
 */
public final class WrongFileDetector {
  /** The length of the prefix that identifies a file type. */
  public static final int SAMPLE_BYTES = 2_048;

  private static final String TRACE =
      " Trace it in the chart editor of the box office, or upload the seats as a list in .xlsx or"
          + " CSV.";
  private static final String SAVE = " Open it in a spreadsheet, and save it as .xlsx or CSV.";

  private record Kind(Pattern signature, String advice) {
    Kind(String signature, String advice) {
      this(Pattern.compile(signature, Pattern.DOTALL | Pattern.CASE_INSENSITIVE), advice);
    }
  }

  /** Markup, perhaps behind a byte order mark. */
  private static final String MARKUP = "(?:\\xEF\\xBB\\xBF)?\\s*(?=<).*?";

  private static final List<Kind> KINDS =
      List.of(
          new Kind("%PDF-", "This is a PDF, whose seats cannot be read." + TRACE),
          new Kind(
              "\\x89PNG|\\xFF\\xD8\\xFF", "This is a picture, whose seats cannot be read." + TRACE),
          new Kind(
              "GIF8[79]a|RIFF....WEBP|....ftyp(?:hei|avif)",
              "This is a picture, whose seats cannot be read. Save it as PNG or JPEG." + TRACE),
          new Kind(
              MARKUP + "<(?:html|table|!doctype html)",
              "This is a web page (HTML), which some programs export instead of a workbook."
                  + SAVE),
          new Kind(
              MARKUP + "<(?:svg|!doctype svg)",
              "This is a picture (SVG), whose seats cannot be read." + TRACE),
          new Kind(MARKUP + "<\\?xml", "This is an XML file." + SAVE),
          new Kind(
              "\\{\\\\rtf",
              "This is a text document. Copy its table into a spreadsheet, and save that as"
                  + " .xlsx."));

  private static final Kind JSON =
      new Kind(
          "(?:\\xEF\\xBB\\xBF)?[\\s\\[]*\\{\\s*\"",
          "This is JSON, not a table. Send a drawing with Content-Type: application/json, or upload"
              + " the seats as a list in .xlsx or CSV.");

  private WrongFileDetector() {}

  /** Like {@link #describeWrongType}, but also rejects JSON. */
  public static @Nullable String describeIfNotTable(byte[] bytes) {
    return JSON.signature().matcher(decodePrefix(bytes)).lookingAt()
        ? JSON.advice()
        : describeWrongType(bytes);
  }

  /** Returns advice for the user about a recognised file type; null for any other. */
  public static @Nullable String describeWrongType(byte[] bytes) {
    String beginning = decodePrefix(bytes);
    for (Kind kind : KINDS) {
      if (kind.signature().matcher(beginning).lookingAt()) {
        return kind.advice();
      }
    }
    return null;
  }

  private static String decodePrefix(byte[] bytes) {
    return new String(bytes, 0, Math.min(bytes.length, SAMPLE_BYTES), StandardCharsets.ISO_8859_1);
  }
}
