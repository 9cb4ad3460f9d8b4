package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.AdvanceOrderLink;
import io.seatkeeper.core.command.OrderCommand.ConvertOrder;
import io.seatkeeper.core.command.OrderCommand.ExtendReservation;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.OrderAnnotations;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.core.order.PromoCodeUsage;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.issuing.IssuingRules;
import io.seatkeeper.simulation.money.BalanceRules;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;

/** Model rules for promo codes, payment deadline extensions and receipts. */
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
    ModelRejection.throwIf(!possible, Rejection.MALFORMED_COMMAND, "code");
  }

  void checkPromoCodeLimit(int event, String code, int limit) {
    int uses = 0;
    for (PromoCodeUsage use : promoCodeUsage(event)) {
      uses += use.code().equals(code) ? use.orders() : 0;
    }
    ModelRejection.throwIf(limit > 0 && uses >= limit, Rejection.CODE_USED_UP, code);
  }

  /** The codes of an event with the orders that count, by name. */
  List<PromoCodeUsage> promoCodeUsage(int event) {
    TreeMap<String, PromoCodeUsage> uses = new TreeMap<>();
    for (OrderView order : shard.orders) {
      OrderAnnotations marks = order.annotations();
      boolean counts =
          List.of(OrderState.OPEN, OrderState.CONFIRMED, OrderState.CAPTURED)
              .contains(order.state());
      if (counts && marks.codeEvent() == event && !marks.code().isEmpty()) {
        PromoCodeUsage before =
            uses.getOrDefault(marks.code(), new PromoCodeUsage(marks.code(), 0, 0));
        uses.put(
            marks.code(),
            new PromoCodeUsage(
                marks.code(), before.orders() + 1, before.saved() + marks.discount()));
      }
    }
    return List.copyOf(uses.values());
  }

  /** An order's lines with the prices that its code leaves. */
  static List<OrderLine> applyDiscount(OpenOrder command, List<OrderLine> lines) {
    OrderCode code = command.code();
    List<OrderLine> result = new ArrayList<>();
    for (OrderLine line : lines) {
      boolean named =
          code.ticketTypes().isEmpty() || code.ticketTypes().contains(line.ticketType());
      long price = line.price();
      if (named && line.event() == command.event()) {
        // What is taken off is rounded up.
        price -= (price * code.percent() + 99) / 100 + code.amount();
      }
      price = Math.max(0, price);
      result.add(
          new OrderLine(
              line.event(),
              line.object(),
              line.quantity(),
              line.ticketType(),
              price,
              price == 0 && line.price() > 0 ? 0 : line.fee(),
              line.typeName()));
    }
    return result;
  }

  /** An open order with more time; the same one when it has just that already. */
  OrderView prolongOrder(ProlongOrder command, OrderView order) {
    boolean booked = order.state() == OrderState.CONFIRMED || order.state() == OrderState.CAPTURED;
    ModelRejection.throwIf(booked, Rejection.ORDER_STEP_NOT_POSSIBLE, order.state());
    ModelRejection.throwIf(order.state() != OrderState.OPEN, Rejection.ORDER_ENDED, order.state());
    long payBy = command.payByLogMillis();
    boolean prolonged = order.annotations().prolonged();
    if (prolonged && payBy == order.payByLogMillis()) {
      return order;
    }
    ModelRejection.throwIf(
        prolonged && shard.featureVersion < 34, Rejection.ORDER_PROLONGED, order.reference());
    ModelRejection.throwIf(
        payBy <= order.payByLogMillis(), Rejection.MALFORMED_COMMAND, "payByLogMillis");
    for (OrderLine line : order.lines()) {
      NaiveEvent event = shard.events.get(line.event());
      boolean tooLong = event != null && payBy - shard.now > event.settings.maxHoldMillis();
      ModelRejection.throwIf(
          tooLong, Rejection.TOKEN_LEASE_TOO_LONG, event == null ? "" : event.key);
    }
    OrderAnnotations marks = order.annotations();
    return withAnnotations(
        order.withDeadline(payBy),
        new OrderAnnotations(
            marks.code(),
            marks.codeEvent(),
            marks.discount(),
            true,
            0,
            0,
            null,
            marks.note(),
            0,
            marks.tickets(),
            marks.attempt(),
            marks.link(),
            marks.issued()));
  }

  /** An order with its only payment attempt. */
  static OrderView withAttempt(RecordPaymentAttempt command, OrderView order) {
    ModelRejection.throwIf(
        BalanceRules.chargedAmount(order) == 0, Rejection.PAYMENT_NOT_NEEDED, order.reference());
    PaymentAttempt attempt = new PaymentAttempt(command.payment(), command.method());
    ModelRejection.throwIf(
        !List.of(PaymentAttempt.NONE, attempt).contains(order.annotations().attempt()),
        Rejection.PAYMENT_DIFFERS,
        order.reference());
    return withAnnotations(order, order.annotations().withAttempt(attempt));
  }

  /** Links are ordered by their generation, and then by the erasure of their recipient. */
  static long rank(OrderLink link) {
    return 2L * link.generation() + (link.recipientErased() ? 1 : 0);
  }

  Outcome advanceLink(AdvanceOrderLink command, OrderRules orders) {
    OrderLink link = command.link();
    ModelRejection.throwIf(
        link.generation() < 0
            || link.keyHash().length() != (link.generation() > 0 ? 32 : 0)
            || link.codesFromSeconds() >>> 32 != 0,
        Rejection.MALFORMED_COMMAND,
        "link");
    OrderView order = orders.requireOrder(command);
    OrderLink old = order.link();
    if (rank(link) > rank(old)) {
      boolean same = link.generation() == old.generation();
      long from =
          Collections.max(
              List.of(
                  link.codesFromSeconds(),
                  old.codesFromSeconds() + 1,
                  order.changedWallMillis() / 1000 + 1));
      OrderLink next =
          new OrderLink(
              link.generation(),
              same ? old.keyHash() : link.keyHash(),
              same || link.codesFromSeconds() == 0 ? old.codesFromSeconds() : from,
              link.recipientErased());
      shard.beginChange();
      shard.replaceOrder(
          order,
          withAnnotations(order, order.annotations().withLink(next)),
          same ? TicketAction.ERASE_RECIPIENT : TicketAction.REISSUE);
    }
    return new Outcome.OrderConfirmed(order.reference(), 0);
  }

  /** Publishes nothing. */
  Outcome convert(ConvertOrder command) {
    OrderView order = shard.requireOrder(command);
    OrderView converted = IssuingRules.convert(command, order);
    if (!converted.equals(order)) {
      shard.beginChange();
      shard.orders.set(shard.orders.indexOf(order), converted);
    }
    return new Outcome.OrderConfirmed(order.reference(), 0);
  }

  /** A token lives a minute longer than its open order. */
  void extendTokenPastOrder(OrderView order) {
    NaiveToken token = shard.knownToken(order.token());
    if (token != null) {
      token.deadlineLogMillis = Math.max(token.deadlineLogMillis, order.payByLogMillis() + 60_000);
    }
  }

  /** A reservation with another deadline; the same one when it has that deadline already. */
  OrderView extendReservation(ExtendReservation command, OrderView order) {
    boolean reserved = order.state() == OrderState.CONFIRMED && !order.payment().isEmpty();
    ModelRejection.throwIf(!reserved, Rejection.ORDER_STEP_NOT_POSSIBLE, order.state());
    long until = command.untilWallMillis();
    long extendedUntil = order.annotations().extendedUntilWallMillis();
    boolean mayShorten = shard.featureVersion >= 32;
    List<Long> deadlines =
        mayShorten && extendedUntil != 0
            ? List.of(extendedUntil)
            : List.of(command.originalWallMillis(), extendedUntil);
    boolean shortens =
        mayShorten && deadlines.contains(command.originalWallMillis()) && until > shard.wallMillis;
    ModelRejection.throwIf(
        !shortens && deadlines.stream().anyMatch(deadline -> deadline > until),
        Rejection.MALFORMED_COMMAND,
        "untilWallMillis");
    if (deadlines.contains(until)) {
      return order;
    }
    ModelRejection.throwIf(
        deadlines.stream().allMatch(deadline -> deadline <= shard.wallMillis),
        Rejection.ORDER_ENDED,
        OrderState.EXPIRED);
    return withAnnotations(
        order.withState(order.state(), shard.wallMillis), order.annotations().extendedUntil(until));
  }

  /** A paid order with the next number of its first event. */
  OrderView withReceiptNumber(OrderView order) {
    if (shard.featureVersion < 10) {
      return order;
    }
    int receipts = 0;
    for (OrderView other : shard.orders) {
      boolean sameSeries = other.annotations().receiptSeries() == shard.receiptSeries;
      receipts += other.receipt() > 0 && other.event() == order.event() && sameSeries ? 1 : 0;
    }
    OrderAnnotations marks = order.annotations();
    return withAnnotations(
        order,
        new OrderAnnotations(
            marks.code(),
            marks.codeEvent(),
            marks.discount(),
            marks.prolonged(),
            receipts + 1,
            shard.receiptSeries,
            marks.paid(),
            marks.note(),
            marks.extendedUntilWallMillis(),
            marks.tickets(),
            marks.attempt(),
            marks.link(),
            marks.issued()));
  }

  static OrderView withAnnotations(OrderView order, OrderAnnotations marks) {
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
