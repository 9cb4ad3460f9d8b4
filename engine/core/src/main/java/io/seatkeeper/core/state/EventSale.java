package io.seatkeeper.core.state;

import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleState;

/**
 * The state of an event's sale.
 *
 * @param opened whether it was ever open to everybody: from then on, time opens nothing any more
 * @param schedule what was announced last
 * @param stopped whether the organiser takes nothing either
 */
public record EventSale(SaleState state, boolean opened, SaleSchedule schedule, boolean stopped) {
  /** On sale since its creation. */
  public static final EventSale OPEN =
      new EventSale(SaleState.ON_SALE, true, SaleSchedule.NONE, false);

  /** Not announced yet. */
  public static final EventSale DRAFT =
      new EventSale(SaleState.DRAFT, false, SaleSchedule.NONE, false);

  /** The same sale in a state, not stopped; whoever is on sale has been opened. */
  public EventSale in(SaleState newState) {
    return new EventSale(newState, opened || newState == SaleState.ON_SALE, schedule, false);
  }

  /** The same sale with nobody taking anything; time does not open it. */
  public EventSale stop() {
    boolean pauses = state == SaleState.SCHEDULED || state == SaleState.ON_SALE;
    return new EventSale(pauses ? SaleState.PAUSED : state, opened, schedule, true);
  }

  /** The same sale with another announcement, which ends a draft. */
  public EventSale announced(SaleSchedule newSchedule) {
    SaleState next = stopped ? SaleState.PAUSED : SaleState.SCHEDULED;
    return new EventSale(state == SaleState.DRAFT ? next : state, opened, newSchedule, stopped);
  }

  /** When time opens the sale to everybody; {@link Long#MAX_VALUE} when it never does. */
  public long opensAtWallMillis() {
    return state == SaleState.SCHEDULED && schedule.onSaleWallMillis() > 0
        ? schedule.onSaleWallMillis()
        : Long.MAX_VALUE;
  }
}
