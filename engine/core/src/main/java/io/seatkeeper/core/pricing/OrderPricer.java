package io.seatkeeper.core.pricing;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Calculates an order's total: each ticket's price and its event's ticket fee, plus the highest
 * order fee of the events. Free tickets carry no fee.
 */
public final class OrderPricer {
  private final ShardView view;
  private final boolean feesOnFreeTickets;
  private final boolean withoutFees;
  private final OrderCode code;
  private final int codeEvent;
  private final List<OrderLine> lines = new ArrayList<>();
  private String currency = "";
  private long orderFee;
  private long total;
  private long orderFeeWithoutCode;
  private long totalWithoutCode;

  public OrderPricer(ShardView view) {
    this(view, OrderCode.NONE, 0, false);
  }

  OrderPricer(ShardView view, OrderCode code, int codeEvent, boolean withoutFees) {
    this.withoutFees = withoutFees;
    this.view = view;
    this.code = code;
    this.codeEvent = codeEvent;
    this.feesOnFreeTickets = !VersionedFeature.FREE_TICKETS.isEnabledAt(view.featureVersion());
  }

  /** Adds items whose events and objects were checked. */
  public @Nullable Rejected addItems(List<OrderItem> items) {
    for (OrderItem item : items) {
      EventView event = Objects.requireNonNull(view.event(item.event()));
      Rejected rejection =
          event.prices().isFree() ? addFreeItem(event, item) : addPricedItem(event, item);
      if (rejection != null) {
        return rejection;
      }
    }
    return null;
  }

  /** Adds one returned ticket with its seller's type and price, to which no code applies. */
  @Nullable Rejected addReturned(OrderLine soldLine, String itsCurrency) {
    EventView event = Objects.requireNonNull(view.event(soldLine.event()));
    if (!itsCurrency.equals(event.prices().currency())
        || (!currency.isEmpty() && !currency.equals(itsCurrency))) {
      return new Rejected(Rejection.CURRENCIES_DIFFER, event.key());
    }
    currency = itsCurrency;
    boolean fees = hasFees(soldLine.price());
    OrderLine line =
        new OrderLine(
            soldLine.event(),
            soldLine.object(),
            1,
            soldLine.ticketType(),
            soldLine.price(),
            fees ? soldLine.fee() : 0,
            soldLine.typeName());
    line.appendTo(lines);
    total += line.amount();
    totalWithoutCode += line.amount();
    orderFee = Math.max(orderFee, fees ? event.prices().feePerOrder() : 0);
    orderFeeWithoutCode = Math.max(orderFeeWithoutCode, orderFee);
    return null;
  }

  public Quote quote() {
    long discount = totalWithoutCode + orderFeeWithoutCode - total - orderFee;
    return new Quote(currency, lines, orderFee, total + orderFee, discount);
  }

  private @Nullable Rejected addFreeItem(EventView event, OrderItem item) {
    if (!item.ticketType().isEmpty()) {
      return rejectNotOffered(event, item);
    }
    addLine(item, "", 0, 0);
    return null;
  }

  private @Nullable Rejected addPricedItem(EventView event, OrderItem item) {
    Prices prices = event.prices();
    if (!currency.isEmpty() && !currency.equals(prices.currency())) {
      return new Rejected(Rejection.CURRENCIES_DIFFER, event.key());
    }

    String type =
        item.ticketType().isEmpty() ? prices.ticketTypes().getFirst().key() : item.ticketType();
    Price price = listPrice(event, item.object(), type);
    if (price == null) {
      return rejectNotOffered(event, item);
    }
    currency = prices.currency();
    long amount =
        item.event() == codeEvent ? code.discountedPrice(price.amount(), type) : price.amount();
    orderFee = Math.max(orderFee, hasFees(amount) ? prices.feePerOrder() : 0);
    addLine(item, type, amount, hasFees(amount) ? prices.feePerTicket() : 0);

    boolean fees = hasFees(price.amount());
    orderFeeWithoutCode = Math.max(orderFeeWithoutCode, fees ? prices.feePerOrder() : 0);
    totalWithoutCode += item.quantity() * (price.amount() + (fees ? prices.feePerTicket() : 0));
    return null;
  }

  private boolean hasFees(long price) {
    return !withoutFees && (price > 0 || feesOnFreeTickets);
  }

  private void addLine(OrderItem item, String type, long price, long fee) {
    OrderLine line =
        new OrderLine(
            item.event(),
            item.object(),
            item.quantity(),
            type,
            price,
            fee,
            typeName(view, item.event(), type));
    lines.add(line);
    total += line.amount();
  }

  /** The price of a ticket type for an object; null if it has none. */
  public static @Nullable Price listPrice(EventView event, int object, String type) {
    int category = event.venue().object(object).category();
    return event.prices().price(event.venue().categories().get(category).key(), type);
  }

  /** The name that an order keeps of a ticket type. */
  public static String typeName(ShardView view, int event, String key) {
    Prices.TicketType type = Objects.requireNonNull(view.event(event)).prices().ticketType(key);
    return type == null || !VersionedFeature.PRICE_TIERS.isEnabledAt(view.featureVersion())
        ? ""
        : type.name();
  }

  private static Rejected rejectNotOffered(EventView event, OrderItem item) {
    return new Rejected(
        Rejection.TICKET_TYPE_NOT_OFFERED, event.venue().object(item.object()).label());
  }
}
