package io.seatkeeper.server.payment.pacing;

import java.util.Map;

/**
 * A provider account's rate limit, which all nodes of a cluster share. Each kind of call is limited
 * separately. Demands and shares are fractions of the limit.
 */
public interface SharedLimit {
  /** The number of payments that the whole account may start in a second. */
  int paymentsPerSecond();

  /** The reads that this node may make in a second, or could if every node were busy. */
  int ownReadsPerSecond();

  /** What this node has needed lately, for every kind of call. A demand may exceed 1. */
  Map<String, Double> measureDemand();

  /**
   * Sets what this node may use.
   *
   * @param shares by kind of call
   * @param evenShare what it would get if every node were busy
   */
  void assign(Map<String, Double> shares, double evenShare);
}
