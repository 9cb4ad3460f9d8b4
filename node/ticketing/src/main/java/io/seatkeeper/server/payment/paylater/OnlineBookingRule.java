package io.seatkeeper.server.payment.paylater;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.EventSchedule;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.sales.seats.OnlineSaleGate;
import io.seatkeeper.server.sales.seats.OnlineSaleGate.Closure;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Duration;
import java.time.Instant;

/** Decides when online booking for an event has closed. */
public final class OnlineBookingRule {
  /** A buyer who holds seats now must still find a payment method at the checkout. */
  private static final Duration TIME_TO_CHECK_OUT = Duration.ofMinutes(10);

  private final DocumentStore<CheckoutSettings> settings;
  private final EventDetailsStore eventDetails;
  private final PaymentMethods methods;

  public OnlineBookingRule(
      DocumentStore<CheckoutSettings> settings,
      EventDetailsStore eventDetails,
      PaymentMethods methods) {
    this.settings = settings;
    this.eventDetails = eventDetails;
    this.methods = methods;
  }

  public Closure closureAt(EventMetadata event, Instant now) {
    CheckoutSettings checkout =
        settings.get(event.workspace(), event.key()).record().withDefaultsOf(event.mode());
    if (Boolean.TRUE.equals(checkout.closesAfterEvent())
        && !now.isBefore(
            EventSchedule.endTime(eventDetails.get(event.workspace(), event.key()).record()))) {
      return Closure.FOR_ALL_BUYERS;
    }
    // A page without payment methods only shows what a shop sells.
    if (OnlineSaleGate.lacksPrices(event.mode(), PromoCodeStore.pricesOf(event))
        && (!event.pageKey().isEmpty() || methods.allowsPayLater(event))) {
      return Closure.UNTIL_PRICED;
    }
    boolean unpayable =
        methods.allowsPayLater(event)
            && methods.availableMethods(event, now.plus(TIME_TO_CHECK_OUT)).isEmpty()
            && hasNoFreeTickets(event);
    return unpayable ? Closure.ON_THE_PAGE : Closure.NO;
  }

  private static boolean hasNoFreeTickets(EventMetadata event) {
    Prices prices = PromoCodeStore.pricesOf(event);
    return !prices.isFree() && prices.prices().stream().allMatch(price -> price.amount() > 0);
  }

  public long changeCount() {
    return settings.writeCount()
        + eventDetails.documents().writeCount()
        + methods.store().writeCount();
  }
}
