package io.seatkeeper.simulation.money;

import io.seatkeeper.core.command.OrderCommand.RecordProviderRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.Movement.Kind;
import io.seatkeeper.core.order.Movement.Waiver;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.issuing.IssuingRules;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Model rules for refunds, chargebacks and their reversals. */
public record RefundRules(ModelOrders shard, PaymentRules payments) {
  public Outcome record(RecordRefund command) {
    PaymentRules.checkText(command.refund(), 1, "refund");
    PaymentRules.checkText(command.payment(), 0, "payment");
    ModelRejection.throwIf(command.amount() < 0, Rejection.MALFORMED_COMMAND, "amount");
    OrderView order = shard.requireOrder(command);
    if (order.ledger().reversals().contains(command.refund())) {
      return new Outcome.RefundRecorded(order.reference());
    }
    for (Movement refund : recordsOf(order, command.refund())) {
      if (command.payment().isEmpty() || command.payment().equals(refund.payment())) {
        ModelRejection.throwIf(
            command.amount() != 0 && command.amount() != refund.amount(),
            Rejection.PAYMENT_DIFFERS,
            order.reference());
        return new Outcome.RefundRecorded(order.reference());
      }
    }
    String payment = command.payment().isEmpty() ? firstDue(order) : command.payment();
    long due = BalanceRules.refundDue(order, payment);
    ModelRejection.throwIf(
        due == 0 && order.state() == OrderState.REFUNDED,
        Rejection.PAYMENT_DIFFERS,
        order.reference());
    ModelRejection.throwIf(due == 0, Rejection.REFUND_NOT_DUE, order.reference());
    ModelRejection.throwIf(command.amount() > due, Rejection.REFUND_TOO_LARGE, order.reference());
    long amount = command.amount() == 0 ? due : command.amount();
    OrderView next =
        settled(
            with(order, List.of(Movement.refund(command.refund(), payment, amount, shard.stamp()))),
            command.refund());
    boolean implied =
        shard.featureVersion() < 34
            && !BalanceRules.isCorrected(order)
            && next.state() != order.state();
    shard.store(order, implied ? next.withLedger(order.ledger(), shard.wallMillis()) : next);
    return new Outcome.RefundRecorded(order.reference());
  }

  public Outcome record(RecordProviderRefund command) {
    PaymentRules.checkText(command.refund(), 1, "refund");
    PaymentRules.checkMovement(command.payment(), command.amount());
    OrderView order = shard.requireOrder(command);
    if (order.ledger().reversals().contains(command.refund())
        || !recordsOf(order, command.refund()).isEmpty()) {
      return new Outcome.RefundRecorded(order.reference());
    }
    List<Movement> shares = shares(command, order);
    ModelRejection.throwIf(shares.isEmpty(), Rejection.REFUND_NOT_DUE, order.reference());
    PaymentRules.checkRoom(order.ledger().refunds());
    OrderView next = with(order, shares);
    long lost = BalanceRules.netPaid(order) - BalanceRules.netPaid(next);
    long unplanned = order.wasCaptured() ? lost - Math.max(0, BalanceRules.netBalance(order)) : 0;
    if (unplanned <= 0 && BalanceRules.overdraft(next) == 0) {
      shard.store(order, settled(payments.afterDeposits(next), command.refund()));
    } else if (order.state() == OrderState.CAPTURED
        && (command.keepsTickets() || BalanceRules.netPaid(next) > 0)) {
      shares.add(shares.removeLast().withWaiver(new Waiver(unplanned, 0)));
      IssuedFacts facts = IssuingRules.known(order, shard.featureVersion());
      shard.store(
          order,
          new CorrectedCopies(shard.wallMillis())
              .withTotalChangedBy(with(order, shares), facts, -unplanned));
    } else {
      OrderView ended =
          order.state().isBooked() ? order.withState(OrderState.REFUND_DUE, 0) : order;
      long fee = Math.max(0, lost - BalanceRules.netBalance(ended));
      shares.add(shares.removeLast().withWaiver(new Waiver(0, fee)));
      int freed = shard.store(order, settled(with(ended, shares), command.refund()));
      if (order.state().isBooked()) {
        return new Outcome.OrderCancelled(order.reference(), OrderState.REFUNDED, freed);
      }
    }
    return new Outcome.RefundRecorded(order.reference());
  }

  public Outcome record(RecordRefundFailure command) {
    String reference = command.refund();
    PaymentRules.checkText(reference, 1, "refund");
    OrderView order = shard.requireOrder(command);
    if (order.ledger().reversals().contains(reference)) {
      return new Outcome.RefundFailureRecorded(order.reference(), order.state());
    }
    List<Movement> refunds = recordsOf(order, reference);
    ModelRejection.throwIf(
        refunds.isEmpty() && BalanceRules.refundDue(order) == 0,
        Rejection.REFUND_NOT_DUE,
        order.reference());
    long price = priceWonBack(order, refunds);
    IssuedFacts facts = IssuingRules.known(order, shard.featureVersion());
    ModelRejection.throwIf(
        price > 0 && facts == null, Rejection.ORDER_STEP_NOT_POSSIBLE, order.state());
    ModelRejection.throwIf(
        order.ledger().reversals().size() >= 50, Rejection.TOO_MUCH_STATE, "refunds of an order");
    OrderView next =
        reversed(order.withLedger(order.explicitLedger(), 0), reference, refunds, price)
            .withPayment(OrderState.REFUND_DUE, shard.wallMillis(), order.payment(), "");
    if (order.state() != OrderState.REFUNDED || BalanceRules.netBalance(next) == 0) {
      String settledBy = order.refund().equals(reference) ? "" : order.refund();
      if (order.refund().equals(reference) && BalanceRules.overdraft(order) > 0) {
        for (Movement other : order.refunds()) {
          settledBy = refunds.contains(other) ? settledBy : other.reference();
        }
      }
      next =
          reversed(order, reference, refunds, price)
              .withPayment(order.state(), shard.wallMillis(), order.payment(), settledBy);
    }
    next =
        price > 0
            ? new CorrectedCopies(shard.wallMillis()).withTotalChangedBy(next, facts, price)
            : payments.afterDeposits(next);
    shard.store(order, next);
    return new Outcome.RefundFailureRecorded(order.reference(), next.state());
  }

  private long priceWonBack(OrderView order, List<Movement> refunds) {
    long price = 0;
    for (Movement refund : refunds) {
      if (refund.kind() == Kind.CHARGEBACK
          && !BalanceRules.isSecondPayment(order, refund.payment())) {
        price += refund.stamp() == null ? refund.amount() : refund.waiver().price();
      }
    }
    return shard.featureVersion() < 34 || order.state() != OrderState.CAPTURED
        ? 0
        : Math.min(price, order.corrections().goodwillTotal());
  }

  private OrderView reversed(
      OrderView order, String reference, List<Movement> refunds, long price) {
    if (shard.featureVersion() < 34 || refunds.isEmpty()) {
      List<Movement> others = new ArrayList<>(order.ledger().movements());
      others.removeAll(refunds);
      return with(
          order.withLedger(new OrderLedger(others, order.corrections()), 0),
          List.of(Movement.reversalOfUnlisted(reference, shard.stamp())));
    }
    List<Movement> reversals = new ArrayList<>();
    for (Movement refund : refunds) {
      Waiver waiver =
          new Waiver(
              reversals.size() == refunds.size() - 1 ? -price : 0,
              reference.startsWith("dispute/") ? -refund.waiver().fee() : 0);
      reversals.add(
          new Movement(
              Kind.REVERSAL, reference, refund.payment(), refund.amount(), waiver, shard.stamp()));
    }
    return with(order, reversals);
  }

  /** The named payment gives all that it can, and then the others in their order. */
  private List<Movement> shares(RecordProviderRefund command, OrderView order) {
    Map<String, Long> left = BalanceRules.leftByPayment(order);
    Map<String, Long> sources = new LinkedHashMap<>();
    sources.put(command.payment(), BalanceRules.refundDue(order, command.payment()));
    if (left.containsKey(command.payment())) {
      sources.putAll(left);
      if (shard.featureVersion() >= 35 && order.wasCaptured() && !command.keepsTickets()) {
        sources.put(command.payment(), command.amount());
      }
    }
    List<Movement> shares = new ArrayList<>();
    sources.forEach((payment, available) -> {
      long rest = command.amount() - shares.stream().mapToLong(Movement::amount).sum();
      if (rest > 0 && available > 0) {
        shares.add(
            Movement.refund(command.refund(), payment, Math.min(rest, available), shard.stamp()));
      }
    });
    return shares;
  }

  private static String firstDue(OrderView order) {
    List<String> all = new ArrayList<>(BalanceRules.leftByPayment(order).keySet());
    all.addAll(order.ledger().duplicatePayments());
    all.removeIf(payment -> BalanceRules.refundDue(order, payment) == 0);
    return all.isEmpty() ? "" : all.getFirst();
  }

  private static List<Movement> recordsOf(OrderView order, String reference) {
    return order.refunds().stream().filter(refund -> refund.reference().equals(reference)).toList();
  }

  private OrderView with(OrderView order, List<Movement> movements) {
    OrderLedger ledger = order.ledger();
    for (Movement movement : movements) {
      ledger = ledger.with(movement);
    }
    return order.withLedger(ledger, shard.wallMillis());
  }

  private OrderView settled(OrderView order, String refund) {
    return order.state() == OrderState.REFUND_DUE && BalanceRules.netBalance(order) == 0
        ? order.withPayment(OrderState.REFUNDED, shard.wallMillis(), order.payment(), refund)
        : order;
  }
}
