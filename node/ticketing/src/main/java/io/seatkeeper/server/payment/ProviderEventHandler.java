package io.seatkeeper.server.payment;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.OrderSteps.Ordered;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the notifications of payment providers. They tell of every payment, and nearly always an
 * order agrees by then: only the others are looked after.
 */
public final class ProviderEventHandler implements PaymentNews, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderEventHandler.class);

  /** So long a payment that goes well may be behind the provider's word. */
  private static final long PATIENCE_MILLIS = 2_000;

  private final TimeSource time;
  private final OrderSteps orders;
  private final Consumer<OrderName> lookAfter;
  private final DisputeDesk disputes;
  private final RefundCheck refunds;
  private final LostDisputes lost;
  private final List<PaymentProvider.Listening> listening = new ArrayList<>();

  /** Keeps disputes for the organiser. */
  @FunctionalInterface
  public interface DisputeDesk {
    /**
     * Keeps what is known of a dispute now; what is over stays over.
     *
     * @throws ProblemException when that is not possible now
     */
    void keep(OrderName order, Dispute dispute) throws InterruptedException;
  }

  /**
   * Begins to listen.
   *
   * @param lookAfter looks after a payment by and by
   */
  public ProviderEventHandler(
      OrderSteps orders,
      PaymentSettings settings,
      Consumer<OrderName> lookAfter,
      DisputeDesk disputes,
      TimeSource time) {
    this.time = time;
    this.orders = orders;
    this.lookAfter = lookAfter;
    this.disputes = disputes;
    this.refunds = new RefundCheck(orders, settings);
    this.lost = new LostDisputes(orders);
    listening.addAll(settings.providers().listen(each -> each.listen(this)));
  }

  @Override
  public void payment(OrderName order, Standing seen) {
    PeriodicTask.after(
        time,
        PATIENCE_MILLIS,
        () -> {
          try {
            Ordered ordered = orders.find(order);
            if (ordered == null
                || NextPaymentStep.next(ordered.order(), seen) != NextPaymentStep.Step.NOTHING) {
              lookAfter.accept(order);
            }
          } catch (ProblemException e) {
            LOG.debug("The payment of {} is looked after later: {}", order, e.getMessage());
            lookAfter.accept(order);
          }
        });
  }

  @Override
  public void refund(OrderName order, String payment) throws InterruptedException {
    refunds.check(order, payment);
  }

  @Override
  public void dispute(OrderName order, Dispute dispute) throws InterruptedException {
    if (dispute.state() == Dispute.State.LOST) {
      lost.settle(order, dispute);
    }
    disputes.keep(order, dispute);
  }

  @Override
  public void close() {
    listening.forEach(PaymentProvider.Listening::close);
  }
}
