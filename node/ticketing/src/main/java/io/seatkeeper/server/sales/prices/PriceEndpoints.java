package io.seatkeeper.server.sales.prices;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.OPTIONAL;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteAccess.TOLERANT;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.NODE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.codes.EventPromoCodes;
import io.seatkeeper.server.sales.codes.PromoCodeRequests.CodeTerms;
import io.seatkeeper.server.sales.codes.PromoCodeRequests.TypedCode;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.sales.codes.PromoCodeTermsCheck;
import io.seatkeeper.server.sales.codes.PromoCodeValidator;
import io.seatkeeper.server.sales.prices.PriceBodies.CurrencyList;
import io.seatkeeper.server.sales.prices.PriceBodies.NewPriceList;
import io.seatkeeper.server.sales.prices.PriceBodies.PriceList;
import io.seatkeeper.server.sales.prices.PriceBodies.TypeOfTicket;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Endpoints for an event's ticket prices, which anyone can read and the organiser sets. */
public record PriceEndpoints(
    EventDirectory events,
    CommandDispatcher dispatcher,
    Providers providers,
    PromoCodeStore codes,
    PromoCodeValidator validator,
    TimeSource time) {
  private static final String PATH = "/v1/events/{event}/prices";
  private static final List<String> ORDERS_KEEP_PRICES = List.of("Open orders keep their prices.");

  public List<Route> routes() {
    ApiResponse currencies = ApiResponse.json(200, CurrencyList.all());
    return List.of(
        Route.get("/v1/currencies", NODE, OPEN)
            .returning(200, CurrencyList.class)
            .handleOnLoop(exchange -> exchange.respond(currencies)),
        Route.read(PATH, EVENT, TOLERANT)
            .allowing(READER, BOX_OFFICE)
            .returning(200, PriceList.class)
            .handle(this::read),
        Route.postUnkeyed(PATH, EVENT, OPTIONAL)
            .allowing(BOX_OFFICE)
            .accepting(TypedCode.class)
            .returning(200, PriceList.class)
            .handle(this::readWithCode),
        Route.put(PATH, EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .accepting(NewPriceList.class)
            .returning(200, PriceList.class)
            .handle(this::set));
  }

  private ApiResponse read(Exchange exchange) {
    EventMetadata metadata = events.find(exchange);
    Credential credential = exchange.credentialOrNull();
    boolean shop =
        credential != null
            && credential.secret()
            && credential.workspace().equals(metadata.workspace());
    TierAvailability prices = readState(metadata).tiers();
    EventPromoCodes promoCodes = codes.get(metadata);
    return ApiResponse.json(
        200,
        shop ? PriceList.forOrganiser(prices, promoCodes, null) : PriceList.of(prices, promoCodes));
  }

  /** Returns the prices with a promo code applied, unless it is used up. */
  private ApiResponse readWithCode(Exchange exchange) {
    String input = exchange.body(TypedCode.class).code();
    EventMetadata metadata = events.find(exchange);
    EventPromoCodes.CodeMatch code = validator.requireValid(exchange, metadata, input);
    PriceState state = readState(metadata, code.name());
    if (code.maxOrders() > 0 && state.codeUses() >= code.maxOrders()) {
      throw Problem.of(Rejection.CODE_USED_UP, code.name()).withPointer("/code").toException();
    }
    return ApiResponse.json(200, PriceList.withCode(state.tiers(), codes.get(metadata), code));
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    NewPriceList body = exchange.body(NewPriceList.class);
    EventMetadata metadata = events.find(exchange);
    Prices prices = body.toPrices(PromoCodeStore.pricesOf(metadata));
    Reply reply = setPrices(metadata, prices, hiddenTypes(body, codes.get(metadata).hidden()));
    PriceState state = readState(events.find(exchange));
    return CommandDispatcher.withCausalToken(
        ApiResponse.json(
            200,
            PriceList.forOrganiser(
                state.tiers(),
                codes.get(metadata),
                state.hasOpenOrders() ? ORDERS_KEEP_PRICES : null)),
        reply);
  }

  /** Validates and sets the prices, and the ticket types that need a code. */
  public Reply setPrices(EventMetadata metadata, Prices prices, List<String> hiddenTypes)
      throws InterruptedException {
    PaymentProvider provider = providers.of(metadata.mode());
    if (provider != null) {
      requireChargeable(prices, provider);
      codes
          .get(metadata)
          .activeTerms(time.instant())
          .forEach((code, terms) -> requireChargeable(prices, provider, code, terms));
    }
    List<String> before = codes.get(metadata).hidden();
    return Set.copyOf(before).equals(Set.copyOf(hiddenTypes))
        ? set(metadata, prices)
        : set(metadata, prices, before, hiddenTypes);
  }

  /**
   * Sets prices along with a change of the hidden types. A type is hidden before it gets its price,
   * and revealed only afterwards.
   */
  private Reply set(
      EventMetadata metadata, Prices prices, List<String> before, List<String> hiddenTypes)
      throws InterruptedException {
    Set<String> union = new LinkedHashSet<>(before);
    union.addAll(hiddenTypes);
    setHiddenTypes(metadata, List.copyOf(union));
    try {
      set(metadata, rotatePrices(prices));
    } catch (ProblemException e) {
      setHiddenTypes(metadata, before);
      throw e;
    }
    setHiddenTypes(metadata, hiddenTypes);
    return set(metadata, prices);
  }

  /**
   * Reorders the prices so that the engine sees a change. The live feed then announces them again,
   * even if only the hidden types have changed.
   */
  private static Prices rotatePrices(Prices prices) {
    List<Prices.Price> rotatedPrices = new ArrayList<>(prices.prices());
    Collections.rotate(rotatedPrices, 1);
    return new Prices(
        prices.currency(),
        prices.feePerTicket(),
        prices.feePerOrder(),
        prices.ticketTypes(),
        rotatedPrices);
  }

  private Reply set(EventMetadata event, Prices prices) throws InterruptedException {
    return dispatcher.submit(event, at -> Request.unkeyed(new SetPrices(at.number(), prices)));
  }

  /** Returns the ticket types that need a code. An omitted flag leaves a type unchanged. */
  private static List<String> hiddenTypes(NewPriceList body, List<String> before) {
    return body.ticketTypes().stream()
        .filter(type -> type.needsCode() == null ? before.contains(type.key()) : type.needsCode())
        .map(TypeOfTicket::key)
        .toList();
  }

  private void setHiddenTypes(EventMetadata metadata, List<String> types)
      throws InterruptedException {
    codes.update(metadata.workspace(), metadata.key(), current -> current.withHidden(types));
  }

  private static void requireChargeable(
      Prices prices, PaymentProvider provider, String code, CodeTerms terms) {
    String fault = PromoCodeTermsCheck.unchargeableReason(provider, prices, terms);
    if (fault != null) {
      throw Problems.invalidValue(
          "/prices",
          "With promo code "
              + code
              + ", a ticket would cost too little. End the code first. "
              + fault);
    }
  }

  /** An order of one ticket must be an amount that the provider can charge. */
  private static void requireChargeable(Prices prices, PaymentProvider provider) {
    for (Prices.Price price : prices.prices()) {
      long minTotal = price.amount() + prices.feePerTicket() + prices.feePerOrder();
      String fault = price.amount() == 0 ? null : provider.amountFault(prices.currency(), minTotal);
      if (fault != null) {
        throw Problems.invalidValue("/prices", fault);
      }
    }
  }

  /**
   * A snapshot of an event's prices.
   *
   * @param hasOpenOrders whether there are open orders, which keep their prices
   * @param codeUses the number of orders that use the requested code
   */
  private record PriceState(TierAvailability tiers, boolean hasOpenOrders, int codeUses) {}

  private PriceState readState(EventMetadata metadata) {
    return readState(metadata, "");
  }

  private PriceState readState(EventMetadata metadata, String code) {
    return metadata.read((view, event) ->
        new PriceState(
            TierAvailability.of(event, Math.max(view.wallMillis(), time.millis())),
            view.revenue(metadata.number()).open() > 0,
            code.isEmpty() ? 0 : event.codeUses(code)));
  }
}
