package io.seatkeeper.server.budget;

/**
 * The memory budget for all incoming request bodies. Half is reserved for the start of each body,
 * which is all that purchases send, so large bodies cannot starve them however slowly they arrive.
 */
public final class BodyBudget {
  /** The size of a body's start, which is charged to the reserved half. */
  public static final int BEGINNING_BYTES = 64 * 1024;

  private final ConcurrencyBudget beginnings;
  private final ConcurrencyBudget rest;

  public BodyBudget(long bytes) {
    this.beginnings = new ConcurrencyBudget(bytes / 2);
    this.rest = new ConcurrencyBudget(bytes - bytes / 2);
  }

  /**
   * Reserves memory for a body's next chunk; returns false and reserves nothing if it does not fit.
   *
   * @param before the bytes already reserved for this body
   */
  public boolean tryAcquire(long before, long extraBytes) {
    long beginning = reservedPart(before + extraBytes) - reservedPart(before);
    if (!beginnings.tryAcquire(beginning)) {
      return false;
    }
    if (!rest.tryAcquire(extraBytes - beginning)) {
      beginnings.release(beginning);
      return false;
    }
    return true;
  }

  /** Releases the total that was reserved for one body. */
  public void release(long bytes) {
    beginnings.release(reservedPart(bytes));
    rest.release(bytes - reservedPart(bytes));
  }

  private static long reservedPart(long bytes) {
    return Math.min(bytes, BEGINNING_BYTES);
  }

  public long rejections() {
    return beginnings.rejections() + rest.rejections();
  }
}
