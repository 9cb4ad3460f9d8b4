package io.seatkeeper.server.api.salesrules;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.live.LiveAnnouncement;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.util.Comparator;
import java.util.Currency;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of ticket prices. */
public final class PriceBodies {
  private PriceBodies() {}

  /** What who watches an event is told at first, and whenever its prices change. */
  public static LiveAnnouncement announcement(PromoCodeStore codes) {
    return new LiveAnnouncement(
        "prices",
        Set.of(EventFact.PRICED),
        false,
        true,
        (_, event) -> {
          Prices prices = event.prices();
          String workspace = event.workspace();
          String key = event.key();
          // The codes are another shard's, perhaps: they are read without this one's lock.
          return () ->
              Json.type(PriceList.class)
                  .toJsonBytes(PriceList.of(prices, codes.of(workspace, key)));
        });
  }

  /** Prices as everybody may see them. */
  @io.avaje.jsonb.Json
  @ResponseSchema
  public record PriceList(
      @ApiDoc("ISO 4217; empty for a free event.") String currency,
      @ApiDoc("Digits behind the point of an amount.") int currencyDigits,
      @ApiDoc("Booking fee for each ticket, in minor units.") long feePerTicket,
      @ApiDoc("Booking fee for each order, in minor units.") long feePerOrder,
      @ApiDoc("The first is what a ticket is when nothing is said.") List<TypeOfTicket> ticketTypes,
      @ApiDoc("What is not listed is not offered.") List<PriceOfTicket> prices,
      @ApiDoc(
              value = "What to know of a change that was made with this request.",
              each = "A sentence.")
          @Nullable List<String> notes,
      @ApiDoc("Whether there are codes that a buyer could type; absent for no.")
          @Nullable Boolean takesCodes,
      @ApiDoc("The code that these prices are with.") @Nullable TakenCode code,
      @ApiDoc("What the same costs without the code; absent where there is none.")
          @Nullable List<PriceOfTicket> fullPrices) {
    /** The prices that everybody may see. */
    public static PriceList of(Prices prices, EventPromoCodes codes) {
      Prices shown = PromoCodeStore.without(prices, codes.hidden());
      return of(shown, types(shown, List.of()), null, codes, null, null);
    }

    /** All prices, for the organiser. */
    public static PriceList ofAll(
        Prices prices, EventPromoCodes codes, @Nullable List<String> notes) {
      return of(prices, types(prices, codes.hidden()), notes, codes, null, null);
    }

    /** What a buyer with a code sees and pays. */
    public static PriceList with(Prices prices, EventPromoCodes codes, EventPromoCodes.Found code) {
      List<String> opened = code.terms().opened();
      Prices shown =
          PromoCodeStore.without(
              prices, codes.hidden().stream().filter(type -> !opened.contains(type)).toList());
      OrderCode reducing = PromoCodeValidator.forEngine(code);
      Prices reduced =
          new Prices(
              shown.currency(),
              shown.feePerTicket(),
              shown.feePerOrder(),
              shown.ticketTypes(),
              shown.prices().stream()
                  .map(
                      price ->
                          new Price(
                              price.category(),
                              price.ticketType(),
                              reducing.reduced(price.amount(), price.ticketType())))
                  .toList());
      return of(
          reduced,
          types(reduced, List.of()),
          null,
          codes,
          new TakenCode(
              code.name(),
              opened,
              code.mostOrders() == 0 ? null : Integer.valueOf(code.mostOrders()),
              code.terms().mostTickets()),
          amounts(shown));
    }

    private static PriceList of(
        Prices prices,
        List<TypeOfTicket> types,
        @Nullable List<String> notes,
        EventPromoCodes codes,
        @Nullable TakenCode code,
        @Nullable List<PriceOfTicket> fullPrices) {
      return new PriceList(
          prices.currency(),
          digits(prices.currency()),
          prices.feePerTicket(),
          prices.feePerOrder(),
          types,
          amounts(prices),
          notes,
          codes.isEmpty() ? null : Boolean.TRUE,
          code,
          fullPrices);
    }

    private static List<TypeOfTicket> types(Prices prices, List<String> hidden) {
      return prices.ticketTypes().stream()
          .map(
              type ->
                  new TypeOfTicket(
                      type.key(), type.name(), hidden.contains(type.key()) ? Boolean.TRUE : null))
          .toList();
    }

    private static List<PriceOfTicket> amounts(Prices prices) {
      return prices.prices().stream()
          .map(price -> new PriceOfTicket(price.category(), price.ticketType(), price.amount()))
          .toList();
    }
  }

  /** A code that is valid now. */
  @io.avaje.jsonb.Json
  public record TakenCode(
      @ApiDoc("As the organiser wrote it.") String code,
      @ApiDoc("The ticket types that nobody sees without it.") List<String> opens,
      @ApiDoc("How many orders may use it; absent for any number.") @Nullable Integer mostOrders,
      @ApiDoc("How many tickets of an order it may be used for; absent for any number.")
          @Nullable Integer mostTickets) {}

  /** Prices to set. */
  @io.avaje.jsonb.Json
  @ApiDoc
  public record NewPriceList(
      @ApiDoc("ISO 4217; empty for a free event.") @FieldLimits(most = 3) String currency,
      @ApiDoc("Booking fee for each ticket, in minor units.") @FieldLimits(most = Limits.AMOUNT)
          long feePerTicket,
      @ApiDoc("Booking fee for each order, in minor units.") @FieldLimits(most = Limits.AMOUNT)
          long feePerOrder,
      @ApiDoc("The first is what a ticket is when nothing is said.")
          @FieldLimits(most = Limits.TICKET_TYPES)
          List<TypeOfTicket> ticketTypes,
      @ApiDoc("What is not listed is not offered.") @FieldLimits(most = Limits.PRICES)
          List<PriceOfTicket> prices) {
    /**
     * What the log is told.
     *
     * @throws io.seatkeeper.server.problem.ProblemException when nobody pays in the currency
     */
    public Prices checked() {
      if (!currency.isEmpty() && digits(currency) < 0) {
        throw Problem.of(
                ProblemCode.VALUE_INVALID,
                "Nobody pays in the currency "
                    + currency
                    + ". Give the three capital letters of ISO 4217, such as EUR, or an empty text"
                    + " for a free event.")
            .at("/currency")
            .thrown();
      }
      return new Prices(
          currency,
          feePerTicket,
          feePerOrder,
          ticketTypes.stream().map(type -> new TicketType(type.key(), type.name())).toList(),
          prices.stream()
              .map(price -> new Price(price.category(), price.ticketType(), price.amount()))
              .toList());
    }
  }

  /** A sort of ticket; the first of an event is what a ticket is when nothing is said. */
  @io.avaje.jsonb.Json
  @ApiDoc
  public record TypeOfTicket(
      @ApiDoc("What requests call it.") @FieldLimits(least = 1, most = 64) String key,
      @ApiDoc("What people read.")
          @FieldLimits(least = 1, most = Limits.TICKET_TYPE_NAME_CHARACTERS)
          String name,
      @ApiDoc("Whether nobody sees it without a code that opens it; as before when left out.")
          @Nullable Boolean needsCode) {}

  /** What a ticket of a type costs in a category, in minor units. */
  @io.avaje.jsonb.Json
  @ApiDoc
  public record PriceOfTicket(
      @ApiDoc("The category's key.") @FieldLimits(least = 1) String category,
      @ApiDoc("The ticket type's key.") @FieldLimits(least = 1, most = 64) String ticketType,
      @ApiDoc("In minor units of the currency.") @FieldLimits(most = Limits.AMOUNT) long amount) {}

  /** The currencies that prices may be in. */
  @io.avaje.jsonb.Json
  @ResponseSchema
  public record CurrencyList(@ApiDoc("By their codes.") List<CurrencyDigits> items) {
    /** All of ISO 4217 that somebody can pay in, by their codes. */
    public static CurrencyList all() {
      return new CurrencyList(
          Currency.getAvailableCurrencies().stream()
              .map(each -> new CurrencyDigits(each.getCurrencyCode(), digits(each)))
              .filter(each -> each.currencyDigits() >= 0)
              .sorted(Comparator.comparing(CurrencyDigits::currency))
              .toList());
    }
  }

  /** A currency, and the digits behind the point of an amount in it. */
  @io.avaje.jsonb.Json
  @ResponseSchema
  public record CurrencyDigits(
      @ApiDoc("ISO 4217.") String currency,
      @ApiDoc("Digits behind the point of an amount: 6500 is 65.00 with two.")
          int currencyDigits) {}

  /** Digits behind the point in a currency; 0 for none, -1 when there is no such money. */
  public static int digits(String currency) {
    if (currency.isEmpty()) {
      return 0;
    }
    try {
      return digits(Currency.getInstance(currency));
    } catch (IllegalArgumentException e) {
      return -1;
    }
  }

  private static int digits(Currency currency) {
    return currency.getDefaultFractionDigits();
  }
}
