package io.seatkeeper.server.sheets.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SheetRow;
import io.seatkeeper.server.text.UnicodeText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.tika.detect.CharsetSupersets;

/** Reads a table from text: CSV as spreadsheets save it, or cells that were copied from one. */
final class DelimitedTextReader {
  private static final String SEPARATOR_DIRECTIVE = "sep=";
  private static final char[] SEPARATORS = {';', '\t', ',', '|'};

  /** The number of lines used to detect the separator. */
  private static final int SAMPLE_LINES = 50;

  /** One comma in each line can be a decimal comma, or part of a name. */
  private static final int MIN_REGULAR_COLUMNS = 3;

  /** Enough for all lines of a large venue, which an unclosed quote turns into one record. */
  private static final int MAX_RECORD_LENGTH = 8 << 20;

  private static final int PIECE_CHARACTERS = 8 * 1024;

  private DelimitedTextReader() {}

  /**
   * Reads a table.
   *
   * @throws RowCollector.TooMuchException if it is larger than any venue needs
   */
  static TableFile read(byte[] bytes, String encoding, Function<String, RowInspector> inspectors)
      throws IOException {
    Map<Charset, String> candidates = Map.of();
    Charset charset;
    if (encoding.isEmpty()) {
      charset = UnicodeText.charsetOf(bytes);
      OptionalInt invalid = UnicodeText.findInvalidByte(bytes, charset);
      if (invalid.isPresent()) {
        candidates = guessEncodings(bytes, invalid.getAsInt());
        charset = candidates.keySet().iterator().next();
      }
    } else {
      charset = charsetNamed(encoding);
    }
    List<SheetRow> lines = lines(UnicodeText.decode(bytes, charset), inspectors.apply(""));
    return new TableFile(List.of(new NamedSheet("", lines, new BitSet())), false, candidates);
  }

  /** Windows has added characters to some encodings, and still calls them by their old names. */
  private static Charset charsetNamed(String name) {
    Charset named = Charset.forName(name);
    // Java takes cp949 to be IBM's Korean code page, but people mean the one of Windows.
    return named.name().equals("x-IBM949")
        ? Charset.forName("x-windows-949")
        : CharsetSupersets.decodeAs(named);
  }

  /** Returns the likely encodings of a file that is not valid Unicode at a byte. */
  private static Map<Charset, String> guessEncodings(byte[] bytes, int invalidByte)
      throws TableFile.UnreadableException {
    if (hasNulByte(bytes)) {
      throw new TableFile.UnreadableException(
          0, "This is neither a text file nor a workbook. Save the list as .xlsx or CSV.");
    }
    String text = new String(bytes, UTF_8);
    long nonAscii = text.chars().filter(letter -> letter > 0x7F).count();
    long invalid = text.chars().filter(letter -> letter == '\uFFFD').count();
    boolean isMostlyValidUtf8 = 2 * invalid < nonAscii;
    EncodingRanking ranking = new EncodingRanking(bytes);
    // Many Chinese and Korean characters happen to be valid UTF-8 as well.
    if (isMostlyValidUtf8 && !ranking.favoursEastAsianOverUtf8()) {
      throw new TableFile.UnreadableException(
          (int) new String(bytes, 0, invalidByte + 1, UTF_8).lines().count(),
          "A letter in this line is in a different encoding from the rest of the list, which seems"
              + " to be in UTF-8. Type it again, or save the list as \"CSV UTF-8\".");
    }
    return ranking.findLikely();
  }

  private static List<SheetRow> lines(String text, RowInspector places) throws IOException {
    char separator = detectSeparator(text);
    boolean hasDirective = declaresSeparator(text);
    List<SheetRow> lines = new ArrayList<>();
    RowCollector collector = new RowCollector();
    boolean isLong = false;
    boolean isEndless = false;
    int number = 0;
    try (CsvReader<CsvRecord> records = reader(text, separator)) {
      for (CsvRecord record : records) {
        isLong = hasMultilineField(record.getFields());
        number = (int) record.getStartingLineNumber();
        if (hasDirective && number == 1) {
          continue;
        }
        isEndless = maxFieldLength(record.getFields()) > CellText.MAX_CELL_LENGTH;
        if (isEndless) {
          break;
        }
        List<String> cells = cells(record.getFields(), collector);
        collector.count(number, cells.size());
        if (!cells.isEmpty()) {
          lines.add(new SheetRow(number, cells));
          places.count(lines.getLast());
        }
      }
    } catch (CsvParseException _) {
      isEndless = true;
      number++;
    }
    boolean isOpen = (isLong || isEndless) && hasUnclosedQuote(text);
    if (isEndless && !isOpen) {
      throw new RowCollector.TooMuchException(
          "Line "
              + number
              + " has a cell of more than "
              + CellText.MAX_CELL_LENGTH
              + " characters, which is too long for a spreadsheet. Is this a list of seats? Save it"
              + " as .xlsx or CSV.");
    }
    if (isOpen) {
      // All lines behind the mark are in one cell.
      throw new TableFile.UnreadableException(
          number, "A quotation mark in this line is not closed: close it, or leave it out.");
    }
    return lines;
  }

  private static boolean hasUnclosedQuote(String text) {
    int marks = 0;
    for (int i = text.indexOf('"'); i >= 0; i = text.indexOf('"', i + 1)) {
      marks++;
    }
    return marks % 2 != 0;
  }

  private static boolean hasNulByte(byte[] bytes) {
    for (byte b : bytes) {
      if (b == 0) {
        return true;
      }
    }
    return false;
  }

  private static int maxFieldLength(List<String> fields) {
    int max = 0;
    for (String field : fields) {
      max = Math.max(max, field.length());
    }
    return max;
  }

  /** As people see them, down to the last that is not empty. */
  private static List<String> cells(List<String> fields, RowCollector collector)
      throws RowCollector.TooMuchException {
    String[] cells = new String[fields.size()];
    int width = 0;
    for (int i = 0; i < cells.length; i++) {
      cells[i] = collector.intern(CellText.normaliseField(fields.get(i)));
      width = cells[i].isEmpty() ? width : i + 1;
    }
    return List.of(width == cells.length ? cells : Arrays.copyOf(cells, width));
  }

  private static boolean hasMultilineField(List<String> fields) {
    for (String field : fields) {
      if (field.indexOf('\n') >= 0) {
        return true;
      }
    }
    return false;
  }

  /** People write cells such as {@code "Bobby" Smith}, which only a deprecated option accepts. */
  @SuppressWarnings("removal")
  private static CsvReader<CsvRecord> reader(String text, char separator) {
    return CsvReader.builder()
        .fieldSeparator(separator)
        .skipEmptyLines(true)
        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
        .allowExtraCharsAfterClosingQuote(true)
        .maxBufferSize(MAX_RECORD_LENGTH)
        .ofCsvRecord(text);
  }

  /** Excel reads and writes a first line that declares the separator. */
  private static boolean declaresSeparator(String text) {
    return text.regionMatches(true, 0, SEPARATOR_DIRECTIVE, 0, SEPARATOR_DIRECTIVE.length())
        && text.length() > SEPARATOR_DIRECTIVE.length();
  }

  private static boolean isHeader(String line, char separator) {
    String beginning = line.substring(0, Math.min(line.length(), PIECE_CHARACTERS));
    List<String> cells = List.of(beginning.split(Pattern.quote(String.valueOf(separator)), -1));
    return SeatListColumnMapping.of(new SheetRow(0, cells)) != null;
  }

  /**
   * Whether the text is shaped like our exports: a first line with only commas as separators, and
   * as many fields in each record. Counting characters would be misled by what buyers have typed.
   */
  private static boolean isRegularCommaTable(String text) {
    String first = text.lines().findFirst().orElse("");
    if (first.chars().anyMatch(letter -> letter == ';' || letter == '\t' || letter == '|')) {
      return false;
    }
    try (CsvReader<CsvRecord> records = reader(text, ',')) {
      IntSummaryStatistics widths =
          records.stream()
              .limit(SAMPLE_LINES)
              .mapToInt(CsvRecord::getFieldCount)
              .summaryStatistics();
      return widths.getMin() == widths.getMax() && widths.getMin() >= MIN_REGULAR_COLUMNS;
    } catch (CsvParseException | IOException _) {
      return false;
    }
  }

  /**
   * Prefers a character that separates headers, then the one with the most consistent cell counts.
   */
  private static char detectSeparator(String text) {
    if (declaresSeparator(text)) {
      return text.charAt(SEPARATOR_DIRECTIVE.length());
    }
    if (isRegularCommaTable(text)) {
      return ',';
    }
    List<String> lines = text.lines().filter(line -> !line.isBlank()).limit(SAMPLE_LINES).toList();
    for (char separator : SEPARATORS) {
      if (lines.stream().anyMatch(line -> isHeader(line, separator))) {
        return separator;
      }
    }
    char best = SEPARATORS[0];
    long bestScore = 0;
    for (char separator : SEPARATORS) {
      long alike = 0;
      long before = -1;
      for (String line : lines) {
        long cells = line.chars().filter(letter -> letter == separator).count();
        alike += cells > 0 && (before < 0 || cells == before) ? 1 + cells : 0;
        before = cells > 0 ? cells : before;
      }
      if (alike > bestScore) {
        bestScore = alike;
        best = separator;
      }
    }
    return best;
  }
}
