package io.seatkeeper.core.engine;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.state.EventState;
import java.util.BitSet;
import java.util.List;

/**
 * Finds single available seats that a selection leaves between taken ones, where shifting it by one
 * seat would leave none. The page points them out before it sends the request ({@code
 * lone-seats.js}). Seats are identified by their spots.
 */
final class OrphanSeats {
  static final int NONE = -1;

  private final EventState event;
  private final PurchaseScope scope;
  private final Venue venue;
  private final BitSet chosen = new BitSet();

  /** Ignores the selections of other events. All selected seats must be available. */
  OrphanSeats(EventState event, PurchaseScope scope, List<Selection> selections) {
    this.event = event;
    this.scope = scope;
    this.venue = event.venue();
    for (int i = 0; i < selections.size(); i++) {
      Selection selection = selections.get(i);
      for (int position = 0; position < selection.size(); position++) {
        if (selection.event() == event.number()) {
          chosen.set(venue.spotOf(selection.object(position)));
        }
      }
    }
  }

  /** The index of the first such seat, or {@link #NONE}. */
  int findFirst() {
    int spot = findFirstSpot();
    return spot == NONE ? NONE : venue.objectAt(spot);
  }

  private int findFirstSpot() {
    int begin = chosen.nextSetBit(0);
    while (begin >= 0) {
      int run = venue.runAt(begin);
      int end = run == NONE ? begin + 1 : Math.min(chosen.nextClearBit(begin), venue.runEnd(run));
      if (run != NONE && hasNoAccessibleSeat(begin, end)) {
        if (isAvoidableOrphan(begin - 1, end - 1, run)) {
          return begin - 1;
        }
        if (isAvoidableOrphan(end, begin, run)) {
          return end;
        }
      }
      begin = chosen.nextSetBit(end);
    }
    return NONE;
  }

  /** Whether a seat beside a block is an orphan, and taking it instead of another leaves none. */
  private boolean isAvoidableOrphan(int seat, int alternative, int run) {
    if (!isOrphan(seat, run)
        || !hasNoAccessibleSeat(seat, seat + 1)
        || venue.objectAtSpot(seat).category() != venue.objectAtSpot(alternative).category()) {
      return false;
    }
    chosen.set(seat);
    chosen.clear(alternative);
    int neighbour = seat < alternative ? seat - 1 : seat + 1;
    boolean better = !isOrphan(alternative, run) && !isOrphan(neighbour, run);
    chosen.set(alternative);
    chosen.clear(seat);
    return better;
  }

  /** Whether no seat of a row's part is a wheelchair place or its companion's. */
  private boolean hasNoAccessibleSeat(int first, int end) {
    for (int seat = first; seat < end; seat++) {
      if (venue.objectAtSpot(seat).accessible() || venue.objectAtSpot(seat).companion()) {
        return false;
      }
    }
    return true;
  }

  private boolean isOrphan(int seat, int run) {
    return remainsAvailable(seat, run)
        && !remainsAvailable(seat - 1, run)
        && !remainsAvailable(seat + 1, run);
  }

  /** Whether a seat of the run remains available after the selection. */
  private boolean remainsAvailable(int seat, int run) {
    return seat >= venue.runStart(run)
        && seat < venue.runEnd(run)
        && !chosen.get(seat)
        && event.objects().isOpen(venue.objectAt(seat))
        && scope.includes(event, venue.objectAt(seat));
  }
}
