package io.seatkeeper.server.restore.reconciliation;

import io.seatkeeper.core.command.Command.RestoredAllocation;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AllotmentView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A standing area's free places after a planned {@code RestoreBookings}. Only the general allotment
 * has offered tickets, and the engine resells those for which it has no place left. As in the
 * command, all releases must precede the bookings.
 */
public final class AreaForecast {
  private static final String GENERAL = "";

  private final EventView event;
  private final int object;
  private final int offers;

  /** By channel, the general allotment first. It is negative once bookings overflow from it. */
  private final Map<String, Integer> free = new LinkedHashMap<>();

  /**
   * @param offers the offered tickets that need an unbooked place
   */
  public AreaForecast(EventView event, int object, int offers) {
    this.event = event;
    this.object = object;
    this.offers = offers;
    for (AllotmentView allotment : event.allotments(object)) {
      free.put(allotment.channel(), allotment.capacity() - allotment.held() - allotment.booked());
    }
  }

  /** Releases a reference's places down to a quantity. */
  void release(String reference, int keep) {
    int left = event.bookedBy(object, reference) - keep;
    for (Map.Entry<String, Integer> allotment : free.entrySet()) {
      int count =
          Math.clamp(left, 0, event.bookedInAllotment(object, allotment.getKey(), reference));
      allotment.setValue(allotment.getValue() + count);
      left -= count;
    }
  }

  void book(int quantity, List<RestoredAllocation> allocations) {
    int left = Math.max(0, quantity);
    for (RestoredAllocation allocation : allocations) {
      int count = Math.min(left, roomFor(allocation));
      free.computeIfPresent(allocation.channel(), (_, places) -> places - count);
      left -= count;
    }
    free.merge(GENERAL, -left, Integer::sum);
  }

  int freeQuantity() {
    return free.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** How many more places can be booked without reselling a ticket. */
  public int withholdableQuantity(List<RestoredAllocation> allocations) {
    int besideOffers =
        allocations.stream().mapToInt(this::roomFor).sum() + Math.max(0, freeInGeneral() - offers);
    return offers == 0 ? freeQuantity() : Math.min(freeQuantity(), besideOffers);
  }

  boolean resells() {
    return freeInGeneral() + event.allotments(object).getFirst().held() < offers;
  }

  boolean hasRoomInChannels() {
    return freeQuantity() > freeInGeneral();
  }

  private int freeInGeneral() {
    return Math.max(0, free.getOrDefault(GENERAL, 0));
  }

  private int roomFor(RestoredAllocation allocation) {
    return Math.min(allocation.quantity(), free.getOrDefault(allocation.channel(), 0));
  }
}
