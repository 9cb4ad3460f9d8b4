package io.seatkeeper.server.sales.prices;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.livefeed.LiveAnnouncement;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.sales.codes.EventPromoCodes;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.sales.codes.PromoCodeValidator;
import io.seatkeeper.server.sales.prices.TierBodies.PriceTier;
import io.seatkeeper.server.sales.prices.TierBodies.TypeAvailability;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Currency;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of ticket prices. */
public final class PriceBodies {
  private PriceBodies() {}

  /** Returns the live feed message sent on connection and after each price change. */
  public static LiveAnnouncement announcement(PromoCodeStore codes, TimeSource time) {
    return new LiveAnnouncement(
        "prices",
        Set.of(EventFact.PRICED),
        false,
        true,
        (view, event) -> {
          TierAvailability prices =
              TierAvailability.of(event, Math.max(view.wallMillis(), time.millis()));
          String workspace = event.workspace();
          String key = event.key();
          // The codes are another shard's, perhaps: they are read without this one's lock.
          return () ->
              Json.type(PriceList.class)
                  .toJsonBytes(PriceList.of(prices, codes.get(workspace, key)));
        });
  }

  /** Prices as everybody may see them. */
  @io.avaje.jsonb.Json
  @ResponseSchema
  public record PriceList(
      @ApiDoc("ISO 4217; empty for an event without prices.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits,
      @ApiDoc("Booking fee for each ticket, in minor units.") long feePerTicket,
      @ApiDoc("Booking fee for each order, in minor units.") long feePerOrder,
      @ApiDoc("The ticket types. The first is the default.") List<TypeOfTicket> ticketTypes,
      @ApiDoc("The prices. Combinations that are not listed are not offered.")
          List<PriceOfTicket> prices,
      @ApiDoc(value = "Notes on the change made by this request.", itemDescription = "A sentence.")
          @Nullable List<String> notes,
      @ApiDoc("Whether the event has promo codes that a buyer could enter; absent if not.")
          @Nullable Boolean takesCodes,
      @ApiDoc("The promo code applied to these prices.") @Nullable TakenCode code,
      @ApiDoc("The prices without the promo code; absent if no code is applied.")
          @Nullable List<PriceOfTicket> fullPrices,
      @ApiDoc("The status of each ticket type; absent if the event has no tiers.")
          @Nullable List<TypeAvailability> availability,
      @ApiDoc("Time until a tier starts or ends by its date; absent if none will.")
          @Nullable Long tiersChangeInMillis) {
    /** The prices that everybody may see. */
    public static PriceList of(TierAvailability tiers, EventPromoCodes codes) {
      Prices visiblePrices = PromoCodeStore.withoutTypes(tiers.prices(), codes.hidden());
      return of(
          visiblePrices, tiers, describeTypes(visiblePrices, List.of()), null, codes, null, null);
    }

    /** All prices, for the organiser. */
    public static PriceList forOrganiser(
        TierAvailability tiers, EventPromoCodes codes, @Nullable List<String> notes) {
      Prices prices = tiers.prices();
      return of(prices, tiers, describeTypes(prices, codes.hidden()), notes, codes, null, null);
    }

    /** Returns the prices with a promo code applied. */
    public static PriceList withCode(
        TierAvailability tiers, EventPromoCodes codes, EventPromoCodes.CodeMatch code) {
      Prices prices = tiers.prices();
      List<String> unlockedTypes = code.terms().unlockedTypes();
      Prices visiblePrices =
          PromoCodeStore.withoutTypes(
              prices,
              codes.hidden().stream().filter(type -> !unlockedTypes.contains(type)).toList());
      OrderCode reducing = PromoCodeValidator.toOrderCode(code);
      Prices reducedPrices =
          new Prices(
              visiblePrices.currency(),
              visiblePrices.feePerTicket(),
              visiblePrices.feePerOrder(),
              visiblePrices.ticketTypes(),
              visiblePrices.prices().stream()
                  .map(price ->
                      new Price(
                          price.category(),
                          price.ticketType(),
                          reducing.discountedPrice(price.amount(), price.ticketType())))
                  .toList());
      return of(
          reducedPrices,
          tiers,
          describeTypes(reducedPrices, List.of()),
          null,
          codes,
          new TakenCode(
              code.name(),
              unlockedTypes,
              code.maxOrders() == 0 ? null : Integer.valueOf(code.maxOrders()),
              code.terms().mostTickets()),
          describePrices(visiblePrices));
    }

    private static PriceList of(
        Prices prices,
        TierAvailability tiers,
        List<TypeOfTicket> types,
        @Nullable List<String> notes,
        EventPromoCodes codes,
        @Nullable TakenCode code,
        @Nullable List<PriceOfTicket> fullPrices) {
      return new PriceList(
          prices.currency(),
          Currencies.decimals(prices.currency()),
          prices.feePerTicket(),
          prices.feePerOrder(),
          types,
          describePrices(prices),
          notes,
          codes.isEmpty() ? null : Boolean.TRUE,
          code,
          fullPrices,
          tiers.prices().hasTiers()
              ? prices.ticketTypes().stream().map(type -> TypeAvailability.of(type, tiers)).toList()
              : null,
          tiers.changesInMillis());
    }

    private static List<TypeOfTicket> describeTypes(Prices prices, List<String> hiddenTypes) {
      return prices.ticketTypes().stream()
          .map(type ->
              new TypeOfTicket(
                  type.key(),
                  type.name(),
                  hiddenTypes.contains(type.key()) ? Boolean.TRUE : null,
                  PriceTier.of(type.tier())))
          .toList();
    }

    private static List<PriceOfTicket> describePrices(Prices prices) {
      return prices.prices().stream()
          .map(price -> new PriceOfTicket(price.category(), price.ticketType(), price.amount()))
          .toList();
    }
  }

  /** A code that is valid now. */
  @io.avaje.jsonb.Json
  public record TakenCode(
      @ApiDoc("The code as the organiser entered it.") String code,
      @ApiDoc("The hidden ticket types that it unlocks.") List<String> opens,
      @ApiDoc("The maximum number of orders that may use it; absent if unlimited.")
          @Nullable Integer mostOrders,
      @ApiDoc("The maximum number of tickets per order that it applies to; absent if unlimited.")
          @Nullable Integer mostTickets) {}

  /** Prices to set. */
  @io.avaje.jsonb.Json
  @ApiDoc
  public record NewPriceList(
      @ApiDoc("ISO 4217; empty for no prices, without which buyers cannot order a live event.")
          @FieldLimits(max = 3)
          String currency,
      @ApiDoc("Booking fee for each ticket, in minor units.") @FieldLimits(max = Limits.AMOUNT)
          long feePerTicket,
      @ApiDoc("Booking fee for each order, in minor units.") @FieldLimits(max = Limits.AMOUNT)
          long feePerOrder,
      @ApiDoc("The ticket types. The first is the default.") @FieldLimits(max = Limits.TICKET_TYPES)
          List<TypeOfTicket> ticketTypes,
      @ApiDoc("The prices. Combinations that are not listed are not offered.")
          @FieldLimits(max = Limits.PRICES)
          List<PriceOfTicket> prices) {
    /**
     * Validates and converts to the engine's form.
     *
     * @param current has the tiers of the types for which none is given
     * @throws io.seatkeeper.server.problem.ProblemException if the currency is unsupported
     */
    public Prices toPrices(Prices current) {
      if (!currency.isEmpty() && Currencies.decimals(currency) < 0) {
        throw Problems.invalidValue(
            "/currency",
            "Unsupported currency "
                + currency
                + ". Use an ISO 4217 code of three capital letters, such as EUR, or an empty"
                + " string for a free event.");
      }
      List<TicketType> types = new ArrayList<>();
      for (TypeOfTicket type : ticketTypes) {
        TicketType knownType = current.ticketType(type.key());
        PriceTier tier =
            type.tier() == null && knownType != null ? PriceTier.of(knownType.tier()) : type.tier();
        types.add(
            new TicketType(
                type.key(),
                type.name(),
                tier == null
                    ? Prices.Tier.NONE
                    : tier.toTier("/ticketTypes/" + types.size() + "/tier", types)));
      }
      return new Prices(
          currency,
          feePerTicket,
          feePerOrder,
          types,
          prices.stream()
              .map(price -> new Price(price.category(), price.ticketType(), price.amount()))
              .toList());
    }
  }

  /** A ticket type. An event's first is its default. */
  @io.avaje.jsonb.Json
  @ApiDoc
  public record TypeOfTicket(
      @ApiDoc("The key used in requests.") @FieldLimits(min = 1, max = 64) String key,
      @ApiDoc("The display name.") @FieldLimits(min = 1, max = Limits.TICKET_TYPE_NAME_CHARACTERS)
          String name,
      @ApiDoc("Whether it is hidden until a promo code unlocks it; unchanged if omitted.")
          @Nullable Boolean needsCode,
      @Nullable PriceTier tier) {}

  /** The price of a ticket type in a category. */
  @io.avaje.jsonb.Json
  @ApiDoc
  public record PriceOfTicket(
      @ApiDoc("The category's key.") @FieldLimits(min = 1) String category,
      @ApiDoc("The ticket type's key.") @FieldLimits(min = 1, max = 64) String ticketType,
      @ApiDoc("In minor units of the currency.") @FieldLimits(max = Limits.AMOUNT) long amount) {}

  /** The currencies that prices may be in. */
  @io.avaje.jsonb.Json
  @ResponseSchema
  public record CurrencyList(
      @ApiDoc("The currencies, sorted by code.") List<CurrencyDigits> items) {
    /** Returns all payable ISO 4217 currencies, sorted by code. */
    public static CurrencyList all() {
      return new CurrencyList(
          Currency.getAvailableCurrencies().stream()
              .map(currency ->
                  new CurrencyDigits(
                      currency.getCurrencyCode(), currency.getDefaultFractionDigits()))
              .filter(entry -> entry.currencyDigits() >= 0)
              .sorted(Comparator.comparing(CurrencyDigits::currency))
              .toList());
    }
  }

  /** A currency with its number of decimal places. */
  @io.avaje.jsonb.Json
  @ResponseSchema
  public record CurrencyDigits(
      @ApiDoc("ISO 4217.") String currency,
      @ApiDoc("The currency's number of decimal places: with two, 6500 is 65.00.")
          int currencyDigits) {}
}
