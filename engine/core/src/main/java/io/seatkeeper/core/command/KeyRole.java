package io.seatkeeper.core.command;

/** The role of a secret key. The engine stores it; the API enforces it. */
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
