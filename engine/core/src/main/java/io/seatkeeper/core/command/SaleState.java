package io.seatkeeper.core.command;

/**
 * The state that decides whether buyers may take an event's tickets. The organiser always may. The
 * ordinals are written to logs.
 */
public enum SaleState {
  /** Nobody but the organiser sells yet, and no time is announced. */
  DRAFT,

  /** It goes on sale at an announced time; until then buyers with a code of a presale may buy. */
  SCHEDULED,

  /** Everybody may buy. */
  ON_SALE,

  /** Stopped for a while: nothing new is taken, what is held stays, orders may still be paid. */
  PAUSED,

  /** Over, unless only its end time has closed it: only the organiser sells. */
  CLOSED
}
