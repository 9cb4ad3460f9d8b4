package io.seatkeeper.server.sales.codes;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.sales.codes.EventPromoCodes.CodeMatch;
import io.seatkeeper.server.sales.codes.PromoCodeRequests.CodeTerms;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rejects promo codes that would have no effect, or would reduce a price to an amount that cannot
 * be charged.
 */
public final class PromoCodeTermsCheck {
  private final Providers providers;

  PromoCodeTermsCheck(Providers providers) {
    this.providers = providers;
  }

  /**
   * Rejects invalid terms.
   *
   * @param place the JSON pointer of the terms
   */
  void validate(EventMetadata metadata, CodeTerms terms, String place) {
    if (terms.percent() != null && terms.amount() != null) {
      throw Problems.fieldConflict("percent", "amount");
    }
    if (terms.unlockedTypes().isEmpty() && !terms.givesDiscount()) {
      throw Problems.invalidValue(
          place + "/opens",
          "This promo code has no effect. Specify the ticket types that it unlocks, or a"
              + " discount.");
    }
    long from = terms.from() == null ? 0 : ApiTimes.parseMillis(terms.from(), place + "/from");
    long until =
        terms.until() == null
            ? Long.MAX_VALUE
            : ApiTimes.parseMillis(terms.until(), place + "/until");
    if (until <= from) {
      throw Problems.invalidValue(
          place + "/until", "The code's end time must be after its start time.");
    }
    Prices prices = PromoCodeStore.pricesOf(metadata);
    requireTypes(prices, terms.unlockedTypes(), place + "/opens/");
    requireTypes(prices, terms.discountedTypes(), place + "/ticketTypes/");
    if (terms.givesDiscount()) {
      requirePayable(
          metadata, prices, terms, place + (terms.percent() == null ? "/amount" : "/percent"));
    }
  }

  private static void requireTypes(Prices prices, List<String> types, String place) {
    List<String> knownTypes = prices.ticketTypes().stream().map(TicketType::key).toList();
    for (int i = 0; i < types.size(); i++) {
      if (!knownTypes.contains(types.get(i))) {
        throw Problems.invalidValue(
            place + i, "The event has no ticket type " + types.get(i) + ". Set its price first.");
      }
    }
  }

  private void requirePayable(
      EventMetadata metadata, Prices prices, CodeTerms terms, String place) {
    if (prices.isFree()) {
      throw Problems.invalidValue(place, "This event is free, so there is nothing to discount.");
    }
    String fault = unchargeableReason(providers.of(metadata.mode()), prices, terms);
    if (fault != null) {
      throw Problems.invalidValue(place, "With this code a ticket would cost too little. " + fault);
    }
  }

  /** Returns the reason why a discounted price cannot be charged; null if all can. */
  public static @Nullable String unchargeableReason(
      @Nullable PaymentProvider provider, Prices prices, CodeTerms terms) {
    OrderCode code = PromoCodeValidator.toOrderCode(new CodeMatch("", terms, 0, false));
    for (Price price : prices.prices()) {
      long reducedPrice = code.discountedPrice(price.amount(), price.ticketType());
      long minTotal = reducedPrice + prices.feePerTicket() + prices.feePerOrder();
      String fault =
          provider == null || reducedPrice == 0 || reducedPrice == price.amount()
              ? null
              : provider.amountFault(prices.currency(), minTotal);
      if (fault != null) {
        return fault;
      }
    }
    return null;
  }
}
