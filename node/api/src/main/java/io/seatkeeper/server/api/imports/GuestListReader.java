package io.seatkeeper.server.api.imports;

import static io.seatkeeper.server.api.imports.ImportColumnKind.COUNT;
import static io.seatkeeper.server.api.imports.ImportColumnKind.FIRST_NAME;
import static io.seatkeeper.server.api.imports.ImportColumnKind.LANGUAGE;
import static io.seatkeeper.server.api.imports.ImportColumnKind.LAST_NAME;
import static io.seatkeeper.server.api.imports.ImportColumnKind.MAIL;
import static io.seatkeeper.server.api.imports.ImportColumnKind.NAME;
import static io.seatkeeper.server.api.imports.ImportColumnKind.ORDER;
import static io.seatkeeper.server.api.imports.ImportColumnKind.ROW;
import static io.seatkeeper.server.api.imports.ImportColumnKind.SEAT;
import static io.seatkeeper.server.api.imports.ImportColumnKind.SECTION;
import static io.seatkeeper.server.api.imports.ImportColumnKind.SHOW;
import static io.seatkeeper.server.api.imports.ImportColumnKind.SHOW_DATE;
import static io.seatkeeper.server.api.imports.ImportColumnKind.STATUS;
import static io.seatkeeper.server.api.imports.ImportColumnKind.TYPE;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.salesrules.PromoCodeStore;
import io.seatkeeper.server.cells.ColumnHeaderNormalizer;
import io.seatkeeper.server.cells.CorruptedCellDetector;
import io.seatkeeper.server.cells.DateCorruptedRange;
import io.seatkeeper.server.cells.ExampleCollector;
import io.seatkeeper.server.cells.SheetRow;
import io.seatkeeper.server.charts.ImportError;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.text.NormalizedText;
import io.seatkeeper.server.ticketing.personaldata.MailAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads people and their seats from a guest list or another system's export. */
final class GuestListReader {
  static final String WHICH_SHOW = "show";

  static final UploadedSpreadsheetRows.Form FORM =
      new UploadedSpreadsheetRows.Form(
          List.of(
              MAIL,
              FIRST_NAME,
              LAST_NAME,
              NAME,
              SECTION,
              ROW,
              SEAT,
              COUNT,
              ORDER,
              TYPE,
              LANGUAGE,
              STATUS,
              SHOW,
              SHOW_DATE),
          List.of(SEAT, SECTION, COUNT));

  /** How systems begin the word for an order that has no places any more. */
  private static final Pattern GONE =
      Pattern.compile(
          "cancel|refunded|expired|void|deleted|storn|erstattet|abgelaufen|annul|rembours|expire|anulad|reembols|caducad|rimbors|scadut");

  private static final Set<String> PAID =
      Set.of(
          ("paid sold booked confirmed complete completed valid active ok attending checkedin"
                  + " bezahlt verkauft gebucht bestatigt paye payee vendu confirme pagado vendido"
                  + " confirmado pagato venduto confermato")
              .split(" ", -1));

  private static final int LONGEST_NAME = 200;
  private static final int LONGEST_MAIL = 254;

  private final UploadedSpreadsheetRows list;
  private final ListImportReport report;
  private final String usualLanguage;
  private final Venue venue;
  private final Prices prices;
  private final SeatNameResolver resolver;
  private final Map<String, GuestParty> parties = new LinkedHashMap<>();
  private final Map<Integer, Integer> firstLines = new HashMap<>();
  private final ExampleCollector gone = new ExampleCollector();
  private final ExampleCollector unsure = new ExampleCollector();
  private final ExampleCollector empty = new ExampleCollector();
  private final ExampleCollector inherited = new ExampleCollector();
  private final ExampleCollector others = new ExampleCollector();
  private final Set<String> strangeTypes = new LinkedHashSet<>();
  private @Nullable GuestParty above;

  GuestListReader(
      UploadedSpreadsheetRows list,
      EventMetadata metadata,
      String usualLanguage,
      ListImportReport report) {
    this.usualLanguage = usualLanguage;
    this.list = list;
    this.report = report;
    this.venue = metadata.venue();
    this.prices = PromoCodeStore.pricesOf(metadata);
    this.resolver = new SeatNameResolver(metadata);
  }

  /**
   * Reads the lines of a show.
   *
   * @param show as the list calls it; may be empty where it has only one
   */
  List<GuestParty> read(String show) {
    if (!list.hasHeaders()
        || Stream.of(NAME, FIRST_NAME, LAST_NAME, MAIL, ORDER).noneMatch(list::has)) {
      throw ListImportReport.refusal(
          "",
          ImportError.Code.MISSING_FIELD,
          "No header row identifies the columns for people and seats. Add headers such as Name,"
              + " Mail, Section, Row and Seat.",
          null);
    }
    if (list.lines().isEmpty()) {
      throw ListImportReport.refusal(
          "", ImportError.Code.MISSING_FIELD, "The list has no rows below its headers.", null);
    }
    linesOf(show).forEach(this::take);
    gone.note(report::note, "Skipped because they were cancelled");
    empty.note(report::note, "Skipped because they have neither a person nor a seat");
    unsure.note(report::note, "Booked although their status is not paid");
    inherited.note(report::note, "These rows have no name and were added to the row above");
    others.note(
        report::note,
        "Each order uses the name and address in its first row, so these were ignored");
    ExampleCollector types = new ExampleCollector();
    strangeTypes.forEach(type -> types.add(() -> ExampleCollector.cut(type)));
    types.note(
        report::note,
        "The event does not offer these ticket types for those seats, so the first one offered was"
            + " used");
    list.tellUnread(report);
    return List.copyOf(parties.values());
  }

  private List<SheetRow> linesOf(String show) {
    Map<String, List<SheetRow>> shows = new LinkedHashMap<>();
    String last = "";
    for (SheetRow row : list.lines()) {
      String named =
          (list.cell(row, SHOW) + " " + DateCorruptedRange.shown(list.cell(row, SHOW_DATE)))
              .strip();
      last = named.isEmpty() ? last : named;
      shows.computeIfAbsent(last, _ -> new ArrayList<>()).add(row);
    }
    if (shows.size() < 2 && (show.isEmpty() || shows.containsKey(""))) {
      return list.lines();
    }
    List<SheetRow> its = show.isEmpty() ? null : shows.get(show);
    if (its == null) {
      throw ListImportReport.whichOne(
          SeatListImportQuestion.Code.SHOW, WHICH_SHOW, shows.keySet(), list.lines());
    }
    report.note("Only the rows for " + ExampleCollector.cut(show) + " were read.");
    return its;
  }

  private void take(SheetRow row) {
    String status = ColumnHeaderNormalizer.plain(list.cell(row, STATUS));
    String name = list.name(row);
    boolean namesPlace =
        Stream.of(SECTION, ROW, SEAT).anyMatch(column -> !list.cell(row, column).isEmpty());
    boolean namesPerson = !(name + list.cell(row, MAIL) + list.cell(row, ORDER)).isEmpty();
    if (GONE.matcher(status).lookingAt()) {
      gone.add(() -> "line " + row.number());
      above = null;
      return;
    }
    if (row.isTotal() || (!namesPlace && !namesPerson)) {
      empty.add(() -> "line " + row.number());
      return;
    }
    if (!status.isEmpty() && !PAID.contains(status)) {
      unsure.add(
          () -> "line " + row.number() + " (" + ExampleCollector.cut(list.cell(row, STATUS)) + ")");
    }
    GuestParty party = namesPerson ? party(row, name) : above;
    if (party == null) {
      fault(
          row,
          "",
          ImportError.Code.MISSING_FIELD,
          "This row has no name. Add a name or delete the row.");
      return;
    }
    if (!namesPerson) {
      inherited.add(() -> "line " + row.number());
    }
    above = party;
    addPlaces(row, party);
  }

  private GuestParty party(SheetRow row, String name) {
    String mail =
        MailAddress.typed(list.cell(row, MAIL).replaceFirst("^(?i:mailto:)|^.*<(.*)>$", "$1"));
    String reference = DateCorruptedRange.shown(list.cell(row, ORDER));
    if (!mail.isEmpty() && (mail.length() > LONGEST_MAIL || !MailAddress.isOne(mail))) {
      fault(
          row,
          mail,
          ImportError.Code.BAD_VALUE,
          "Enter a single email address, such as name@example.org, or leave it empty.");
    }
    if (name.length() > LONGEST_NAME || reference.length() > Limits.SHOP_REFERENCE_CHARACTERS) {
      fault(
          row,
          name,
          ImportError.Code.BAD_VALUE,
          "A name can have at most %d characters, and an order number at most %d."
              .formatted(LONGEST_NAME, Limits.SHOP_REFERENCE_CHARACTERS));
    }
    String spoiled = CorruptedCellDetector.told(name, "name", false);
    if (spoiled != null) {
      fault(row, name, ImportError.Code.BAD_VALUE, spoiled);
    }
    String who = reference.isEmpty() ? NormalizedText.fold(name + "\n" + mail) : "\n\n" + reference;
    GuestParty party =
        parties.computeIfAbsent(
            who,
            _ ->
                new GuestParty(
                    row.number(), name, mail, language(row), reference, new ArrayList<>()));
    if (!(name.isEmpty() || name.equalsIgnoreCase(party.name()))
        || !(mail.isEmpty() || mail.equalsIgnoreCase(party.mail()))) {
      others.add(() -> "line " + row.number());
    }
    return party;
  }

  private String language(SheetRow row) {
    String its = languageIn(list.cell(row, LANGUAGE));
    return its.isEmpty() ? usualLanguage : its;
  }

  /**
   * As in {@code de}, {@code de-CH}, Deutsch or German; empty for one in which no mail is written.
   */
  static String languageIn(String text) {
    return text.isEmpty()
        ? ""
        : Stream.of("en", "de", "fr", "es", "it")
            .map(Locale::of)
            .filter(
                each ->
                    Stream.of(
                            each.getLanguage(),
                            each.getDisplayLanguage(each),
                            each.getDisplayLanguage(Locale.ENGLISH))
                        .anyMatch(text.split("[-_]", 2)[0]::equalsIgnoreCase))
            .map(Locale::getLanguage)
            .findFirst()
            .orElse("");
  }

  private void addPlaces(SheetRow row, GuestParty party) {
    String seats = list.cell(row, SEAT);
    String named = (list.cell(row, SECTION) + " " + list.cell(row, ROW)).strip() + " " + seats;
    String spoiled = CorruptedCellDetector.told(seats, "seat", true);
    List<Integer> objects =
        spoiled != null
            ? List.of()
            : resolver.find(list.cell(row, SECTION), list.cell(row, ROW), seats, row);
    if (objects.isEmpty()) {
      String unknown =
          named.isBlank()
              ? "This row has no seat. Enter a seat or a standing area."
              : "This matches no seat in the venue, or more than one. Enter section, row and seat"
                  + " as in the seating chart, such as "
                  + venue.drawn(0).label()
                  + ".";
      fault(
          row, named.strip(), ImportError.Code.PLACE_UNKNOWN, spoiled == null ? unknown : spoiled);
      return;
    }
    Integer count = list.count(row, COUNT, Limits.OBJECTS_PER_TOKEN, report);
    boolean isArea = objects.size() == 1 && venue.areaOf(objects.getFirst()) >= 0;
    boolean areSeats =
        objects.stream().allMatch(object -> venue.object(object).kind() == ObjectKind.SEAT);
    if (areSeats && count != null && count > objects.size()) {
      fault(
          row,
          named.strip(),
          ImportError.Code.UNCLEAR,
          "This row is for %d people but has seats for %d. List each seat."
              .formatted(count, objects.size()));
    }
    for (int object : objects) {
      Integer first =
          venue.areaOf(object) >= 0 ? null : firstLines.putIfAbsent(object, row.number());
      if (first == null) {
        party
            .places()
            .add(
                new GuestParty.Place(
                    row.number(),
                    object,
                    isArea && count != null ? count : 1,
                    ticketType(row, object)));
      } else {
        fault(
            row,
            venue.object(object).label(),
            ImportError.Code.DUPLICATE_LABEL,
            "Line " + first + " has the same seat.");
      }
    }
  }

  private String ticketType(SheetRow row, int object) {
    String category = venue.categories().get(venue.object(object).category()).key();
    List<Prices.TicketType> offered =
        prices.ticketTypes().stream()
            .filter(type -> prices.price(category, type.key()) != null)
            .toList();
    String said = list.cell(row, TYPE);
    for (Prices.TicketType type : offered) {
      if (type.key().equalsIgnoreCase(said) || type.name().equalsIgnoreCase(said)) {
        return type.key();
      }
    }
    if (offered.isEmpty() && !prices.isFree()) {
      fault(
          row,
          venue.object(object).label(),
          ImportError.Code.NO_PRICE,
          "This seat's category has no price yet. Set one first; it will not be charged.");
    } else if (!said.isEmpty() && !prices.isFree()) {
      strangeTypes.add(said);
    }
    return offered.isEmpty() ? "" : offered.getFirst().key();
  }

  private void fault(SheetRow row, String label, ImportError.Code code, String message) {
    report.fault(row.number(), label, code, message);
  }
}
