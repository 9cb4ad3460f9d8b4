package io.seatkeeper.core.state;

import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleState;

/**
 * The state of an event's sale.
 *
 * @param opened whether the general sale ever opened; the schedule then opens nothing again
 * @param stopped whether the organiser cannot sell either
 * @param reopensAs the earlier state of a sale that its end time has closed; otherwise closed
 */
public record EventSale(
    SaleState state, boolean opened, SaleSchedule schedule, boolean stopped, SaleState reopensAs) {
  /** On sale since its creation. */
  public static final EventSale OPEN =
      new EventSale(SaleState.ON_SALE, true, SaleSchedule.NONE, false);

  /** Not announced yet. */
  public static final EventSale DRAFT =
      new EventSale(SaleState.DRAFT, false, SaleSchedule.NONE, false);

  /** A sale that its end time has not closed. */
  public EventSale(SaleState state, boolean opened, SaleSchedule schedule, boolean stopped) {
    this(state, opened, schedule, stopped, SaleState.CLOSED);
  }

  /** Whether the sale is closed only because its end time has come. */
  public boolean mayReopen() {
    return reopensAs != SaleState.CLOSED;
  }

  /** Closes the sale at its end time, or takes that back. */
  public EventSale withEnded(boolean ended) {
    if (ended) {
      return state == SaleState.CLOSED
          ? this
          : new EventSale(SaleState.CLOSED, opened, schedule, stopped, state);
    }
    return mayReopen() ? new EventSale(reopensAs, opened, schedule, stopped) : this;
  }

  /** Whether the event is a draft, or was closed without ever having had a sale or a schedule. */
  public boolean isUnannounced() {
    return state == SaleState.DRAFT
        || (state == SaleState.CLOSED && !opened && schedule.equals(SaleSchedule.NONE));
  }

  /**
   * Sets the state and lifts a stop. Going on sale marks it as opened. Closing is permanent, unless
   * it only lifts the stop of a closed sale.
   */
  public EventSale withState(SaleState newState) {
    boolean opens = opened || newState == SaleState.ON_SALE;
    return new EventSale(newState, opens, schedule, false, stopped ? reopensAs : SaleState.CLOSED);
  }

  /** Stops the sale for everybody; its schedule no longer opens it. */
  public EventSale stop() {
    return new EventSale(pause(state), opened, schedule, true, pause(reopensAs));
  }

  private static SaleState pause(SaleState state) {
    return state == SaleState.SCHEDULED || state == SaleState.ON_SALE ? SaleState.PAUSED : state;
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
