package io.seatkeeper.server.orders.baskets;

import static io.seatkeeper.server.state.commands.CommandDispatcher.tryRun;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.orders.OrderBodies.DuePayment;
import io.seatkeeper.server.orders.OrderBodies.Refund;
import io.seatkeeper.server.orders.baskets.BasketMessages.Action;
import io.seatkeeper.server.orders.baskets.BasketMessages.Change;
import io.seatkeeper.server.orders.baskets.BasketMessages.CommandKey;
import io.seatkeeper.server.orders.baskets.BasketMessages.Member;
import io.seatkeeper.server.orders.baskets.BasketMessages.Requester;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Applies order operations to each order in a basket. Its only additional rule is that a basket is
 * booked entirely or not at all.
 */
record BasketOperations(BasketService baskets) {

  /** Books all orders; if one has ended, ends the others and throws the rejection. */
  void confirm(Requester requester, List<Member> orders, String payment)
      throws InterruptedException {
    if (wasPaid(orders)) {
      return;
    }
    try {
      for (Member member : orders) {
        apply(requester, member, Action.CONFIRM, payment);
      }
    } catch (ProblemException e) {
      if (e.problem().is(Rejection.ORDER_ENDED)) {
        rollBack(requester, orders);
      }
      throw e;
    }
  }

  /** Records the payment for each order. If the basket cannot be booked, all of it is due. */
  void capture(Requester requester, List<Member> orders, String payment)
      throws InterruptedException {
    boolean wasPaid = wasPaid(orders);
    boolean whole = true;
    for (Member member : orders) {
      if (whole || wasPaid) {
        // It may have been authorised under another reference.
        whole &=
            tryRun(
                () ->
                    tryRun(
                        () -> apply(requester, member, Action.CONFIRM, payment),
                        Rejection.PAYMENT_DIFFERS),
                Rejection.ORDER_ENDED);
      }
    }
    if (!whole && !wasPaid) {
      rollBack(requester, orders);
    }
    for (Member member : orders) {
      if (!member.free()) {
        apply(requester, member, Action.CAPTURE, payment);
      }
    }
  }

  /** Once a whole basket is paid, its orders change independently. */
  private static boolean wasPaid(List<Member> orders) {
    return orders.stream().anyMatch(Member::paid);
  }

  /** Ends the orders that are open or confirmed. The hold token keeps the places of open ones. */
  void rollBack(Requester requester, List<Member> orders) throws InterruptedException {
    for (Member member : orders) {
      tryRun(() -> apply(requester, member, Action.ROLL_BACK, ""), Rejection.ORDER_ENDED);
    }
  }

  void cancel(Requester requester, List<Member> orders) throws InterruptedException {
    for (Member member : orders) {
      tryRun(() -> apply(requester, member, Action.CANCEL, ""), Rejection.ORDER_ENDED);
    }
  }

  private Empty apply(Requester requester, Member order, Action action, String payment)
      throws InterruptedException {
    return baskets.apply.on(
        order.cell(),
        new Change(requester, order.event(), order.body().order(), action, payment, "", null));
  }

  /**
   * Records one refund of all that is due. A reference that is known changes nothing, unless this
   * is the retry of a request that was cut short.
   *
   * @param keys gives the request's key for one of its commands
   */
  void refund(
      Requester requester, List<Member> orders, String refund, Function<String, RequestKey> keys)
      throws InterruptedException {
    BiFunction<Member, String, Change> change =
        (order, payment) ->
            new Change(
                requester,
                order.event(),
                order.body().order(),
                Action.REFUND,
                payment,
                refund,
                CommandKey.of(keys.apply(order.group() + "/" + payment)));
    boolean known = false;
    boolean retry = false;
    for (Member member : orders) {
      for (Refund oldRefund : Objects.requireNonNull(member.body().refunds())) {
        if (oldRefund.refund().equals(refund)) {
          known = true;
          Change oldChange = change.apply(member, oldRefund.payment());
          retry |= baskets.wasApplied.on(member.cell(), oldChange).value();
        }
      }
    }
    if (known && !retry) {
      return;
    }
    if (!known && orders.stream().allMatch(member -> member.body().refundDue() == 0)) {
      throw Problem.of(Rejection.REFUND_NOT_DUE, orders.getFirst().body().order()).toException();
    }
    for (Member member : orders) {
      for (DuePayment duePayment : Objects.requireNonNull(member.body().paymentsDue())) {
        baskets.apply.on(member.cell(), change.apply(member, duePayment.payment()));
      }
    }
  }
}
