package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.simulation.model.SelectionRules.Pick;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Checks whether a buyer's selection leaves an avoidable orphan seat. Seats are identified by their
 * spot number.
 */
final class OrphanSeatRules {
  private final NaiveEvent event;
  private final IntPredicate isOpen;

  private OrphanSeatRules(NaiveEvent event, ChannelAccess access) {
    this.event = event;
    this.isOpen =
        seat -> {
          NaiveObject object = event.objects.get(event.venue.objectAt(seat));
          return object.isFree()
              && object.forSale
              && !object.isBlocked()
              && SelectionRules.channelAllowed(object, access);
        };
  }

  static void check(NaiveEvent event, List<Pick> picks, ChannelAccess access) {
    if (!event.settings.refusesLoneSeats()) {
      return;
    }
    Set<Integer> spots =
        picks.stream()
            .filter(pick -> pick.event() == event)
            .map(pick -> event.venue.spotOf(pick.index()))
            .collect(Collectors.toSet());
    OrphanSeatRules rules = new OrphanSeatRules(event, access);
    for (int seat = 0; seat < event.venue.spotCount(); seat++) {
      boolean rejected =
          rules.isOrphan(seat, spots)
              && (rules.canShiftToFill(seat, -1, spots) || rules.canShiftToFill(seat, 1, spots));
      ModelRejection.throwIf(
          rejected, Rejection.SEAT_LEFT_ALONE, event.venue.objectAtSpot(seat).label());
    }
  }

  /** Whether the chosen seats on one side of a seat could be moved by one to take it. */
  private boolean canShiftToFill(int seat, int side, Set<Integer> chosenSpots) {
    int last = seat;
    boolean ordinary = isOrdinary(seat);
    while (inOneRow(seat, last + side) && chosenSpots.contains(last + side)) {
      last += side;
      ordinary &= isOrdinary(last);
    }
    int category = event.venue.objectAtSpot(seat).category();
    if (last == seat || !ordinary || category != event.venue.objectAtSpot(last).category()) {
      return false;
    }
    Set<Integer> shiftedSpots = new HashSet<>(chosenSpots);
    shiftedSpots.remove(last);
    shiftedSpots.add(seat);
    return !isOrphan(last, shiftedSpots)
        && !(inOneRow(seat, seat - side) && isOrphan(seat - side, shiftedSpots));
  }

  private boolean isOrdinary(int seat) {
    return !event.venue.objectAtSpot(seat).accessible()
        && !event.venue.objectAtSpot(seat).companion();
  }

  private boolean isOrphan(int seat, Set<Integer> chosenSpots) {
    return remainsAvailable(seat, seat, chosenSpots)
        && !remainsAvailable(seat, seat - 1, chosenSpots)
        && !remainsAvailable(seat, seat + 1, chosenSpots);
  }

  /** Whether a seat in the row of another can still be had. */
  private boolean remainsAvailable(int origin, int seat, Set<Integer> chosenSpots) {
    return inOneRow(origin, seat) && !chosenSpots.contains(seat) && isOpen.test(seat);
  }

  private boolean inOneRow(int first, int other) {
    return other >= 0
        && other < event.venue.spotCount()
        && event.venue.runAt(first) >= 0
        && event.venue.runAt(first) == event.venue.runAt(other);
  }
}
