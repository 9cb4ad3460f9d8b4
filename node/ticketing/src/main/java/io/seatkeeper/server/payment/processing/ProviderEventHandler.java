package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentNews;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the notifications of payment providers. They arrive for every payment, and the order
 * nearly always matches already; only mismatches are reconciled.
 */
public final class ProviderEventHandler implements PaymentNews, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderEventHandler.class);

  /** The time by which a healthy payment may lag behind the provider's notification. */
  private static final long GRACE_MILLIS = 2_000;

  private final TimeSource time;
  private final PaymentOrderAccess orders;
  private final Consumer<OrderName> reconcileLater;
  private final DisputeSink disputes;
  private final RefundCheck refunds;
  private final ExternalRefunds external;
  private final List<PaymentProvider.Listening> listening = new ArrayList<>();

  /** Stores disputes for the organiser. */
  @FunctionalInterface
  public interface DisputeSink {
    /**
     * Stores a dispute's current state; a final status stays final.
     *
     * @throws ProblemException if that is not possible at the moment
     */
    void saveDispute(OrderName order, Dispute dispute) throws InterruptedException;

    /** The stored outcome of a dispute. */
    default Verdict verdictOf(OrderName order, String dispute) {
      return Verdict.UNDECIDED;
    }
  }

  /** The stored outcome of a dispute. */
  public enum Verdict {
    UNDECIDED,
    /** Won as a chargeback, which is final. */
    WON,
    LOST,
    /** Stored by a release in which a lost dispute left the tickets valid. */
    LOST_IN_EARLIER_RELEASE
  }

  /**
   * Starts listening.
   *
   * @param reconcileLater reconciles a payment in the background
   */
  public ProviderEventHandler(
      PaymentOrderAccess orders,
      PaymentSettings settings,
      Consumer<OrderName> reconcileLater,
      DisputeSink disputes,
      TimeSource time) {
    this.time = time;
    this.orders = orders;
    this.reconcileLater = reconcileLater;
    this.disputes = disputes;
    this.refunds = new RefundCheck(orders, settings);
    this.external = new ExternalRefunds(orders);
    listening.addAll(settings.providers().listen(provider -> provider.listen(this)));
  }

  @Override
  public void payment(OrderName order, Standing standing) {
    PeriodicTask.after(
        time,
        completesRedirect(order, standing) ? 0 : GRACE_MILLIS,
        () -> {
          try {
            if (orders.isInAnotherCell(order)) {
              return;
            }
            OrderContext context = orders.find(order);
            if (context == null
                || NextPaymentStep.decide(context.order(), standing)
                    != NextPaymentStep.Step.NOTHING) {
              reconcileLater.accept(order);
            }
          } catch (ProblemException e) {
            LOG.debug("Could not check the payment of {}; will retry: {}", order, e.getMessage());
            reconcileLater.accept(order);
          }
        });
  }

  /** No node is working on such a payment, so there is nothing to wait for. */
  private boolean completesRedirect(OrderName order, Standing standing) {
    if (!(standing instanceof Standing.Taken(String payment))) {
      return false;
    }
    try {
      OrderContext context = orders.isInAnotherCell(order) ? null : orders.find(order);
      return context != null
          && context.order().state() == OrderState.OPEN
          && context.order().annotations().attempt().payment().equals(payment);
    } catch (ProblemException _) {
      return false;
    }
  }

  @Override
  public void refund(OrderName order, String payment) throws InterruptedException {
    if (orders.isInAnotherCell(order)) {
      return;
    }
    if (orders.isOnHold(order)) {
      // The provider then reports the refund again.
      throw new IllegalStateException("order " + order + " is on hold, so its refund has to wait");
    }
    refunds.check(order, payment);
  }

  @Override
  public void dispute(OrderName order, Dispute dispute) throws InterruptedException {
    if (orders.isInAnotherCell(order)) {
      return;
    }
    // Only a chargeback can be won after it was lost. A closed inquiry is an earlier stage.
    boolean chargeback = dispute.kind() == Dispute.Kind.CHARGEBACK;
    if (dispute.state() == Dispute.State.LOST) {
      Verdict verdict = disputes.verdictOf(order, dispute.id());
      if (verdict == Verdict.WON && chargeback) {
        // A loss can turn into a win, but not the other way round: this report is out of date.
        return;
      }
      external.recordLoss(order, dispute, verdict == Verdict.LOST_IN_EARLIER_RELEASE);
    } else if (dispute.state() == Dispute.State.WON && chargeback) {
      external.recordWin(order, dispute);
    }
    disputes.saveDispute(order, dispute);
  }

  @Override
  public void close() {
    listening.forEach(PaymentProvider.Listening::close);
  }
}
