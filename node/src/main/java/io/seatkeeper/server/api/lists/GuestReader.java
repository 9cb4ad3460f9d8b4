package io.seatkeeper.server.api.lists;

import static io.seatkeeper.server.api.lists.ListHeader.COUNT;
import static io.seatkeeper.server.api.lists.ListHeader.FIRST_NAME;
import static io.seatkeeper.server.api.lists.ListHeader.LANGUAGE;
import static io.seatkeeper.server.api.lists.ListHeader.LAST_NAME;
import static io.seatkeeper.server.api.lists.ListHeader.MAIL;
import static io.seatkeeper.server.api.lists.ListHeader.NAME;
import static io.seatkeeper.server.api.lists.ListHeader.ORDER;
import static io.seatkeeper.server.api.lists.ListHeader.ROW;
import static io.seatkeeper.server.api.lists.ListHeader.SEAT;
import static io.seatkeeper.server.api.lists.ListHeader.SECTION;
import static io.seatkeeper.server.api.lists.ListHeader.SHOW;
import static io.seatkeeper.server.api.lists.ListHeader.SHOW_DATE;
import static io.seatkeeper.server.api.lists.ListHeader.STATUS;
import static io.seatkeeper.server.api.lists.ListHeader.TYPE;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.terms.CodeBook;
import io.seatkeeper.server.cells.CellDate;
import io.seatkeeper.server.cells.FirstFew;
import io.seatkeeper.server.cells.HeaderWords;
import io.seatkeeper.server.cells.SheetLine;
import io.seatkeeper.server.cells.SpoiledCell;
import io.seatkeeper.server.charts.Fault;
import io.seatkeeper.server.charts.ListQuestion;
import io.seatkeeper.server.people.MailAddress;
import io.seatkeeper.server.text.TypedText;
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

/** Reads who has which places, from a guest list or from what another system exports. */
final class GuestReader {
  static final String WHICH_SHOW = "show";

  static final BroughtList.Form FORM =
      new BroughtList.Form(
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

  private final BroughtList list;
  private final ListFindings findings;
  private final String usualLanguage;
  private final Venue venue;
  private final Prices prices;
  private final NamedPlaces places;
  private final Map<String, Party> parties = new LinkedHashMap<>();
  private final Map<Integer, Integer> firstLines = new HashMap<>();
  private final FirstFew gone = new FirstFew();
  private final FirstFew unsure = new FirstFew();
  private final FirstFew empty = new FirstFew();
  private final FirstFew inherited = new FirstFew();
  private final FirstFew others = new FirstFew();
  private final Set<String> strangeTypes = new LinkedHashSet<>();
  private @Nullable Party above;

  GuestReader(BroughtList list, KnownEvent event, String usualLanguage, ListFindings findings) {
    this.usualLanguage = usualLanguage;
    this.list = list;
    this.findings = findings;
    this.venue = event.venue();
    this.prices = CodeBook.pricesOf(event);
    this.places = new NamedPlaces(event);
  }

  /**
   * Reads the lines of a show.
   *
   * @param show as the list calls it; may be empty where it has only one
   */
  List<Party> read(String show) {
    if (!list.hasHeaders()
        || Stream.of(NAME, FIRST_NAME, LAST_NAME, MAIL, ORDER).noneMatch(list::has)) {
      throw ListFindings.refusal(
          "",
          Fault.Code.MISSING_FIELD,
          "No line says which columns have the people and their places. Write headers such as Name,"
              + " Mail, Section, Row and Seat above them.",
          null);
    }
    if (list.lines().isEmpty()) {
      throw ListFindings.refusal(
          "", Fault.Code.MISSING_FIELD, "The list has nothing below its headers.", null);
    }
    linesOf(show).forEach(this::take);
    gone.note(findings::note, "Left out, because they were cancelled");
    empty.note(findings::note, "Left out, because neither a person nor a place is in them");
    unsure.note(findings::note, "Booked like all others, though their status does not say paid");
    inherited.note(findings::note, "These lines name nobody, and belong to the line above");
    others.note(
        findings::note, "An order has the name and address of its first line, and not those of");
    FirstFew types = new FirstFew();
    strangeTypes.forEach(type -> types.add(() -> FirstFew.cut(type)));
    types.note(
        findings::note,
        "The event does not have these ticket types there, so the first that it has was taken");
    list.tellUnread(findings);
    return List.copyOf(parties.values());
  }

  private List<SheetLine> linesOf(String show) {
    Map<String, List<SheetLine>> shows = new LinkedHashMap<>();
    String last = "";
    for (SheetLine line : list.lines()) {
      String named =
          (list.cell(line, SHOW) + " " + CellDate.shown(list.cell(line, SHOW_DATE))).strip();
      last = named.isEmpty() ? last : named;
      shows.computeIfAbsent(last, _ -> new ArrayList<>()).add(line);
    }
    if (shows.size() < 2 && (show.isEmpty() || shows.containsKey(""))) {
      return list.lines();
    }
    List<SheetLine> its = show.isEmpty() ? null : shows.get(show);
    if (its == null) {
      throw ListFindings.whichOne(ListQuestion.Code.SHOW, WHICH_SHOW, shows.keySet(), list.lines());
    }
    findings.note("Only the lines of " + FirstFew.cut(show) + " were read.");
    return its;
  }

  private void take(SheetLine line) {
    String status = HeaderWords.plain(list.cell(line, STATUS));
    String name = list.name(line);
    boolean namesPlace =
        Stream.of(SECTION, ROW, SEAT).anyMatch(column -> !list.cell(line, column).isEmpty());
    boolean namesPerson = !(name + list.cell(line, MAIL) + list.cell(line, ORDER)).isEmpty();
    if (GONE.matcher(status).lookingAt()) {
      gone.add(() -> "line " + line.number());
      above = null;
      return;
    }
    if (line.isTotal() || (!namesPlace && !namesPerson)) {
      empty.add(() -> "line " + line.number());
      return;
    }
    if (!status.isEmpty() && !PAID.contains(status)) {
      unsure.add(
          () -> "line " + line.number() + " (" + FirstFew.cut(list.cell(line, STATUS)) + ")");
    }
    Party party = namesPerson ? party(line, name) : above;
    if (party == null) {
      fault(
          line,
          "",
          Fault.Code.MISSING_FIELD,
          "This line names nobody. Write a name, or delete it.");
      return;
    }
    if (!namesPerson) {
      inherited.add(() -> "line " + line.number());
    }
    above = party;
    addPlaces(line, party);
  }

  private Party party(SheetLine line, String name) {
    String mail =
        MailAddress.typed(list.cell(line, MAIL).replaceFirst("^(?i:mailto:)|^.*<(.*)>$", "$1"));
    String reference = CellDate.shown(list.cell(line, ORDER));
    if (!mail.isEmpty() && (mail.length() > LONGEST_MAIL || !MailAddress.isOne(mail))) {
      fault(
          line,
          mail,
          Fault.Code.BAD_VALUE,
          "Write one mail address, such as name@example.org, or none.");
    }
    if (name.length() > LONGEST_NAME || reference.length() > Limits.SHOP_REFERENCE_CHARACTERS) {
      fault(
          line,
          name,
          Fault.Code.BAD_VALUE,
          "A name has %d characters at most, and an order's number %d."
              .formatted(LONGEST_NAME, Limits.SHOP_REFERENCE_CHARACTERS));
    }
    String spoiled = SpoiledCell.told(name, "name", false);
    if (spoiled != null) {
      fault(line, name, Fault.Code.BAD_VALUE, spoiled);
    }
    String who = reference.isEmpty() ? TypedText.fold(name + "\n" + mail) : "\n\n" + reference;
    Party party =
        parties.computeIfAbsent(
            who,
            _ ->
                new Party(line.number(), name, mail, language(line), reference, new ArrayList<>()));
    if (!(name.isEmpty() || name.equalsIgnoreCase(party.name()))
        || !(mail.isEmpty() || mail.equalsIgnoreCase(party.mail()))) {
      others.add(() -> "line " + line.number());
    }
    return party;
  }

  private String language(SheetLine line) {
    String its = languageIn(list.cell(line, LANGUAGE));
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

  private void addPlaces(SheetLine line, Party party) {
    String seats = list.cell(line, SEAT);
    String named = (list.cell(line, SECTION) + " " + list.cell(line, ROW)).strip() + " " + seats;
    String spoiled = SpoiledCell.told(seats, "seat", true);
    List<Integer> objects =
        spoiled != null
            ? List.of()
            : places.find(list.cell(line, SECTION), list.cell(line, ROW), seats, line);
    if (objects.isEmpty()) {
      String unknown =
          named.isBlank()
              ? "This line names no place. Write a seat or a standing area."
              : "The hall has no such place, or several. Write section, row and seat as the hall"
                  + " has them, such as "
                  + venue.drawn(0).label()
                  + ".";
      fault(line, named.strip(), Fault.Code.PLACE_UNKNOWN, spoiled == null ? unknown : spoiled);
      return;
    }
    Integer count = list.count(line, COUNT, Limits.OBJECTS_PER_TOKEN, findings);
    boolean isArea = objects.size() == 1 && venue.areaOf(objects.getFirst()) >= 0;
    boolean areSeats =
        objects.stream().allMatch(object -> venue.object(object).kind() == ObjectKind.SEAT);
    if (areSeats && count != null && count > objects.size()) {
      fault(
          line,
          named.strip(),
          Fault.Code.UNCLEAR,
          "This line is for %d people, and has seats for %d. Name each seat."
              .formatted(count, objects.size()));
    }
    for (int object : objects) {
      Integer first =
          venue.areaOf(object) >= 0 ? null : firstLines.putIfAbsent(object, line.number());
      if (first == null) {
        party
            .places()
            .add(
                new Party.Place(
                    line.number(),
                    object,
                    isArea && count != null ? count : 1,
                    ticketType(line, object)));
      } else {
        fault(
            line,
            venue.object(object).label(),
            Fault.Code.DUPLICATE_LABEL,
            "Line " + first + " has this place, too.");
      }
    }
  }

  private String ticketType(SheetLine line, int object) {
    String category = venue.categories().get(venue.object(object).category()).key();
    List<Prices.TicketType> offered =
        prices.ticketTypes().stream()
            .filter(type -> prices.price(category, type.key()) != null)
            .toList();
    String said = list.cell(line, TYPE);
    for (Prices.TicketType type : offered) {
      if (type.key().equalsIgnoreCase(said) || type.name().equalsIgnoreCase(said)) {
        return type.key();
      }
    }
    if (offered.isEmpty() && !prices.isFree()) {
      fault(
          line,
          venue.object(object).label(),
          Fault.Code.NO_PRICE,
          "The category of this place has no price yet. Set one first: it is not charged.");
    } else if (!said.isEmpty() && !prices.isFree()) {
      strangeTypes.add(said);
    }
    return offered.isEmpty() ? "" : offered.getFirst().key();
  }

  private void fault(SheetLine line, String label, Fault.Code code, String message) {
    findings.fault(line.number(), label, code, message);
  }
}
