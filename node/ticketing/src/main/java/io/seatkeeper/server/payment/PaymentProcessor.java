package io.seatkeeper.server.payment;

import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.FailOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.PaymentOrderAccess.KeyedStep;
import io.seatkeeper.server.payment.PaymentOrderAccess.Ordered;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.payment.Standing.GivenUp;
import io.seatkeeper.server.payment.Standing.Returned;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives orders' payments through their steps: authorised, confirmed in the log, captured, recorded
 * in the log.
 *
 * <p>It needs no state of its own. Each step is idempotent in the log or at the provider, and the
 * next step follows from the order and the provider's status ({@link NextPaymentStep}), so any node
 * can resume an interrupted payment.
 */
public final class PaymentProcessor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PaymentProcessor.class);
  private static final int MAX_STEPS = 8;
  private static final int TRIES = 5;
  private static final long PAUSE_MILLIS = 200;

  /** The states in which a payment taken at a till is not yet recorded in the log. */
  private static final Set<OrderState> AWAITS_RECORD =
      Set.of(OrderState.CONFIRMED, OrderState.CANCELLED, OrderState.VOIDED);

  private final PaymentOrderAccess orders;
  private final TimeSource time;
  private final Providers providers;
  private final ProviderCalls calls;
  private final PriceDifferencePayments differences;
  private final Refunds refunds;
  private final RefundCheck returned;
  private final PaymentScheduler scheduler;
  private final PendingPaymentChecks notices = new PendingPaymentChecks(this::isKnown);
  private final InFlightPayments payments;
  private final List<PaymentProvider.Listening> listening = new ArrayList<>();
  private final AtomicLong unanswered = new AtomicLong();
  private final AtomicLong twice = new AtomicLong();
  private volatile boolean closed;

  /** The result of reconciling a payment. */
  public enum Answer {
    /** No provider could know of the payment, now or later. */
    NOBODY,
    /** No result: the provider did not respond, or the payment is already being processed. */
    SILENCE,
    /** The provider reported the status, and the resulting steps were taken. */
    HEARD
  }

  public PaymentProcessor(PaymentOrderAccess orders, PaymentSettings settings, TimeSource time) {
    this(orders, settings, time, new PaymentClock(time, 1));
  }

  PaymentProcessor(
      PaymentOrderAccess orders, PaymentSettings settings, TimeSource time, PaymentClock clock) {
    this.time = time;
    this.orders = orders;
    this.providers = settings.providers();
    this.calls = new ProviderCalls(settings);
    this.differences = new PriceDifferencePayments(orders, calls, this::take);
    this.refunds = new Refunds(orders, providers, calls, this::take);
    this.returned = new RefundCheck(orders, settings);
    this.scheduler = new PaymentScheduler(orders, providers, settings.mostUnderWay(), clock);
    this.payments = new InFlightPayments(scheduler);
    listening.addAll(providers.listen(each -> each.listen(this::lookAfter)));
  }

  /** The number of payments that callers are currently waiting for. */
  public int underWay() {
    return payments.count();
  }

  public int waiting() {
    return scheduler.waiting();
  }

  /** The estimated queueing time for a payment that starts now. */
  public long waitMillis() {
    return scheduler.waitMillis();
  }

  public boolean isWaiting(OrderName name) {
    return scheduler.isWaiting(name);
  }

  /** The queue ahead of an order's payment; null if it is negligible. */
  public @Nullable PaymentQueuePosition ahead(OrderName name) {
    return scheduler.ahead(name);
  }

  /** The number of provider calls that got no response in time. */
  public long unanswered() {
    return unanswered.get();
  }

  /** The number of provider calls rejected because the shop's keys or prices are wrong. */
  public long refused() {
    return providers.all().stream().mapToLong(PaymentProvider::refused).sum();
  }

  /** The number of payments refunded immediately because their order already had one. */
  public long returnedAtOnce() {
    return twice.get();
  }

  /** Pays an order whose buyer has not approved a payment yet. */
  public CompletableFuture<Standing> pay(OrderName name, @Nullable Card card) {
    return pay(name, card, "", null);
  }

  /**
   * Pays an order or its price difference after a change, or joins the payment in progress.
   *
   * @param card null for an order that costs nothing
   * @param approval the secret with which the buyer claims to have approved the payment; empty for
   *     none
   * @param key stored in the idempotency cache once the order is confirmed or the difference is
   *     recorded
   * @return completes when the payment can make no more progress for now: the order shows how far
   *     it got, and the provider's last status whether the buyer needs to act
   * @throws ProblemException if too many payments are in progress, or so many are queued that the
   *     order would expire before its turn
   */
  public CompletableFuture<Standing> pay(
      OrderName name, @Nullable Card card, String approval, @Nullable RequestKey key) {
    return payments.begin(name, card, approval, () -> buy(name, new Attempt(card, key)));
  }

  /** A buyer's request to pay. */
  private record Attempt(@Nullable Card card, @Nullable RequestKey key) {}

  private @Nullable Standing buy(OrderName name, Attempt attempt) throws InterruptedException {
    try {
      return drive(name, attempt);
    } catch (UnansweredException e) {
      left(name, e);
      return null;
    } catch (NotDoneException e) {
      throw e.refusal();
    }
  }

  /**
   * Reconciles a payment that may have been interrupted. Not for event loops.
   *
   * @throws ProblemException if the log does not respond
   */
  public Answer settle(OrderName name) throws InterruptedException {
    if (orders.isOnHold(name)) {
      return Answer.SILENCE;
    }
    Ordered ordered = orders.find(name);
    OfflinePayment own = ordered == null ? null : OfflinePayment.of(ordered.order());
    if (ordered == null || own == null) {
      return askProvider(name);
    }
    if (!own.way().isLater() && AWAITS_RECORD.contains(ordered.order().state())) {
      take(name, (event, order) -> new RecordPayment(event, order, own.reference()));
    }
    return Answer.NOBODY;
  }

  /**
   * Reconciles a payment of which only the provider can know: the buyer may have started paying by
   * card.
   */
  Answer askProvider(OrderName name) throws InterruptedException {
    if ((payments.of(name) != null && !scheduler.isWaiting(name)) || orders.isOnHold(name)) {
      return Answer.SILENCE;
    }
    try {
      return drive(name, null) == null ? Answer.NOBODY : Answer.HEARD;
    } catch (UnansweredException e) {
      left(name, e);
      return Answer.SILENCE;
    } catch (NotDoneException e) {
      LOG.info("The payment of {} has stalled: {}", name, e.getMessage());
      return Answer.SILENCE;
    }
  }

  /**
   * Refunds an order through its provider. Not for event loops.
   *
   * @throws ProblemException if there is nothing to refund, or the provider does not make the
   *     refund
   */
  public void refund(OrderName name) throws InterruptedException {
    try {
      refunds.refund(name);
    } catch (NotDoneException e) {
      throw e.refusal();
    } catch (UnansweredException e) {
      left(name, e);
      throw Problem.of(
              ProblemCode.PROVIDER_SILENT,
              "The provider has not confirmed the refund. Retry: the payment will be refunded only"
                  + " once.")
          .thrown();
    }
  }

  /**
   * Returns the provider's last status; null if no provider could know of the payment.
   *
   * @param attempt null if no buyer is waiting
   */
  private @Nullable Standing drive(OrderName name, @Nullable Attempt attempt)
      throws InterruptedException {
    Card card = attempt == null ? null : attempt.card;
    RequestKey key = attempt == null ? null : attempt.key;
    Ordered ordered = orders.find(name);
    if (ordered == null) {
      return null;
    }
    OrderState state = ordered.order().state();
    if (ordered.order().isFree()) {
      if (attempt != null && state == OrderState.OPEN) {
        take(name, new KeyedStep((event, order) -> new ConfirmOrder(event, order, ""), key));
      }
      return null;
    }
    PaymentProvider provider = providers.of(ordered.mode());
    if (provider == null) {
      return null;
    }
    if (state == OrderState.REFUND_DUE && !ordered.order().payment().isEmpty()) {
      // The money may be back, and the answer that said so lost: nobody is to return it twice.
      returned.check(name, ordered.order().payment());
    }
    if (!name.difference().isEmpty()) {
      return differences.goOn(name, ordered, provider);
    }
    if (card != null && ordered.order().owed() > 0) {
      return differences.pay(name, ordered, provider, card, key);
    }
    Charge charge = Charge.of(name, ordered);
    Standing standing =
        card != null && state == OrderState.OPEN
            ? calls.ask(() -> provider.authorise(charge, card))
            : calls.ask(() -> provider.find(charge));
    return follow(name, ordered, provider, standing, key);
  }

  /** Takes steps until the log and the provider agree. */
  private Standing follow(
      OrderName name,
      Ordered first,
      PaymentProvider provider,
      Standing firstStanding,
      @Nullable RequestKey key)
      throws InterruptedException {
    Ordered ordered = first;
    Standing standing = firstStanding;
    for (int steps = 0; steps < MAX_STEPS; steps++) {
      NextPaymentStep.Step step = NextPaymentStep.next(ordered.order(), standing);
      if (step == NextPaymentStep.Step.NOTHING) {
        PaymentApprovalOrderExtender.extendIfNeeded(orders, name, ordered, standing);
        return standing;
      }
      PaymentOrderAccess.Step logged = logged(step, standing, key);
      if (logged == null) {
        Standing next = provided(step, provider, Charge.of(name, ordered));
        if (next.equals(standing)) {
          return standing;
        }
        standing = next;
        continue;
      }
      Outcome outcome = take(name, logged);
      Ordered then = orders.find(name);
      boolean still = then != null && then.order().state() == ordered.order().state();
      if (then == null || (still && outcome instanceof Refused)) {
        LOG.warn("The payment of {} has stalled at {}: {}", name, step, outcome);
        return standing;
      }
      ordered = then;
    }
    return standing;
  }

  /** The command for a step in the log; null for a step at the provider. */
  private static PaymentOrderAccess.@Nullable Step logged(
      NextPaymentStep.Step step, Standing standing, @Nullable RequestKey key) {
    return switch (step) {
      case CONFIRM ->
          new KeyedStep((event, order) -> new ConfirmOrder(event, order, payment(standing)), key);
      case FAIL -> FailOrder::new;
      case VOID -> VoidOrder::new;
      case RECORD_PAYMENT -> (event, order) -> new RecordPayment(event, order, payment(standing));
      case RECORD_REFUND ->
          (event, order) -> new RecordRefund(event, order, ((Returned) standing).refund());
      case CAPTURE, GIVE_UP, REFUND, NOTHING -> null;
    };
  }

  private static String payment(Standing standing) {
    return switch (standing) {
      case Authorised(String payment) -> payment;
      case Taken(String payment) -> payment;
      default -> throw new IllegalStateException("no payment reference in status " + standing);
    };
  }

  private Standing provided(NextPaymentStep.Step step, PaymentProvider provider, Charge charge)
      throws InterruptedException {
    return switch (step) {
      case CAPTURE -> {
        Standing captured = calls.ask(() -> provider.capture(charge));
        yield captured instanceof Declined ? new GivenUp(charge.payment()) : captured;
      }
      case GIVE_UP -> calls.ask(() -> provider.giveUp(charge));
      case REFUND -> {
        LOG.warn(
            "{} was paid twice; refunding the second payment through the provider", charge.name());
        twice.incrementAndGet();
        yield calls.ask(() -> provider.refund(charge));
      }
      default -> throw new IllegalStateException(step + " is a step for the log, not the provider");
    };
  }

  /** Submits a step, retrying while the log is unavailable; steps are idempotent. */
  private Outcome take(OrderName name, PaymentOrderAccess.Step step) throws InterruptedException {
    for (int tried = 1; true; tried++) {
      try {
        return orders.take(name, step);
      } catch (ProblemException e) {
        if (tried == TRIES || closed || e.problem().status() < 500) {
          throw e;
        }
        time.sleep(Duration.ofMillis(PAUSE_MILLIS * tried));
      }
    }
  }

  /**
   * Reconciles a payment in the background, retrying until its status is known. Any provider
   * notification is a hint to do so; processing that is already in progress finishes first.
   */
  public void lookAfter(OrderName name) {
    CompletableFuture<Standing> flight = payments.of(name);
    if (flight == null || scheduler.isWaiting(name)) {
      notices.take(name);
    } else {
      var _ = flight.whenComplete((_, _) -> notices.take(name));
    }
  }

  private boolean isKnown(OrderName name) throws InterruptedException {
    if (orders.find(name) == null) {
      LOG.warn(
          "The provider reported order {}, which does not exist or was deleted; check with the"
              + " provider whether a refund is due",
          name);
      return true;
    }
    return askProvider(name) != Answer.SILENCE;
  }

  private void left(OrderName name, UnansweredException e) {
    unanswered.incrementAndGet();
    LOG.debug("The payment status of {} is unknown for now: {}", name, e.getMessage());
  }

  /** Stops accepting payments; those in progress are finished by later reconciliation. */
  @Override
  public void close() {
    closed = true;
    scheduler.close();
    listening.forEach(PaymentProvider.Listening::close);
    notices.close();
  }

  /** The refunds of an order's payment at its provider; none if that cannot tell now. */
  public List<MadeRefund> refundsMade(OrderName name) throws InterruptedException {
    return refunds.made(name);
  }
}
