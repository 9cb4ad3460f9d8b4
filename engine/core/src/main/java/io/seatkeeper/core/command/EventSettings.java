package io.seatkeeper.core.command;

/**
 * The rules of one event.
 *
 * @param purchaseLimit the maximum quantity per buyer, held plus booked; 0 for no limit
 * @param objectsPerToken the maximum quantity per hold token; at least 1
 * @param maxHoldMillis the maximum lease of a token and lifetime of an open order; at least 1000
 * @param maxExtensions per token that holds something here; 0 for none
 * @param maxExtendedMillis the maximum total extension of a token, even if its holds change; 0 or
 *     more
 * @param refusesLoneSeats whether a buyer's selection is rejected if it leaves an avoidable
 *     single-seat gap
 */
public record EventSettings(
    int purchaseLimit,
    int objectsPerToken,
    long maxHoldMillis,
    int maxExtensions,
    long maxExtendedMillis,
    boolean refusesLoneSeats) {
  private static final int EXTENSIONS = 10;
  private static final long EXTENDED_MILLIS = 60L * 60 * 1000;

  /**
   * No purchase limit, 100 places per token, leases up to 24 hours, and ten extensions (as
   * accessible pages must offer) of an hour in total.
   */
  public static final EventSettings DEFAULT = new EventSettings(0, 100, 24L * 60 * 60 * 1000);

  /** Uses the extension limits of {@link #DEFAULT}. */
  public EventSettings(int purchaseLimit, int objectsPerToken, long maxHoldMillis) {
    this(purchaseLimit, objectsPerToken, maxHoldMillis, EXTENSIONS, EXTENDED_MILLIS);
  }

  /** Allows single-seat gaps. */
  public EventSettings(
      int purchaseLimit,
      int objectsPerToken,
      long maxHoldMillis,
      int maxExtensions,
      long maxExtendedMillis) {
    this(purchaseLimit, objectsPerToken, maxHoldMillis, maxExtensions, maxExtendedMillis, false);
  }

  /** Whether extensions are limited as in {@link #DEFAULT}. */
  public boolean hasDefaultExtensions() {
    return maxExtensions == EXTENSIONS && maxExtendedMillis == EXTENDED_MILLIS;
  }
}
