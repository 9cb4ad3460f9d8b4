package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.ExtendReservation;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.order.OrderAnnotations;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.OrderLedger.Refund;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.PromoCodeUsage;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.money.BalanceRules;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Model rules for promo codes, payment deadline extensions, receipts and bounced refunds. */
final class OrderAnnotationRules {
  private static final long MAX_MONEY = 1_000_000_000_000L;

  private final NaiveShard shard;

  OrderAnnotationRules(NaiveShard shard) {
    this.shard = shard;
  }

  void checkShape(OrderCode code) {
    if (code.equals(OrderCode.NONE)) {
      return;
    }
    boolean possible =
        !code.code().isEmpty()
            && code.code().length() <= 64
            && code.mostOrders() >= 0
            && code.percent() >= 0
            && code.percent() <= 100
            && code.amount() >= 0
            && code.amount() <= MAX_MONEY
            && (code.percent() == 0 || code.amount() == 0)
            && code.ticketTypes().size() <= 32;
    ModelRejection.when(!possible, Rejection.MALFORMED_COMMAND, "code");
  }

  void checkUses(OpenOrder command) {
    OrderCode code = command.code();
    int uses = 0;
    for (PromoCodeUsage use : uses(command.event())) {
      uses += use.code().equals(code.code()) ? use.orders() : 0;
    }
    ModelRejection.when(
        code.mostOrders() > 0 && uses >= code.mostOrders(), Rejection.CODE_USED_UP, code.code());
  }

  /** The codes of an event with the orders that count, by name. */
  List<PromoCodeUsage> uses(int event) {
    TreeMap<String, PromoCodeUsage> uses = new TreeMap<>();
    for (OrderView order : shard.orders) {
      OrderAnnotations marks = order.marks();
      boolean counts =
          List.of(OrderState.OPEN, OrderState.CONFIRMED, OrderState.CAPTURED)
              .contains(order.state());
      if (counts && marks.codeEvent() == event && !marks.code().isEmpty()) {
        PromoCodeUsage before =
            uses.getOrDefault(marks.code(), new PromoCodeUsage(marks.code(), 0, 0));
        uses.put(
            marks.code(),
            new PromoCodeUsage(marks.code(), before.orders() + 1, before.saved() + marks.saved()));
      }
    }
    return List.copyOf(uses.values());
  }

  /** An order's lines with the prices that its code leaves. */
  static List<OrderLine> reduced(OpenOrder command, List<OrderLine> lines) {
    OrderCode code = command.code();
    List<OrderLine> reduced = new ArrayList<>();
    for (OrderLine line : lines) {
      boolean named =
          code.ticketTypes().isEmpty() || code.ticketTypes().contains(line.ticketType());
      long price = line.price();
      if (named && line.event() == command.event()) {
        // What is taken off is rounded up.
        price -= (price * code.percent() + 99) / 100 + code.amount();
      }
      price = Math.max(0, price);
      reduced.add(
          new OrderLine(
              line.event(),
              line.object(),
              line.quantity(),
              line.ticketType(),
              price,
              price == 0 && line.price() > 0 ? 0 : line.fee(),
              line.typeName()));
    }
    return reduced;
  }

  /** An open order with more time; the same one when it has just that already. */
  OrderView prolonged(ProlongOrder command, OrderView order) {
    boolean booked = order.state() == OrderState.CONFIRMED || order.state() == OrderState.CAPTURED;
    ModelRejection.when(booked, Rejection.ORDER_STEP_NOT_POSSIBLE, order.state());
    ModelRejection.when(order.state() != OrderState.OPEN, Rejection.ORDER_ENDED, order.state());
    long payBy = command.payByLogMillis();
    if (order.marks().prolonged()) {
      ModelRejection.when(
          payBy != order.payByLogMillis(), Rejection.ORDER_PROLONGED, order.reference());
      return order;
    }
    ModelRejection.when(
        payBy <= order.payByLogMillis(), Rejection.MALFORMED_COMMAND, "payByLogMillis");
    for (OrderLine line : order.lines()) {
      NaiveEvent event = shard.events.get(line.event());
      boolean tooLong = event != null && payBy - shard.now > event.settings.maxHoldMillis();
      ModelRejection.when(tooLong, Rejection.TOKEN_LEASE_TOO_LONG, event == null ? "" : event.key);
    }
    OrderAnnotations marks = order.marks();
    return marked(
        order.payableUntil(payBy),
        new OrderAnnotations(
            marks.code(),
            marks.codeEvent(),
            marks.saved(),
            true,
            0,
            0,
            List.of(),
            marks.note(),
            0,
            marks.tickets()));
  }

  /** A token lives a minute longer than its open order. */
  void outliveOrder(OrderView order) {
    NaiveToken token = shard.knownToken(order.token());
    if (token != null) {
      token.deadlineLogMillis = Math.max(token.deadlineLogMillis, order.payByLogMillis() + 60_000);
    }
  }

  /** A reservation with a later deadline; the same one when it has that deadline already. */
  OrderView extended(ExtendReservation command, OrderView order) {
    boolean reserved = order.state() == OrderState.CONFIRMED && !order.payment().isEmpty();
    ModelRejection.when(!reserved, Rejection.ORDER_STEP_NOT_POSSIBLE, order.state());
    long until = command.untilWallMillis();
    List<Long> earlier =
        List.of(command.originalWallMillis(), order.marks().extendedUntilWallMillis());
    ModelRejection.when(
        earlier.stream().anyMatch(each -> each > until),
        Rejection.MALFORMED_COMMAND,
        "untilWallMillis");
    if (earlier.contains(until)) {
      return order;
    }
    ModelRejection.when(
        earlier.stream().allMatch(each -> each <= shard.wallMillis),
        Rejection.ORDER_ENDED,
        OrderState.EXPIRED);
    return marked(order.in(order.state(), shard.wallMillis), order.marks().extendedUntil(until));
  }

  /** A paid order with the next number of its first event. */
  OrderView numbered(OrderView order) {
    if (shard.behaviourVersion < 10) {
      return order;
    }
    int receipts = 0;
    for (OrderView other : shard.orders) {
      boolean sameSeries = other.marks().receiptSeries() == shard.receiptSeries;
      receipts += other.receipt() > 0 && other.event() == order.event() && sameSeries ? 1 : 0;
    }
    OrderAnnotations marks = order.marks();
    return marked(
        order,
        new OrderAnnotations(
            marks.code(),
            marks.codeEvent(),
            marks.saved(),
            marks.prolonged(),
            receipts + 1,
            shard.receiptSeries,
            marks.failedRefunds(),
            marks.note(),
            marks.extendedUntilWallMillis(),
            marks.tickets()));
  }

  /** An order after a refund came back; the same one when that is known. */
  OrderView failed(RecordRefundFailure command, OrderView order) {
    String failed = command.refund();
    OrderAnnotations marks = order.marks();
    if (marks.failedRefunds().contains(failed)) {
      return order;
    }
    boolean known = order.refunds().stream().anyMatch(refund -> refund.refund().equals(failed));
    ModelRejection.when(
        !known && BalanceRules.due(order) == 0, Rejection.REFUND_NOT_DUE, order.reference());
    ModelRejection.when(
        marks.failedRefunds().size() >= 50, Rejection.TOO_MUCH_STATE, "refunds of an order");
    List<String> all = new ArrayList<>(marks.failedRefunds());
    all.add(failed);
    OrderView marked =
        marked(
            order,
            new OrderAnnotations(
                marks.code(),
                marks.codeEvent(),
                marks.saved(),
                marks.prolonged(),
                marks.receipt(),
                marks.receiptSeries(),
                all,
                marks.note(),
                marks.extendedUntilWallMillis(),
                marks.tickets()));

    OrderView open =
        marked
            .paid(OrderState.REFUND_DUE, shard.wallMillis, order.payment(), "")
            .with(without(failed, order.refunds(), order), shard.wallMillis);
    long due = open.total();
    for (Refund refund : open.ledger().refunds()) {
      due -= refund.payment().equals(order.payment()) ? refund.amount() : 0;
    }
    due = BalanceRules.isCorrected(order) ? BalanceRules.counted(open) : due;
    if (order.state() == OrderState.REFUNDED && due > 0) {
      return open;
    }
    String settledBy = order.refund().equals(failed) ? "" : order.refund();
    return marked
        .with(without(failed, order.ledger().refunds(), order), shard.wallMillis)
        .paid(order.state(), shard.wallMillis, order.payment(), settledBy);
  }

  private static OrderLedger without(String failed, List<Refund> refunds, OrderView order) {
    List<Refund> left = refunds.stream().filter(each -> !each.refund().equals(failed)).toList();
    return new OrderLedger(order.ledger().secondPayments(), left, order.ledger().corrections());
  }

  static OrderView marked(OrderView order, OrderAnnotations marks) {
    return new OrderView(
        order.workspace(),
        order.group(),
        order.reference(),
        order.token(),
        order.buyer(),
        order.state(),
        order.currency(),
        order.lines(),
        order.orderFee(),
        order.total(),
        order.payByLogMillis(),
        order.openedWallMillis(),
        order.changedWallMillis(),
        order.idempotencyId(),
        order.payment(),
        order.refund(),
        order.ledger(),
        marks);
  }
}
