package io.seatkeeper.core.order;

import io.seatkeeper.core.order.Movement.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * What an order stores about its money beyond its own payment, which its state implies. {@code
 * OrderView.movements} gives the whole ledger.
 *
 * @param movements in the order in which they were recorded; those without a stamp come first
 */
public record OrderLedger(List<Movement> movements, OrderCorrectionHistory corrections) {
  public static final OrderLedger EMPTY = new OrderLedger(List.of(), OrderCorrectionHistory.NONE);

  /** The limit on an order's additional payments, and likewise on its refunds and corrections. */
  public static final int MAX_ENTRIES = 50;

  public OrderLedger {
    movements = List.copyOf(movements);
  }

  public boolean isEmpty() {
    return movements.isEmpty() && corrections.isNone();
  }

  /** The payments that count towards the total, apart from the order's own. */
  public List<Movement> furtherPayments() {
    return select(Movement::countsTowardsTotal);
  }

  public List<Movement> deposits() {
    return select(movement -> movement.kind() == Kind.DEPOSIT);
  }

  public long depositTotal() {
    return deposits().stream().mapToLong(Movement::amount).sum();
  }

  /** The movements with the order's own payment, which follows its deposits. */
  public List<Movement> around(Movement ownPayment) {
    List<Movement> deposits = deposits();
    List<Movement> all = new ArrayList<>(movements);
    all.add(deposits.isEmpty() ? 0 : movements.indexOf(deposits.getLast()) + 1, ownPayment);
    return all;
  }

  /** The references of the duplicate payments. */
  public List<String> duplicatePayments() {
    return referencesOf(Kind.DUPLICATE_PAYMENT);
  }

  /** The references of the refunds that failed, and of the chargebacks that were won. */
  public List<String> reversals() {
    return referencesOf(Kind.REVERSAL);
  }

  /** The refunds and chargebacks that have not been reversed. */
  public List<Movement> refunds() {
    List<String> reversals = reversals();
    return select(movement -> movement.returnsMoney() && !reversals.contains(movement.reference()));
  }

  public long refundedOf(String payment) {
    long total = 0;
    for (Movement movement : movements) {
      total -= !movement.isPayment() && movement.payment().equals(payment) ? movement.net() : 0;
    }
    return total;
  }

  /** The retained fees that went back to the buyer after the order had ended. */
  public long waivedFees() {
    return movements.stream().mapToLong(movement -> movement.waiver().fee()).sum();
  }

  /**
   * Adds a movement. Before feature version 34, each kind was stored in a list of its own, so a
   * movement without a stamp takes the place that it has after a snapshot.
   */
  public OrderLedger with(Movement movement) {
    int at = movement.stamp() == null ? 0 : movements.size();
    while (at < movements.size()
        && movements.get(at).stamp() == null
        && legacyRank(movements.get(at)) <= legacyRank(movement)) {
      at++;
    }
    List<Movement> copy = new ArrayList<>(movements);
    copy.add(at, movement);
    return new OrderLedger(copy, corrections);
  }

  public OrderLedger without(Predicate<Movement> removed) {
    return new OrderLedger(select(removed.negate()), corrections);
  }

  public OrderLedger with(OrderCorrectionHistory newCorrections) {
    return new OrderLedger(movements, newCorrections);
  }

  private static int legacyRank(Movement movement) {
    return switch (movement.kind()) {
      case PAYMENT, DEPOSIT -> 0;
      case DUPLICATE_PAYMENT -> 1;
      case REFUND, CHARGEBACK -> 2;
      case REVERSAL, RETAINED_FEE -> 3;
    };
  }

  private List<String> referencesOf(Kind kind) {
    return movements.isEmpty()
        ? List.of()
        : movements.stream()
            .filter(movement -> movement.kind() == kind)
            .map(Movement::reference)
            .distinct()
            .toList();
  }

  private List<Movement> select(Predicate<Movement> filter) {
    return movements.isEmpty() ? movements : movements.stream().filter(filter).toList();
  }
}
