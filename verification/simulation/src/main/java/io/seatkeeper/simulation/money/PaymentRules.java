package io.seatkeeper.simulation.money;

import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.RecordPartPayment;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.Movement.Kind;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Model rules for an order's own payment, its deposits, and its further and duplicate payments. */
public record PaymentRules(ModelOrders shard) {
  static final long MAX_MONEY = 1_000_000_000_000L;

  public Outcome record(RecordPayment command) {
    checkText(command.payment(), 1, "payment");
    boolean possible = command.taken() >= 0 && command.taken() <= MAX_MONEY;
    ModelRejection.throwIf(!possible, Rejection.MALFORMED_COMMAND, "taken");
    OrderView order = requirePayable(command);
    boolean another = !order.payment().isEmpty() && !order.payment().equals(command.payment());
    if (another && !isFirstPayment(command, order)) {
      ModelRejection.throwIf(!command.evenSecond(), Rejection.PAYMENT_DIFFERS, order.reference());
      return store(order, withSecondPayment(command, order));
    }
    ModelRejection.throwIf(
        !isOfPrice(command, order), Rejection.PAYMENT_DIFFERS, order.reference());
    if (order.wasCaptured()) {
      return store(order, order);
    }
    boolean ofAmount = command.taken() != 0 && BalanceRules.takesAnyAmount(order);
    OrderView charged =
        ofAmount
            ? new CorrectedCopies(shard.wallMillis()).withChargedAmount(order, command.taken())
            : order;
    return store(order, paid(charged, command.payment(), shard.stamp()));
  }

  public Outcome record(RecordPartPayment command) {
    String payment = command.payment();
    long amount = command.amount();
    checkMovement(payment, amount);
    OrderView order = requirePayable(command);
    long price = BalanceRules.chargedAmount(order);
    boolean own = payment.equals(order.payment());
    long known = own && order.wasCaptured() ? price : BalanceRules.extraAmount(order, payment);
    if (known > 0) {
      ModelRejection.throwIf(known != amount, Rejection.PAYMENT_DIFFERS, order.reference());
      return store(order, order);
    }
    long open = order.state().isBooked() ? order.total() - BalanceRules.netPaid(order) : 0;
    if (command.outstanding() != 0) {
      ModelRejection.throwIf(open <= 0, Rejection.ORDER_STEP_NOT_POSSIBLE, order.state());
      ModelRejection.throwIf(
          open != command.outstanding(), Rejection.ORDER_CORRECTED, order.reference());
    }
    ModelRejection.throwIf(own && amount < open, Rejection.PAYMENT_DIFFERS, order.reference());
    if (order.state() != OrderState.CONFIRMED || amount < open) {
      checkRoom(order.ledger().furtherPayments());
    }
    if (!order.wasCaptured()) {
      Movement deposit = Movement.payment(Kind.DEPOSIT, payment, amount, shard.stamp());
      return store(
          order,
          amount == price
              ? paid(order, payment, shard.stamp())
              : afterDeposits(
                  new CorrectedCopies(shard.wallMillis()).withFurtherPayment(order, deposit)));
    }
    return store(order, withFurtherPayment(order, payment, amount));
  }

  private OrderView withFurtherPayment(OrderView order, String payment, long amount) {
    OrderView next =
        new CorrectedCopies(shard.wallMillis())
            .withFurtherPayment(
                order, Movement.payment(Kind.PAYMENT, payment, amount, shard.stamp()));
    return shard.featureVersion() >= 34
            && order.state() == OrderState.REFUNDED
            && BalanceRules.netPaid(next) > 0
        ? next.withPayment(OrderState.REFUND_DUE, shard.wallMillis(), order.payment(), "")
        : next;
  }

  /** An order whose total, state or deposits have just changed. */
  public OrderView afterDeposits(OrderView order) {
    if (order.wasCaptured() || order.ledger().deposits().isEmpty()) {
      return order;
    }
    long open = order.total() - BalanceRules.netPaid(order);
    if (order.state() == OrderState.CONFIRMED && open > 0) {
      return new CorrectedCopies(shard.wallMillis()).withChargedAmount(order, open);
    }
    Movement last = order.ledger().deposits().getLast();
    List<Movement> others = new ArrayList<>(order.ledger().movements());
    others.remove(last);
    OrderView without =
        order.withLedger(new OrderLedger(others, order.corrections()), shard.wallMillis());
    OrderView paid =
        paid(
            new CorrectedCopies(shard.wallMillis()).withChargedAmount(without, last.amount()),
            last.payment(),
            last.stamp());
    return paid.state() == OrderState.REFUND_DUE && BalanceRules.netPaid(paid) == 0
        ? paid.withState(OrderState.REFUNDED, shard.wallMillis())
        : paid;
  }

  public static void checkText(String text, int minLength, String subject) {
    ModelRejection.throwIf(
        text.length() < minLength || text.length() > 128, Rejection.MALFORMED_COMMAND, subject);
  }

  static void checkMovement(String payment, long amount) {
    checkText(payment, 1, "payment");
    ModelRejection.throwIf(amount < 1 || amount > MAX_MONEY, Rejection.MALFORMED_COMMAND, "amount");
  }

  static void checkRoom(List<?> entries) {
    ModelRejection.throwIf(entries.size() >= 50, Rejection.TOO_MUCH_STATE, "payments of an order");
  }

  private OrderView requirePayable(OrderCommand command) {
    OrderView order = shard.requireOrder(command);
    ModelRejection.throwIf(
        BalanceRules.chargedAmount(order) == 0, Rejection.PAYMENT_NOT_NEEDED, order.reference());
    ModelRejection.throwIf(
        order.state() == OrderState.OPEN, Rejection.ORDER_NOT_CONFIRMED, order.reference());
    return order;
  }

  private OrderView paid(OrderView order, String payment, @Nullable Stamp stamp) {
    OrderView stamped = order.withAnnotations(order.annotations().withPaid(stamp));
    return order.state() == OrderState.CONFIRMED
        ? shard.withReceiptNumber(
            stamped.withPayment(OrderState.CAPTURED, shard.wallMillis(), payment, ""))
        : stamped.withPayment(OrderState.REFUND_DUE, shard.wallMillis(), payment, "");
  }

  private static boolean isOfPrice(RecordPayment command, OrderView order) {
    return command.taken() == 0
        || command.taken() == BalanceRules.chargedAmount(order)
        || BalanceRules.takesAnyAmount(order);
  }

  /** Whether this is the order's first captured payment, and covers its price. */
  private boolean isFirstPayment(RecordPayment command, OrderView order) {
    boolean known = order.wasCaptured() || BalanceRules.extraAmount(order, command.payment()) > 0;
    return shard.featureVersion() >= 12
        && command.evenSecond()
        && isOfPrice(command, order)
        && !known;
  }

  private OrderView withSecondPayment(RecordPayment command, OrderView order) {
    long known = BalanceRules.extraAmount(order, command.payment());
    if (known > 0) {
      ModelRejection.throwIf(
          command.taken() != 0 && command.taken() != known,
          Rejection.PAYMENT_DIFFERS,
          order.reference());
      return order;
    }
    long price = BalanceRules.chargedAmount(order);
    ModelRejection.throwIf(
        !order.wasCaptured() && command.taken() != 0 && command.taken() != price,
        Rejection.ORDER_STEP_NOT_POSSIBLE,
        order.state());
    if (order.wasCaptured() && command.taken() > 0) {
      return withFurtherPayment(order, command.payment(), command.taken());
    }
    Movement duplicate =
        Movement.payment(Kind.DUPLICATE_PAYMENT, command.payment(), price, shard.stamp());
    return order.withLedger(order.ledger().with(duplicate), shard.wallMillis());
  }

  private Outcome store(OrderView order, OrderView next) {
    if (!next.equals(order)) {
      shard.store(order, next);
    }
    return new Outcome.PaymentRecorded(order.reference(), next.state());
  }
}
