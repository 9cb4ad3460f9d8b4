package io.seatkeeper.core.issuing;

import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import org.jspecify.annotations.Nullable;

/** Keeps an order's issued facts in step with its state. */
public final class OrderIssuer {
  private OrderIssuer() {}

  /**
   * The facts that the order's next change must carry on. Null if the change leaves them to the
   * conversion, which replays the audit log.
   */
  public static @Nullable IssuedFacts factsToKeep(OrderView order, int featureVersion) {
    return VersionedFeature.ISSUED_FACTS.isEnabledAt(featureVersion)
        ? order.issued()
        : order.annotations().issued();
  }

  /**
   * Issues or cancels the tickets if a change has booked or ended the order. It also stores the
   * facts that the order implied until now, because the change has overwritten their time.
   */
  public static OrderView afterChange(OrderView before, OrderView after, int featureVersion) {
    IssuedFacts facts = after.annotations().issued();
    if (facts == null && !after.impliesIssuedFacts()) {
      facts = factsToKeep(before, featureVersion);
    }
    if (facts == null) {
      return after;
    }
    if (before.hasTickets() == after.hasTickets()) {
      return after.withIssued(facts);
    }
    long now = after.changedWallMillis();
    return after.withIssued(
        after.hasTickets()
            ? IssuedFacts.ofSale(after.lines(), after.total(), now)
            : facts.ended(now));
  }
}
