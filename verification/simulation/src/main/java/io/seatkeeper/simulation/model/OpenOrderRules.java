package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.order.OrderAnnotations;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.TokenLifecycle;
import io.seatkeeper.simulation.model.SelectionRules.Pick;
import io.seatkeeper.simulation.resale.ClaimRules;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Model rules for opening an order: who may open it, what it may contain, and its price. */
final class OpenOrderRules {
  private static final int MAX_ITEMS = 100;
  private static final int MAX_ORDERS_A_TOKEN = 10;
  private static final long AFTERWARDS_MILLIS = 60_000;

  private final NaiveShard shard;
  private final SaleRules saleRules;
  private final SelectionRules selectionRules;
  private final OrderAnnotationRules annotationRules;
  private final TierRules tierRules;

  OpenOrderRules(NaiveShard shard, SaleRules saleRules) {
    this.shard = shard;
    this.saleRules = saleRules;
    this.selectionRules = new SelectionRules(shard);
    this.annotationRules = new OrderAnnotationRules(shard);
    this.tierRules = new TierRules(shard);
  }

  /** The first feature version that has all of an opening. */
  static int requiredVersion(OpenOrder openOrder) {
    if (!openOrder.note().source().isEmpty()) {
      return 29;
    }
    if (openOrder.withoutFees() || !openOrder.note().equals(ShopNote.NONE)) {
      return 13;
    }
    return openOrder.code().equals(OrderCode.NONE) ? 3 : 10;
  }

  Outcome open(OpenOrder command) {
    Outcome repeat = repeatedOutcome(command, command.items());
    return repeat == null ? openNew(command, command.items()) : repeat;
  }

  /** Null if the order is new. */
  @Nullable Outcome repeatedOutcome(OpenOrder command, List<OrderItem> items) {
    String reference = command.order();
    checkShape(command);
    String group = selectionRules.event(command.event()).group();
    for (OrderView order : shard.orders) {
      if (order.group().equals(group) && order.reference().equals(reference)) {
        return handleRepeatedOpen(order, command, items);
      }
    }
    return null;
  }

  Outcome openNew(OpenOrder command, List<OrderItem> requestedItems) {
    String reference = command.order();
    String group = selectionRules.event(command.event()).group();
    NaiveToken token = requireUsableToken(command, group);
    List<OrderItem> items = requestedItems.isEmpty() ? allHeldItems(token, group) : requestedItems;
    checkItems(items, command, group);
    annotationRules.checkPromoCodeLimit(
        command.event(), command.code().code(), command.code().mostOrders());
    ClaimRules.PricedOrder pricedOrder =
        new ClaimRules(shard, command, subset -> linesAtListPrice(command, subset)).price(items);
    String currency =
        items.stream()
            .map(item -> selectionRules.event(item.event()).prices.currency())
            .max(Comparator.naturalOrder())
            .orElseThrow();
    List<OrderLine> lines = withFees(command, pricedOrder.listed());
    List<OrderLine> netLines = new ArrayList<>(OrderAnnotationRules.applyDiscount(command, lines));
    for (OrderLine returnedLine : withFees(command, pricedOrder.returned())) {
      returnedLine.appendTo(lines);
      returnedLine.appendTo(netLines);
    }
    ModelRejection.throwIf(
        command.payByLogMillis() <= shard.now, Rejection.MALFORMED_COMMAND, "payByLogMillis");
    for (OrderItem item : items) {
      NaiveEvent event = selectionRules.event(item.event());
      ModelRejection.throwIf(
          event.objects.stream().anyMatch(object -> object.bookedBy(reference) > 0),
          Rejection.ORDER_EXISTS,
          reference);
      ModelRejection.throwIf(
          command.payByLogMillis() - shard.now > event.settings.maxHoldMillis(),
          Rejection.TOKEN_LEASE_TOO_LONG,
          event.key);
    }

    shard.beginChange();
    OrderView order = buildOrder(command, token, group, netLines, currency);
    if (!command.code().equals(OrderCode.NONE)) {
      long discount = buildOrder(command, token, group, lines, currency).total() - order.total();
      String code = command.code().code();
      order =
          OrderAnnotationRules.withAnnotations(
              order,
              new OrderAnnotations(
                  code,
                  command.event(),
                  discount,
                  false,
                  0,
                  0,
                  null,
                  ShopNote.NONE,
                  0,
                  TicketHistory.NONE,
                  PaymentAttempt.NONE,
                  OrderLink.ORIGINAL,
                  null));
    }
    order =
        OrderAnnotationRules.withAnnotations(order, order.annotations().withNote(command.note()));
    int orders = token.lifecycle.orders() + (shard.openOrders(token.token).isEmpty() ? 1 : 0);
    token.deadlineLogMillis =
        Math.max(token.deadlineLogMillis, command.payByLogMillis() + AFTERWARDS_MILLIS);
    token.lifecycle =
        new TokenLifecycle(token.lifecycle.extensions(), token.lifecycle.extendedMillis(), orders);
    shard.orders.add(order);
    pricedOrder
        .claims()
        .forEach(offer ->
            shard.ticketRules.assignBuyer(selectionRules.event(command.event()), offer, reference));
    shard.recordChange(selectionRules.event(lines.getFirst().event()).orderChanged(order));
    return toOutcome(order);
  }

  private List<OrderLine> linesAtListPrice(OpenOrder command, List<OrderItem> items) {
    List<OrderLine> lines = new ArrayList<>();
    priceItems(tierRules.allocate(items, command.code().code()), lines);
    return lines;
  }

  private List<OrderLine> withFees(OpenOrder command, List<OrderLine> pricedLines) {
    List<OrderLine> lines = new ArrayList<>(pricedLines);
    lines.replaceAll(line ->
        hasFees(line.price()) && !command.withoutFees()
            ? line
            : new OrderLine(
                line.event(),
                line.object(),
                line.quantity(),
                line.ticketType(),
                line.price(),
                0,
                line.typeName()));
    return lines;
  }

  private void checkShape(OpenOrder command) {
    shard.checkFeatureVersion(requiredVersion(command));
    int length = command.order().length();
    ModelRejection.throwIf(length == 0 || length > 64, Rejection.MALFORMED_COMMAND, "order");
    ModelRejection.throwIf(command.token() == 0, Rejection.MALFORMED_COMMAND, "token");
    ModelRejection.throwIf(
        command.idempotencyId().length() > 128, Rejection.MALFORMED_COMMAND, "idempotencyId");
    annotationRules.checkShape(command.code());
    ShopNote note = command.note();
    ModelRejection.throwIf(
        note.reference().length() > 128
            || note.basket().length() > 128
            || note.source().length() > 2048
            || note.metadata().length() > 2048,
        Rejection.MALFORMED_COMMAND,
        "note");
    ModelRejection.throwIf(
        command.items().size() > MAX_ITEMS, Rejection.TOO_MANY_OBJECTS, MAX_ITEMS);
    for (OrderItem item : command.items()) {
      ModelRejection.throwIf(item.quantity() < 1, Rejection.QUANTITY_INVALID, item.object());
    }
  }

  private Outcome handleRepeatedOpen(OrderView order, OpenOrder command, List<OrderItem> items) {
    boolean same =
        order.token() == command.token()
            && order.events().contains(command.event())
            && order.idempotencyId().equals(command.idempotencyId())
            && order.annotations().code().equals(command.code().code());
    if (!items.isEmpty()
        && (order.state() != OrderState.OPEN || shard.returnsClaimedBy(order).isEmpty())) {
      List<OrderLine> left = new ArrayList<>(order.lines());
      for (OrderItem item : items) {
        boolean split =
            item.ticketType().isEmpty() && shard.featureVersion >= TierRules.FEATURE_VERSION;
        int tickets = 0;
        while (!left.isEmpty() && (tickets == 0 || (split && tickets < item.quantity()))) {
          OrderLine line = left.removeFirst();
          same &=
              line.event() == item.event()
                  && line.object() == item.object()
                  && List.of("", line.ticketType()).contains(item.ticketType());
          tickets += line.quantity();
        }
        same &= tickets == item.quantity();
      }
      same &= left.isEmpty();
    }
    ModelRejection.throwIf(!same, Rejection.ORDER_EXISTS, command.order());
    boolean stands =
        List.of(OrderState.OPEN, OrderState.CONFIRMED, OrderState.CAPTURED).contains(order.state());
    ModelRejection.throwIf(!stands, Rejection.ORDER_ENDED, order.state());
    return toOutcome(order);
  }

  private NaiveToken requireUsableToken(OpenOrder command, String group) {
    NaiveToken token = shard.knownToken(command.token());
    if (token == null || token.ended) {
      throw ModelRejection.of(Rejection.TOKEN_EXPIRED, "");
    }
    for (OrderView openOrder : shard.openOrders(command.token())) {
      String basket = openOrder.annotations().note().basket();
      boolean together =
          !basket.isEmpty()
              && basket.equals(command.note().basket())
              && !openOrder.group().equals(group);
      ModelRejection.throwIf(!together, Rejection.ORDER_STILL_OPEN, openOrder.reference());
    }
    ModelRejection.throwIf(
        shard.openOrders(command.token()).isEmpty()
            && token.lifecycle.orders() >= MAX_ORDERS_A_TOKEN,
        Rejection.TOKEN_ORDERS_USED_UP,
        MAX_ORDERS_A_TOKEN);
    return token;
  }

  private static List<OrderItem> allHeldItems(NaiveToken token, String group) {
    List<OrderItem> items = new ArrayList<>();
    for (NaiveObject object : token.held) {
      if (object.event.group().equals(group)) {
        items.add(new OrderItem(object.event.number, object.index, object.heldBy(token.token), ""));
      }
    }
    return items;
  }

  private void checkItems(List<OrderItem> items, OpenOrder command, String group) {
    ModelRejection.throwIf(items.isEmpty(), Rejection.NOTHING_SELECTED, "");
    ModelRejection.throwIf(items.size() > MAX_ITEMS, Rejection.TOO_MANY_OBJECTS, MAX_ITEMS);
    ModelRejection.throwIf(
        items.stream().noneMatch(item -> item.event() == command.event()),
        Rejection.MALFORMED_COMMAND,
        "event");
    for (OrderItem item : items) {
      NaiveEvent event = selectionRules.event(item.event());
      ModelRejection.throwIf(
          !event.group().equals(group), Rejection.EVENTS_IN_DIFFERENT_GROUPS, event.key);
      saleRules.checkOpen(event, command.caller());
    }
    for (int i = 0; i < items.size(); i++) {
      OrderItem item = items.get(i);
      NaiveObject object =
          new Pick(selectionRules.event(item.event()), item.object(), item.quantity()).object();
      int sum = item.quantity();
      for (OrderItem earlierItem : items.subList(0, i)) {
        if (earlierItem.event() == item.event() && earlierItem.object() == item.object()) {
          ModelRejection.throwIf(
              !object.isArea() || earlierItem.ticketType().equals(item.ticketType()),
              Rejection.OBJECT_REPEATED,
              object.definition.label());
          sum += earlierItem.quantity();
        }
      }
      ModelRejection.throwIf(
          object.heldBy(command.token()) < sum,
          Rejection.NOT_HELD_BY_TOKEN,
          object.definition.label());
      if (shard.featureVersion >= 5) {
        SelectionRules.checkNotWithdrawn(object);
      }
    }
  }

  /** Adds a line for each item. */
  void priceItems(List<OrderItem> items, List<OrderLine> lines) {
    String currency = "";
    for (OrderItem item : items) {
      NaiveEvent event = selectionRules.event(item.event());
      NaiveObject object = event.objects.get(item.object());
      Prices prices = event.prices;
      String type = item.ticketType();
      long amount = 0;
      long fee = 0;
      if (prices.currency().isEmpty()) {
        ModelRejection.throwIf(
            !type.isEmpty(), Rejection.TICKET_TYPE_NOT_OFFERED, object.definition.label());
      } else {
        ModelRejection.throwIf(
            !currency.isEmpty() && !currency.equals(prices.currency()),
            Rejection.CURRENCIES_DIFFER,
            event.key);
        type = type.isEmpty() ? prices.ticketTypes().getFirst().key() : type;
        String category = event.venue.categories().get(object.definition.category()).key();
        Prices.Price price = prices.price(category, type);
        if (price == null) {
          throw ModelRejection.of(Rejection.TICKET_TYPE_NOT_OFFERED, object.definition.label());
        }
        currency = prices.currency();
        amount = price.amount();
        fee = hasFees(amount) ? prices.feePerTicket() : 0;
      }
      lines.add(
          new OrderLine(
              item.event(),
              item.object(),
              item.quantity(),
              type,
              amount,
              fee,
              tierRules.typeName(item.event(), type)));
    }
  }

  private boolean hasFees(long price) {
    return price > 0 || shard.featureVersion < 5;
  }

  private OrderView buildOrder(
      OpenOrder command, NaiveToken token, String group, List<OrderLine> lines, String currency) {
    long orderFee = 0;
    long total = 0;
    for (OrderLine line : lines) {
      if (hasFees(line.price()) && !command.withoutFees()) {
        orderFee = Math.max(orderFee, selectionRules.event(line.event()).prices.feePerOrder());
      }
      total += (line.price() + line.fee()) * line.quantity();
    }
    return new OrderView(
        token.workspace,
        group,
        command.order(),
        token.token,
        token.buyer,
        OrderState.OPEN,
        currency,
        lines,
        orderFee,
        total + orderFee,
        command.payByLogMillis(),
        shard.wallMillis,
        shard.wallMillis,
        command.idempotencyId(),
        "",
        "",
        OrderLedger.EMPTY);
  }

  static Outcome toOutcome(OrderView order) {
    return new Outcome.OrderOpened(
        order.reference(), order.payByLogMillis(), order.currency(), order.total());
  }
}
