package io.seatkeeper.core.state;

import io.seatkeeper.core.state.StandingAreaSnapshot.Shares;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * An event snapshot in canonical order. The internal numbers of orders and buyers, and the order of
 * an area's shares, may differ between replicas and after a restore; here they do not.
 */
final class CanonicalEvent {
  private static final long STATUS_MASK = 0x3F;

  private final EventStateSnapshot image;
  private final Renumbering orders;
  private final Renumbering buyers;

  private CanonicalEvent(EventStateSnapshot image) {
    this.image = image;
    this.orders = new Renumbering(image.orders(), image.orderCounts());
    this.buyers = new Renumbering(image.buyers(), image.buyerCounts());
  }

  static EventStateSnapshot of(EventStateSnapshot image) {
    return new CanonicalEvent(image).snapshot();
  }

  /** Names that are in use, by name: their numbers count from 1. */
  private static final class Renumbering {
    final String[] names;
    final int[] counts;
    private final int[] newNumbers;

    Renumbering(String[] oldNames, int[] oldCounts) {
      List<Integer> usedNumbers = new ArrayList<>();
      for (int number = 1; number < oldNames.length; number++) {
        if (!oldNames[number].isEmpty()) {
          usedNumbers.add(number);
        }
      }
      usedNumbers.sort(Comparator.comparing(number -> oldNames[number]));
      names = new String[usedNumbers.size() + 1];
      counts = new int[usedNumbers.size() + 1];
      newNumbers = new int[oldNames.length];
      names[0] = "";
      for (int number = 1; number < names.length; number++) {
        int old = usedNumbers.get(number - 1);
        names[number] = oldNames[old];
        counts[number] = oldCounts[old];
        newNumbers[old] = number;
      }
    }

    /** The new number; 0 for one that no name has, as only a fenced event can mention it. */
    int newNumberOf(long oldNumber) {
      return oldNumber >= 0 && oldNumber < newNumbers.length ? newNumbers[(int) oldNumber] : 0;
    }
  }

  private EventStateSnapshot snapshot() {
    return new EventStateSnapshot(
        image.number(),
        image.origin(),
        image.chart(),
        image.chartVersion(),
        image.name(),
        image.settings(),
        image.sale(),
        image.prices(),
        image.version(),
        image.fenced(),
        image.statuses(),
        image.channels(),
        renumberCells(),
        orders.names,
        orders.counts,
        buyers.names,
        buyers.counts,
        image.blockReasons(),
        image.extraData(),
        image.areas().stream().map(this::canonicalArea).toList(),
        image.room(),
        image.deletion(),
        image.waitingList());
  }

  private long[] renumberCells() {
    long[] cells = image.cells().clone();
    for (int i = 0; i < cells.length; i += 2) {
      if ((cells[i] & STATUS_MASK) == EventView.BOOKED) {
        long owner = cells[i + 1];
        cells[i + 1] =
            EventInventoryTable.packOwner(
                orders.newNumberOf(EventInventoryTable.orderOf(owner)),
                buyers.newNumberOf(EventInventoryTable.buyerOf(owner)));
      }
    }
    return cells;
  }

  private StandingAreaSnapshot canonicalArea(StandingAreaSnapshot area) {
    long[] tokens = area.holds().owners();
    long[] orderNumbers = new long[area.bookings().size()];
    Arrays.setAll(orderNumbers, share -> orders.newNumberOf(area.bookings().owners()[share]));
    return new StandingAreaSnapshot(
        area.channels(),
        area.capacities(),
        area.held(),
        area.booked(),
        sortShares(area.holds(), tokens),
        sortShares(area.bookings(), orderNumbers));
  }

  private Shares sortShares(Shares shares, long[] owners) {
    List<Integer> order = new ArrayList<>();
    for (int share = 0; share < shares.size(); share++) {
      order.add(share);
    }
    order.sort(
        Comparator.<Integer, Long>comparing(share -> owners[share], Long::compareUnsigned)
            .thenComparingInt(share -> shares.channels()[share])
            .thenComparingInt(share -> buyers.newNumberOf(shares.buyers()[share])));
    Shares result = Shares.ofSize(shares.size());
    for (int i = 0; i < order.size(); i++) {
      int share = order.get(i);
      result.set(
          i,
          owners[share],
          shares.channels()[share],
          buyers.newNumberOf(shares.buyers()[share]),
          shares.quantities()[share]);
    }
    return result;
  }
}
