package io.seatkeeper.server.charts;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import io.seatkeeper.server.cells.CodePage;
import io.seatkeeper.server.cells.ListColumns;
import io.seatkeeper.server.cells.SeatNames;
import io.seatkeeper.server.cells.SheetLine;
import io.seatkeeper.server.charts.ListQuestion.Choice;
import io.seatkeeper.server.charts.ListQuestion.Code;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a table from text: CSV as spreadsheets save it, or cells that were copied from one. */
final class TableText {
  private static final String TOLD = "sep=";
  private static final char[] SEPARATORS = {';', '\t', ',', '|'};

  /** How programs keep Excel from making a number or a date of a text. */
  private static final Pattern FORMULA = Pattern.compile("^=\"(.*)\"$");

  /** Control characters, colours of a terminal, and signs without width. */
  private static final Pattern UNSEEN =
      Pattern.compile("\\e\\[[0-9;]*m|[\\p{Cntrl}&&[^\\s]]|[\\x{200B}\\x{FEFF}\\x{AD}]");

  private static final Pattern SPACES = Pattern.compile("[\\s\\h]+");

  /** Programs write 12 as 12.0 where they have counted with it. */
  private static final Pattern WHOLE = Pattern.compile("^(\\d+)[.,]0$");

  /** So many lines tell which character separates their cells. */
  private static final int TELLING_LINES = 50;

  /** No spreadsheet takes more characters in a cell. */
  static final int LONGEST_CELL = 32_767;

  /** Room for all lines of a large house, which are one when a quotation mark is not closed. */
  private static final int LONGEST_RECORD = 8 << 20;

  private static final int PIECE_CHARACTERS = 8 * 1024;

  private TableText() {}

  /**
   * The lines of a table.
   *
   * @param faults is told what was guessed, or cannot be
   * @throws LineIntake.TooMuchException when it has more than a house needs
   */
  static List<SheetLine> lines(byte[] bytes, ListOptions options, Faults faults)
      throws IOException {
    Charset charset =
        options.encoding().isEmpty() ? shown(bytes) : CodePage.named(options.encoding());
    if (charset == null && hasZero(bytes)) {
      faults.add(
          "",
          "",
          Fault.Code.UNKNOWN_FORMAT,
          "This is neither a text nor a workbook. Save the list as .xlsx or CSV.");
      return List.of();
    }
    int stray = charset == null ? CodePage.strayByte(bytes) : -1;
    if (stray >= 0) {
      faults.add(
          "line " + stray,
          "",
          Fault.Code.BAD_LABEL,
          "A letter in this line is in another encoding than the rest of the list, which is in"
              + " UTF-8. Write it again.");
      return List.of();
    }
    Map<Charset, String> likely = charset == null ? CodePage.likely(bytes) : Map.of(charset, "");
    Charset best = likely.keySet().iterator().next();
    List<SheetLine> lines = lines(new String(bytes, best), options, faults);
    if (likely.size() > 1 && options.asks()) {
      faults.add(
          "",
          "",
          Fault.Code.UNCLEAR,
          "The list is not in UTF-8, and its letters with accents can be read in several ways. Say"
              + " which encoding it has, or save it as \"CSV UTF-8\".");
      faults.ask(question(likely, lines));
    } else if (charset == null) {
      faults.note(
          "The list is not in UTF-8 and was read as "
              + (best.name().equals("windows-1252")
                  ? "Windows-1252, as Excel saves CSV in western Europe"
                  : best.name())
              + ". If letters with accents are wrong, save it as \"CSV UTF-8\".");
    }
    return lines;
  }

  private static ListQuestion question(Map<Charset, String> likely, List<SheetLine> lines) {
    List<Choice> choices = new ArrayList<>();
    likely.forEach((charset, example) -> choices.add(new Choice(charset.name(), example)));
    return new ListQuestion(
        Code.ENCODING,
        "encoding",
        choices.getFirst().value(),
        List.of(),
        choices,
        ListSample.of(lines, 0, ListColumns.chosen(List.of())));
  }

  private static List<SheetLine> lines(String marked, ListOptions options, Faults faults)
      throws IOException {
    String text = marked.startsWith("\uFEFF") ? marked.substring(1) : marked;
    char separator = separator(text);
    boolean isTold = isTold(text);
    List<SheetLine> lines = new ArrayList<>();
    LineIntake intake = new LineIntake();
    SurePlaces places = new SurePlaces(true, options.sheet(), options);
    boolean isLong = false;
    boolean isEndless = false;
    int number = 0;
    try (CsvReader<CsvRecord> records = reader(text, separator)) {
      for (CsvRecord each : records) {
        isLong = isLong(each.getFields());
        number = (int) each.getStartingLineNumber();
        if (isTold && number == 1) {
          continue;
        }
        isEndless = longest(each.getFields()) > LONGEST_CELL;
        if (isEndless) {
          break;
        }
        List<String> cells = cells(each.getFields(), intake);
        intake.count(number, cells.size());
        if (!cells.isEmpty()) {
          lines.add(new SheetLine(number, cells));
          places.count(lines.getLast());
        }
      }
    } catch (CsvParseException _) {
      isEndless = true;
      number++;
    }
    boolean isOpen = (isLong || isEndless) && hasOpenMark(text);
    if (isEndless && !isOpen) {
      throw new LineIntake.TooMuchException(
          "Line "
              + number
              + " has a text of more than "
              + LONGEST_CELL
              + " characters, and no spreadsheet has such a cell. Is this a list of seats? Save it"
              + " as .xlsx or CSV.");
    }
    if (isOpen) {
      // All lines behind the mark are in one cell.
      faults.add(
          "line " + number,
          "",
          Fault.Code.BAD_LABEL,
          "A quotation mark in this line is not closed: close it, or leave it out.");
    }
    return lines;
  }

  private static boolean hasOpenMark(String text) {
    int marks = 0;
    for (int at = text.indexOf('"'); at >= 0; at = text.indexOf('"', at + 1)) {
      marks++;
    }
    return marks % 2 != 0;
  }

  private static boolean hasZero(byte[] bytes) {
    for (byte one : bytes) {
      if (one == 0) {
        return true;
      }
    }
    return false;
  }

  private static int longest(List<String> fields) {
    int longest = 0;
    for (String field : fields) {
      longest = Math.max(longest, field.length());
    }
    return longest;
  }

  /** As people see them, down to the last that is not empty. */
  private static List<String> cells(List<String> fields, LineIntake intake)
      throws LineIntake.TooMuchException {
    String[] cells = new String[fields.size()];
    int width = 0;
    for (int at = 0; at < cells.length; at++) {
      cells[at] = intake.text(trimmed(fields.get(at)));
      width = cells[at].isEmpty() ? width : at + 1;
    }
    return List.of(width == cells.length ? cells : Arrays.copyOf(cells, width));
  }

  private static boolean isLong(List<String> fields) {
    for (String field : fields) {
      if (field.indexOf('\n') >= 0) {
        return true;
      }
    }
    return false;
  }

  private static CsvReader<CsvRecord> reader(String text, char separator) {
    return CsvReader.builder()
        .fieldSeparator(separator)
        .skipEmptyLines(true)
        .allowExtraFields(true)
        .allowMissingFields(true)
        .allowExtraCharsAfterClosingQuote(true)
        .maxBufferSize(LONGEST_RECORD)
        .ofCsvRecord(text);
  }

  /** A cell as people see it: they see no spaces that never break, and no line's end. */
  static String trimmed(String cell) {
    if (isPlain(cell)) {
      return cell;
    }
    String beginning = cell.substring(0, Math.min(cell.length(), LONGEST_CELL));
    String seen = UNSEEN.matcher(beginning).replaceAll("");
    String text = Normalizer.normalize(narrow(seen), Normalizer.Form.NFC);
    text = SPACES.matcher(text).replaceAll(" ").strip();
    text = FORMULA.matcher(text).replaceFirst("$1");
    return WHOLE.matcher(text).replaceFirst("$1");
  }

  /** A number as people write it, which programs may write in another way; null for no number. */
  static @Nullable String number(String written) {
    boolean isPadded = written.length() > 1 && written.charAt(0) == '0';
    if (!isPadded && SeatNames.isNumber(written)) {
      return written;
    }
    try {
      return new BigDecimal(written).stripTrailingZeros().toPlainString();
    } catch (NumberFormatException _) {
      return null;
    }
  }

  /** Whether a cell is as most are: a number, or words in ASCII. */
  private static boolean isPlain(String cell) {
    for (int at = 0; at < cell.length(); at++) {
      char letter = cell.charAt(at);
      boolean isBetween =
          letter == ' ' && at > 0 && at < cell.length() - 1 && cell.charAt(at - 1) != ' ';
      if ((letter <= ' ' && !isBetween)
          || letter >= 0x7F
          || letter == '.'
          || letter == ','
          || letter == '=') {
        return false;
      }
    }
    return true;
  }

  /** Letters and digits as East Asian keyboards write them, as everybody else does. */
  private static String narrow(String cell) {
    StringBuilder text = new StringBuilder(cell.length());
    cell.chars()
        .map(letter -> letter > 0xFF00 && letter < 0xFF5F ? letter - 0xFEE0 : letter)
        .forEach(letter -> text.append((char) letter));
    return text.toString();
  }

  /** The encoding that the bytes show; null for one of a byte a character, which shows nothing. */
  private static @Nullable Charset shown(byte[] bytes) {
    Charset charset = DrawingText.charsetOf(bytes);
    return isIn(charset, bytes) ? charset : null;
  }

  /** Looks piece by piece: the text of a long list would take twice its memory once more. */
  private static boolean isIn(Charset charset, byte[] bytes) {
    CharsetDecoder decoder = charset.newDecoder();
    ByteBuffer left = ByteBuffer.wrap(bytes);
    CharBuffer piece = CharBuffer.allocate(PIECE_CHARACTERS);
    CoderResult result;
    do {
      result = decoder.decode(left, piece.clear(), true);
    } while (result.isOverflow());
    return !result.isError();
  }

  /** Excel reads and writes a first line that says it. */
  private static boolean isTold(String text) {
    return text.regionMatches(true, 0, TOLD, 0, TOLD.length()) && text.length() > TOLD.length();
  }

  private static boolean isHeader(String line, char separator) {
    String beginning = line.substring(0, Math.min(line.length(), PIECE_CHARACTERS));
    List<String> cells = List.of(beginning.split(Pattern.quote(String.valueOf(separator)), -1));
    return ListColumns.of(new SheetLine(0, cells)) != null;
  }

  /** What divides headers, or else the most lines into as many cells as the line before has. */
  private static char separator(String text) {
    if (isTold(text)) {
      return text.charAt(TOLD.length());
    }
    List<String> lines = text.lines().filter(line -> !line.isBlank()).limit(TELLING_LINES).toList();
    for (char separator : SEPARATORS) {
      if (lines.stream().anyMatch(line -> isHeader(line, separator))) {
        return separator;
      }
    }
    char best = SEPARATORS[0];
    long most = 0;
    for (char separator : SEPARATORS) {
      long alike = 0;
      long before = -1;
      for (String line : lines) {
        long cells = line.chars().filter(letter -> letter == separator).count();
        alike += cells > 0 && (before < 0 || cells == before) ? 1 + cells : 0;
        before = cells > 0 ? cells : before;
      }
      if (alike > most) {
        most = alike;
        best = separator;
      }
    }
    return best;
  }
}
