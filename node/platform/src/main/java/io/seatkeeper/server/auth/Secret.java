package io.seatkeeper.server.auth;

import io.seatkeeper.core.command.KeyRole;

/**
 * What opens something to whoever has it. An answer contains it only if its reader may do what it
 * opens: whoever writes one into an answer asks here.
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
