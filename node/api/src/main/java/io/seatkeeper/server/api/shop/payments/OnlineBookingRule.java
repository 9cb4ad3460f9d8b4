package io.seatkeeper.server.api.shop.payments;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.salesrules.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.api.inventory.salesrules.OnlineSaleGate.Closed;
import io.seatkeeper.server.api.inventory.salesrules.PromoCodeStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.EventSchedule;
import java.time.Duration;
import java.time.Instant;

/** Decides when online booking for an event has closed. */
final class OnlineBookingRule {
  /** A buyer who holds seats now must still find a payment method at the checkout. */
  private static final Duration TIME_TO_CHECK_OUT = Duration.ofMinutes(10);

  private final DocumentStore<CheckoutSettings> settings;
  private final EventDetailsStore shows;
  private final PaymentMethods methods;

  OnlineBookingRule(
      DocumentStore<CheckoutSettings> settings, EventDetailsStore shows, PaymentMethods methods) {
    this.settings = settings;
    this.shows = shows;
    this.methods = methods;
  }

  Closed at(EventMetadata event, Instant now) {
    if (Boolean.TRUE.equals(settings.of(event.workspace(), event.key()).record().closesAfterEvent())
        && !now.isBefore(EventSchedule.end(shows.of(event.workspace(), event.key()).record()))) {
      return Closed.FOR_ALL_BUYERS;
    }
    boolean unpayable =
        methods.isPaidLater(event)
            && methods.offered(event, now.plus(TIME_TO_CHECK_OUT)).isEmpty()
            && hasNoFreeTickets(event);
    return unpayable ? Closed.ON_THE_PAGE : Closed.NO;
  }

  private static boolean hasNoFreeTickets(EventMetadata event) {
    Prices prices = PromoCodeStore.pricesOf(event);
    return !prices.isFree() && prices.prices().stream().allMatch(price -> price.amount() > 0);
  }

  long changes() {
    return settings.stores() + shows.papers().stores() + methods.folder().stores();
  }
}
