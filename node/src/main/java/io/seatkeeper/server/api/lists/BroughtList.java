package io.seatkeeper.server.api.lists;

import io.seatkeeper.server.api.table.ListQuery;
import io.seatkeeper.server.cells.CellDate;
import io.seatkeeper.server.cells.FirstFew;
import io.seatkeeper.server.cells.OtherFile;
import io.seatkeeper.server.cells.SeatNames;
import io.seatkeeper.server.cells.SheetLine;
import io.seatkeeper.server.charts.Fault;
import io.seatkeeper.server.charts.ListQuestion;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.sheets.LineIntake;
import io.seatkeeper.server.sheets.NamedSheet;
import io.seatkeeper.server.sheets.SheetWatch;
import io.seatkeeper.server.sheets.TableFile;
import io.seatkeeper.server.text.TypedText;
import java.io.IOException;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The lines of a list that a request brings, and which column has what. */
final class BroughtList {
  /** The query parameters that all such lists take. */
  static final String SHEET = "sheet";

  static final String ENCODING = "encoding";
  static final String CHECK = "check";

  /** A title and some remarks may stand above the headers. */
  private static final int HEADERS_WITHIN = 30;

  /** Chats put it around a table. */
  private static final String FENCE = "```";

  private static final int MOST_UNREAD = 30;

  private static final Set<String> NOTHING_THERE = Set.of("nan", "n/a", "null", "none", "-");

  private final Map<ListHeader, Integer> columns = new EnumMap<>(ListHeader.class);
  private final SheetLine headers;
  private final List<SheetLine> lines;

  /**
   * What a kind of list has.
   *
   * @param read its columns; a header that can be two of them is the first that is still missing
   * @param needed those of which its headers have one at least
   */
  record Form(List<ListHeader> read, List<ListHeader> needed) {}

  private BroughtList(List<SheetLine> sheet, int header, Form form) {
    headers = header < 0 ? new SheetLine(0, List.of()) : sheet.get(header);
    lines =
        sheet.stream()
            .skip(header + 1L)
            .filter(
                line -> !line.cells().equals(headers.cells()) && !line.cell(0).startsWith(FENCE))
            .toList();
    columns.putAll(columnsOf(headers, form));
  }

  /**
   * Reads the body of a request.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it is no table
   */
  static BroughtList of(Exchange exchange, Form form, ListFindings findings) {
    TableFile file = file(exchange);
    String note = file.encodingNote();
    if (note != null) {
      findings.note(note);
    }
    List<SheetLine> sheet = sheet(file, ListQuery.given(exchange, SHEET), form, findings);
    return new BroughtList(sheet, header(sheet, form), form);
  }

  private static TableFile file(Exchange exchange) {
    if (!exchange.hasTable()) {
      throw Problem.of(
              ProblemCode.CONTENT_TYPE_UNSUPPORTED,
              "Send the list as .xlsx, .ods or CSV, with the header Content-Type: text/csv.")
          .about("Content-Type")
          .thrown();
    }
    if (exchange.body().isEmpty()) {
      throw Problem.of(ProblemCode.BODY_EMPTY, "The file is empty. Send the list.").thrown();
    }
    try {
      byte[] bytes = TableFile.bytes(exchange.body().open());
      if (OtherFile.toldOfTable(bytes) != null) {
        throw ListFindings.refusal(
            "",
            Fault.Code.UNKNOWN_FORMAT,
            "This is a document, a picture or JSON, and no table. Bring the list as .xlsx, .ods or"
                + " CSV.",
            null);
      }
      return TableFile.read(bytes, ListQuery.encoding(exchange), _ -> SheetWatch.NONE);
    } catch (TableFile.UnreadableException e) {
      throw ListFindings.refusal(
          e.place(), Fault.Code.UNKNOWN_FORMAT, String.valueOf(e.getMessage()), null);
    } catch (LineIntake.TooMuchException e) {
      throw ListFindings.refusal("", Fault.Code.TOO_LARGE, String.valueOf(e.getMessage()), null);
    } catch (IOException _) {
      throw ListFindings.refusal(
          "", Fault.Code.UNKNOWN_FORMAT, "This file is damaged. Send it again.", null);
    }
  }

  private static List<SheetLine> sheet(
      TableFile file, String wanted, Form form, ListFindings findings) {
    List<NamedSheet> headed =
        file.sheets().stream().filter(sheet -> header(sheet.lines(), form) >= 0).toList();
    List<NamedSheet> likely = headed.isEmpty() ? file.sheets() : headed;
    if (likely.isEmpty() || likely.getFirst().lines().isEmpty()) {
      throw ListFindings.refusal("", Fault.Code.MISSING_FIELD, "The list is empty.", null);
    }
    List<NamedSheet> meant =
        wanted.isEmpty() || !file.isBook()
            ? likely
            : file.sheets().stream().filter(sheet -> sheet.name().equals(wanted)).toList();
    if (meant.size() != 1) {
      throw ListFindings.whichOne(
          ListQuestion.Code.SHEET,
          SHEET,
          likely.stream().map(NamedSheet::name).toList(),
          likely.getFirst().lines());
    }
    if (file.sheets().size() > 1) {
      findings.note("Only the sheet " + FirstFew.cut(meant.getFirst().name()) + " was read.");
    }
    return meant.getFirst().lines();
  }

  /** The line that names the most columns; -1 for none. A title may name one, too. */
  private static int header(List<SheetLine> sheet, Form form) {
    int header = -1;
    int most = 0;
    for (int at = 0; at < Math.min(HEADERS_WITHIN, sheet.size()); at++) {
      Map<ListHeader, Integer> named = columnsOf(sheet.get(at), form);
      if (named.size() > most && form.needed().stream().anyMatch(named::containsKey)) {
        header = at;
        most = named.size();
      }
    }
    return header;
  }

  private static Map<ListHeader, Integer> columnsOf(SheetLine line, Form form) {
    Map<ListHeader, Integer> named = new EnumMap<>(ListHeader.class);
    for (int column = 0; column < line.width(); column++) {
      for (ListHeader each : form.read()) {
        if (each.isCalled(line.cell(column))) {
          named.putIfAbsent(each, column);
          break;
        }
      }
    }
    return named;
  }

  boolean hasHeaders() {
    return headers.number() > 0;
  }

  boolean has(ListHeader column) {
    return columns.containsKey(column);
  }

  /** Leaves a column unread. */
  void leave(ListHeader column) {
    columns.remove(column);
  }

  /** What the list calls a column. */
  String header(ListHeader column) {
    return FirstFew.cut(cell(headers, column));
  }

  /** The lines below the headers. */
  List<SheetLine> lines() {
    return lines;
  }

  /** What a line has in a column; empty for nothing. */
  String cell(SheetLine line, ListHeader column) {
    String cell = line.cell(columns.getOrDefault(column, -1));
    return cell.length() < 5 && NOTHING_THERE.contains(cell.toLowerCase(Locale.ROOT)) ? "" : cell;
  }

  /** Beside a first name, "Name" is the last one; beside a last name it is the first. */
  String name(SheetLine line) {
    boolean isWhole = has(ListHeader.FIRST_NAME) && has(ListHeader.LAST_NAME);
    String parts =
        (cell(line, ListHeader.FIRST_NAME) + " " + cell(line, ListHeader.LAST_NAME)).strip();
    if (isWhole && !parts.isEmpty()) {
      return TypedText.clean(parts);
    }
    return TypedText.clean(
        Stream.of(ListHeader.FIRST_NAME, ListHeader.NAME, ListHeader.LAST_NAME)
            .map(column -> CellDate.shown(cell(line, column)))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" ")));
  }

  /** A whole number from 1 on; null for an empty cell, and with a fault for another text. */
  @Nullable Integer count(SheetLine line, ListHeader column, int most, ListFindings findings) {
    String cell = cell(line, column);
    int count = SeatNames.isNumber(cell) && cell.length() < 10 ? Integer.parseInt(cell) : 0;
    if (count >= 1 && count <= most) {
      return count;
    }
    if (!cell.isEmpty()) {
      findings.fault(
          line.number(),
          cell,
          Fault.Code.BAD_VALUE,
          "Under %s write a whole number from 1 to %d, or nothing."
              .formatted(header(column), most));
    }
    return null;
  }

  /** Says which columns have something that nobody has read. */
  void tellUnread(ListFindings findings) {
    BitSet unread = new BitSet();
    for (SheetLine line : lines) {
      IntStream.range(0, line.width()).filter(at -> !line.cell(at).isEmpty()).forEach(unread::set);
    }
    columns.values().forEach(unread::clear);
    if (!unread.isEmpty()) {
      findings.note(
          unread.stream()
              .limit(MOST_UNREAD)
              .mapToObj(
                  at ->
                      headers.cell(at).isEmpty()
                          ? "column " + (at + 1)
                          : FirstFew.cut(headers.cell(at)))
              .collect(
                  Collectors.joining(
                      ", ",
                      "These columns were not read: ",
                      unread.cardinality() > MOST_UNREAD ? " and more." : ".")));
    }
  }
}
