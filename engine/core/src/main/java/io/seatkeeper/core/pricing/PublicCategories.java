package io.seatkeeper.core.pricing;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;

/**
 * Decides which categories a waiting list deals in. Its fans have no promo code, so a category
 * without a public price is of no use to them: its free places must not keep them off the list, and
 * the list must not hold those places back from the buyers who have a code.
 */
public final class PublicCategories {
  private PublicCategories() {}

  /** Whether a category has a price that needs no promo code, or the event is free. */
  public static boolean includes(ShardView view, EventView event, int category) {
    Prices prices = event.prices();
    if (prices.isFree() || !VersionedFeature.PUBLIC_CATEGORIES.isEnabledAt(view.featureVersion())) {
      return true;
    }
    String key = event.venue().categories().get(category).key();
    List<String> hiddenTypes = event.waitingList().header().hiddenTypes();
    return prices.prices().stream()
        .anyMatch(
            price -> price.category().equals(key) && !hiddenTypes.contains(price.ticketType()));
  }

  /** Whether an object is in such a category. */
  public static boolean includesObject(ShardView view, EventView event, int object) {
    return includes(view, event, event.venue().object(object).category());
  }
}
