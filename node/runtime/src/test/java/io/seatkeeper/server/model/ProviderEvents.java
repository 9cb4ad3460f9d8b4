package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Books.Kind;
import io.seatkeeper.server.model.Books.Movement;
import io.seatkeeper.server.model.Books.Payment;
import io.seatkeeper.server.model.Ledger.Stage;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.OrderName;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Money that moves at the provider without a request to the node: refunds and disputes. */
final class ProviderEvents {
  private ProviderEvents() {}

  /** Staff refund all or a part of a card payment in the provider's dashboard. */
  static void refund(Run run) {
    run.order(order -> isRefundable(order) && order.is(Stage.BOOKED, Stage.ENDED))
        .ifPresent(order -> refund(run, order));
  }

  /** The same for an order that has ended with a retained fee. */
  static void refundFee(Run run) {
    run.order(order -> isRefundable(order) && order.is(Stage.ENDED) && order.retained() > 0)
        .ifPresent(order -> refund(run, order));
  }

  /** The node takes a refund at the provider for one that staff have recorded by hand. */
  private static boolean isRefundable(Order order) {
    return !sources(order).isEmpty() && !isRefundedByHand(order);
  }

  private static boolean isRefundedByHand(Order order) {
    return order.books.has(each ->
        each.is(Kind.REFUND)
            && !each.atProvider
            && each.method.till().isEmpty()
            && !order.books.isDuplicate(each.source()));
  }

  private static void refund(Run run, Order order) {
    Payment source = run.pick(sources(order));
    refund(run, order, source, amountOf(run, order, source));
  }

  private static void refund(Run run, Order order, Payment source, long amount) {
    run.log.add("  the provider refunds %d of %s".formatted(amount, source.reference()));
    run.node.provider.refunds.make(source.reference(), amount);
    run.node.provider.reportRefunds(nameOf(order), source.reference());
    order.returnAtProvider(Kind.REFUND, source, amount);
  }

  /** The buyer's bank rejects a refund that had succeeded, whoever made it. */
  static void failRefund(Run run) {
    pick(run, each -> each.is(Kind.REFUND) && each.atProvider && !each.reversed)
        .ifPresent(entry -> {
          Payment source = entry.movement.source();
          int position =
              entry.order.books.movements().stream()
                  .filter(each ->
                      each.is(Kind.REFUND) && each.atProvider && source.equals(each.payment))
                  .toList()
                  .indexOf(entry.movement);
          awaitMails(run);
          run.log.add("  refund %d of %s fails".formatted(position, source.reference()));
          run.node.provider.refunds.fail(source.reference(), position);
          run.node.provider.reportRefunds(nameOf(entry.order), source.reference());
          entry.order.reverse(entry.movement);
        });
  }

  static void loseDispute(Run run) {
    run.order(order -> !sources(order).isEmpty() && isDisputable(order))
        .ifPresent(order -> {
          Payment source = run.pick(sources(order));
          loseDispute(run, order, source, amountOf(run, order, source));
        });
  }

  /**
   * Leaves out the orders of sellers and senders, whose offers, invitations and automatic refunds a
   * dispute would change.
   */
  private static boolean isDisputable(Order order) {
    return !order.resold
        && order.seats.stream().noneMatch(seat -> seat.offered || seat.invited != null);
  }

  private static void loseDispute(Run run, Order order, Payment source, long amount) {
    awaitMails(run);
    Movement chargeback = order.returnAtProvider(Kind.CHARGEBACK, source, amount);
    chargeback.reference = "dispute/" + run.unique("dp");
    report(run, order, chargeback, Dispute.State.LOST);
  }

  /**
   * Overdraws a card payment that has a refund: by a chargeback of its whole amount or, after a
   * refund at a till, by a full refund in the provider's dashboard.
   */
  static void returnTwice(Run run) {
    run.pick(
            run.ledger.orders.stream()
                .filter(order -> !order.isDisputed() && isDisputable(order))
                .flatMap(
                    order -> order.books.refunds().stream().map(each -> new Entry(order, each)))
                .toList(),
            entry -> entry.movement.source().byProvider())
        .ifPresent(entry -> {
          Order order = entry.order;
          Payment source = entry.movement.source();
          long amount =
              order.books.movements().stream()
                  .filter(each -> each.isPayment() && source.equals(each.payment))
                  .mapToLong(each -> each.amount)
                  .sum();
          if (order.books.refunds().stream().noneMatch(refund -> refund.method.till().isEmpty())
              && !isRefundedByHand(order)) {
            awaitMails(run);
            refund(run, order, source, amount);
          } else {
            loseDispute(run, order, source, amount);
          }
        });
  }

  static void winDispute(Run run) {
    pick(run, each -> each.is(Kind.CHARGEBACK) && !each.reversed)
        .ifPresent(entry -> {
          report(run, entry.order, entry.movement, Dispute.State.WON);
          entry.order.reverse(entry.movement);
        });
  }

  private static void report(Run run, Order order, Movement chargeback, Dispute.State outcome) {
    String id = chargeback.reference.split("/", 2)[1];
    String payment = chargeback.source().reference();
    run.log.add(
        "  dispute %s over %d of %s is %s".formatted(id, chargeback.amount, payment, outcome));
    run.node.provider.reportDispute(
        nameOf(order),
        new Dispute(
            id,
            payment,
            outcome,
            "fraudulent",
            chargeback.amount,
            "EUR",
            run.now().toEpochMilli(),
            null));
  }

  /** These things happen weeks later, when buyers have been told of all that came before. */
  private static void awaitMails(Run run) {
    run.eventually(() -> MailChecks.all(run));
  }

  private static List<Payment> sources(Order order) {
    return order.books.payments().stream()
        .filter(payment -> payment.byProvider() && order.books.leftOf(payment) > 0)
        .toList();
  }

  /** All that is left of the payment, what is due, or any other part. */
  private static long amountOf(Run run, Order order, Payment source) {
    long left = order.books.leftOf(source);
    return switch (run.random.nextInt(4)) {
      case 0 -> left;
      case 1 -> order.surplus() > 0 ? Math.min(left, order.surplus()) : left;
      default -> 1 + run.random.nextLong(left);
    };
  }

  private record Entry(Order order, Movement movement) {}

  private static Optional<Entry> pick(Run run, Predicate<Movement> wanted) {
    return run.pick(
        run.ledger.orders.stream()
            .flatMap(order -> order.books.movements().stream().map(each -> new Entry(order, each)))
            .toList(),
        entry -> wanted.test(entry.movement));
  }

  private static OrderName nameOf(Order order) {
    return new OrderName(order.event.key, order.reference);
  }
}
