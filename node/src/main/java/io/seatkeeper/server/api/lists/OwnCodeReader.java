package io.seatkeeper.server.api.lists;

import static io.seatkeeper.server.api.lists.ListHeader.CODE;
import static io.seatkeeper.server.api.lists.ListHeader.COUNT;
import static io.seatkeeper.server.api.lists.ListHeader.FIRST_NAME;
import static io.seatkeeper.server.api.lists.ListHeader.FROM;
import static io.seatkeeper.server.api.lists.ListHeader.LAST_NAME;
import static io.seatkeeper.server.api.lists.ListHeader.MEMBER;
import static io.seatkeeper.server.api.lists.ListHeader.NAME;
import static io.seatkeeper.server.api.lists.ListHeader.UNTIL;
import static io.seatkeeper.server.api.lists.ListHeader.USES;

import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.terms.KeptCodes;
import io.seatkeeper.server.api.terms.OwnCodes;
import io.seatkeeper.server.api.terms.OwnCodes.OwnCode;
import io.seatkeeper.server.api.terms.OwnCodes.OwnLimit;
import io.seatkeeper.server.api.terms.SaleRequests;
import io.seatkeeper.server.cells.FirstFew;
import io.seatkeeper.server.cells.HeaderWords;
import io.seatkeeper.server.cells.SeatNames;
import io.seatkeeper.server.cells.SheetLine;
import io.seatkeeper.server.cells.SpoiledCell;
import io.seatkeeper.server.cells.WrittenDates;
import io.seatkeeper.server.charts.Fault;
import io.seatkeeper.server.people.CodeHolders;
import java.time.Instant;
import java.time.ZoneId;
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

/** Reads the codes that members have already, with what the lines say of each. */
final class OwnCodeReader {
  static final int MOST_CODES = 50_000;

  static final BroughtList.Form FORM =
      new BroughtList.Form(
          List.of(CODE, MEMBER, USES, COUNT, FROM, UNTIL, FIRST_NAME, LAST_NAME, NAME),
          List.of(CODE, MEMBER));

  /** What Excel leaves of a long number in CSV. */
  private static final Pattern SHORTENED = Pattern.compile("\\d([.,]\\d+)?E\\+\\d\\d");

  private static final Set<String> ANY_NUMBER =
      Set.of("unlimited", "any", "unbegrenzt", "illimite", "ilimitado", "illimitato");

  private final TimeSource time;
  private final BroughtList list;
  private final ListFindings findings;
  private final ZoneId zone;
  private final Map<String, String> used;
  private final WrittenDates dates;
  private final SortedMap<String, OwnCode> codes = new TreeMap<>();
  private final Map<String, Integer> firstLines = new HashMap<>();
  private final Map<String, String> names = new LinkedHashMap<>();
  private final FirstFew repeated = new FirstFew();
  private final FirstFew without = new FirstFew();
  private final FirstFew over = new FirstFew();

  /**
   * What a list has.
   *
   * @param names of their holders, by code
   */
  record Read(OwnCodes codes, Map<String, String> names) {}

  /**
   * Begins with a list whose days are those of a time zone.
   *
   * @param used how orders spell codes: their uses count on only under that name
   */
  OwnCodeReader(
      BroughtList list,
      ZoneId zone,
      Map<String, String> used,
      ListFindings findings,
      TimeSource time) {
    this.time = time;
    this.used = used;
    this.list = list;
    this.zone = zone;
    this.findings = findings;
    this.dates =
        new WrittenDates(
            list.lines().stream()
                .flatMap(line -> Stream.of(list.cell(line, FROM), list.cell(line, UNTIL)))
                .toList());
  }

  /**
   * Reads all lines.
   *
   * @param elsewhere says where else the event has a code; null for nowhere
   */
  Read read(Function<String, @Nullable String> elsewhere) {
    List<SheetLine> lines = list.hasHeaders() ? list.lines() : bare();
    if (list.has(CODE)) {
      list.leave(MEMBER);
    } else if (list.has(MEMBER)) {
      findings.note("The column \"" + list.header(MEMBER) + "\" has the codes.");
    }
    for (SheetLine line : lines) {
      String code =
          !list.hasHeaders()
              ? line.cell(line.width() - 1)
              : list.cell(line, list.has(CODE) ? CODE : MEMBER);
      String fault = code.isEmpty() ? null : faultOf(code, elsewhere);
      if (code.isEmpty() || line.isTotal()) {
        without.add(() -> "line " + line.number());
      } else if (fault != null) {
        findings.fault(line.number(), code, Fault.Code.BAD_VALUE, fault);
      } else {
        take(line, code);
      }
    }
    findings.requireNoFault();
    if (codes.isEmpty()) {
      throw ListFindings.refusal(
          "", Fault.Code.MISSING_FIELD, "No line of the list has a code.", null);
    }
    tell();
    used.forEach(this::spellAsOrdersDo);
    return new Read(OwnCodes.of(codes), names);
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

  /** One column needs no header. Words above codes with digits are one, or a title. */
  private List<SheetLine> bare() {
    List<SheetLine> lines = list.lines();
    if (lines.stream().anyMatch(line -> line.filled() > 1)) {
      throw ListFindings.refusal(
          "line " + lines.getFirst().number(),
          Fault.Code.MISSING_FIELD,
          "No line says which column has the codes. Write headers such as Code, Name, Uses and"
              + " Until above them.",
          null);
    }
    boolean haveDigits =
        lines.stream().skip(2).allMatch(OwnCodeReader::hasDigit) && hasDigit(lines.getLast());
    List<SheetLine> below =
        lines.stream().dropWhile(line -> haveDigits && !hasDigit(line)).toList();
    SheetLine first = below.getFirst();
    findings.note(
        "The list has no header Code: each line is one, from line %d (%s) on."
            .formatted(first.number(), FirstFew.cut(first.cell(first.width() - 1))));
    return below;
  }

  private static boolean hasDigit(SheetLine line) {
    return line.cell(line.width() - 1).chars().anyMatch(Character::isDigit);
  }

  private static @Nullable String faultOf(
      String code, Function<String, @Nullable String> elsewhere) {
    String spoiled = SpoiledCell.told(code, "code", false);
    if (spoiled != null) {
      return spoiled;
    }
    if (SHORTENED.matcher(code).matches()) {
      return "The spreadsheet has shortened this number. Format the column as text, and write it"
          + " again.";
    }
    if (code.length() > SaleRequests.CODE
        || KeptCodes.plain(code).length() < SaleRequests.LEAST_CODE) {
      return "A code has %d to %d characters, without blanks and dashes."
          .formatted(SaleRequests.LEAST_CODE, SaleRequests.CODE);
    }
    String where = elsewhere.apply(code);
    return where == null ? null : "The event has this code already, " + where + ".";
  }

  private void take(SheetLine line, String code) {
    OwnCode own = new OwnCode(code, limit(line));
    String plain = KeptCodes.plain(code);
    OwnCode before = codes.putIfAbsent(plain, own);
    firstLines.putIfAbsent(plain, line.number());
    if (codes.size() > MOST_CODES) {
      throw ListFindings.refusal(
          "",
          Fault.Code.TOO_LARGE,
          "A list has " + MOST_CODES + " codes at most. Make two lists of it.",
          null);
    }
    String name = list.name(line);
    if (name.length() > CodeHolders.LONGEST_NAME) {
      findings.fault(
          line.number(),
          name,
          Fault.Code.BAD_VALUE,
          "A name has " + CodeHolders.LONGEST_NAME + " characters at most.");
    } else if (before == null && !name.isEmpty()) {
      names.put(code, name);
    } else if (own.equals(before)) {
      repeated.add(() -> code + " (line " + line.number() + ")");
    } else if (before != null) {
      findings.fault(
          line.number(),
          code,
          Fault.Code.DUPLICATE_LABEL,
          (before.code().equals(code)
                  ? "Line %d has %s too, with other uses or dates. Keep one of them."
                  : "Line %d has %s, which is the same without capitals, blanks and dashes. Add a"
                      + " letter or zeros to one of them.")
              .formatted(firstLines.get(plain), before.code()));
    }
  }

  private OwnLimit limit(SheetLine line) {
    boolean isEndless =
        !SeatNames.isNumber(list.cell(line, USES))
            && ANY_NUMBER.contains(HeaderWords.plain(list.cell(line, USES)));
    Instant from = time(line, FROM);
    Instant until = time(line, UNTIL);
    if (from != null && until != null && !until.isAfter(from)) {
      findings.fault(
          line.number(), "", Fault.Code.BAD_VALUE, "The code would end before it begins.");
    } else if (until != null && until.isBefore(time.instant())) {
      over.add(() -> "line " + line.number());
    }
    return new OwnLimit(
        isEndless
            ? Integer.valueOf(Limits.ORDERS)
            : list.count(line, USES, Limits.ORDERS, findings),
        list.count(line, COUNT, Limits.OBJECTS_PER_TOKEN, findings),
        from == null ? null : from.toString(),
        until == null ? null : until.toString());
  }

  private @Nullable Instant time(SheetLine line, ListHeader column) {
    String cell = list.cell(line, column);
    try {
      return cell.isEmpty() ? null : dates.read(cell, zone, column == UNTIL);
    } catch (WrittenDates.NoDateException e) {
      findings.fault(line.number(), "", Fault.Code.BAD_VALUE, String.valueOf(e.getMessage()));
      return null;
    }
  }

  private void tell() {
    without.note(findings::note, "Left out, because no code is in them");
    repeated.note(findings::note, "These codes stand twice, and count once");
    over.note(findings::note, "These codes have ended already");
    if (list.has(FROM) || list.has(UNTIL)) {
      findings.note(
          "Days and times count in the time zone "
              + zone.getId()
              + ". A code is valid on its last day.");
    }
    if (list.hasHeaders()) {
      list.tellUnread(findings);
    }
  }
}
