package io.seatkeeper.core.command;

/** The role of a secret key. The engine stores it; the API enforces it. */
public enum KeyRole {
  /** Full access. */
  OWNER,
  /** Sales, orders and payments. */
  BOX_OFFICE,
  /** Check-in. */
  DOOR,
  /** Read-only access. */
  READER
}
