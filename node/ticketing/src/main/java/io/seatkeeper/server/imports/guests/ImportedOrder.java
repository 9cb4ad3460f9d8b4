package io.seatkeeper.server.imports.guests;

import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.imports.guests.GuestParty.Place;
import io.seatkeeper.server.imports.guests.GuestRemovalStore.Removal;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.text.NormalizedText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An order of an earlier import, with the places that no row of the list has claimed yet. */
final class ImportedOrder {
  final OrderView order;

  /** Null once the buyer was erased. */
  final PersonalDataStore.@Nullable StoredBuyer buyer;

  final String name;
  final String mail;
  final List<OrderLine> unclaimed = new ArrayList<>();

  /** The first party that it belongs to; null while the list has none. */
  @Nullable GuestParty party;

  boolean isEditedHere;

  private final List<Removal> removals;

  /** Places that staff have removed or exchanged, which a list does not book again. */
  private final List<OrderLine> returnedHere = new ArrayList<>();

  /** Places that an import has removed, which a list with {@code update} books again. */
  private final List<OrderLine> removedByImport = new ArrayList<>();

  private final List<Correction> typeChanges = new ArrayList<>();

  /** The ways in which a row's place can match, from the closest. */
  enum Claim {
    SAME_TYPE,
    ANY_TYPE,
    RETURNED_HERE
  }

  /** One change of the order's places. */
  record Correction(List<OrderItem> returned, List<OrderItem> taken) {
    /** The engine limits a correction's places, and adds each object only once. */
    private boolean hasRoomFor(int object) {
      return returned.size() + taken.size() + 2 <= Limits.OBJECTS_PER_COMMAND
          && taken.stream().noneMatch(item -> item.object() == object);
    }
  }

  /**
   * @param removals those that imports have made in it
   */
  ImportedOrder(
      OrderView order,
      int event,
      PersonalDataStore.@Nullable StoredBuyer buyer,
      List<Removal> removals) {
    this.order = order;
    this.buyer = buyer;
    this.removals = removals;
    this.name = buyer == null ? "" : NormalizedText.fold(buyer.buyer().name());
    this.mail = buyer == null ? "" : NormalizedText.fold(buyer.buyer().mail());
    order.lines().stream()
        .filter(line -> line.event() == event)
        .forEach((removals.contains(Removal.CANCELLATION) ? removedByImport : unclaimed)::add);
    order.corrections().returned().stream()
        .filter(line -> line.event() == event)
        .forEach(returnedHere::add);
    for (Removal removal : removals) {
      removedByImport.addAll(take(returnedHere, removal.object(), removal.quantity(), _ -> true));
    }
  }

  /** Removes up to a quantity of an object from some lines, and returns what it removed. */
  private static List<OrderLine> take(
      List<OrderLine> lines, int object, int quantity, Predicate<String> hasType) {
    List<OrderLine> takenLines = new ArrayList<>();
    int shortfall = quantity;
    for (int i = 0; i < lines.size() && shortfall > 0; i++) {
      OrderLine line = lines.get(i);
      if (line.object() == object && hasType.test(line.ticketType())) {
        int count = Math.min(shortfall, line.quantity());
        takenLines.add(line.withQuantity(count));
        lines.set(i, line.withQuantity(line.quantity() - count));
        shortfall -= count;
      }
    }
    lines.removeIf(line -> line.quantity() == 0);
    return takenLines;
  }

  private static int quantityOf(List<OrderLine> lines) {
    return lines.stream().mapToInt(OrderLine::quantity).sum();
  }

  private static boolean has(List<OrderLine> lines, int object) {
    return lines.stream().anyMatch(line -> line.object() == object);
  }

  String shopReference() {
    return order.annotations().note().reference();
  }

  boolean isBooked() {
    return order.state().isBooked();
  }

  boolean isCancelledByImport() {
    return removals.contains(Removal.CANCELLATION);
  }

  /** Whether the list has none of its places. */
  boolean isUnclaimed() {
    return quantityOf(unclaimed) == quantityOf(order.lines());
  }

  boolean hasUnclaimed(int object) {
    return has(unclaimed, object);
  }

  boolean hasLostToImport(int object) {
    return has(removedByImport, object);
  }

  /** The objects that it has, or that staff have taken from it. */
  Stream<Integer> objects() {
    return Stream.concat(unclaimed.stream(), returnedHere.stream()).map(OrderLine::object);
  }

  /** Claims up to a place's quantity, and returns the quantity claimed. */
  int claim(Place place, Claim claim) {
    List<OrderLine> claimedLines =
        take(
            claim == Claim.RETURNED_HERE ? returnedHere : unclaimed,
            place.object(),
            place.quantity(),
            type ->
                claim != Claim.SAME_TYPE || (place.namesType() && type.equals(place.ticketType())));
    for (OrderLine line : claimedLines) {
      boolean hasOtherType = place.namesType() && !line.ticketType().equals(place.ticketType());
      if (claim == Claim.RETURNED_HERE || (hasOtherType && has(returnedHere, line.object()))) {
        isEditedHere = true;
      } else if (hasOtherType) {
        addTypeChange(line, place.ticketType());
      }
    }
    return quantityOf(claimedLines);
  }

  private void addTypeChange(OrderLine line, String type) {
    Correction change =
        typeChanges.stream()
            .filter(candidate -> candidate.hasRoomFor(line.object()))
            .findFirst()
            .orElse(null);
    if (change == null) {
      change = new Correction(new ArrayList<>(), new ArrayList<>());
      typeChanges.add(change);
    }
    change.returned.add(itemOf(line, line.ticketType()));
    change.taken.add(itemOf(line, type));
  }

  private static OrderItem itemOf(OrderLine line, String type) {
    return new OrderItem(line.event(), line.object(), line.quantity(), type);
  }

  boolean hasOtherTypes() {
    return !typeChanges.isEmpty();
  }

  /** The corrections that make it match the list, in order. */
  List<Correction> corrections() {
    List<Correction> result = new ArrayList<>(typeChanges);
    if (!unclaimed.isEmpty()) {
      result.addFirst(
          new Correction(
              unclaimed.stream().map(line -> itemOf(line, line.ticketType())).toList(), List.of()));
    }
    return result;
  }

  /** All that imports will have removed from it after those corrections. */
  List<Removal> removalsAfterCorrections() {
    List<Removal> result = new ArrayList<>(removals);
    if (isUnclaimed()) {
      result.add(Removal.CANCELLATION);
      return result;
    }
    int count = order.corrections().count();
    for (Correction correction : corrections()) {
      for (OrderItem item : correction.returned) {
        result.add(new Removal(count, item.object(), item.quantity()));
      }
      count++;
    }
    return result;
  }
}
