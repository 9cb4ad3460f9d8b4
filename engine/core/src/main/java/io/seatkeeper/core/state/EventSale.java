package io.seatkeeper.core.state;

import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleState;

/**
 * The state of an event's sale.
 *
 * @param opened whether the general sale ever opened; the schedule then opens nothing again
 * @param stopped whether the organiser cannot sell either
 */
public record EventSale(SaleState state, boolean opened, SaleSchedule schedule, boolean stopped) {
  /** On sale since its creation. */
  public static final EventSale OPEN =
      new EventSale(SaleState.ON_SALE, true, SaleSchedule.NONE, false);

  /** Not announced yet. */
  public static final EventSale DRAFT =
      new EventSale(SaleState.DRAFT, false, SaleSchedule.NONE, false);

  /** Whether the event is a draft, or was closed without ever having had a sale or a schedule. */
  public boolean isUnannounced() {
    return state == SaleState.DRAFT
        || (state == SaleState.CLOSED && !opened && schedule.equals(SaleSchedule.NONE));
  }

  /** Sets the state and lifts a stop. Going on sale marks it as opened. */
  public EventSale withState(SaleState newState) {
    return new EventSale(newState, opened || newState == SaleState.ON_SALE, schedule, false);
  }

  /** Stops the sale for everybody; its schedule no longer opens it. */
  public EventSale stop() {
    boolean pauses = state == SaleState.SCHEDULED || state == SaleState.ON_SALE;
    return new EventSale(pauses ? SaleState.PAUSED : state, opened, schedule, true);
  }

  /** Sets the schedule, which ends a draft. */
  public EventSale withSchedule(SaleSchedule newSchedule) {
    SaleState next = stopped ? SaleState.PAUSED : SaleState.SCHEDULED;
    return new EventSale(state == SaleState.DRAFT ? next : state, opened, newSchedule, stopped);
  }

  /** The scheduled start of the general sale; {@link Long#MAX_VALUE} for none. */
  public long opensAtWallMillis() {
    return state == SaleState.SCHEDULED && schedule.onSaleWallMillis() > 0
        ? schedule.onSaleWallMillis()
        : Long.MAX_VALUE;
  }
}
