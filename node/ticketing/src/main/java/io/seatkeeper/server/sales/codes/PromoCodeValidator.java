package io.seatkeeper.server.sales.codes;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.order.OrderAnnotations;
import io.seatkeeper.core.order.TierAllocation;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.sales.codes.EventPromoCodes.CodeMatch;
import io.seatkeeper.server.sales.codes.PromoCodeRequests.CodeTerms;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Validates the promo codes that buyers enter. The engine enforces usage limits, and rejects an
 * order that arrives just after a code is used up.
 */
public final class PromoCodeValidator {
  private static final String PRESALE_CODE = "/presaleCode";

  private final TimeSource time;
  private final PromoCodeStore store;
  private final CodeGuessLimiter limiter;

  public PromoCodeValidator(PromoCodeStore store, CodeGuessLimiter limiter, TimeSource time) {
    this.store = store;
    this.limiter = limiter;
    this.time = time;
  }

  private record RequestedTicket(int event, String ticketType, int quantity) {}

  /**
   * Returns the entered promo code.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is unknown, or not valid now
   */
  public CodeMatch requireValid(Exchange exchange, EventMetadata event, String input) {
    limiter.checkAllowed(exchange, event, "/code");
    CodeMatch match = store.find(event, input);
    if (match == null) {
      if (!isPresaleCode(event, input)) {
        limiter.recordFailure(exchange, event, input);
      }
      throw rejection(
          ProblemCode.CODE_UNKNOWN, "There is no such code for this event. Check the spelling");
    }
    CodeTerms terms = match.terms();
    Instant now = time.instant();
    if (match.ended() || terms.isExpired(now)) {
      throw rejection(ProblemCode.CODE_ENDED, "This code has expired. Order without it");
    }
    if (terms.from() != null && now.isBefore(Instant.parse(terms.from()))) {
      throw rejection(ProblemCode.CODE_NOT_YET, "This code is not valid until " + terms.from());
    }
    return match;
  }

  /**
   * Returns the entered presale code even if it is wrong, or {@link PresaleCode#NONE}.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is malformed or rate limited
   */
  public PresaleCode parsePresaleCode(
      Exchange exchange, List<EventMetadata> targets, @Nullable String input) {
    if (input == null) {
      return PresaleCode.NONE;
    }
    limiter.checkAllowed(exchange, targets.getFirst(), PRESALE_CODE);
    PresaleCode code = PresaleCode.of(input, PRESALE_CODE);
    // The page tries each code as both presale and promo code, so a match of either is no guess.
    if (targets.stream().noneMatch(event -> isPresaleCode(event, code))
        && targets.stream().noneMatch(event -> store.find(event, input) != null)) {
      limiter.recordFailure(exchange, targets.getFirst(), input);
    }
    return code;
  }

  /** Returns the organiser for a secret key, otherwise a buyer with an optional presale code. */
  public Caller resolveCaller(
      Exchange exchange, List<EventMetadata> targets, @Nullable String presaleCode) {
    if (!exchange.credential().secret()) {
      return parsePresaleCode(exchange, targets, presaleCode).toCaller(targets);
    }
    if (presaleCode != null) {
      throw Problems.invalidValue(
          PRESALE_CODE,
          "Presale codes are for buyers using the public key. With the secret key, specify the"
              + " channels instead.");
    }
    return Caller.ORGANISER;
  }

  private static boolean isPresaleCode(EventMetadata event, String input) {
    return input.strip().length() >= CommonRequests.MIN_CODE
        && isPresaleCode(event, PresaleCode.of(input, "/code"));
  }

  private static boolean isPresaleCode(EventMetadata event, PresaleCode code) {
    return event.readOr(
        false, (_, view) -> view.sale().schedule().presales().stream().anyMatch(code::unlocks));
  }

  private static RuntimeException rejection(ProblemCode code, String detail) {
    return Problem.of(code, detail + ".").withPointer("/code").toException();
  }

  /**
   * Returns the code to apply to an order. A code that has no effect on it is not consumed.
   *
   * @param items empty for everything that the token holds
   * @throws io.seatkeeper.server.problem.ProblemException if the code does not apply, or a ticket
   *     needs one
   */
  public OrderCode codeForOrder(
      Exchange exchange,
      EventMetadata event,
      HoldToken token,
      List<OrderItem> items,
      @Nullable String input) {
    CodeMatch code = input == null ? null : requireValid(exchange, event, input);
    List<RequestedTicket> requestedTickets =
        event.shard().read(view -> requestedTickets(view, token, items));
    if (!exchange.credential().secret()) {
      requestedTickets.forEach(ticket -> requireUnlocked(event, ticket, code));
    }
    if (code == null) {
      return OrderCode.NONE;
    }
    CodeTerms terms = code.terms();
    int tickets =
        requestedTickets.stream()
            .filter(ticket ->
                ticket.event() == event.number() && appliesToType(terms, ticket.ticketType()))
            .mapToInt(RequestedTicket::quantity)
            .sum();
    if (terms.mostTickets() != null && tickets > terms.mostTickets()) {
      throw rejection(
          ProblemCode.CODE_FOR_FEWER_TICKETS,
          "This code applies to at most "
              + terms.mostTickets()
              + " tickets per order, but this order has "
              + tickets
              + ". Order the others without it");
    }
    return tickets == 0 ? OrderCode.NONE : toOrderCode(code);
  }

  /**
   * How many orders may use the code that an order of an event has; 0 for any number. A code that
   * cannot be looked up there counts as single-use.
   */
  public int usageLimit(EventMetadata event, OrderAnnotations order) {
    if (order.code().isEmpty()) {
      return 0;
    }
    CodeMatch code = order.codeEvent() == event.number() ? store.find(event, order.code()) : null;
    return code == null ? 1 : code.maxOrders();
  }

  public static OrderCode toOrderCode(CodeMatch code) {
    CodeTerms terms = code.terms();
    return new OrderCode(
        code.name(),
        code.maxOrders(),
        terms.percent() == null ? 0 : terms.percent(),
        terms.amount() == null ? 0 : terms.amount(),
        terms.discountedTypes());
  }

  private static boolean appliesToType(CodeTerms terms, String ticketType) {
    return terms.unlockedTypes().contains(ticketType)
        || (terms.givesDiscount()
            && (terms.discountedTypes().isEmpty() || terms.discountedTypes().contains(ticketType)));
  }

  private void requireUnlocked(
      EventMetadata event, RequestedTicket ticket, @Nullable CodeMatch code) {
    boolean own = ticket.event() == event.number();
    List<String> hiddenTypes =
        own ? store.get(event).hidden() : hiddenTypesOf(event, ticket.event());
    boolean opened =
        own && code != null && code.terms().unlockedTypes().contains(ticket.ticketType());
    if (hiddenTypes.contains(ticket.ticketType()) && !opened) {
      throw Problem.of(
              ProblemCode.TICKET_TYPE_NEEDS_CODE,
              "The ticket type "
                  + ticket.ticketType()
                  + " requires a promo code that unlocks it. Provide the code, or choose another"
                  + " type.")
          .toException();
    }
  }

  /** Returns the hidden ticket types of another event in the order. */
  private List<String> hiddenTypesOf(EventMetadata event, int other) {
    String key =
        event
            .shard()
            .read(view -> {
              EventView eventView = view.event(other);
              return eventView == null ? "" : eventView.key();
            });
    return store.get(event.workspace(), key).hidden();
  }

  private static List<RequestedTicket> requestedTickets(
      ShardView view, HoldToken token, List<OrderItem> items) {
    List<OrderItem> requestedItems = new ArrayList<>(items);
    TokenView tokenView = items.isEmpty() ? view.token(token.lease().token()) : null;
    for (Selection selection : tokenView == null ? List.<Selection>of() : tokenView.selections()) {
      EventView event = view.event(selection.event());
      for (int i = 0; event != null && i < selection.size(); i++) {
        boolean area = event.venue().areaOf(selection.object(i)) >= 0;
        requestedItems.add(
            new OrderItem(
                selection.event(), selection.object(i), area ? selection.quantity(i) : 1, ""));
      }
    }

    IntFunction<EventView> events = number -> Objects.requireNonNull(view.event(number));
    return new TierAllocation(
            requestedItems,
            number -> view.event(number) == null ? Prices.FREE : events.apply(number).prices(),
            (number, type) -> events.apply(number).ticketsOrdered(type),
            view.wallMillis())
        .items().stream()
            .map(item -> requestedTicket(view, item.event(), item.ticketType(), item.quantity()))
            .toList();
  }

  /** An empty ticket type means the event's first. */
  private static RequestedTicket requestedTicket(
      ShardView view, int event, String ticketType, int quantity) {
    EventView eventView = ticketType.isEmpty() ? view.event(event) : null;
    List<Prices.TicketType> types =
        eventView == null ? List.of() : eventView.prices().ticketTypes();
    return new RequestedTicket(
        event, types.isEmpty() ? ticketType : types.getFirst().key(), quantity);
  }
}
