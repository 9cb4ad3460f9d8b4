package io.seatkeeper.server.orders;

import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;

/** Lets later features take part in the steps of an order, whichever entry point takes them. */
public final class OrderHooks {

  private final List<Hook> payments = new CopyOnWriteArrayList<>();
  private final List<Hook> exchanges = new CopyOnWriteArrayList<>();

  private volatile BiPredicate<EventMetadata, String> lateBookingRule = (_, _) -> false;

  private volatile TicketRanking returnRanking = (_, _, facts) -> facts.tickets();

  /** Sorts an order's tickets as they are to be taken back. Not called on event loops. */
  @FunctionalInterface
  public interface TicketRanking {
    List<IssuedTicket> rank(Shard home, OrderView order, IssuedFacts facts);
  }

  /** Not called on event loops. */
  @FunctionalInterface
  public interface Hook {
    void run(EventMetadata event, String reference) throws InterruptedException;
  }

  /** Runs before an order is confirmed, and before a payment is recorded. */
  public void onPayment(Hook hook) {
    payments.add(hook);
  }

  /** Runs after an order has got other places. */
  public void onExchange(Hook hook) {
    exchanges.add(hook);
  }

  public void beforePayment(EventMetadata event, String reference) throws InterruptedException {
    for (Hook hook : payments) {
      hook.run(event, reference);
    }
  }

  public void afterExchange(EventMetadata event, String reference) throws InterruptedException {
    for (Hook hook : exchanges) {
      hook.run(event, reference);
    }
  }

  /** Sets the rule for whether an order that is paid after its expiry may be booked. */
  public void setLateBookingRule(BiPredicate<EventMetadata, String> rule) {
    lateBookingRule = rule;
  }

  public void setReturnRanking(TicketRanking ranking) {
    returnRanking = ranking;
  }

  public List<IssuedTicket> rankForReturn(Shard home, OrderView order, IssuedFacts facts) {
    return returnRanking.rank(home, order, facts);
  }

  public boolean allowsLateBooking(EventMetadata event, String reference) {
    return lateBookingRule.test(event, reference);
  }
}
