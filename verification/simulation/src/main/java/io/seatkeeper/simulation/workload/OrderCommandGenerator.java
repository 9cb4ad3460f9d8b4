package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.HoldCommand;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.FailOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates checkout and payment provider commands: on time, duplicated, late and mixed up. */
final class OrderCommandGenerator {
  private static final int REMEMBERED = 20;

  private final SeededRandom random;
  private final SaleCommandGenerator sales;
  private final GeneratorContext context;
  private final GeneratorClock clock;
  private final CorrectionCommandGenerator corrections;
  private final OrderAnnotationCommandGenerator annotations;
  private final LedgerCommandGenerator ledgers;
  private final List<OpenOrder> opened = new ArrayList<>();
  private @Nullable StartPurchase lastPurchase;
  private int orders;

  OrderCommandGenerator(
      SeededRandom random,
      GeneratorContext context,
      GeneratorClock clock,
      SaleCommandGenerator sales) {
    this.sales = sales;
    this.random = random;
    this.context = context;
    this.clock = clock;
    this.corrections = new CorrectionCommandGenerator(random, context);
    this.annotations = new OrderAnnotationCommandGenerator(random);
    this.ledgers = new LedgerCommandGenerator(random);
  }

  /** A command about an order or a token's life; the shard must have an event. */
  Command nextCommand() {
    List<EventView> deletedEvents = context.deletedEvents();
    if (!deletedEvents.isEmpty() && random.chance(15)) {
      EventView event = random.oneOf(deletedEvents);
      List<OrderView> left = context.orders(event.event());
      if (!left.isEmpty()) {
        return advanceOrder(event.event(), random.oneOf(left));
      }
    }
    EventView event = random.oneOf(context.events());
    int kind = random.between(1, 100);
    if (kind <= 8) {
      return extendToken(event);
    }
    List<OrderView> orders = context.orders(event.event());
    if (kind <= 40 || orders.isEmpty()) {
      boolean purchases = VersionedFeature.PURCHASES.isEnabledAt(context.featureVersion());
      return purchases && random.chance(40) ? startPurchase(event) : open(event, null);
    }
    List<OrderView> expiredOrders =
        orders.stream()
            .filter(order -> order.state() == OrderState.EXPIRED && !order.isFree())
            .toList();
    if (!expiredOrders.isEmpty() && random.chance(20)) {
      return annotations.attemptOrLateConfirmation(event.event(), random.oneOf(expiredOrders));
    }
    if (random.chance(25) && !context.refundsDue(event.workspace()).isEmpty()) {
      OrderView updatedOrder = random.oneOf(context.refundsDue(event.workspace()));
      return advanceOrder(updatedOrder.event(), updatedOrder);
    }
    List<OrderView> openOrders =
        orders.stream().filter(order -> order.state() == OrderState.OPEN).toList();
    OrderView order =
        !openOrders.isEmpty() && random.chance(60)
            ? random.oneOf(openOrders)
            : random.oneOf(orders);
    return advanceOrder(
        random.chance(97) ? event.event() : random.oneOf(0, event.event() + 1), order);
  }

  private Command extendToken(EventView event) {
    long token = tokenOf(event);
    TokenView tokenView = context.token(token);
    long from = tokenView == null ? clock.logMillis() : tokenView.deadlineLogMillis();
    long extraMillis =
        random.chance(85) ? random.between(100, 20_000) : random.oneOf(0, -5000, 4_000_000);
    return new ExtendToken(random.onceIn(60) ? 0 : token, from + extraMillis);
  }

  private Command startPurchase(EventView event) {
    if (lastPurchase == null || random.chance(90)) {
      HoldCommand hold = random.chance(60) ? sales.hold(event) : sales.holdBestAvailable(event);
      lastPurchase = new StartPurchase(hold, open(event, hold), ticketType(event));
    }
    return lastPurchase;
  }

  /**
   * @param hold the one that comes with the order; null for none
   */
  private OpenOrder open(EventView event, @Nullable HoldCommand hold) {
    if (hold == null && !opened.isEmpty() && random.chance(12)) {
      return repeatOpenOrder(random.oneOf(opened));
    }
    orders++;
    String reference =
        random.chance(94) ? "paid-" + orders : random.oneOf("order-1", "order-2", "");
    long token = hold == null ? tokenOf(event) : hold.lease().token();
    List<OrderItem> items = new ArrayList<>(random.chance(35) ? List.of() : items(event, token));
    if (hold instanceof HoldObjects objects && random.chance(60)) {
      for (Selection part : objects.selections()) {
        for (int i = 0; i < part.size(); i++) {
          items.add(
              new OrderItem(part.event(), part.object(i), part.quantity(i), ticketType(event)));
        }
      }
    }
    long payBy = clock.logMillis() + random.between(300, 15_000);
    if (random.chance(5)) {
      payBy = clock.logMillis() + random.oneOf(0, -7, 100_000_000);
    }
    OpenOrder openOrder =
        new OpenOrder(
            random.chance(98) ? event.event() : random.oneOf(0, event.event() + 1),
            reference,
            random.onceIn(80) ? 0 : token,
            items,
            payBy,
            random.chance(99) ? "idem-" + orders : "x".repeat(129),
            caller(),
            annotations.randomPromoCode(event),
            // By the count, so that the dice fall as they did for older seeds.
            orders % 7 == 0,
            shopNote());
    if (opened.size() == REMEMBERED) {
      opened.remove(random.between(0, REMEMBERED - 1));
    }
    opened.add(openOrder);
    return openOrder;
  }

  /** An earlier opening once more, as after a lost answer, or with something changed. */
  private OpenOrder repeatOpenOrder(OpenOrder original) {
    int kind = random.between(1, 4);
    return new OpenOrder(
        original.event(),
        original.order(),
        kind == 1 ? original.token() + 1 : original.token(),
        kind == 2 ? List.of() : original.items(),
        clock.logMillis() + random.between(300, 15_000),
        kind == 3 ? "another" : original.idempotencyId(),
        caller(),
        random.chance(95) ? original.code() : OrderCode.NONE,
        original.withoutFees(),
        original.note());
  }

  /** Of the newest order; most are of one basket, so that tokens have several open. */
  private ShopNote shopNote() {
    if (!VersionedFeature.SHOP_NOTES.isEnabledAt(context.featureVersion()) && orders % 23 != 0) {
      return ShopNote.NONE;
    }
    return switch (orders % 9) {
      case 0, 1 -> ShopNote.NONE;
      case 2 -> new ShopNote("shop-" + orders, "{}", "");
      case 3 -> new ShopNote("", "x".repeat(2047 + orders % 4), "another");
      case 4 -> new ShopNote("", "", "basket", source());
      default -> new ShopNote("", "", "basket");
    };
  }

  private String source() {
    if (orders % 5 == 0) {
      return "x".repeat(2048 + orders % 2);
    }
    return VersionedFeature.ORDER_SOURCES.isEnabledAt(context.featureVersion()) ? "ref=poster" : "";
  }

  private List<OrderItem> items(EventView event, long token) {
    List<OrderItem> items = new ArrayList<>();
    List<EventView> events = new ArrayList<>(List.of(event));
    if (random.chance(20)) {
      events.add(random.oneOf(context.events()));
    } else if (random.chance(50)) {
      context.events().stream()
          .filter(
              other -> other.event() != event.event() && ObjectOwners.tokens(other).contains(token))
          .forEach(events::add);
    }
    for (EventView eventView : events) {
      for (int object = 0; object < eventView.venue().objectCount(); object++) {
        int heldCount = ObjectOwners.heldBy(eventView, object, token);
        if (heldCount > 0 ? random.chance(75) : random.onceIn(300)) {
          int quantity = heldCount > 1 ? random.between(1, heldCount) : 1;
          items.add(new OrderItem(eventView.event(), object, quantity, ticketType(eventView)));
          if (random.onceIn(12)) {
            int extraCount = random.between(0, 2);
            items.add(new OrderItem(eventView.event(), object, extraCount, ticketType(eventView)));
          }
        }
      }
    }
    if (random.onceIn(60)) {
      items.add(new OrderItem(event.event(), random.oneOf(-1, 4000), 1, ""));
    }
    return items;
  }

  private String ticketType(EventView event) {
    List<TicketType> types = event.prices().ticketTypes();
    return types.isEmpty() || random.chance(40)
        ? (random.onceIn(50) ? "nobody" : "")
        : random.oneOf(types).key();
  }

  /** Returns the next command for an order, valid or not. */
  private Command advanceOrder(int event, OrderView order) {
    if (random.chance(
        order.isFree()
            ? 1
            : order.state() == OrderState.EXPIRED
                ? 60
                : order.state() == OrderState.OPEN ? 12 : 3)) {
      return annotations.attemptOrLateConfirmation(event, order);
    }
    if (VersionedFeature.ORDER_REISSUES.isEnabledAt(context.featureVersion()) && random.chance(4)) {
      return annotations.advanceLink(event, order);
    }
    if (corrections.storesFacts() && random.chance(order.awaitsConversion() ? 40 : 1)) {
      return corrections.conversion(event, order);
    }
    if (VersionedFeature.LEDGER.isEnabledAt(context.featureVersion())
        && random.chance(LedgerCommandGenerator.percentFor(order))) {
      return ledgers.nextCommand(event, order);
    }
    boolean isStable = order.state() == OrderState.CAPTURED || order.isFree();
    if (random.chance(isStable || order.isCorrected() ? 45 : order.awaitsPayment() ? 12 : 4)) {
      return corrections.nextCommand(event, order);
    }
    if (random.onceIn(order.awaitsPayment() ? 12 : 300)) {
      return annotations.extendReservation(event, order);
    }
    boolean mayChange = order.state() == OrderState.OPEN || !order.refunds().isEmpty();
    // In an outage, one extension follows another.
    boolean isExtended = order.state() == OrderState.OPEN && order.annotations().prolonged();
    if (random.onceIn(isExtended ? 2 : mayChange ? 7 : 200)) {
      return annotations.nextCommand(event, order);
    }
    String reference = random.onceIn(60) ? "unknown" : order.reference();
    String payment = randomPaymentReference(order);
    int kind = random.between(1, 100);
    if (random.chance(55)) {
      kind =
          switch (order.state()) {
            case OPEN -> random.oneOf(1, 1, 1, 45);
            case CONFIRMED -> random.oneOf(30, 30, 30, 30, 60, 60, 80);
            case REFUND_DUE -> 95;
            case EXPIRED, FAILED, CANCELLED, VOIDED -> 30;
            case CAPTURED, REFUNDED -> kind;
          };
    }
    if (kind <= 28) {
      return new ConfirmOrder(event, reference, order.isFree() && random.chance(95) ? "" : payment);
    } else if (kind <= 44) {
      return new RecordPayment(
          event, reference, random.chance(85) ? payment : "second", random.chance(50));
    } else if (kind <= 56) {
      return new FailOrder(event, reference);
    } else if (kind <= 74) {
      return new CancelOrder(event, reference);
    } else if (kind <= 84) {
      return new VoidOrder(event, reference);
    }
    int failedCount = random.chance(80) ? order.ledger().reversals().size() : 0;
    String refund = "refund-" + order.reference() + (failedCount == 0 ? "" : "-" + failedCount);
    if (random.chance(60)) {
      return new RecordRefund(
          event, reference, random.chance(93) ? refund : random.oneOf("", "other"));
    }
    long part =
        random.chance(95) ? random.between(0, (int) order.total()) : random.oneOf(-1L, 1L << 40);
    return new RecordRefund(
        event,
        reference,
        "part-" + random.between(1, 9),
        random.chance(60) ? "" : random.oneOf(order.payment(), "second"),
        part);
  }

  private String randomPaymentReference(OrderView order) {
    return random.chance(90)
        ? "pay-" + order.reference()
        : random.oneOf("", "", "another", "x".repeat(129));
  }

  private long tokenOf(EventView event) {
    List<Long> holding = ObjectOwners.tokens(event);
    return holding.isEmpty() || random.onceIn(30) ? random.between(-9, 9) : random.oneOf(holding);
  }

  private Caller caller() {
    return random.chance(50)
        ? Caller.ORGANISER
        : new Caller.Buyer(SaleRuleCommandGenerator.codeHash(random));
  }
}
