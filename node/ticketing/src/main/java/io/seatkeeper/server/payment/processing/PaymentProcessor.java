package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.UnansweredException;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.method.OrderPayment;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.method.RefundProgress;
import io.seatkeeper.server.payment.pacing.CheckSlots;
import io.seatkeeper.server.payment.pacing.PaymentSlots;
import io.seatkeeper.server.payment.pacing.ProviderOutages;
import io.seatkeeper.server.payment.pacing.WatchedPayments;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.KeyedStep;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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

  private static final int MAX_ATTEMPTS = 5;
  private static final long PAUSE_MILLIS = 200;
  private static final int UNLIMITED_READS_PER_SECOND = 32;

  /** The states in which a payment taken at a till is not yet recorded in the log. */
  private static final Set<OrderState> AWAITS_RECORD =
      Set.of(OrderState.CONFIRMED, OrderState.CANCELLED, OrderState.VOIDED);

  private final PaymentOrderAccess orders;
  private final TimeSource time;
  private final Providers providers;
  private final ProviderCalls calls;
  private final PriceDifferencePayments differences;
  private final PaymentStepRunner steps;
  private final Refunds refunds;
  private final RefundCheck refundCheck;
  private final CheckSlots checkSlots;
  private final ProviderOutages outages;
  private final WatchedPayments<OrderName> watched;
  private final PaymentScheduler scheduler;
  private final PendingPaymentChecks pendingChecks;
  private final InFlightPayments payments;
  private final List<PaymentProvider.Listening> listening = new ArrayList<>();
  private final AtomicLong unanswered = new AtomicLong();
  private volatile boolean closed;

  /** The result of reconciling a payment. */
  public enum ReconcileResult {
    /** No provider could know of the payment, now or later. */
    NO_PAYMENT,
    /** No result: the provider did not respond, or the payment is already being processed. */
    UNKNOWN,
    /** The order must not be processed yet. Unlike a failure, this has no time limit. */
    ON_HOLD,
    /** The provider reported the status, and the resulting steps were taken. */
    RECONCILED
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
    this.differences = new PriceDifferencePayments(orders, calls, this::submitWithRetry);
    this.steps = new PaymentStepRunner(orders, calls, this::submitWithRetry);
    this.refunds = new Refunds(orders, settings, calls, this::submitWithRetry, time);
    this.refundCheck = new RefundCheck(orders, settings);
    this.checkSlots =
        new CheckSlots(() -> providers.ownReadsPerSecond().orElse(UNLIMITED_READS_PER_SECOND));
    this.watched = new WatchedPayments<>(time);
    this.outages = new ProviderOutages(time);
    this.scheduler =
        new PaymentScheduler(
            orders, providers, settings.mostUnderWay(), checkSlots, clock, outages, time);
    this.payments = new InFlightPayments(scheduler);
    this.pendingChecks = new PendingPaymentChecks(this::tryReconcile, checkSlots.awaited());
    listening.addAll(providers.listen(provider -> provider.listen(this::reconcileLater)));
  }

  /** The limit for payments that are checked as a routine at once. */
  PaymentSlots routineCheckSlots() {
    return checkSlots.routine();
  }

  /** The number of payments that callers are currently waiting for. */
  public int inFlightCount() {
    return payments.count();
  }

  public int queuedCount() {
    return scheduler.queuedCount();
  }

  /** The estimated queueing time for a payment that starts now. */
  public long waitMillis() {
    return scheduler.waitMillis();
  }

  public boolean isQueued(OrderName name) {
    return scheduler.isQueued(name);
  }

  /** The queue ahead of an order's payment; null if it is negligible. */
  public @Nullable PaymentQueuePosition queuePosition(OrderName name) {
    return scheduler.queuePosition(name);
  }

  /** The number of provider calls that got no response in time. */
  public long unansweredCalls() {
    return unanswered.get();
  }

  /** Whether the latest payments that buyers attempted on this node got no response. */
  public boolean isProviderDown(Mode mode) {
    return outages.isDown(mode);
  }

  /** The number of provider calls rejected because the shop's keys or prices are wrong. */
  public long rejectedCalls() {
    return providers.all().stream().mapToLong(PaymentProvider::refused).sum();
  }

  /** The number of payments refunded immediately because their order already had one. */
  public long duplicateRefunds() {
    return steps.duplicateRefunds();
  }

  /** Pays an order whose buyer has not approved a payment yet. */
  public CompletableFuture<Standing> pay(OrderName name, @Nullable Card card) {
    return pay(name, card, List.of(), "", null);
  }

  /**
   * Pays an order or its price difference after a change, or joins the payment in progress.
   *
   * @param card null for an order that costs nothing
   * @param methods the methods that the buyer's form offered beside cards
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
      OrderName name,
      @Nullable Card card,
      List<PaymentMethod> methods,
      String approval,
      @Nullable RequestKey key) {
    scheduler.onPaymentRequest(name);
    return payments.startOrJoin(
        name, card, approval, () -> attemptPayment(name, new Attempt(card, methods, key)));
  }

  /** A buyer's request to pay. */
  private record Attempt(
      @Nullable Card card, List<PaymentMethod> offered, @Nullable RequestKey key) {}

  private @Nullable Standing attemptPayment(OrderName name, Attempt attempt)
      throws InterruptedException {
    try {
      return advancePayment(name, attempt);
    } catch (UnansweredException e) {
      recordUnanswered(name, e);
      return null;
    } catch (NotDoneException e) {
      throw e.toProblem();
    }
  }

  /**
   * Reconciles a payment that may have been interrupted. Not for event loops.
   *
   * @throws ProblemException if the log does not respond
   */
  public ReconcileResult reconcile(OrderName name) throws InterruptedException {
    if (orders.isOnHold(name)) {
      return ReconcileResult.ON_HOLD;
    }
    OrderContext context = orders.find(name);
    if (context != null && isPollDeferred(name, context)) {
      return ReconcileResult.RECONCILED;
    }
    OfflinePayment payment = context == null ? null : OfflinePayment.of(context.order());
    if (context == null || payment == null) {
      return reconcileWithProvider(name);
    }
    if (!payment.method().isDeferred() && AWAITS_RECORD.contains(context.order().state())) {
      submitWithRetry(name, (event, order) -> new RecordPayment(event, order, payment.reference()));
    }
    return context.order().annotations().attempt().isNone()
        ? ReconcileResult.NO_PAYMENT
        : reconcileWithProvider(name);
  }

  private boolean isPollDeferred(OrderName name, OrderContext context) {
    PaymentProvider provider = providers.of(context.mode());
    return provider != null
        && context.order().state() == OrderState.OPEN
        && !context.order().annotations().attempt().isNone()
        && provider.defersPoll(context.toCharge(name));
  }

  /**
   * Reconciles a payment of which only the provider can know: the buyer may have started paying by
   * card.
   */
  ReconcileResult reconcileWithProvider(OrderName name) throws InterruptedException {
    if ((payments.find(name) != null && !scheduler.isQueued(name)) || orders.isOnHold(name)) {
      return ReconcileResult.UNKNOWN;
    }
    Mode awaited = modeIfAwaited(name);
    try {
      Standing standing = advancePayment(name, null);
      // An undecided status may come from the client's cache, and proves nothing.
      if (awaited != null && isDecided(standing)) {
        outages.onAnswer(awaited);
      }
      return standing == null ? ReconcileResult.NO_PAYMENT : ReconcileResult.RECONCILED;
    } catch (UnansweredException e) {
      recordUnanswered(name, e);
      if (awaited != null) {
        outages.onNoAnswer(awaited);
      }
      return ReconcileResult.UNKNOWN;
    } catch (NotDoneException e) {
      LOG.info("The payment of {} has stalled: {}", name, e.getMessage());
      return ReconcileResult.UNKNOWN;
    }
  }

  private static boolean isDecided(@Nullable Standing standing) {
    return switch (standing) {
      case null -> false;
      case Standing.Unknown _, Standing.Pending _, Standing.AwaitsBuyer _ -> false;
      default -> true;
    };
  }

  /**
   * A buyer who is back from the bank waits for a lookup as others do for their payment.
   *
   * @return null unless the order is open, and somebody has just read it
   */
  private @Nullable Mode modeIfAwaited(OrderName name) {
    OrderContext context = watched.wasJustRead(name) ? orders.find(name) : null;
    return context != null && context.order().state() == OrderState.OPEN ? context.mode() : null;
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
      throw e.toProblem();
    } catch (UnansweredException e) {
      recordUnanswered(name, e);
      throw Problem.of(
              ProblemCode.PROVIDER_SILENT,
              "The provider has not confirmed the refund. Retry: the payment will be refunded only"
                  + " once.")
          .toException();
    }
  }

  /**
   * Returns the provider's last status; null if no provider could know of the payment.
   *
   * @param attempt null if no buyer is waiting
   */
  private @Nullable Standing advancePayment(OrderName name, @Nullable Attempt attempt)
      throws InterruptedException {
    Card card = attempt == null ? null : attempt.card;
    RequestKey key = attempt == null ? null : attempt.key;
    OrderContext context = orders.find(name);
    if (context == null) {
      return null;
    }
    OrderState state = context.order().state();
    if (context.order().isFree()) {
      if (attempt != null && state == OrderState.OPEN) {
        submitWithRetry(
            name, new KeyedStep((event, order) -> new ConfirmOrder(event, order, ""), key));
      }
      return null;
    }
    PaymentProvider provider = providers.of(context.mode());
    if (provider == null) {
      return null;
    }
    if (state == OrderState.REFUND_DUE && !context.order().payment().isEmpty()) {
      // The money may be back, and the answer that said so lost: nobody is to return it twice.
      refundCheck.check(name, context.order().payment());
      context = Objects.requireNonNullElse(orders.find(name), context);
    }
    if (!name.difference().isEmpty()) {
      return differences.resume(name, context, provider);
    }
    if (card != null && OrderPayment.hasBalance(context.order())) {
      return differences.pay(name, context, provider, card, key);
    }
    Charge charge = context.toCharge(name);
    PaymentAttempt lastAttempt = context.order().annotations().attempt();
    if (!lastAttempt.isNone()) {
      provider.resumeAttempt(charge, lastAttempt);
    }
    Standing standing =
        attempt != null && card != null && state == OrderState.OPEN
            ? authorise(provider, charge, card, attempt.offered)
            : calls.call(() -> provider.find(charge));
    return steps.run(name, context, provider, standing, key);
  }

  private Standing authorise(
      PaymentProvider provider, Charge charge, Card card, List<PaymentMethod> offered)
      throws InterruptedException {
    try {
      Standing standing = calls.call(() -> provider.authorise(charge, card, offered));
      // A provider's client may put a buyer off without having called it.
      if (!(standing instanceof Standing.Pending)) {
        outages.onAnswer(charge.mode());
      }
      return standing;
    } catch (NotDoneException e) {
      // A client rejects an impossible amount without a call.
      if (provider.amountFault(charge.currency(), charge.amount()) == null) {
        outages.onAnswer(charge.mode());
      }
      throw e;
    } catch (UnansweredException e) {
      outages.onNoAnswer(charge.mode());
      scheduler.extendDuringOutage(charge.name());
      throw e;
    }
  }

  /**
   * Voids a payment that still awaits its buyer, which fails the order. A payment that has got
   * further completes instead. Not for event loops.
   *
   * @throws ProblemException if the provider or the log does not respond
   */
  public void abandon(OrderName name) throws InterruptedException {
    try {
      OrderContext context = orders.findLatest(name);
      PaymentProvider provider = context == null ? null : providers.of(context.mode());
      if (context != null
          && provider != null
          && !orders.isOnHold(name)
          && (context.order().state() == OrderState.OPEN || watched.tryBeginRefresh(name))
          && advancePayment(name, null) instanceof Standing.AwaitsBuyer) {
        Standing result = calls.call(() -> provider.giveUp(context.toCharge(name)));
        steps.run(name, context, provider, result, null);
      }
    } catch (NotDoneException e) {
      throw e.toProblem();
    } catch (UnansweredException e) {
      recordUnanswered(name, e);
      throw Problem.of(
              ProblemCode.PROVIDER_SILENT,
              "The provider has not confirmed that the payment is cancelled. Retry before paying"
                  + " another way.")
          .toException();
    }
  }

  /** Reconciles a payment that somebody is watching, at most once in a few seconds. */
  public void refresh(OrderName name) {
    OrderContext context = orders.find(name);
    PaymentProvider provider = context == null ? null : providers.of(context.mode());
    boolean open = context != null && context.order().state() == OrderState.OPEN;
    boolean waits =
        context != null
            && open
            && provider != null
            && provider.prefersNotification(context.toCharge(name));
    if (open && outages.isAnyDown()) {
      // A buyer who is back from the bank waits by reading the order, and sends no payment request.
      PeriodicTask.after(time, 0, () -> scheduler.onPaymentRequest(name));
    }
    if (!waits && watched.tryBeginRefresh(name)) {
      reconcileLater(name);
    }
  }

  /** Submits a step, retrying while the log is unavailable; steps are idempotent. */
  private Outcome submitWithRetry(OrderName name, PaymentOrderAccess.Step step)
      throws InterruptedException {
    for (int attempt = 1; true; attempt++) {
      try {
        return orders.submit(name, step);
      } catch (ProblemException e) {
        if (attempt == MAX_ATTEMPTS || closed || e.problem().status() < 500) {
          throw e;
        }
        time.sleep(Duration.ofMillis(PAUSE_MILLIS * attempt));
      }
    }
  }

  /**
   * Reconciles a payment in the background, retrying until its status is known. Any provider
   * notification is a hint to do so; processing that is already in progress finishes first.
   */
  public void reconcileLater(OrderName name) {
    CompletableFuture<Standing> flight = payments.find(name);
    if (flight == null || scheduler.isQueued(name)) {
      pendingChecks.add(name);
    } else {
      var _ = flight.whenComplete((_, _) -> pendingChecks.add(name));
    }
  }

  private boolean tryReconcile(OrderName name) throws InterruptedException {
    if (orders.isInAnotherCell(name)) {
      return true;
    }
    if (orders.find(name) == null) {
      LOG.warn(
          "The provider reported order {}, which does not exist or was deleted; check with the"
              + " provider whether a refund is due",
          name);
      return true;
    }
    return reconcileWithProvider(name) != ReconcileResult.UNKNOWN;
  }

  private void recordUnanswered(OrderName name, UnansweredException e) {
    unanswered.incrementAndGet();
    LOG.debug("The payment status of {} is unknown for now: {}", name, e.getMessage());
  }

  /** Stops accepting payments; those in progress are finished by later reconciliation. */
  @Override
  public void close() {
    closed = true;
    scheduler.close();
    listening.forEach(PaymentProvider.Listening::close);
    pendingChecks.close();
  }

  /** Records refunds made at the provider without waiting for their notification, if it answers. */
  public void recordProviderRefunds(OrderName name) throws InterruptedException {
    refunds.recordProviderRefunds(name);
  }

  /** Whether the provider can refund an order, and what it is refunding. Not for event loops. */
  public RefundProgress refundProgress(OrderName name) throws InterruptedException {
    return refunds.progress(name);
  }
}
