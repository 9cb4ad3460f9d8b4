package io.seatkeeper.server.auth;

import io.seatkeeper.core.command.KeyRole;

/**
 * The kinds of value that grant access to whoever holds them. A response includes one only if the
 * caller already has that access; code that writes one into a response checks here first.
 */
public enum Secret {
  /** Shows an order with its buyer, and changes it. */
  ORDER_KEY,
  /** Lets somebody into the house. */
  TICKET,
  /** Makes tickets cheaper, or sells hidden ones. */
  PRICE_CODE,

  /** Who bought an order. */
  BUYER;

  /** Whether the reader of the answer that this thread makes may have it. */
  public boolean isShown() {
    KeyRole role = CurrentApiKey.role();
    return role == null
        || switch (role) {
          case OWNER, BOX_OFFICE -> true;
          case DOOR -> this == TICKET;
          case READER -> false;
        };
  }

  /** A text for that reader: empty when it is not for them. */
  public String shown(String text) {
    return isShown() ? text : "";
  }
}
