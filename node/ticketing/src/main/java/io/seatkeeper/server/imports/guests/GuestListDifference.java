package io.seatkeeper.server.imports.guests;

import io.seatkeeper.server.imports.columns.ListImportReport;
import io.seatkeeper.server.imports.columns.UploadedSpreadsheetRows;
import io.seatkeeper.server.imports.guests.GuestBooker.PartyOrder;
import io.seatkeeper.server.imports.guests.GuestParty.Place;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.checkin.ImportedBarcodeStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares a guest list with what was imported before: what is to be booked, changed and cancelled.
 */
final class GuestListDifference {
  static final String SIMILAR = "similar";

  /** New orders, and those that an interrupted import left open. */
  final List<PartyOrder> missing = new ArrayList<>();

  /** Existing orders that are to lose their unclaimed places, or to get other ticket types. */
  final Set<ImportedOrder> corrected = new LinkedHashSet<>();

  /** The buyers of existing orders that get another name, address or language. */
  final Map<ImportedOrder, Buyer> renamed = new LinkedHashMap<>();

  /** The old barcodes of the places that existing orders have. */
  final List<ImportedBarcodeStore.BarcodeRequest> barcodes = new ArrayList<>();

  private final EventMetadata event;
  private final GuestBooker booker;
  private final ImportedOrders imported;
  private final Options options;
  private final Set<ImportedOrder> outdated = new LinkedHashSet<>();
  private final Set<ImportedOrder> enlarged = new HashSet<>();
  private final Set<ImportedOrder> confirmedSame = new HashSet<>();

  /**
   * The caller's choices.
   *
   * @param updates whether existing orders follow the list
   * @param similar {@code same} or {@code new} for guests who resemble imported ones; or empty
   * @param maxPeople in one order
   */
  record Options(boolean updates, String similar, int maxPeople) {}

  /**
   * A party, with its places that no existing order has, and the orders that it has been matched
   * with.
   */
  private static final class Entry {
    private final GuestParty party;
    private final Set<ImportedOrder> orders = new LinkedHashSet<>();
    private final List<ImportedOrder> cancelledByImport = new ArrayList<>();
    private List<Place> open;

    Entry(GuestParty party) {
      this.party = party;
      this.open = party.places();
    }
  }

  GuestListDifference(
      EventMetadata event, GuestBooker booker, ImportedOrders imported, Options options) {
    this.event = event;
    this.booker = booker;
    this.imported = imported;
    this.options = options;
  }

  /** Surer matches come first, so that a namesake never takes another guest's order. */
  void compare(List<GuestParty> parties, UploadedSpreadsheetRows list) {
    List<Entry> entries = parties.stream().map(Entry::new).toList();
    if (!imported.all().isEmpty()) {
      entries.forEach(entry -> claimPlaces(entry, ordersByIdentity(entry.party)));
      entries.forEach(entry -> claimPlaces(entry, imported.exactMatches(entry.party)));
      entries.forEach(
          entry -> claimPlaces(entry, firstUnmatchedOrder(entry, imported::partialMatches)));
      claimSimilar(entries, list);
    }
    entries.forEach(this::planBookings);
    matchedOrders().forEach(this::planChanges);
  }

  /** Finds orders whose buyers were renamed or erased since. */
  private List<ImportedOrder> ordersByIdentity(GuestParty party) {
    Map<Set<Integer>, Integer> twins = new HashMap<>();
    return party.split(options.maxPeople).stream()
        .map(part ->
            booker.findOrder(
                event, part, twins.merge(part.quantityByObject().keySet(), 1, Integer::sum)))
        .flatMap(match -> Stream.ofNullable(imported.find(match.naming().reference())))
        .toList();
  }

  /** Only an order that no row has, and that has one of these places, may be the same guest's. */
  private static List<ImportedOrder> firstUnmatchedOrder(
      Entry entry, Function<GuestParty, List<ImportedOrder>> candidates) {
    return !entry.orders.isEmpty()
        ? List.of()
        : candidates.apply(entry.party).stream()
            .filter(order ->
                order.party == null
                    && entry.open.stream().anyMatch(place -> order.hasUnclaimed(place.object())))
            .limit(1)
            .toList();
  }

  /** The same seat shows that it is the same guest. In an area, only the organiser can tell. */
  private void claimSimilar(List<Entry> entries, UploadedSpreadsheetRows list) {
    ExampleCollector ambiguities = new ExampleCollector();
    for (Entry entry : entries) {
      List<ImportedOrder> similar = firstUnmatchedOrder(entry, imported::similarMatches);
      boolean sameSeat =
          similar.stream()
              .anyMatch(order ->
                  entry.open.stream()
                      .anyMatch(place -> !isArea(place) && order.hasUnclaimed(place.object())));
      if (sameSeat || options.similar.equals("same")) {
        confirmedSame.addAll(sameSeat ? List.of() : similar);
        claimPlaces(entry, similar);
      } else if (!similar.isEmpty() && options.similar.isEmpty()) {
        ambiguities.add(() -> "line " + entry.party.line());
      }
    }
    ambiguities.report(
        lines -> {
          throw list.choiceRequired(
              SeatListImportQuestion.Code.SIMILAR,
              SIMILAR,
              lines + " Specify similar=same to correct those guests, or similar=new to add these.",
              List.of(
                  new SeatListImportQuestion.Choice("same", lines),
                  new SeatListImportQuestion.Choice("new", lines)));
        },
        "These rows share a name or an address with a guest who was imported before");
  }

  private boolean isArea(Place place) {
    return event.venue().areaOf(place.object()) >= 0;
  }

  private void claimPlaces(Entry entry, List<ImportedOrder> orders) {
    List<ImportedOrder> sortedOrders =
        orders.stream().sorted(Comparator.comparing(candidate -> !candidate.isBooked())).toList();
    sortedOrders.stream()
        .filter(ImportedOrder::isCancelledByImport)
        .forEach(entry.cancelledByImport::add);
    for (ImportedOrder.Claim claim : ImportedOrder.Claim.values()) {
      for (ImportedOrder order : sortedOrders) {
        List<Place> openPlaces = new ArrayList<>();
        for (Place place : entry.open) {
          int claimedCount = order.claim(place, claim);
          barcodes.addAll(barcodesOf(order.order.reference(), place.slice(0, claimedCount)));
          if (claimedCount < place.quantity()) {
            openPlaces.add(place.slice(claimedCount, place.quantity()));
          }
        }
        boolean matches = order.isBooked() || !openPlaces.equals(entry.open);
        entry.open = openPlaces;
        if (matches) {
          entry.orders.add(order);
          order.party =
              order.party == null || order.party.places().isEmpty() ? entry.party : order.party;
        }
      }
    }
  }

  static List<ImportedBarcodeStore.BarcodeRequest> barcodesOf(String order, Place place) {
    return place.barcodes().stream()
        .map(code -> new ImportedBarcodeStore.BarcodeRequest(order, place.object(), code))
        .toList();
  }

  /**
   * More people in an area may be a second list or a corrected one, and a place that an import has
   * removed may be in an outdated list, so both need {@code update}.
   */
  private void planBookings(Entry entry) {
    List<Place> places = new ArrayList<>();
    for (Place place : entry.open) {
      ImportedOrder formerOrder =
          Stream.concat(entry.orders.stream(), entry.cancelledByImport.stream())
              .filter(order -> order.hasLostToImport(place.object()))
              .findFirst()
              .orElse(null);
      if (formerOrder != null && !options.updates) {
        formerOrder.party = Objects.requireNonNullElse(formerOrder.party, entry.party);
        outdated.add(formerOrder);
        continue;
      }
      ImportedOrder sameArea =
          !isArea(place) || entry.party.quantity() > options.maxPeople
              ? null
              : entry.orders.stream()
                  .filter(order -> order.order.quantityOf(event.number(), place.object()) > 0)
                  .findFirst()
                  .orElse(null);
      if (sameArea == null || (options.updates && sameArea.isBooked())) {
        places.add(place);
      }
      if (sameArea != null && sameArea.isBooked()) {
        (options.updates ? enlarged : outdated).add(sameArea);
      }
    }
    Map<Set<Integer>, Integer> twins = new HashMap<>();
    for (GuestParty part : entry.party.withPlaces(places).split(options.maxPeople)) {
      PartyOrder partyOrder;
      do {
        partyOrder =
            booker.findOrder(
                event, part, twins.merge(part.quantityByObject().keySet(), 1, Integer::sum));
      } while (!partyOrder.isMissing());
      missing.add(partyOrder);
    }
  }

  private void planChanges(ImportedOrder order) {
    GuestParty party = Objects.requireNonNull(order.party);
    if (!order.isBooked()) {
      return;
    }
    if (!order.corrections().isEmpty() && !order.isEditedHere) {
      (options.updates ? corrected : outdated).add(order);
    }
    if (order.buyer != null && !party.places().isEmpty()) {
      Buyer before = order.buyer.buyer();
      Buyer listedBuyer =
          before
              .withContact(
                  party.name().isEmpty() ? before.name() : party.name(),
                  party.mail().isEmpty() ? before.mail() : party.mail())
              .withLanguage(party.language().isEmpty() ? before.language() : party.language());
      Buyer completedBuyer =
          before.withContact(
              before.name().isEmpty() ? party.name() : before.name(),
              before.mail().isEmpty() ? party.mail() : before.mail());
      Buyer next = options.updates || confirmedSame.contains(order) ? listedBuyer : completedBuyer;
      if (!next.equals(before)) {
        renamed.put(order, next);
      }
      if (!next.equals(listedBuyer)) {
        outdated.add(order);
      }
    }
  }

  /** The existing orders that the list has. */
  List<ImportedOrder> matchedOrders() {
    return imported.all().stream().filter(order -> order.party != null).toList();
  }

  int changedCount() {
    return (int)
        Stream.of(corrected, renamed.keySet(), enlarged)
            .flatMap(Collection::stream)
            .distinct()
            .count();
  }

  int outdatedCount() {
    return outdated.size();
  }

  void addNotes(ListImportReport report) {
    List<ImportedOrder> matches = matchedOrders();
    long bookedCount = matches.stream().filter(ImportedOrder::isBooked).count();
    // A list that has grown looks the same as one whose import was interrupted.
    if (!missing.isEmpty() && bookedCount > 0) {
      report.addNote(
          "An earlier import booked %d of this list's orders. This one adds the other %d."
              .formatted(bookedCount, missing.size()));
    }
    noteOrders(
        report,
        outdated.stream(),
        "These orders already exist with other places, ticket types or buyers and were not"
            + " changed");
    noteOrders(
        report,
        corrected.stream().filter(order -> !order.unclaimed.isEmpty()),
        "These orders lose the places that the list no longer has");
    noteOrders(
        report,
        corrected.stream().filter(ImportedOrder::hasOtherTypes),
        "These orders get the ticket types from the list");
    noteOrders(
        report,
        renamed.keySet().stream(),
        "These orders get the name, address or language from the list");
    noteOrders(
        report,
        matches.stream().filter(order -> order.isBooked() && order.isEditedHere),
        "These orders were changed here and stay as they are");
    noteOrders(
        report,
        matches.stream().filter(order -> !order.isBooked() && !order.isCancelledByImport()),
        "These orders were cancelled here and are not booked again");
    ExampleCollector absentOrders = new ExampleCollector();
    imported.all().stream()
        .filter(order -> !matches.isEmpty() && order.party == null && order.isBooked())
        .forEach(order -> absentOrders.add(order.order::reference));
    absentOrders.report(
        report::addNote, "These orders from earlier imports are not in this list and stay booked");
  }

  private static void noteOrders(
      ListImportReport report, Stream<ImportedOrder> orders, String note) {
    ExampleCollector lines = new ExampleCollector();
    orders
        .map(order -> Objects.requireNonNull(order.party).line())
        .distinct()
        .sorted()
        .forEach(line -> lines.add(() -> "line " + line));
    lines.report(report::addNote, note);
  }
}
