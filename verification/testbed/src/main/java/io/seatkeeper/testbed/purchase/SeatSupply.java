package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.comparison.BenchVenueLayout;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Assigns seats to purchases, alike for every system. Each workload has its own events. */
final class SeatSupply {
  /** Best available may leave a single seat at each end of a row. */
  static final int PURCHASES_PER_EVENT =
      Purchase.PER_EVENT - BenchVenueLayout.SEATS / BenchVenueLayout.SEATS_A_ROW;

  /** A prime, so its multiples visit each pair of an event once. */
  static final long STRIDE = 7_919;

  private final Map<PurchaseWorkload, Event> onSale = new EnumMap<>(PurchaseWorkload.class);

  private long nextEvent = 1;

  private long purchases;

  @FunctionalInterface
  interface EventCreator {
    void create(long event) throws IOException, OnSaleException, InterruptedException;
  }

  private static final class Event {
    final long number;
    int taken;

    Event(long number) {
      this.number = number;
    }
  }

  List<Purchase> take(int count, PurchaseWorkload workload, EventCreator creator)
      throws IOException, OnSaleException, InterruptedException {
    List<Purchase> result = new ArrayList<>();
    while (result.size() < count) {
      Event event = onSale.get(workload);
      if (event == null || event.taken == PURCHASES_PER_EVENT) {
        event = new Event(nextEvent++);
        creator.create(event.number);
        onSale.put(workload, event);
      }
      long pair = scatteredPair(event.taken++);
      result.add(new Purchase(purchases++, event.number * Purchase.PER_EVENT + pair, workload));
    }
    return result;
  }

  /** The pair of seats for an event's nth purchase. */
  static long scatteredPair(long nth) {
    return nth * STRIDE % Purchase.PER_EVENT;
  }

  long purchases() {
    return purchases;
  }
}
