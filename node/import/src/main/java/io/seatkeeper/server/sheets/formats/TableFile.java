package io.seatkeeper.server.sheets.formats;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An uploaded table: a workbook, CSV, or cells copied from a spreadsheet.
 *
 * @param sheets those of a workbook that people see and that have lines; one for a text
 * @param guessed the encodings that a text may be in, the one that was taken first, each with the
 *     words that tell it from the others; none where nothing was guessed
 */
public record TableFile(List<NamedSheet> sheets, boolean isBook, Map<Charset, String> guessed) {
  /** Twice the size of the largest venue's list. */
  public static final int MAX_BYTES = 32 << 20;

  /** Of a workbook with its pictures. */
  static final int MAX_UNPACKED_BYTES = 256 << 20;

  /** Thrown for a file that is not a table; the message is for the user. */
  public static final class UnreadableException extends IOException {
    private final int line;

    UnreadableException(int line, String message) {
      super(message);
      this.line = line;
    }

    /** As in {@code line 7}; empty for the whole file. */
    public String location() {
      return line == 0 ? "" : "line " + line;
    }
  }

  public static byte[] readBytes(InputStream file) throws IOException {
    try (BoundedStream stream = new BoundedStream(file, MAX_BYTES)) {
      return stream.readAllBytes();
    } catch (BoundedStream.TooLongException _) {
      throw tooLargeError();
    }
  }

  /**
   * Reads a file.
   *
   * @param encoding the encoding of a text file; empty to detect it
   * @param inspectors provides the inspector for a sheet, by name
   */
  public static TableFile read(
      byte[] bytes, String encoding, Function<String, RowInspector> inspectors)
      throws UnreadableException, RowCollector.TooMuchException {
    if (WorkbookReader.isLegacyOrEncrypted(bytes)) {
      throw new UnreadableException(
          0,
          "This workbook is in an old format (.xls), or has a password. Save it as .xlsx, without a"
              + " password.");
    }
    try {
      return WorkbookReader.isWorkbook(bytes)
          ? new TableFile(WorkbookReader.sheets(bytes, inspectors), true, Map.of())
          : DelimitedTextReader.read(bytes, encoding, inspectors);
    } catch (UnreadableException | RowCollector.TooMuchException e) {
      throw e;
    } catch (BoundedStream.TooLongException _) {
      throw tooLargeError();
    } catch (IOException _) {
      throw new UnreadableException(
          0,
          "This file is damaged, has a password, or is not a workbook. Open it in a spreadsheet,"
              + " and save it again as .xlsx or CSV.");
    }
  }

  private static RowCollector.TooMuchException tooLargeError() {
    return new RowCollector.TooMuchException(
        "The list is larger than the maximum of "
            + (MAX_BYTES >> 20)
            + " MiB, or "
            + (MAX_UNPACKED_BYTES >> 20)
            + " MiB uncompressed including pictures: keep only the seats in it.");
  }

  /** Returns a note about the guessed encoding; null if none was guessed. */
  public @Nullable String encodingNote() {
    if (guessed.isEmpty()) {
      return null;
    }
    String name = guessed.keySet().iterator().next().name();
    return "The list is not in UTF-8 and was read as "
        + (name.equals("windows-1252")
            ? "Windows-1252, as Excel saves CSV in western Europe"
            : name)
        + ". If letters with accents are wrong, save it as \"CSV UTF-8\".";
  }
}
