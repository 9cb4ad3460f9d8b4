package io.seatkeeper.server.payment.pacing;

import java.util.function.IntSupplier;

/**
 * Divides this node's reads at the provider between two kinds of check. An awaited check follows a
 * notification or a buyer's request, and a routine one follows a timer.
 *
 * <p>Each kind has slots for a few seconds of reads. More would only queue and time out.
 */
public final class CheckSlots {
  private static final int MIN_SLOTS = 4;
  private static final int SECONDS = 2;

  /** Routine checks never stop, because they find payments whose notification was lost. */
  private static final int YIELDING_DIVISOR = 4;

  /** A shorter time would make the rate swing, because a check comes a visit to the bank late. */
  private static final double HALF_RATE_SECONDS = 60;

  private final IntSupplier readsPerSecond;
  private final PaymentSlots awaited;
  private final PaymentSlots routine;

  public CheckSlots(IntSupplier readsPerSecond) {
    this.readsPerSecond = readsPerSecond;
    this.awaited = new PaymentSlots(MIN_SLOTS, SECONDS, readsPerSecond);
    this.routine = new PaymentSlots(MIN_SLOTS, SECONDS, this::routineReadsPerSecond);
  }

  public PaymentSlots awaited() {
    return awaited;
  }

  /** They shrink while awaited checks queue. Abandoned payments would take half of the reads. */
  public PaymentSlots routine() {
    return routine;
  }

  private int routineReadsPerSecond() {
    return readsPerSecond.getAsInt() / (awaited.waiting() > 0 ? YIELDING_DIVISOR : 1);
  }

  /**
   * The factor by which new payments must start less often, so that awaited checks catch up. It is
   * at most 2, because buyers who poll without paying must not be able to stop a sale.
   */
  public double slowdown() {
    double queuedSeconds = (double) awaited.waiting() / Math.max(1, readsPerSecond.getAsInt());
    return 1 + Math.min(1, queuedSeconds / HALF_RATE_SECONDS);
  }
}
