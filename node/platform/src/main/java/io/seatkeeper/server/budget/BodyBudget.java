package io.seatkeeper.server.budget;

/**
 * The memory budget for all incoming request bodies. Half is reserved for the start of each body,
 * which is all that purchases send, so large bodies cannot starve them however slowly they arrive.
 */
public final class BodyBudget {
  /** What of each body counts as its beginning. */
  public static final int BEGINNING_BYTES = 64 * 1024;

  private final ConcurrencyBudget beginnings;
  private final ConcurrencyBudget rest;

  /** Up to {@code bytes} at once. */
  public BodyBudget(long bytes) {
    this.beginnings = new ConcurrencyBudget(bytes / 2);
    this.rest = new ConcurrencyBudget(bytes - bytes / 2);
  }

  /**
   * Takes what comes next of a body; false when there is not so much left, and nothing was taken.
   *
   * @param before what was taken for the same body
   */
  public boolean take(long before, long more) {
    long beginning = beginning(before + more) - beginning(before);
    if (!beginnings.take(beginning)) {
      return false;
    }
    if (!rest.take(more - beginning)) {
      beginnings.giveBack(beginning);
      return false;
    }
    return true;
  }

  /** Gives back all that was taken for a body. */
  public void giveBack(long taken) {
    beginnings.giveBack(beginning(taken));
    rest.giveBack(taken - beginning(taken));
  }

  private static long beginning(long bytes) {
    return Math.min(bytes, BEGINNING_BYTES);
  }

  /** How often there was not enough left. */
  public long refused() {
    return beginnings.refused() + rest.refused();
  }
}
