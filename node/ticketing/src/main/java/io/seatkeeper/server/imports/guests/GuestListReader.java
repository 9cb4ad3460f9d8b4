package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.ACTIVE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.BARCODE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.CANCELLED;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.COMPANIONS;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.COUNT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.FIRST_NAME;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.FIRST_SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.LANGUAGE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.LAST_NAME;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.LAST_SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.MAIL;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.NAME;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.ORDER;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.ROW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SECTION;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SHOW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SHOW_DATE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.STATUS;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.TYPE;

import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.imports.columns.ListCells;
import io.seatkeeper.server.imports.columns.ListCells.DoubtfulStatus;
import io.seatkeeper.server.imports.columns.ListForm;
import io.seatkeeper.server.imports.columns.ListImportReport;
import io.seatkeeper.server.imports.columns.UnpaidRule;
import io.seatkeeper.server.imports.columns.UploadedSpreadsheetRows;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.values.CorruptedCellDetector;
import io.seatkeeper.server.sheets.values.DateCorruptedRange;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SheetRow;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.text.Languages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads people and their seats from a guest list or another system's export. */
final class GuestListReader {
  static final ListForm FORM =
      new ListForm(
          "guests",
          List.of(
              MAIL,
              FIRST_NAME,
              LAST_NAME,
              NAME,
              SECTION,
              ROW,
              SEAT,
              FIRST_SEAT,
              LAST_SEAT,
              COUNT,
              COMPANIONS,
              ORDER,
              TYPE,
              LANGUAGE,
              STATUS,
              CANCELLED,
              ACTIVE,
              SHOW,
              SHOW_DATE,
              BARCODE),
          List.of(SEAT, SECTION, COUNT, MAIL, NAME, FIRST_NAME, LAST_NAME),
          List.of(NAME, FIRST_NAME, LAST_NAME, MAIL, ORDER),
          "No header row identifies the columns for people and seats. Add headers such as Name,"
              + " Mail, Section, Row and Seat.");

  private static final int MAX_NAME_LENGTH = 200;
  private static final int MAX_MAIL_LENGTH = 254;

  private final UploadedSpreadsheetRows upload;
  private final ListCells list;
  private final ListImportReport report;

  private final Options options;
  private final GuestPlaceReader places;
  private final Map<String, GuestParty> parties = new LinkedHashMap<>();

  private final ExampleCollector cancelledRows = new ExampleCollector();
  private final ExampleCollector unpaidRows = new ExampleCollector();
  private final ExampleCollector skipped = new ExampleCollector();
  private final ExampleCollector byAnswer = new ExampleCollector();
  private final ExampleCollector withoutTickets = new ExampleCollector();
  private final ExampleCollector empty = new ExampleCollector();
  private final ExampleCollector inherited = new ExampleCollector();
  private final ExampleCollector ignoredContacts = new ExampleCollector();
  private final Set<String> endedBarcodes = new HashSet<>();
  private final Set<String> withOnlyEndedRows = new HashSet<>();
  private @Nullable GuestParty previousParty;

  /**
   * The caller's choices.
   *
   * @param show as the list calls it; may be empty where it has only one
   * @param onPlaces gets the number of seats so far, and may reject the list
   */
  record Options(String show, boolean keepsBarcodes, IntConsumer onPlaces) {}

  /**
   * The contents of a guest list.
   *
   * @param parties a party without places has only cancelled rows
   * @param endedBarcodes the barcodes of cancelled rows
   * @param doubtfulStatuses those that are neither paid nor cancelled
   */
  record Result(
      List<GuestParty> parties, Set<String> endedBarcodes, List<String> doubtfulStatuses) {}

  GuestListReader(
      UploadedSpreadsheetRows upload,
      EventMetadata event,
      Options options,
      ListImportReport report) {
    this.upload = upload;
    this.list = upload.cells;
    this.options = options;
    this.report = report;
    this.places = new GuestPlaceReader(upload, event, options, report);
  }

  Result read(ImportedOrders importedOrders) {
    if (list.lines().isEmpty()) {
      throw ListImportReport.rejection(
          "", ImportError.Code.MISSING_FIELD, "The list has no rows below its headers.", null);
    }
    List<SheetRow> rows = GuestShowFilter.select(upload, rowsWithoutTotals(), options.show, report);
    List<String> doubts = requireClearStatuses(rows);
    rows.forEach(this::readRow);
    places.chooseMissingSeats(importedOrders);
    cancelledRows.report(report::addNote, "Skipped because their status gives them no ticket");
    skipped.report(report::addNote, "Skipped because their status is not paid");
    byAnswer.report(report::addNote, "Skipped because of your answer about their status");
    withoutTickets.report(report::addNote, "Skipped because their quantity is 0");
    empty.report(report::addNote, "Skipped because they have neither a person nor a seat");
    unpaidRows.report(report::addNote, "Booked although their status is not paid");
    inherited.report(report::addNote, "These rows have no name and were added to the row above");
    ignoredContacts.report(
        report::addNote,
        "Each order uses the name and address in its first row, so these were ignored");
    places.noteUnknownTypes();
    list.noteUnreadColumns(report, options.keepsBarcodes ? Set.of() : Set.of(BARCODE));
    return new Result(List.copyOf(parties.values()), endedBarcodes, doubts);
  }

  private List<SheetRow> rowsWithoutTotals() {
    List<SheetRow> rows = new ArrayList<>();
    long people = 0;
    for (SheetRow row : list.lines()) {
      if (isTotal(row, people)) {
        empty.add(() -> "line " + row.number());
        report.addSkippedRow(row, "", "A row of totals");
      } else {
        long count = upload.quantities.sum(row);
        people += count < 0 ? 1 : count;
        rows.add(row);
      }
    }
    return rows;
  }

  /** Suma and Sum are also names. A guest has an address, a second name or a place. */
  private boolean isTotal(SheetRow row, long peopleAbove) {
    String name = CellWords.normalise(list.personName(row));
    if (!row.isTotal()
        || !list.cell(row, MAIL).isEmpty()
        || !(name.isEmpty() || new SheetRow(0, List.of(name)).isTotal())) {
      return false;
    }
    if (places.namesPlace(row)) {
      return !places.namesKnownPlace(row);
    }
    return !List.of("sum", "suma").contains(name)
        || (peopleAbove > 1
            && upload.quantities.sum(row) == peopleAbove
            && row.equals(list.lines().getLast()));
  }

  /**
   * Unknown statuses always raise a question. Unpaid rows do so only on request, and are otherwise
   * booked.
   */
  private List<String> requireClearStatuses(List<SheetRow> rows) {
    List<DoubtfulStatus> statuses =
        rows.stream()
            .filter(row -> list.cancellationReason(row).isEmpty())
            .flatMap(row -> list.doubtfulStatuses(row).stream())
            .distinct()
            .toList();
    List<DoubtfulStatus> open =
        statuses.stream().filter(status -> upload.unpaid.books(status.text()) == null).toList();
    if (open.stream().anyMatch(status -> upload.asks || status.isUnknown())) {
      String examples =
          open.stream()
              .limit(10)
              .map(status -> ExampleCollector.truncate(status.text()))
              .collect(Collectors.joining(", "));
      throw upload.choiceRequired(
          SeatListImportQuestion.Code.STATUS,
          UnpaidRule.OPTION,
          "Some rows are neither paid nor cancelled ("
              + examples
              + "). Specify unpaid=skip or unpaid=book.",
          List.of(
              new SeatListImportQuestion.Choice(UnpaidRule.SKIP, examples),
              new SeatListImportQuestion.Choice(UnpaidRule.BOOK, examples)));
    }
    return statuses.stream().map(DoubtfulStatus::text).toList();
  }

  private boolean isSkipped(String status) {
    return Boolean.FALSE.equals(upload.unpaid.books(status));
  }

  private void readRow(SheetRow row) {
    String name = list.personName(row);
    boolean namesPerson = !(name + list.cell(row, MAIL) + list.cell(row, ORDER)).isEmpty();
    String cancellation = list.cancellationReason(row);
    String reason =
        cancellation.isEmpty() && places.hasNoTickets(row) ? "No tickets" : cancellation;
    String status =
        list.doubtfulStatuses(row).stream()
            .map(DoubtfulStatus::text)
            .min(Comparator.comparing(text -> !isSkipped(text)))
            .orElse("");
    if (!reason.isEmpty() || (!status.isEmpty() && isSkipped(status))) {
      (reason.isEmpty()
              ? skipped
              : cancellation.isEmpty()
                  ? withoutTickets
                  : list.saysCancelled(row) ? cancelledRows : byAnswer)
          .add(() -> "line " + row.number());
      report.addSkippedRow(
          row, name, reason.isEmpty() ? "Not paid: " + ExampleCollector.truncate(status) : reason);
      if (namesPerson && !reason.isEmpty()) {
        GuestParty party = parseParty(row, name);
        if (parties.putIfAbsent(party.key(), party) == null) {
          withOnlyEndedRows.add(party.key());
        }
        endedBarcodes.addAll(GuestPlaceReader.splitBarcodes(list.cell(row, BARCODE)));
      }
      previousParty = null;
      return;
    }
    if (!places.namesPlace(row) && !namesPerson) {
      empty.add(() -> "line " + row.number());
      report.addSkippedRow(row, "", "Neither a person nor a seat");
      return;
    }
    if (!status.isEmpty()) {
      unpaidRows.add(() -> "line " + row.number() + " (" + ExampleCollector.truncate(status) + ")");
    }
    GuestParty party = namesPerson ? findOrAddParty(row, name) : previousParty;
    if (party == null) {
      addError(
          row,
          "",
          ImportError.Code.MISSING_FIELD,
          "This row has no name. Add a name or delete the row.");
      return;
    }
    if (!namesPerson) {
      inherited.add(() -> "line " + row.number());
    }
    previousParty = party;
    places.addPlaces(row, party);
  }

  private GuestParty parseParty(SheetRow row, String name) {
    String mail =
        MailAddress.normalise(list.cell(row, MAIL).replaceFirst("^(?i:mailto:)|^.*<(.*)>$", "$1"));
    return new GuestParty(
        row.number(),
        name,
        mail,
        parseLanguage(list.cell(row, LANGUAGE)),
        DateCorruptedRange.displayText(list.cell(row, ORDER)),
        new ArrayList<>());
  }

  private GuestParty findOrAddParty(SheetRow row, String name) {
    GuestParty newParty = parseParty(row, name);
    String mail = newParty.mail();
    String reference = newParty.reference();
    if (!mail.isEmpty() && (mail.length() > MAX_MAIL_LENGTH || !MailAddress.isValid(mail))) {
      addError(
          row,
          mail,
          ImportError.Code.BAD_VALUE,
          "Enter a single email address, such as name@example.org, or leave it empty.");
    }
    if (name.length() > MAX_NAME_LENGTH || reference.length() > Limits.SHOP_REFERENCE_CHARACTERS) {
      addError(
          row,
          name,
          ImportError.Code.BAD_VALUE,
          "A name can have at most %d characters, and an order number at most %d."
              .formatted(MAX_NAME_LENGTH, Limits.SHOP_REFERENCE_CHARACTERS));
    }
    String corruption = CorruptedCellDetector.describeCorruption(name, "name", false);
    if (corruption != null) {
      addError(row, name, ImportError.Code.BAD_VALUE, corruption);
    }
    GuestParty party =
        parties.merge(
            newParty.key(),
            newParty,
            (first, _) -> withOnlyEndedRows.remove(first.key()) ? newParty : first);
    if (!(name.isEmpty() || name.equalsIgnoreCase(party.name()))
        || !(mail.isEmpty() || mail.equalsIgnoreCase(party.mail()))) {
      ignoredContacts.add(() -> "line " + row.number());
    }
    return party;
  }

  /**
   * Accepts forms such as {@code de}, {@code de-CH}, Deutsch and German. Returns empty for an
   * unsupported language.
   */
  static String parseLanguage(String text) {
    return text.isEmpty()
        ? ""
        : Languages.SUPPORTED.stream()
            .map(Locale::of)
            .filter(locale ->
                Stream.of(
                        locale.getLanguage(),
                        locale.getDisplayLanguage(locale),
                        locale.getDisplayLanguage(Locale.ENGLISH))
                    .anyMatch(text.split("[-_]", 2)[0]::equalsIgnoreCase))
            .map(Locale::getLanguage)
            .findFirst()
            .orElse("");
  }

  private void addError(SheetRow row, String label, ImportError.Code code, String message) {
    report.addError(row.number(), label, code, message);
  }
}
