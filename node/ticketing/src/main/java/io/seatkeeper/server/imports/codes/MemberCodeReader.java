package io.seatkeeper.server.imports.codes;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.ACTIVE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.CANCELLED;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.CODE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.COUNT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.FIRST_NAME;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.FROM;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.LAST_NAME;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.MEMBER;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.NAME;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.REMAINING;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.STATUS;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.UNTIL;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.USED;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.USES;

import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.imports.columns.ImportColumnKind;
import io.seatkeeper.server.imports.columns.ListCells;
import io.seatkeeper.server.imports.columns.ListForm;
import io.seatkeeper.server.imports.columns.ListImportReport;
import io.seatkeeper.server.imports.columns.UploadedSpreadsheetRows;
import io.seatkeeper.server.sales.codes.EventPromoCodes;
import io.seatkeeper.server.sales.codes.ImportedCodes;
import io.seatkeeper.server.sales.codes.ImportedCodes.OwnCode;
import io.seatkeeper.server.sales.codes.ImportedCodes.OwnLimit;
import io.seatkeeper.server.sales.codes.PromoCodeHolderStore;
import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.values.CorruptedCellDetector;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.ListDateParser;
import io.seatkeeper.server.sheets.values.SeatRangeCell;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads members' existing codes, and the details of each, from the rows of a list. */
public final class MemberCodeReader {
  static final int MAX_CODES = 50_000;

  static final ListForm FORM =
      new ListForm(
          "codes",
          List.of(
              CODE,
              MEMBER,
              USES,
              USED,
              REMAINING,
              COUNT,
              FROM,
              UNTIL,
              FIRST_NAME,
              LAST_NAME,
              NAME,
              STATUS,
              CANCELLED,
              ACTIVE),
          List.of(CODE, MEMBER),
          List.of(CODE, MEMBER),
          "No header row identifies the column with the codes. Add headers such as Code, Name, Uses"
              + " and Until.");

  /** Excel's scientific notation for a long number in CSV. */
  private static final Pattern SHORTENED = Pattern.compile("\\d([.,]\\d+)?E\\+\\d\\d");

  private static final Set<String> ANY_NUMBER =
      Set.of("unlimited", "any", "unbegrenzt", "illimite", "ilimitado", "illimitato");

  private final TimeSource time;
  private final UploadedSpreadsheetRows upload;
  private final ListCells list;
  private final ListImportReport report;
  private final ZoneId zone;
  private final int defaultUses;
  private final Map<String, String> usedSpellings;
  private final ListDateParser parser;
  private final SortedMap<String, OwnCode> codes = new TreeMap<>();
  private final Map<String, Integer> firstLines = new HashMap<>();
  private final Map<String, String> names = new LinkedHashMap<>();
  private final ExampleCollector repeated = new ExampleCollector();
  private final ExampleCollector rowsWithoutCode = new ExampleCollector();
  private final ExampleCollector expired = new ExampleCollector();
  private final ExampleCollector unclear = new ExampleCollector();
  private final ExampleCollector spent = new ExampleCollector();

  /**
   * The contents of a code list.
   *
   * @param names the holders' names, by code
   */
  record Result(ImportedCodes codes, Map<String, String> names) {}

  /**
   * @param zone the time zone of the list's dates
   * @param defaultUses the limit for a row that has none
   * @param usedSpellings the codes' spellings in existing orders, under which their uses are
   *     counted
   */
  MemberCodeReader(
      UploadedSpreadsheetRows upload,
      ZoneId zone,
      int defaultUses,
      Map<String, String> usedSpellings,
      ListImportReport report,
      TimeSource time) {
    this.upload = upload;
    this.list = upload.cells;
    this.zone = zone;
    this.defaultUses = defaultUses;
    this.usedSpellings = usedSpellings;
    this.report = report;
    this.time = time;
    this.parser =
        new ListDateParser(
            list.lines().stream()
                .flatMap(row -> Stream.of(list.cell(row, FROM), list.cell(row, UNTIL)))
                .toList());
  }

  /**
   * Reads all rows.
   *
   * @param locator describes where else the event has a code; null for nowhere
   */
  Result read(Function<String, @Nullable String> locator) {
    List<SheetRow> lines = upload.hasColumns() ? list.lines() : headerlessRows();
    if (!list.hasColumn(CODE) && list.hasColumn(MEMBER)) {
      report.addNote("The column \"" + list.header(MEMBER) + "\" was used for the codes.");
    }
    for (SheetRow row : lines) {
      String code =
          !upload.hasColumns()
              ? row.cell(row.width() - 1)
              : list.cell(row, list.hasColumn(CODE) ? CODE : MEMBER);
      String fault = code.isEmpty() ? null : validateCode(code, locator);
      String skipReason = code.isEmpty() ? "" : unusableReason(row);
      if (code.isEmpty()
          || (row.isTotal()
              && (fault != null
                  || new SheetRow(0, List.of(code)).isTotal()
                  || (SeatRangeCell.isNumber(code) && Long.toString(codes.size()).equals(code))))) {
        rowsWithoutCode.add(() -> "line " + row.number());
        report.addSkippedRow(row, "", "No code");
      } else if (!skipReason.isEmpty()) {
        spent.add(() -> "line " + row.number());
        report.addSkippedRow(row, code, skipReason);
      } else if (fault != null) {
        report.addError(row.number(), code, ImportError.Code.BAD_VALUE, fault);
      } else {
        list.doubtfulStatuses(row).stream()
            .limit(1)
            .forEach(status ->
                unclear.add(() ->
                    "line %d (%s)"
                        .formatted(row.number(), ExampleCollector.truncate(status.text()))));
        addCode(row, code);
      }
    }
    report.requireNoErrors();
    if (codes.isEmpty()) {
      throw ListImportReport.rejection(
          "",
          ImportError.Code.MISSING_FIELD,
          "No row in the list has a code that can still be used.",
          null);
    }
    addNotes();
    usedSpellings.forEach(this::spellAsOrdersDo);
    return new Result(ImportedCodes.of(codes), names);
  }

  private void spellAsOrdersDo(String plain, String spelling) {
    OwnCode code = codes.get(plain);
    if (code != null) {
      codes.put(plain, new OwnCode(spelling, code.limit()));
      String name = names.remove(code.code());
      if (name != null) {
        names.put(spelling, name);
      }
    }
  }

  /** A single column needs no header. Words above codes with digits are a header or a title. */
  private List<SheetRow> headerlessRows() {
    List<SheetRow> lines = list.lines();
    boolean haveDigits =
        lines.stream().skip(2).allMatch(MemberCodeReader::hasDigit) && hasDigit(lines.getLast());
    List<SheetRow> rows = lines.stream().dropWhile(row -> haveDigits && !hasDigit(row)).toList();
    SheetRow first = rows.getFirst();
    report.addNote(
        "The list has no Code header, so each row was read as a code, starting at line %d (%s)."
            .formatted(first.number(), ExampleCollector.truncate(first.cell(first.width() - 1))));
    return rows;
  }

  public static boolean isScientificNotation(String number) {
    return SHORTENED.matcher(number).matches();
  }

  private static boolean hasDigit(SheetRow row) {
    return row.cell(row.width() - 1).chars().anyMatch(Character::isDigit);
  }

  private static @Nullable String validateCode(
      String code, Function<String, @Nullable String> locator) {
    String corruption = CorruptedCellDetector.describeCorruption(code, "code", false);
    if (corruption != null) {
      return corruption;
    }
    if (isScientificNotation(code)) {
      return "The spreadsheet has shortened this number. Format the column as text and enter it"
          + " again.";
    }
    if (code.length() > CommonRequests.MAX_CODE
        || EventPromoCodes.normalise(code).length() < CommonRequests.MIN_CODE) {
      return "A code must have %d to %d characters, not counting spaces and hyphens."
          .formatted(CommonRequests.MIN_CODE, CommonRequests.MAX_CODE);
    }
    String location = locator.apply(code);
    return location == null ? null : "The event already has this code, " + location + ".";
  }

  private void addCode(SheetRow row, String code) {
    OwnCode ownCode = new OwnCode(code, readLimits(row));
    String plainCode = EventPromoCodes.normalise(code);
    OwnCode before = codes.putIfAbsent(plainCode, ownCode);
    firstLines.putIfAbsent(plainCode, row.number());
    if (codes.size() > MAX_CODES) {
      throw ListImportReport.rejection(
          "",
          ImportError.Code.TOO_LARGE,
          "A list can have at most " + MAX_CODES + " codes. Split it into two lists.",
          null);
    }
    String name = list.personName(row);
    if (name.length() > PromoCodeHolderStore.MAX_NAME_LENGTH) {
      report.addError(
          row.number(),
          name,
          ImportError.Code.BAD_VALUE,
          "A name can have at most " + PromoCodeHolderStore.MAX_NAME_LENGTH + " characters.");
    } else if (before == null && !name.isEmpty()) {
      names.put(code, name);
    } else if (ownCode.equals(before)) {
      repeated.add(() -> code + " (line " + row.number() + ")");
    } else if (before != null) {
      report.addError(
          row.number(),
          code,
          ImportError.Code.DUPLICATE_LABEL,
          (before.code().equals(code)
                  ? "Line %d also has %s, with different uses or dates. Keep only one of them."
                  : "Line %d has %s, which is the same when case, spaces and hyphens are ignored."
                      + " Add a letter or zeros to one of them.")
              .formatted(firstLines.get(plainCode), before.code()));
    }
  }

  /** Returns the reason that a code is no longer usable; empty if it is usable. */
  private String unusableReason(SheetRow row) {
    String text = list.cell(row, USED);
    boolean isCounted = text.isEmpty() || ListCells.parseWhole(text) >= 0 || CellWords.isNo(text);
    // "Yes" or a date does not say how often, so only a code for one order is certainly used up.
    if (!isCounted && !list.hasColumn(REMAINING) && allowedUses(row) > 1) {
      report.addError(
          row.number(),
          text,
          ImportError.Code.UNCLEAR,
          "This code has several uses. In column %s, enter how many are used."
              .formatted(list.header(USED)));
    }
    return remainingUses(row) <= 0 ? "Used up" : list.cancellationReason(row);
  }

  private int allowedUses(SheetRow row) {
    String cell = list.cell(row, USES);
    return ANY_NUMBER.contains(CellWords.normalise(cell))
        ? Limits.ORDERS
        : parseIntOr(cell, defaultUses);
  }

  private static int parseIntOr(String cell, int fallback) {
    int number = ListCells.parseWhole(cell);
    return number < 0 ? fallback : number;
  }

  private int usedCount(SheetRow row) {
    String cell = list.cell(row, USED);
    return parseIntOr(cell, cell.isEmpty() || CellWords.isNo(cell) ? 0 : 1);
  }

  /** At least 1 for a row that says nothing of earlier uses. */
  private int remainingUses(SheetRow row) {
    return parseIntOr(
        list.cell(row, REMAINING),
        usedCount(row) == 0 ? Math.max(1, allowedUses(row)) : allowedUses(row) - usedCount(row));
  }

  private @Nullable Integer readUseLimit(SheetRow row) {
    if (!list.cell(row, REMAINING).isEmpty()
        && !ANY_NUMBER.contains(CellWords.normalise(list.cell(row, REMAINING)))) {
      return list.parseCount(row, REMAINING, Limits.ORDERS, report);
    }
    if (ANY_NUMBER.contains(CellWords.normalise(list.cell(row, USES)))) {
      return Limits.ORDERS;
    }
    Integer uses = list.parseCount(row, USES, Limits.ORDERS, report);
    return usedCount(row) == 0 ? uses : Integer.valueOf(remainingUses(row));
  }

  private OwnLimit readLimits(SheetRow row) {
    Instant from = readTime(row, FROM);
    Instant until = readTime(row, UNTIL);
    if (from != null && until != null && !until.isAfter(from)) {
      report.addError(
          row.number(),
          "",
          ImportError.Code.BAD_VALUE,
          "The code's end time must be after its start time.");
    } else if (until != null && until.isBefore(time.instant())) {
      expired.add(() -> "line " + row.number());
    }
    return new OwnLimit(
        readUseLimit(row),
        readTicketLimit(row),
        from == null ? null : from.toString(),
        until == null ? null : until.toString());
  }

  private @Nullable Integer readTicketLimit(SheetRow row) {
    long sum = upload.quantities.sum(row);
    if (sum > 0) {
      return ListCells.parseCount(
          row, Long.toString(sum), list.header(COUNT), 1, Limits.OBJECTS_PER_TOKEN, report);
    }
    String invalid =
        list.cells(row, COUNT).stream()
            .min(Comparator.comparingInt(ListCells::parseWhole))
            .orElse("");
    return invalid.isEmpty()
        ? null
        : ListCells.parseCount(
            row, invalid, list.header(COUNT), 1, Limits.OBJECTS_PER_TOKEN, report);
  }

  private @Nullable Instant readTime(SheetRow row, ImportColumnKind column) {
    String cell = list.cell(row, column);
    try {
      return cell.isEmpty() ? null : parser.read(cell, zone, column == UNTIL);
    } catch (ListDateParser.NoDateException e) {
      report.addError(row.number(), "", ImportError.Code.BAD_VALUE, String.valueOf(e.getMessage()));
      return null;
    }
  }

  private void addNotes() {
    rowsWithoutCode.report(report::addNote, "Skipped because they have no code");
    spent.report(report::addNote, "Skipped because they are used up or not valid");
    unclear.report(report::addNote, "These codes work although their status may not mean valid");
    repeated.report(report::addNote, "These codes are duplicates and count only once");
    expired.report(report::addNote, "These codes have already expired");
    if (list.hasColumn(FROM) || list.hasColumn(UNTIL)) {
      report.addNote(
          "Dates and times are in the time zone "
              + zone.getId()
              + ". A code is still valid on its last day.");
    }
    if (upload.hasColumns()) {
      list.noteUnreadColumns(report, Set.of());
    }
  }
}
