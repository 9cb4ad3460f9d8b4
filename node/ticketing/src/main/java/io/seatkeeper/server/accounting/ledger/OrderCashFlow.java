package io.seatkeeper.server.accounting.ledger;

import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.Movement.Kind;
import io.seatkeeper.core.order.Movement.Waiver;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.accounting.receipts.ReceiptAmounts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Matches an order's movements with the changes that they settle. Payments settle its charges, and
 * refunds its credits, each in their order.
 */
public final class OrderCashFlow {
  private OrderCashFlow() {}

  /**
   * The part of a movement that belongs to one change.
   *
   * @param amount negative for money that left
   */
  public record Share(Movement movement, long amount) {}

  /**
   * The shares of each change. What settles none, such as a duplicate payment, goes to the last.
   */
  public static List<List<Share>> sharesByChange(OrderView order, List<ReceiptAmounts> changes) {
    Deque<Share> in = new ArrayDeque<>();
    Deque<Share> out = new ArrayDeque<>();
    List<Share> duplicates = new ArrayList<>();
    for (Share share : effectiveShares(order)) {
      if (isOfDuplicate(order, share.movement)) {
        duplicates.add(share);
      } else {
        (share.amount > 0 ? in : out).add(share);
      }
    }
    List<List<Share>> shares = new ArrayList<>();
    for (ReceiptAmounts change : changes) {
      shares.add(take(change.gross() > 0 ? in : out, change.gross()));
    }
    if (!shares.isEmpty()) {
      shares.getLast().addAll(in);
      shares.getLast().addAll(out);
      shares.getLast().addAll(duplicates);
    }
    return shares;
  }

  /**
   * The movements that had an effect. A refund and its reversal cancel out, unless each has a
   * receipt.
   */
  public static List<Share> effectiveShares(OrderView order) {
    List<String> undone = undoneReferences(order);
    return order.movements().stream()
        .filter(movement -> movement.isPayment() || !undone.contains(movement.reference()))
        .filter(movement -> movement.net() != 0)
        .map(movement -> new Share(movement, movement.net()))
        .toList();
  }

  /** A refund and its reversal, which have no receipts. */
  public record UndoneRefund(Movement refund, Movement reversal) {}

  public static List<UndoneRefund> undoneRefunds(OrderView order) {
    List<String> undone = undoneReferences(order);
    List<Movement> movements = order.ledger().movements();
    List<UndoneRefund> pairs = new ArrayList<>();
    for (Movement reversal : movements) {
      if (reversal.kind() == Kind.REVERSAL && undone.contains(reversal.reference())) {
        movements.stream()
            .filter(refund ->
                refund.returnsMoney()
                    && refund.reference().equals(reversal.reference())
                    && refund.payment().equals(reversal.payment()))
            .forEach(refund -> pairs.add(new UndoneRefund(refund, reversal)));
      }
    }
    return pairs;
  }

  private static List<String> undoneReferences(OrderView order) {
    List<String> undone = new ArrayList<>(order.ledger().reversals());
    for (Movement movement : order.ledger().movements()) {
      if (movement.kind() == Kind.REVERSAL && !movement.waiver().equals(Waiver.NONE)) {
        undone.remove(movement.reference());
      }
    }
    return undone;
  }

  /** Whether it is a duplicate payment, or returns the money of one. */
  public static boolean isOfDuplicate(OrderView order, Movement movement) {
    return order.ledger().duplicatePayments().contains(movement.payment());
  }

  private static List<Share> take(Deque<Share> queue, long amount) {
    List<Share> shares = new ArrayList<>();
    long left = amount;
    while (left != 0 && !queue.isEmpty()) {
      Share next = queue.remove();
      long part = Math.abs(next.amount) <= Math.abs(left) ? next.amount : left;
      shares.add(new Share(next.movement, part));
      left -= part;
      if (part != next.amount) {
        queue.addFirst(new Share(next.movement, next.amount - part));
      }
    }
    return shares;
  }
}
