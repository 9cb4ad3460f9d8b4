package io.seatkeeper.testbed.load;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Client-side verification of a sale: compares the responses that buyers received with the server's
 * final state.
 *
 * <p>Buyers never release what they have booked, so every acknowledged booking must still exist,
 * and no object may ever have been acknowledged to two orders.
 */
final class SaleVerifier {
  private static final int MAX_FAULTS = 20;

  private final FinalSeatOwnership ownership;
  private final BookingLedger.Snapshot before;
  private final BookingLedger.Snapshot after;
  private final String run;
  private final Map<String, Map<String, Integer>> bookedByOrder = new HashMap<>();
  private final Set<String> soldTwice = new TreeSet<>();
  private final List<String> faults = new ArrayList<>();
  private long faultCount;
  private long oversold;

  private SaleVerifier(
      BookingLedger.Snapshot before,
      BookingLedger.Snapshot after,
      String run,
      FinalSeatOwnership ownership) {
    this.before = before;
    this.after = after;
    this.run = run;
    this.ownership = ownership;
  }

  /**
   * The result of the verification.
   *
   * @param sold objects and area places booked at the end, by whomever
   * @param doubleSold objects acknowledged to two orders or owned by two, and people beyond an
   *     area's capacity
   * @param lostAcks acknowledged bookings that are not, or not wholly, there at the end
   * @param faults the first sentences about what is wrong
   */
  record Verdict(long sold, long doubleSold, long lostAcks, List<String> faults, long faultCount) {
    Verdict {
      faults = List.copyOf(faults);
    }

    boolean ok() {
      return faultCount == 0;
    }
  }

  /**
   * Compares the ledger with the server's state.
   *
   * @param before the orders before the state was read: the acknowledged ones must be in it
   * @param after the orders after it was read: whatever is in it must be among them
   * @param run the prefix of the buyers' orders
   */
  static Verdict verify(
      BookingLedger.Snapshot before,
      BookingLedger.Snapshot after,
      String run,
      FinalSeatOwnership ownership) {
    return new SaleVerifier(before, after, run, ownership).verdict();
  }

  private Verdict verdict() {
    countOwners();
    countAcknowledged();
    long lostAcks = countLost();
    checkBookedOrders();
    checkAreas();
    if (ownership.map().fenced()) {
      addFault("the event is fenced: a promise broke in it, and it sells nothing any more");
    }
    if (ownership.stable()) {
      compareWithMap();
    }
    long soldCount =
        ownership.owned().stream()
            .filter(FinalSeatOwnership.OwnerShare::booked)
            .mapToLong(FinalSeatOwnership.OwnerShare::quantity)
            .sum();
    return new Verdict(soldCount, soldTwice.size() + oversold, lostAcks, faults, faultCount);
  }

  /** Fills {@code bookedByOrder}; an object with two owners is sold twice. */
  private void countOwners() {
    Set<String> ownedSeats = new HashSet<>();
    for (FinalSeatOwnership.OwnerShare share : ownership.owned()) {
      int object = ownership.venue().indexOf(share.label());
      if (object < 0) {
        addFault("the server names an owner of " + share.label() + ", which is not in the chart");
      } else if (!ownership.venue().isArea(object) && !ownedSeats.add(share.label())) {
        soldTwice.add(share.label());
        addFault(share.label() + " has two owners at the end");
      }
      if (share.booked()) {
        bookedByOrder
            .computeIfAbsent(share.order(), _ -> new HashMap<>())
            .merge(share.label(), share.quantity(), Integer::sum);
      }
    }
  }

  /** An object acknowledged to two orders is sold twice, an area to too many is oversold. */
  private void countAcknowledged() {
    Map<String, String> orderOf = new HashMap<>();
    Map<String, Long> soldInArea = new HashMap<>();
    for (BookingLedger.Entry entry : after.acknowledged()) {
      for (ObjectQuantity place : entry.places()) {
        int object = ownership.venue().indexOf(place.label());
        if (object >= 0 && ownership.venue().isArea(object)) {
          soldInArea.merge(place.label(), (long) place.quantity(), Long::sum);
          continue;
        }
        String other = orderOf.putIfAbsent(place.label(), entry.order());
        if (other != null) {
          soldTwice.add(place.label());
          addFault(place.label() + " was acknowledged to " + other + " and to " + entry.order());
        }
      }
    }
    soldInArea.forEach((label, quantity) -> {
      long excess = quantity - ownership.venue().capacity(ownership.venue().indexOf(label));
      if (excess > 0) {
        oversold += excess;
        addFault("area " + label + " was acknowledged to " + excess + " people too many");
      }
    });
  }

  private long countLost() {
    long lostCount = 0;
    for (BookingLedger.Entry entry : before.acknowledged()) {
      Map<String, Integer> bookings = bookedByOrder.getOrDefault(entry.order(), Map.of());
      for (ObjectQuantity place : entry.places()) {
        if (bookings.getOrDefault(place.label(), 0) < place.quantity()) {
          lostCount++;
          addFault("the acknowledged order " + entry.order() + " has lost " + place.label());
          break;
        }
      }
    }
    return lostCount;
  }

  /** Every booking under a buyer's order must be one that was asked for and not rejected. */
  private void checkBookedOrders() {
    bookedByOrder.forEach((order, bookings) -> {
      if (order.startsWith(run + "-") || after.entries().containsKey(order)) {
        checkBookedOrder(order, bookings);
      }
    });
  }

  private void checkBookedOrder(String order, Map<String, Integer> bookings) {
    BookingLedger.Entry entry = after.entries().get(order);
    if (entry == null) {
      addFault("nobody asked for the order " + order);
      return;
    }
    if (entry.verdict() == FinalReply.Verdict.FAILED) {
      addFault("the order " + order + " was refused and is booked");
      return;
    }
    Map<String, Integer> requestedPlaces = new HashMap<>();
    entry
        .places()
        .forEach(place -> requestedPlaces.merge(place.label(), place.quantity(), Integer::sum));
    // Pages read while the order was carried out may show a part of it.
    BookingLedger.Entry earlierEntry = before.entries().get(order);
    boolean settled = ownership.stable() || (earlierEntry != null && earlierEntry.acknowledged());
    if (settled && !requestedPlaces.equals(bookings)) {
      addFault("the order " + order + " asked for " + requestedPlaces + " and has " + bookings);
    }
  }

  private void checkAreas() {
    ownership
        .map()
        .areas()
        .forEach((object, area) -> {
          String label = ownership.venue().label(object);
          long takenCount = (long) area.held() + area.booked();
          if (area.capacity() != ownership.venue().capacity(object)) {
            addFault("area " + label + " has another capacity than in the chart");
          }
          if (takenCount > area.capacity()) {
            oversold += takenCount - area.capacity();
            addFault("area " + label + " has more people than its capacity");
          }
        });
  }

  private void compareWithMap() {
    Map<String, long[]> shares = new HashMap<>();
    for (FinalSeatOwnership.OwnerShare share : ownership.owned()) {
      shares.computeIfAbsent(share.label(), _ -> new long[2])[share.booked() ? 1 : 0] +=
          share.quantity();
    }
    long[] nothing = new long[2];
    for (int object = 0; object < ownership.venue().objectCount(); object++) {
      String label = ownership.venue().label(object);
      long[] counts = shares.getOrDefault(label, nothing);
      SeatMapSnapshot.AreaCount area = ownership.map().areas().get(object);
      long heldCount = area != null ? area.held() : ownership.map().isHeld(object) ? 1 : 0;
      long bookedCount = area != null ? area.booked() : ownership.map().isBooked(object) ? 1 : 0;
      boolean twice = soldTwice.contains(label);
      if (!twice && (counts[0] != heldCount || counts[1] != bookedCount)) {
        addFault(
            label
                + (" has " + counts[0] + " held and " + counts[1] + " booked by its owners, but ")
                + (heldCount + " and " + bookedCount + " on the map"));
      }
    }
  }

  private void addFault(String sentence) {
    faultCount++;
    if (faults.size() < MAX_FAULTS) {
      faults.add(sentence);
    }
  }
}
