package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.order.OrderAnnotations;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.ReturnIndex.Offer;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.pricing.CheckoutPricer;
import io.seatkeeper.core.pricing.PendingHold;
import io.seatkeeper.core.pricing.Quote;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.TokenLifecycle;
import io.seatkeeper.core.state.TokenTable;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Opens orders for the holds of hold tokens. The token outlives its order by a minute, so that a
 * buyer whose payment is declined at the last moment has time to try another.
 */
final class OpenOrderHandler implements Handler<OpenOrder> {
  private final ShardState state;
  private final TokenTable tokens;
  private final SelectionCheck selectionCheck;
  private final SaleGate saleGate;
  private final ChangeLog changes;
  private Quote quote = Quote.NOTHING;
  private List<Offer> claims = List.of();

  OpenOrderHandler(
      ShardState state, SelectionCheck selectionCheck, SaleGate saleGate, ChangeLog changes) {
    this.state = state;
    this.tokens = state.tokens();
    this.selectionCheck = selectionCheck;
    this.saleGate = saleGate;
    this.changes = changes;
  }

  @Override
  public @Nullable Outcome check(OpenOrder command) {
    Outcome outcome = checkNew(command, command.items());
    return outcome == null ? checkOrder(command, command.items(), PendingHold.NONE) : outcome;
  }

  /**
   * Returns null for a well-formed command whose order does not exist yet.
   *
   * @param expected the items that an existing order must have for this to be a retry; empty for
   *     any
   */
  @Nullable Outcome checkNew(OpenOrder command, List<OrderItem> expected) {
    Rejected rejection = checkShape(command);
    if (rejection == null) {
      rejection = selectionCheck.checkEvent(command.event(), null);
    }
    if (rejection != null) {
      return rejection;
    }
    OrderView existingOrder = state.orders().find(groupOf(command), command.order());
    return existingOrder == null ? null : retryOutcome(existingOrder, command, expected);
  }

  /**
   * Checks a new order as if a pending hold had been applied.
   *
   * @param requestedItems empty for all that the token holds
   */
  @Nullable Rejected checkOrder(
      OpenOrder command, List<OrderItem> requestedItems, PendingHold hold) {
    String group = groupOf(command);
    int slot = tokens.slotOf(command.token());
    Rejected rejection =
        slot == TokenTable.UNKNOWN && !hold.isNone() ? null : checkToken(command, slot, group);
    if (rejection != null) {
      return rejection;
    }
    List<OrderItem> items = requestedItems.isEmpty() ? heldItems(slot, group) : requestedItems;
    rejection = checkItems(items, command, group, hold);
    rejection = rejection == null ? checkPromoCode(command) : rejection;
    return rejection == null ? priceAndCheck(items, command, hold) : rejection;
  }

  private String groupOf(OpenOrder command) {
    return selectionCheck.checkedEvent(command.event()).group();
  }

  @Override
  public Outcome apply(OpenOrder command) {
    int slot = tokens.slotOf(command.token());
    EventState event = selectionCheck.checkedEvent(quote.lines().getFirst().event());
    OrderView order =
        new OrderView(
            event.origin().workspace(),
            event.group(),
            command.order(),
            command.token(),
            tokens.buyer(slot),
            OrderState.OPEN,
            quote.currency(),
            quote.lines(),
            quote.orderFee(),
            quote.total(),
            command.payByLogMillis(),
            state.wallMillis(),
            state.wallMillis(),
            command.idempotencyId(),
            "",
            "",
            OrderLedger.EMPTY,
            annotationsOf(command));
    quote = Quote.NOTHING;
    TokenLifecycle use = tokens.lifecycle(slot);
    // The orders of a basket count as one.
    int orders = use.orders() + (state.orders().openOrdersOf(command.token()).isEmpty() ? 1 : 0);
    tokens.prolong(
        slot,
        Math.max(tokens.deadline(slot), command.payByLogMillis() + Limits.AFTER_ORDER_MILLIS),
        new TokenLifecycle(use.extensions(), use.extendedMillis(), orders));
    state.orders().put(order);
    claims.forEach(offer ->
        ResaleFollowUp.assignClaim(state.orders(), order.group(), offer, order.reference()));
    changes.addOrderChange(event, order);
    return openedOutcome(order);
  }

  private OrderAnnotations annotationsOf(OpenOrder command) {
    OrderAnnotations annotations =
        command.code().isNone()
            ? OrderAnnotations.NONE
            : OrderAnnotations.ofCode(command.code().code(), command.event(), quote.discount());
    return command.note().isNone() ? annotations : annotations.withNote(command.note());
  }

  private @Nullable Rejected checkShape(OpenOrder command) {
    VersionedFeature feature =
        command.code().isNone() ? VersionedFeature.SELLING : VersionedFeature.ORDER_ANNOTATIONS;
    feature = command.withoutFees() ? VersionedFeature.FEE_WAIVERS : feature;
    feature = command.note().isNone() ? feature : VersionedFeature.SHOP_NOTES;
    feature = command.note().source().isEmpty() ? feature : VersionedFeature.ORDER_SOURCES;
    Rejected rejection = selectionCheck.checkFeature(feature);
    if (rejection != null) {
      return rejection;
    }
    if (command.order().isEmpty() || command.order().length() > Limits.ORDER_CHARACTERS) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "order");
    }
    if (command.token() == 0) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "token");
    }
    if (command.idempotencyId().length() > Limits.PAYMENT_CHARACTERS) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "idempotencyId");
    }
    if (!isValid(command.code())) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "code");
    }
    if (!isValid(command.note())) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "note");
    }
    if (command.items().size() > Limits.OBJECTS_PER_COMMAND) {
      return tooManyObjects();
    }
    for (OrderItem item : command.items()) {
      if (item.quantity() < 1) {
        return new Rejected(Rejection.QUANTITY_INVALID, Integer.toString(item.object()));
      }
    }
    return null;
  }

  private static boolean isValid(ShopNote note) {
    return note.reference().length() <= Limits.SHOP_REFERENCE_CHARACTERS
        && note.basket().length() <= Limits.SHOP_REFERENCE_CHARACTERS
        && note.source().length() <= Limits.METADATA_CHARACTERS
        && note.metadata().length() <= Limits.METADATA_CHARACTERS;
  }

  private static boolean isValid(OrderCode code) {
    boolean named = !code.code().isEmpty() && code.code().length() <= Limits.CODE_CHARACTERS;
    return code.isNone()
        || (named
            && code.mostOrders() >= 0
            && code.percent() >= 0
            && code.percent() <= 100
            && code.amount() >= 0
            && code.amount() <= Limits.AMOUNT
            && (code.percent() == 0 || code.amount() == 0)
            && code.ticketTypes().size() <= Limits.TICKET_TYPES);
  }

  private Outcome retryOutcome(OrderView order, OpenOrder command, List<OrderItem> expected) {
    boolean same =
        order.token() == command.token()
            && order.hasEvent(command.event())
            && order.idempotencyId().equals(command.idempotencyId())
            && order.code().equals(command.code().code())
            && (expected.isEmpty()
                || hasSellersTypes(order)
                || Quote.matchesItems(
                    order.lines(),
                    expected,
                    VersionedFeature.PRICE_TIERS.isEnabledAt(state.featureVersion())));
    if (!same) {
      return new Rejected(Rejection.ORDER_EXISTS, command.order());
    }
    return order.state() == OrderState.OPEN || order.state().isBooked()
        ? openedOutcome(order)
        : new Rejected(Rejection.ORDER_ENDED, order.state().name());
  }

  /** Returned tickets can have other types than those that were asked for. */
  private boolean hasSellersTypes(OrderView order) {
    return order.state() == OrderState.OPEN && !state.view().returnsClaimedBy(order).isEmpty();
  }

  private @Nullable Rejected checkToken(OpenOrder command, int slot, String group) {
    if (slot == TokenTable.UNKNOWN || tokens.isEnded(slot)) {
      return new Rejected(Rejection.TOKEN_EXPIRED, "");
    }
    List<OrderView> openOrders = state.orders().openOrdersOf(command.token());
    String basket = command.note().basket();
    for (OrderView other : openOrders) {
      // Two orders of one group could ask for the same place.
      if (basket.isEmpty()
          || !other.annotations().note().basket().equals(basket)
          || other.group().equals(group)) {
        return new Rejected(Rejection.ORDER_STILL_OPEN, other.reference());
      }
    }
    return openOrders.isEmpty() && tokens.lifecycle(slot).orders() >= Limits.ORDERS_PER_TOKEN
        ? new Rejected(Rejection.TOKEN_ORDERS_USED_UP, Integer.toString(Limits.ORDERS_PER_TOKEN))
        : null;
  }

  private List<OrderItem> heldItems(int slot, String group) {
    List<OrderItem> items = new ArrayList<>();
    for (int i = 0; i < tokens.holdingCount(slot); i++) {
      EventState event = selectionCheck.checkedEvent(tokens.holdingEvent(slot, i));
      if (event.group().equals(group)) {
        int object = tokens.holdingObject(slot, i);
        int quantity = event.objects().isArea(object) ? tokens.holdingQuantity(slot, i) : 1;
        items.add(new OrderItem(event.number(), object, quantity, ""));
      }
    }
    return items;
  }

  /** The events are of one group, and on sale to the caller; the token holds what is ordered. */
  private @Nullable Rejected checkItems(
      List<OrderItem> items, OpenOrder command, String group, PendingHold pendingHold) {
    if (items.isEmpty()) {
      return new Rejected(Rejection.NOTHING_SELECTED, "");
    }
    if (items.size() > Limits.OBJECTS_PER_COMMAND) {
      return tooManyObjects();
    }
    if (items.stream().noneMatch(item -> item.event() == command.event())) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "event");
    }
    for (OrderItem item : items) {
      Rejected rejection = selectionCheck.checkEvent(item.event(), null);
      if (rejection != null) {
        return rejection;
      }
      EventState event = selectionCheck.checkedEvent(item.event());
      if (!event.group().equals(group)) {
        return new Rejected(Rejection.EVENTS_IN_DIFFERENT_GROUPS, event.key());
      }
      rejection = saleGate.checkOnSale(event, command.caller());
      if (rejection != null) {
        return rejection;
      }
    }
    for (int i = 0; i < items.size(); i++) {
      Rejected rejection = checkHeld(items, i, command.token(), pendingHold);
      if (rejection != null) {
        return rejection;
      }
    }
    return null;
  }

  private @Nullable Rejected checkHeld(
      List<OrderItem> items, int at, long token, PendingHold pendingHold) {
    OrderItem item = items.get(at);
    EventState event = selectionCheck.checkedEvent(item.event());
    Rejected rejection = selectionCheck.checkObject(event, item.object(), item.quantity());
    if (rejection != null) {
      return rejection;
    }
    boolean area = event.objects().isArea(item.object());
    long quantity = item.quantity();
    for (OrderItem earlierItem : items.subList(0, at)) {
      if (earlierItem.event() == item.event() && earlierItem.object() == item.object()) {
        if (!area || earlierItem.ticketType().equals(item.ticketType())) {
          return new Rejected(
              Rejection.OBJECT_REPEATED, SelectionCheck.label(event, item.object()));
        }
        quantity += earlierItem.quantity();
      }
    }
    boolean held =
        area
            ? event.area(item.object()).heldBy(token) + pendingHold.quantityOf(item) >= quantity
            : event.tokenOf(item.object()) == token || pendingHold.quantityOf(item) > 0;
    if (!held) {
      return new Rejected(Rejection.NOT_HELD_BY_TOKEN, SelectionCheck.label(event, item.object()));
    }
    boolean mayBeWithdrawn = selectionCheck.checkFeature(VersionedFeature.WITHDRAWING) == null;
    return mayBeWithdrawn ? selectionCheck.checkForSale(event, item.object()) : null;
  }

  private @Nullable Rejected checkPromoCode(OpenOrder command) {
    OrderCode code = command.code();
    return selectionCheck.checkCodeLimit(command.event(), code.code(), code.mostOrders());
  }

  /** Prices the order, and checks its deadline, its reference and the shard's capacity. */
  private @Nullable Rejected priceAndCheck(
      List<OrderItem> items, OpenOrder command, PendingHold pendingHold) {
    CheckoutPricer pricer =
        new CheckoutPricer(
            state.view(),
            (event, type) -> state.orders().ticketsOrdered(event, type, state.featureVersion()),
            command,
            Limits.OBJECTS_PER_COMMAND);
    Rejected rejection = pricer.price(items, item -> pendingInGeneral(item, pendingHold));
    if (rejection != null) {
      return rejection;
    }
    long now = state.logMillis();
    if (command.payByLogMillis() <= now) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "payByLogMillis");
    }
    for (OrderItem item : items) {
      EventState event = selectionCheck.checkedEvent(item.event());
      if (event.hasBookedUnder(command.order())) {
        return new Rejected(Rejection.ORDER_EXISTS, command.order());
      }
      if (command.payByLogMillis() - now > event.settings().maxHoldMillis()) {
        return new Rejected(Rejection.TOKEN_LEASE_TOO_LONG, event.key());
      }
    }
    if (state.orders().size() >= Limits.ORDERS) {
      return new Rejected(Rejection.TOO_MUCH_STATE, "orders");
    }
    quote = pricer.quote();
    claims = pricer.claims();
    return null;
  }

  private int pendingInGeneral(OrderItem item, PendingHold pendingHold) {
    EventState event = selectionCheck.checkedEvent(item.event());
    return saleGate
        .scope(event, pendingHold.access())
        .generalQuantity(event, event.area(item.object()), pendingHold.quantityOf(item));
  }

  static Outcome openedOutcome(OrderView order) {
    return new OrderOpened(
        order.reference(), order.payByLogMillis(), order.currency(), order.total());
  }

  private static Rejected tooManyObjects() {
    return new Rejected(Rejection.TOO_MANY_OBJECTS, Integer.toString(Limits.OBJECTS_PER_COMMAND));
  }
}
