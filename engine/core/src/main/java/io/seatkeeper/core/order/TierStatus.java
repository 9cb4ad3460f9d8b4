package io.seatkeeper.core.order;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import java.util.function.ToIntFunction;

/**
 * Whether a ticket type can be ordered. It is derived from the orders and the time, and never
 * stored, so tickets of expired and cancelled orders return to their tier.
 */
public enum TierStatus {
  ON_SALE,

  /** Its start has not come, or the tier before it is still on sale. */
  UPCOMING,

  SOLD_OUT,

  ENDED;

  /**
   * The status of a ticket type. A tier that has sold a ticket stays open when tickets return to
   * the tier before it.
   *
   * @param orderedCounts the tickets of a type in open and booked orders, by its key
   */
  public static TierStatus of(
      TicketType type, Prices prices, ToIntFunction<String> orderedCounts, long wallMillis) {
    Tier tier = type.tier();
    int orderedCount = orderedCounts.applyAsInt(type.key());
    if (hasEnded(tier, wallMillis)) {
      return ENDED;
    }
    if (remaining(tier, orderedCount) == 0) {
      return SOLD_OUT;
    }
    TicketType before = prices.ticketType(tier.after());
    boolean waits =
        before != null
            && orderedCount == 0
            && !hasEnded(before.tier(), wallMillis)
            && remaining(before.tier(), orderedCounts.applyAsInt(before.key())) > 0;
    return waits || wallMillis < tier.fromWallMillis() ? UPCOMING : ON_SALE;
  }

  /** The tickets that a tier has left; {@link Integer#MAX_VALUE} if it has no quantity. */
  public static int remaining(Tier tier, int orderedCount) {
    return tier.quantity() == 0 ? Integer.MAX_VALUE : Math.max(0, tier.quantity() - orderedCount);
  }

  public static boolean hasEnded(Tier tier, long wallMillis) {
    return tier.untilWallMillis() != 0 && wallMillis >= tier.untilWallMillis();
  }
}
