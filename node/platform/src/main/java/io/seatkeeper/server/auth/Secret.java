package io.seatkeeper.server.auth;

import io.seatkeeper.core.command.KeyRole;

/**
 * The kinds of value that grant access to whoever holds them. A response includes one only if the
 * caller already has that access; code that writes one into a response checks here first.
 */
public enum Secret {
  /** Shows an order with its buyer, and changes it. */
  ORDER_KEY,
  /** Admits its holder to the venue. */
  TICKET,
  /** Makes tickets cheaper, or sells hidden ones. */
  PRICE_CODE,

  /** The buyer's personal data. */
  BUYER;

  /** Whether the response that this thread is building may include it. */
  public boolean isVisible() {
    KeyRole role = CurrentApiKey.role();
    return role == null
        || switch (role) {
          case OWNER, BOX_OFFICE -> true;
          case DOOR -> this == TICKET;
          case READER -> false;
        };
  }

  /** Returns the text if the caller may see it, and otherwise an empty string. */
  public String redactIfHidden(String text) {
    return isVisible() ? text : "";
  }
}
