package io.seatkeeper.server.imports.columns;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.CANCELLED;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.CODE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.COUNT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.FROM;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.LANGUAGE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.MAIL;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.NAME;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.ORDER;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.ROW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SECTION;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SHOW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.STATUS;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.TYPE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.UNTIL;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.USES;

import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The exports of other systems, and our own, that use some headers in a sense of their own. */
enum ExportFormat {
  SEATKEEPER_ORDERS(
      "Seatkeeper",
      "order state linetotal tickettypename",
      true,
      Map.of(
          "order",
          ORDER,
          "state",
          STATUS,
          "event",
          SHOW,
          "label",
          SEAT,
          "place",
          SEAT,
          "quantity",
          COUNT,
          "tickettype",
          TYPE,
          "name",
          NAME,
          "email",
          MAIL),
      Map.of("open", RowStatus.ENDED)),
  SEATKEEPER_ATTENDEES(
      "Seatkeeper",
      "order place pricewithfee",
      true,
      Map.of(
          "order",
          ORDER,
          "status",
          STATUS,
          "place",
          SEAT,
          "tickets",
          COUNT,
          "tickettype",
          TYPE,
          "name",
          NAME,
          "email",
          MAIL,
          "language",
          LANGUAGE),
      Map.of()),
  SEATKEEPER_CODES(
      "Seatkeeper",
      "code link orders saved currency",
      true,
      Map.of(
          "code", CODE, "name", NAME, "uses", USES, "tickets", COUNT, "from", FROM, "until", UNTIL),
      Map.of()),
  PRETIX(
      "pretix",
      "ordercode attendeename",
      false,
      Map.of("eventslug", SHOW, "date", SHOW, "blocked", CANCELLED, "addontopositionid", CANCELLED),
      Map.of(
          "p", RowStatus.VALID, "n", RowStatus.UNPAID, "c", RowStatus.ENDED, "e", RowStatus.ENDED)),
  EVENTBRITE(
      "Eventbrite",
      "orderid eventstartdate ticketquantity",
      false,
      Map.of("seatinglocation1", SECTION, "seatinglocation2", ROW, "seatinglocation3", SEAT),
      Map.of()),
  EVENTBRITE_CLASSIC(
      "Eventbrite",
      "order attendeestatus",
      false,
      Map.of("location1", SECTION, "location2", ROW, "location3", SEAT),
      Map.of()),
  LUMA(
      "Luma",
      "approvalstatus checkedinat",
      false,
      Map.of(),
      Map.of("invited", RowStatus.ENDED, "pendingapproval", RowStatus.ENDED)),
  TITO("Tito", "ticketreference voidstatus", false, Map.of(), Map.of()),
  OTHER("", "", false, Map.of(), Map.of());

  /** The system's name; empty if it is not known. */
  final String system;

  /** Whether it has no other columns that matter. */
  final boolean isComplete;

  private final String signature;

  @SuppressWarnings("ImmutableEnumChecker") // Map.of
  private final Map<String, ImportColumnKind> columns;

  @SuppressWarnings("ImmutableEnumChecker") // Map.of
  private final Map<String, RowStatus> statuses;

  ExportFormat(
      String system,
      String signature,
      boolean isComplete,
      Map<String, ImportColumnKind> columns,
      Map<String, RowStatus> statuses) {
    this.system = system;
    this.signature = signature;
    this.isComplete = isComplete;
    this.columns = columns;
    this.statuses = statuses;
  }

  static ExportFormat of(SheetRow headers) {
    Set<String> words =
        headers.cells().stream().map(CellWords::normalise).collect(Collectors.toSet());
    return Stream.of(values())
        .filter(format ->
            format != OTHER && words.containsAll(List.of(format.signature.split(" ", -1))))
        .findFirst()
        .orElse(OTHER);
  }

  /** Null for a header that means nothing special here. */
  @Nullable ImportColumnKind columnKind(String header) {
    return columns.get(CellWords.normalise(header));
  }

  /** In our list of orders, only the total tells an unpaid confirmed order from a free one. */
  List<SheetRow> completeStatuses(SheetRow headers, List<SheetRow> lines) {
    List<String> words = headers.cells().stream().map(CellWords::normalise).toList();
    int order = words.indexOf("order");
    int state = words.indexOf("state");
    int total = words.indexOf("ordertotal");
    if (this != SEATKEEPER_ORDERS || total < 0) {
      return lines;
    }
    Set<String> unpaidOrders =
        lines.stream()
            .filter(row -> row.cell(state).equals("confirmed"))
            .filter(row -> !row.cell(total).isEmpty() && !CellWords.isNo(row.cell(total)))
            .map(row -> row.cell(order))
            .collect(Collectors.toSet());
    return lines.stream()
        .map(row ->
            unpaidOrders.contains(row.cell(order)) ? row.withCell(state, "awaiting payment") : row)
        .toList();
  }

  RowStatus parseStatus(String cell) {
    return Objects.requireNonNullElseGet(
        statuses.get(CellWords.normalise(cell)), () -> RowStatus.of(cell));
  }
}
