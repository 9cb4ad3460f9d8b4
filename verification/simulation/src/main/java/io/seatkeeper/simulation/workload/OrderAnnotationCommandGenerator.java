package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.AdvanceOrderLink;
import io.seatkeeper.core.command.OrderCommand.ConfirmExpiredOrder;
import io.seatkeeper.core.command.OrderCommand.ExtendReservation;
import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import java.util.List;

/** Generates promo codes for orders, and the commands caused by slow buyers and banks. */
final class OrderAnnotationCommandGenerator {
  private final SeededRandom random;

  OrderAnnotationCommandGenerator(SeededRandom random) {
    this.random = random;
  }

  OrderCode randomPromoCode(EventView event) {
    if (random.chance(65)) {
      return OrderCode.NONE;
    }
    if (event.prices().hasTiers() && random.chance(30)) {
      return OrderCode.COMPLIMENTARY;
    }
    boolean percent = random.chance(60);
    List<TicketType> types = event.prices().ticketTypes();
    return new OrderCode(
        random.onceIn(60)
            ? random.oneOf("", "x".repeat(65))
            : random.oneOf("friends", "friends", "friends", "press"),
        random.oneOf(0, 1, 1, 2, 4),
        percent ? random.oneOf(10, 33, 100, random.onceIn(20) ? 101 : 50) : 0,
        percent ? 0 : random.between(random.onceIn(30) ? -1 : 0, 4000),
        types.isEmpty() || random.chance(60) ? List.of() : List.of(random.oneOf(types).key()));
  }

  /** A later deadline, counted from the order's opening; at times an earlier one. */
  Command extendReservation(int event, OrderView order) {
    long extendedUntil = order.annotations().extendedUntilWallMillis();
    long original =
        extendedUntil != 0 && random.chance(30)
            ? extendedUntil
            : order.openedWallMillis() + random.oneOf(0, 5_000, 600_000);
    return new ExtendReservation(
        event, order.reference(), original, original + random.oneOf(-1, 0, 60_000, 120_000));
  }

  /** More time for an open order, or the end of a refund that had succeeded. */
  Command nextCommand(int event, OrderView order) {
    if (order.state() == OrderState.OPEN || random.onceIn(12)) {
      long millis = random.chance(85) ? random.between(0, 20_000) : random.oneOf(-300, 100_000_000);
      return new ProlongOrder(event, order.reference(), order.payByLogMillis() + millis);
    }
    String refund =
        order.refunds().isEmpty() || random.onceIn(12)
            ? random.oneOf("refund-" + order.reference(), "part-1", "")
            : random.oneOf(order.refunds()).reference();
    return new RecordRefundFailure(event, order.reference(), refund);
  }

  /** A payment attempt, or the late confirmation of an order that has one; at times out of turn. */
  Command attemptOrLateConfirmation(int event, OrderView order) {
    if (random.chance(order.annotations().attempt().isNone() ? 8 : 88)) {
      return new ConfirmExpiredOrder(
          event, order.reference(), random.onceIn(40) ? -1 : random.oneOf(0, 1, 1, 2));
    }
    return new RecordPaymentAttempt(
        event,
        order.reference(),
        random.chance(92)
            ? "pay-" + order.reference()
            : random.oneOf("", "another", "x".repeat(129)),
        random.chance(90) ? "ideal" : random.oneOf("", "paypal"));
  }

  /** A reissue or an erased recipient; at times a stale or malformed one. */
  Command advanceLink(int event, OrderView order) {
    int generation = order.link().generation() + random.oneOf(1, 1, 1, 0, 0, 2, -1);
    String hash = generation == 0 || random.onceIn(30) ? "" : random.oneOf("a", "b").repeat(32);
    long seconds =
        random.chance(20)
            ? AdvanceOrderLink.KEEP_CODES
            : order.openedWallMillis() / 1000 + random.oneOf(0, 0, 600);
    return new AdvanceOrderLink(
        event,
        order.reference(),
        new OrderLink(generation, hash, random.onceIn(30) ? -1 : seconds, random.chance(30)));
  }
}
