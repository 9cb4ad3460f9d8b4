package io.seatkeeper.server.orders;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.orders.OrderBodies.Ticket;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.sales.codes.PromoCodeValidator;
import io.seatkeeper.server.sales.seats.OnlineSaleGate;
import io.seatkeeper.server.sales.seats.SaleRequest;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens an order on a hold token, with a reference that stays the same across retries. */
public final class OrderOpener {
  /** The default payment timeout, capped by the event's maximum hold time. */
  private static final long PAY_MILLIS = 600_000;

  static final int MAX_ATTEMPTS = 8;

  private final OrderService orderService;
  private final PromoCodeValidator codes;

  public OrderOpener(OrderService orderService, PromoCodeValidator codes) {
    this.orderService = orderService;
    this.codes = codes;
  }

  /**
   * The parameters of a new order.
   *
   * @param items empty for all that the token holds in the event's placement group
   * @param payMillis null for the default
   */
  public record OrderSpec(
      long token,
      List<OrderItem> items,
      @Nullable String presaleCode,
      @Nullable String code,
      boolean complimentary,
      boolean withoutFees,
      @Nullable Long payMillis,
      ShopNote note) {}

  /**
   * Opens an order.
   *
   * @param key the key from which its reference is derived
   * @throws io.seatkeeper.server.problem.ProblemException if it is rejected
   */
  public Reply open(
      Exchange exchange, EventMetadata event, HoldToken token, OrderSpec spec, RequestKey key)
      throws InterruptedException {
    return submit(
        event,
        spec,
        sender(event, key),
        key,
        exchange.credential().secret(),
        codes.resolveCaller(exchange, List.of(event), spec.presaleCode),
        () -> codes.codeForOrder(exchange, event, token, spec.items, spec.code));
  }

  /** Opens an order without codes, for a caller with the secret key. */
  public void openAsOrganiser(
      EventMetadata event, OrderSpec spec, RequestKey key, RequestKey requestKey)
      throws InterruptedException {
    submit(
        event, spec, sender(event, key), requestKey, true, Caller.ORGANISER, () -> OrderCode.NONE);
  }

  /**
   * Opens an order in one command with its hold.
   *
   * @param tickets the quantities and types, which decide about promo codes
   */
  public Reply openWithHold(
      SaleRequest request,
      HoldToken token,
      OrderSpec spec,
      RequestKey requestKey,
      List<OrderItem> tickets,
      BiFunction<Shard, OpenOrder, Command> withHold)
      throws InterruptedException {
    EventMetadata event = request.events().getFirst();
    return submit(
        event,
        spec,
        (_, openOrder) ->
            request.submitAndWait(home -> withHold.apply(home.shard(), openOrder.apply(home))),
        requestKey,
        request.exchange().credential().secret(),
        request.access().caller(),
        () -> codes.codeForOrder(request.exchange(), event, token, tickets, spec.code));
  }

  /** Submits the command that opens an order; the reply may be a rejection. */
  private interface Sender {
    Reply send(String reference, Function<EventMetadata, OpenOrder> openOrder)
        throws InterruptedException;
  }

  private Sender sender(EventMetadata event, RequestKey key) {
    return (reference, openOrder) -> orderService.submit(event, reference, key, openOrder::apply);
  }

  private Reply submit(
      EventMetadata event,
      OrderSpec spec,
      Sender sender,
      RequestKey key,
      boolean secret,
      Caller requester,
      Supplier<OrderCode> promoCode)
      throws InterruptedException {
    long token = spec.token;
    OrderKeys.OrderIds ids = orderService.keysOf(event).deriveIds(event.group(), key, 0);
    Rules rules = readRules(event, requester, ids.reference());
    if (!secret
        && rules.existing() == null
        && OnlineSaleGate.lacksPrices(event.mode(), rules.prices())) {
      throw OnlineSaleGate.noPricesProblem(event);
    }
    // A retry must name its order as the first attempt did, also after a rotation.
    OrderKeys.OrderIds first = ids.orThoseOf(rules.existing());
    // What was held in a presale may be ordered after its end, which the engine leaves to the
    // organiser. Without items an order may be of other events too, whose sales stand elsewhere.
    Caller caller = rules.presaleOver() && !spec.items.isEmpty() ? Caller.ORGANISER : requester;
    long payMillis = paymentTimeoutMillis(event, spec.payMillis, rules.maxHoldMillis());
    OrderCode existingCode =
        spec.complimentary
            ? OrderCode.COMPLIMENTARY
            : codeOfExistingOrder(rules.existing(), token, first);
    OrderCode code = existingCode == null ? promoCode.get() : existingCode;
    for (int attempt = 0; ; attempt++) {
      OrderKeys.OrderIds orderIds = attempt == 0 ? first : idsAfterCollision(event, key, attempt);
      ShopNote note = orderService.metadata().detach(event, orderIds.reference(), spec.note);
      Reply reply =
          sender.send(
              orderIds.reference(),
              target ->
                  new OpenOrder(
                      target.number(),
                      orderIds.reference(),
                      token,
                      spec.items,
                      target.shard().minLogMillis() + payMillis,
                      orderIds.idempotencyId(),
                      caller,
                      code,
                      spec.withoutFees,
                      note));
      if (!(reply.outcome() instanceof Rejected outcome)) {
        return reply;
      }
      if (outcome.rejection() != Rejection.ORDER_EXISTS || attempt + 1 == MAX_ATTEMPTS) {
        throw Problem.of(outcome).toException();
      }
    }
  }

  private OrderKeys.OrderIds idsAfterCollision(EventMetadata event, RequestKey key, int attempt) {
    OrderKeys.OrderIds ids = orderService.keysOf(event).deriveIds(event.group(), key, attempt);
    return ids.orThoseOf(event.shard().read(view -> view.order(event.number(), ids.reference())));
  }

  private static long paymentTimeoutMillis(EventMetadata event, @Nullable Long millis, long max) {
    if (millis != null && millis > max) {
      throw Problem.of(
              ProblemCode.OUT_OF_RANGE,
              "Event %s holds places for at most %d milliseconds. Request less, or raise its maxHoldMillis."
                  .formatted(event.key(), max))
          .withPointer("/payMillis")
          .toException();
    }
    return millis == null ? Math.min(PAY_MILLIS, max) : millis;
  }

  /**
   * Returns the promo code of an existing order, so that a retry succeeds after the code has
   * expired; null if there is no such order.
   */
  private static @Nullable OrderCode codeOfExistingOrder(
      @Nullable OrderView existingOrder, long token, OrderKeys.OrderIds ids) {
    if (existingOrder == null
        || existingOrder.token() != token
        || !existingOrder.idempotencyId().equals(ids.idempotencyId())) {
      return null;
    }
    return existingOrder.code().isEmpty()
        ? OrderCode.NONE
        : new OrderCode(existingOrder.code(), 0, 0, 0, List.of());
  }

  /**
   * An event's rules for a new order.
   *
   * @param presaleOver whether the presale of the buyer's code is over, and the general sale has
   *     not opened
   * @param existing the order that has the new one's reference already; read here to save a lock
   */
  private record Rules(
      long maxHoldMillis, Prices prices, boolean presaleOver, @Nullable OrderView existing) {
    static @Nullable Rules of(ShardView view, int number, Caller caller, String reference) {
      EventView event = view.event(number);
      if (event == null) {
        return null;
      }
      boolean over =
          event.sale().state() == SaleState.SCHEDULED
              && event.sale().schedule().presales().stream()
                  .filter(window -> caller.equals(new Caller.Buyer(window.codeHash())))
                  .anyMatch(window -> window.untilWallMillis() <= view.wallMillis());
      return new Rules(
          event.settings().maxHoldMillis(), event.prices(), over, view.order(number, reference));
    }
  }

  private static Rules readRules(EventMetadata event, Caller caller, String reference) {
    Rules rules = event.shard().read(view -> Rules.of(view, event.number(), caller, reference));
    if (rules == null) {
      throw Problems.eventUnknown(event.key()).toException();
    }
    return rules;
  }

  /** Resolves labels to object indexes; null gives an empty list. */
  public static List<OrderItem> resolveItems(EventMetadata event, @Nullable List<Ticket> tickets) {
    List<OrderItem> items = new ArrayList<>();
    List<String> unknownLabels = new ArrayList<>();
    for (Ticket ticket : tickets == null ? List.<Ticket>of() : tickets) {
      int object = event.labels().indexOf(ticket.label());
      if (object < 0) {
        unknownLabels.add(ticket.label());
        continue;
      }
      items.add(
          new OrderItem(
              event.number(),
              object,
              ticket.quantity() == null ? 1 : ticket.quantity(),
              ticket.ticketType() == null ? "" : ticket.ticketType()));
    }
    if (!unknownLabels.isEmpty()) {
      throw Problems.objectsUnknown(unknownLabels).toException();
    }
    return items;
  }
}
