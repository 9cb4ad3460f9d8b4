package io.seatkeeper.core.command;

/** What a secret key is for. The engine keeps it; the API asks it. */
public enum KeyRole {
  /** Everything. */
  OWNER,
  /** Selling, orders and money, for those who stand at a counter. */
  BOX_OFFICE,
  /** Letting people in. */
  DOOR,
  /** Looking, and changing nothing. */
  READER
}
