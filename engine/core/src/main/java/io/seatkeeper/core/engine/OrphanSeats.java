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
  private final PurchaseScope reach;
  private final Venue venue;
  private final BitSet chosen = new BitSet();

  /** Ignores the selections of other events. All selected seats must be available. */
  OrphanSeats(EventState event, PurchaseScope reach, List<Selection> selections) {
    this.event = event;
    this.reach = reach;
    this.venue = event.venue();
    for (int at = 0; at < selections.size(); at++) {
      Selection selection = selections.get(at);
      for (int position = 0; position < selection.size(); position++) {
        if (selection.event() == event.number()) {
          chosen.set(venue.spotOf(selection.object(position)));
        }
      }
    }
  }

  /** The index of the first such seat, or {@link #NONE}. */
  int first() {
    int spot = firstSpot();
    return spot == NONE ? NONE : venue.objectAt(spot);
  }

  private int firstSpot() {
    int begin = chosen.nextSetBit(0);
    while (begin >= 0) {
      int run = venue.runAt(begin);
      int end = run == NONE ? begin + 1 : Math.min(chosen.nextClearBit(begin), venue.runEnd(run));
      if (run != NONE && isOrdinary(begin, end)) {
        if (isLeftForNothing(begin - 1, end - 1, run)) {
          return begin - 1;
        }
        if (isLeftForNothing(end, begin, run)) {
          return end;
        }
      }
      begin = chosen.nextSetBit(end);
    }
    return NONE;
  }

  /** Whether a seat beside a block is an orphan, and taking it instead of another leaves none. */
  private boolean isLeftForNothing(int seat, int instead, int run) {
    if (!isAlone(seat, run)
        || !isOrdinary(seat, seat + 1)
        || venue.drawn(seat).category() != venue.drawn(instead).category()) {
      return false;
    }
    chosen.set(seat);
    chosen.clear(instead);
    int beyond = seat < instead ? seat - 1 : seat + 1;
    boolean better = !isAlone(instead, run) && !isAlone(beyond, run);
    chosen.set(instead);
    chosen.clear(seat);
    return better;
  }

  /** Whether no seat of a row's part is a wheelchair place or its companion's. */
  private boolean isOrdinary(int first, int end) {
    for (int seat = first; seat < end; seat++) {
      if (venue.drawn(seat).accessible() || venue.drawn(seat).companion()) {
        return false;
      }
    }
    return true;
  }

  private boolean isAlone(int seat, int run) {
    return isLeft(seat, run) && !isLeft(seat - 1, run) && !isLeft(seat + 1, run);
  }

  /** Whether a seat of the run remains available after the selection. */
  private boolean isLeft(int seat, int run) {
    return seat >= venue.runStart(run)
        && seat < venue.runEnd(run)
        && !chosen.get(seat)
        && event.objects().isOpen(venue.objectAt(seat))
        && reach.admits(event, venue.objectAt(seat));
  }
}
