package io.seatkeeper.server.api.admin.imports;

import io.seatkeeper.server.api.admin.imports.GuestBooker.Listed;
import io.seatkeeper.server.api.admin.imports.GuestParty.Place;
import io.seatkeeper.server.api.admin.imports.ImportedOrders.Imported;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.shop.tickets.ImportedBarcodeStore;
import io.seatkeeper.server.cells.ExampleCollector;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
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
import java.util.stream.Stream;

/**
 * Compares a guest list with what was imported before: what is to be booked, changed and cancelled.
 */
final class GuestListDifference {
  static final String SIMILAR = "similar";

  /** New orders, and those that an interrupted import left open. */
  final List<Listed> missing = new ArrayList<>();

  /** Existing orders that are to lose their unclaimed places. */
  final Set<Imported> reduced = new LinkedHashSet<>();

  /** The buyers of existing orders that get another name or address. */
  final Map<Imported, Buyer> renamed = new LinkedHashMap<>();

  /** The old barcodes of the places that existing orders have. */
  final List<ImportedBarcodeStore.Wanted> barcodes = new ArrayList<>();

  private final EventMetadata event;
  private final GuestBooker booker;
  private final ImportedOrders imported;
  private final Options options;
  private final Set<Imported> outdated = new LinkedHashSet<>();
  private final Set<Imported> enlarged = new HashSet<>();
  private final Set<Imported> confirmedSame = new HashSet<>();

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
    private final Set<Imported> orders = new LinkedHashSet<>();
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
      entries.forEach(entry -> claim(entry, byIdentity(entry.party)));
      entries.forEach(entry -> claim(entry, imported.same(entry.party)));
      entries.forEach(entry -> claim(entry, unmatched(entry, imported.incomplete(entry.party))));
      claimSimilar(entries, list);
    }
    entries.forEach(this::planBookings);
    known().forEach(this::planChanges);
  }

  /** Finds orders whose buyers were renamed or erased since. */
  private List<Imported> byIdentity(GuestParty party) {
    Map<Set<Integer>, Integer> twins = new HashMap<>();
    return party.inParts(options.maxPeople).stream()
        .map(
            part ->
                booker.look(
                    event, part, twins.merge(part.peopleByObject().keySet(), 1, Integer::sum)))
        .flatMap(listed -> Stream.ofNullable(imported.of(listed.naming().reference())))
        .toList();
  }

  /** Only an order that no row has, and that has one of these places, may be the same guest's. */
  private static List<Imported> unmatched(Entry entry, List<Imported> orders) {
    return !entry.orders.isEmpty()
        ? List.of()
        : orders.stream()
            .filter(
                each ->
                    each.party == null
                        && entry.open.stream()
                            .anyMatch(place -> each.unclaimed.containsKey(place.object())))
            .limit(1)
            .toList();
  }

  /** The same seat shows that it is the same guest. In an area, only the organiser can tell. */
  private void claimSimilar(List<Entry> entries, UploadedSpreadsheetRows list) {
    ExampleCollector unclear = new ExampleCollector();
    for (Entry entry : entries) {
      List<Imported> similar = unmatched(entry, imported.similar(entry.party));
      boolean sameSeat =
          similar.stream()
              .anyMatch(
                  each ->
                      entry.open.stream()
                          .anyMatch(
                              place ->
                                  !isArea(place) && each.unclaimed.containsKey(place.object())));
      if (sameSeat || options.similar.equals("same")) {
        confirmedSame.addAll(sameSeat ? List.of() : similar);
        claim(entry, similar);
      } else if (!similar.isEmpty() && options.similar.isEmpty()) {
        unclear.add(() -> "line " + entry.party.line());
      }
    }
    unclear.note(
        lines -> {
          throw list.question(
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

  private void claim(Entry entry, List<Imported> orders) {
    List<Imported> sorted =
        orders.stream().sorted(Comparator.comparing(each -> !each.isBooked())).toList();
    for (boolean ofReturned : List.of(false, true)) {
      for (Imported order : sorted) {
        List<Place> open = new ArrayList<>();
        for (Place place : entry.open) {
          int had = order.claim(place.object(), place.quantity(), ofReturned);
          barcodes.addAll(wanted(order.order.reference(), place.slice(0, had)));
          if (had < place.quantity()) {
            open.add(place.slice(had, place.quantity()));
          }
        }
        boolean matches = order.isBooked() || !open.equals(entry.open);
        entry.open = open;
        if (matches) {
          entry.orders.add(order);
          order.party =
              order.party == null || order.party.places().isEmpty() ? entry.party : order.party;
        }
      }
    }
  }

  static List<ImportedBarcodeStore.Wanted> wanted(String order, Place place) {
    return place.barcodes().stream()
        .map(code -> new ImportedBarcodeStore.Wanted(order, place.object(), code))
        .toList();
  }

  /**
   * More people in an area may be a second list or a corrected one, so they need {@code update}.
   */
  private void planBookings(Entry entry) {
    List<Place> places = new ArrayList<>();
    for (Place place : entry.open) {
      Imported sameArea =
          !isArea(place) || entry.party.people() > options.maxPeople
              ? null
              : entry.orders.stream()
                  .filter(each -> each.order.quantityOf(event.number(), place.object()) > 0)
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
    for (GuestParty part : entry.party.with(places).inParts(options.maxPeople)) {
      Listed listed;
      do {
        listed =
            booker.look(event, part, twins.merge(part.peopleByObject().keySet(), 1, Integer::sum));
      } while (!listed.isMissing());
      missing.add(listed);
    }
  }

  private void planChanges(Imported order) {
    GuestParty party = Objects.requireNonNull(order.party);
    if (!order.isBooked()) {
      return;
    }
    if (!order.unclaimed.isEmpty() && !order.isEditedHere) {
      (options.updates ? reduced : outdated).add(order);
    }
    if (order.buyer != null && !party.places().isEmpty()) {
      Buyer before = order.buyer.buyer();
      Buyer listed =
          before.named(
              party.name().isEmpty() ? before.name() : party.name(),
              party.mail().isEmpty() ? before.mail() : party.mail());
      Buyer completed =
          before.named(
              before.name().isEmpty() ? party.name() : before.name(),
              before.mail().isEmpty() ? party.mail() : before.mail());
      Buyer next = options.updates || confirmedSame.contains(order) ? listed : completed;
      if (!next.equals(before)) {
        renamed.put(order, next);
      }
      if (!next.equals(listed)) {
        outdated.add(order);
      }
    }
  }

  /** The existing orders that the list has. */
  List<Imported> known() {
    return imported.all().stream().filter(each -> each.party != null).toList();
  }

  int changed() {
    return (int)
        Stream.of(reduced, renamed.keySet(), enlarged)
            .flatMap(Collection::stream)
            .distinct()
            .count();
  }

  int outdated() {
    return outdated.size();
  }

  void tell(ListImportReport report) {
    List<Imported> known = known();
    note(
        report,
        outdated.stream(),
        "These orders already exist with other places, names or addresses and were not changed");
    note(report, reduced.stream(), "These orders lose the places that the list no longer has");
    note(report, renamed.keySet().stream(), "These orders get the name or address from the list");
    note(
        report,
        known.stream().filter(each -> each.isBooked() && each.isEditedHere),
        "These orders were changed here and stay as they are");
    note(
        report,
        known.stream().filter(each -> !each.isBooked()),
        "These orders were cancelled here and are not booked again");
    ExampleCollector absent = new ExampleCollector();
    imported.all().stream()
        .filter(each -> !known.isEmpty() && each.party == null && each.isBooked())
        .forEach(each -> absent.add(each.order::reference));
    absent.note(
        report::note, "These orders from earlier imports are not in this list and stay booked");
  }

  private static void note(ListImportReport report, Stream<Imported> orders, String what) {
    ExampleCollector lines = new ExampleCollector();
    orders
        .map(each -> Objects.requireNonNull(each.party).line())
        .distinct()
        .sorted()
        .forEach(line -> lines.add(() -> "line " + line));
    lines.note(report::note, what);
  }
}
