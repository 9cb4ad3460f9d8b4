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
import io.seatkeeper.server.payment.OrderSteps.KeyedStep;
import io.seatkeeper.server.payment.OrderSteps.Ordered;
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
 * Takes orders' payments from one step to the next: authorised, confirmed in the log, captured,
 * recorded in the log.
 *
 * <p>Nothing of it has to be remembered. Each step is one that log or provider answers the same way
 * when it comes again, and what is next follows from the order and from what the provider says of
 * it ({@link NextPaymentStep}): a payment that was left half way is gone on with by any node.
 */
public final class PaymentProcessor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PaymentProcessor.class);
  private static final int MAX_STEPS = 8;
  private static final int TRIES = 5;
  private static final long PAUSE_MILLIS = 200;

  /** Where money that a till has taken is not known to the log yet. */
  private static final Set<OrderState> AWAITS_RECORD =
      Set.of(OrderState.CONFIRMED, OrderState.CANCELLED, OrderState.VOIDED);

  private final OrderSteps orders;
  private final TimeSource time;
  private final Providers providers;
  private final ProviderCalls calls;
  private final DifferencePayments differences;
  private final Refunds refunds;
  private final RefundCheck returned;
  private final PaymentScheduler scheduler;
  private final PendingPaymentChecks notices = new PendingPaymentChecks(this::isKnown);
  private final InFlightPayments payments;
  private final List<PaymentProvider.Listening> listening = new ArrayList<>();
  private final AtomicLong unanswered = new AtomicLong();
  private final AtomicLong twice = new AtomicLong();
  private volatile boolean closed;

  /** What was heard of a payment that somebody looked after. */
  public enum Answer {
    /** There is nobody who could know of it, now or later. */
    NOBODY,
    /** Nothing was heard: its provider has not answered, or somebody is busy with it. */
    SILENCE,
    /** Its provider has said how it stands, and what followed from that was done. */
    HEARD
  }

  /** The payments of a node's orders. */
  public PaymentProcessor(OrderSteps orders, PaymentSettings settings, TimeSource time) {
    this(orders, settings, time, new PaymentClock(time, 1));
  }

  /** The same by another clock. */
  PaymentProcessor(
      OrderSteps orders, PaymentSettings settings, TimeSource time, PaymentClock clock) {
    this.time = time;
    this.orders = orders;
    this.providers = settings.providers();
    this.calls = new ProviderCalls(settings);
    this.differences = new DifferencePayments(orders, calls, this::take);
    this.refunds = new Refunds(orders, providers, calls, this::take);
    this.returned = new RefundCheck(orders, settings);
    this.scheduler = new PaymentScheduler(orders, providers, settings.mostUnderWay(), clock);
    this.payments = new InFlightPayments(scheduler);
    listening.addAll(providers.listen(each -> each.listen(this::lookAfter)));
  }

  /** Payments that somebody waits for now. */
  public int underWay() {
    return payments.count();
  }

  /** Payments that wait for their turn. */
  public int waiting() {
    return scheduler.waiting();
  }

  /** About how long whoever pays now waits for a turn. */
  public long waitMillis() {
    return scheduler.waitMillis();
  }

  /** Whether an order's payment waits for its turn. */
  public boolean isWaiting(OrderName name) {
    return scheduler.isWaiting(name);
  }

  /** The line before an order's payment; null when there is none worth speaking of. */
  public @Nullable PaymentQueuePosition ahead(OrderName name) {
    return scheduler.ahead(name);
  }

  /** Calls that providers did not answer in time. */
  public long unanswered() {
    return unanswered.get();
  }

  /** Calls that providers refused because the shop's keys or prices are wrong. */
  public long refused() {
    return providers.all().stream().mapToLong(PaymentProvider::refused).sum();
  }

  /** Payments returned at once because their order had another. */
  public long returnedAtOnce() {
    return twice.get();
  }

  /** Pays an order whose buyer has approved nothing yet. */
  public CompletableFuture<Standing> pay(OrderName name, @Nullable Card card) {
    return pay(name, card, "", null);
  }

  /**
   * Pays an order, or what it costs more since it was changed, or joins the payment that is under
   * way.
   *
   * @param card null for an order that is free
   * @param approval with what the buyer has approved the payment, or says so; empty for nothing
   * @param key the engine remembers it once the order is confirmed, or the difference is recorded
   * @return completes when this payment has come as far as it comes for now: the order says how
   *     far, and the provider's last word whether the buyer is to do something
   * @throws ProblemException when too many payments are under way, or so many wait that the order
   *     would end before its turn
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
   * Looks after a payment that may have been left half way. Not for event loops.
   *
   * @throws ProblemException when the log does not answer
   */
  public Answer settle(OrderName name) throws InterruptedException {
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

  /** The same where only its provider can tell: the buyer may have begun with a card. */
  Answer askProvider(OrderName name) throws InterruptedException {
    if (payments.of(name) != null && !scheduler.isWaiting(name)) {
      return Answer.SILENCE;
    }
    try {
      return drive(name, null) == null ? Answer.NOBODY : Answer.HEARD;
    } catch (UnansweredException e) {
      left(name, e);
      return Answer.SILENCE;
    } catch (NotDoneException e) {
      LOG.info("The payment of {} stands still: {}", name, e.getMessage());
      return Answer.SILENCE;
    }
  }

  /**
   * Returns an order's money through its provider. Not for event loops.
   *
   * @throws ProblemException when there is nothing to return, or the provider does not do it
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
              "The provider has not said whether it returned the money. Ask again: it is returned"
                  + " once.")
          .thrown();
    }
  }

  /**
   * What the provider said last; null when there is nobody who could know of the payment.
   *
   * @param attempt null when no buyer waits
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

  /** Goes on while one side lags behind the other. */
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
        ApprovalExtension.give(orders, name, ordered, standing);
        return standing;
      }
      OrderSteps.Step logged = logged(step, standing, key);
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
        LOG.warn("The payment of {} stands still at {}: {}", name, step, outcome);
        return standing;
      }
      ordered = then;
    }
    return standing;
  }

  /** The command of a step that the log takes; null when it is the provider's. */
  private static OrderSteps.@Nullable Step logged(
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
      default -> throw new IllegalStateException("there is no money at " + standing);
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
        LOG.warn("{} was paid twice: the provider returns the second payment", charge.name());
        twice.incrementAndGet();
        yield calls.ask(() -> provider.refund(charge));
      }
      default -> throw new IllegalStateException(step + " is the log's");
    };
  }

  /** Takes a step, and again while the log is away: it has one effect. */
  private Outcome take(OrderName name, OrderSteps.Step step) throws InterruptedException {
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
   * Looks after a payment by and by, for as long as it takes to hear how it stands. Whatever a
   * provider says by itself is a hint to do so; whoever is busy with the payment ends first.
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
          "The provider speaks of order {}, which is not there (any more): look there whether money"
              + " is to be returned",
          name);
      return true;
    }
    return askProvider(name) != Answer.SILENCE;
  }

  private void left(OrderName name, UnansweredException e) {
    unanswered.incrementAndGet();
    LOG.debug("The payment of {} is unknown for now: {}", name, e.getMessage());
  }

  /** Takes no more payments; those under way are finished by whoever looks after them later. */
  @Override
  public void close() {
    closed = true;
    scheduler.close();
    listening.forEach(PaymentProvider.Listening::close);
    notices.close();
  }
}
