package io.seatkeeper.server.state.pending;

import io.seatkeeper.core.state.OrderView;

/**
 * Tells features what must wait for an operator's decision. Normally nothing does. After a restore,
 * an order may be known to have had a later state, which any automatic change would overwrite.
 */
public interface PendingDecisions {
  /** The start of the reason for which a pending order's places are blocked. */
  String BLOCK_REASON_PREFIX = "Sold after the restore point: ";

  /** Whether a block was made for a pending order. */
  static boolean isBlockReason(String reason) {
    return reason.startsWith(BLOCK_REASON_PREFIX);
  }

  /** Whether this node may contact buyers, payment providers and other outside services. */
  boolean mayContactOutside();

  /** Whether an order awaits a decision, even if it does not exist or has changed meanwhile. */
  boolean isPending(String workspace, String group, String reference);

  /** Whether an order awaits a decision and is unchanged. Nothing happens to it automatically. */
  boolean isOnHold(OrderView order);

  /** Whether any order of a workspace awaits a decision. */
  boolean hasPendingOrders(String workspace);
}
