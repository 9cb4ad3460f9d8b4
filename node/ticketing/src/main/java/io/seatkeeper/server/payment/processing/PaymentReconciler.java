package io.seatkeeper.server.payment.processing;

import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.pacing.PaymentSlots;
import io.seatkeeper.server.payment.processing.PaymentProcessor.ReconcileResult;
import io.seatkeeper.server.payment.processing.ReconciliationSchedule.Urgency;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles unfinished payments in the shards that this node leads. The node driving one may have
 * died, the log may have been unavailable, or the provider may not have responded.
 */
public final class PaymentReconciler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PaymentReconciler.class);

  private static final String NAME = "payment-settler";

  /** One in this many orders is taken from those that would otherwise wait while others are due. */
  private static final int LOW_PRIORITY_EVERY = 8;

  private static final long MAX_INTERVAL_MILLIS = 1_000;

  private static final List<Urgency> URGENT_FIRST = List.of(Urgency.values());
  private static final List<Urgency> URGENT_LAST = URGENT_FIRST.reversed();

  private final TimeSource time;
  private final PaymentProcessor payments;
  private final ShardRouter.PerShard<ReconciliationSchedule> schedules;
  private final long intervalMillis;
  private final AtomicLong queries = new AtomicLong();
  private final PaymentSlots slots;
  private @Nullable ScheduledTask task;

  /** The number of orders started; only the reconciler's thread counts them. */
  private long startedCount;

  /**
   * Creates a reconciler for the shards that hold events.
   *
   * @param settleAfter how long a payment may stall before it is reconciled
   */
  public PaymentReconciler(
      ShardRouter shards, PaymentProcessor payments, Duration settleAfter, TimeSource time) {
    this.time = time;
    this.payments = payments;
    this.slots = payments.routineCheckSlots();
    this.schedules =
        shards.attach(
            shard -> new ReconciliationSchedule(shard, settleAfter, time),
            ReconciliationSchedule::close);
    this.intervalMillis = Math.clamp(settleAfter.toMillis() / 2, 1, MAX_INTERVAL_MILLIS);
  }

  public void start(Scheduler scheduler) {
    task = PeriodicTask.every(scheduler, 0, NAME, this::reconcileDue);
  }

  /**
   * The number of orders whose payment may still need reconciling, in the shards that this node
   * leads.
   */
  public int pendingCount() {
    return schedules.all().stream().mapToInt(ReconciliationSchedule::pendingCount).sum();
  }

  /** The number of times that this node has queried a provider on its own initiative. */
  public long queryCount() {
    return queries.get();
  }

  private void reconcileDue() throws InterruptedException {
    for (ReconciliationSchedule schedule : schedules.all()) {
      PeriodicTask.runLoggingFailure(NAME, schedule::refresh);
    }
    fillSlots(time.nanos() + TimeUnit.MILLISECONDS.toNanos(intervalMillis));
  }

  /** Starts another order whenever a slot is free, until the deadline. */
  private void fillSlots(long untilNanos) throws InterruptedException {
    long leftNanos = untilNanos - time.nanos();
    while (leftNanos > 0) {
      if (slots.tryAcquire(leftNanos) && !startNextDue()) {
        slots.release();
        time.sleepUntil(untilNanos);
      }
      leftNanos = untilNanos - time.nanos();
    }
  }

  /** Starts the most urgent order that is due; false if there is none. */
  private boolean startNextDue() {
    List<Urgency> order =
        startedCount % LOW_PRIORITY_EVERY == LOW_PRIORITY_EVERY - 1 ? URGENT_LAST : URGENT_FIRST;
    for (Urgency urgency : order) {
      for (int shard = 0; shard < schedules.all().size(); shard++) {
        ReconciliationSchedule schedule =
            schedules.all().get((int) ((startedCount + shard) % schedules.all().size()));
        ReconciliationSchedule.DueCheck check = schedule.pollDue(urgency);
        if (check != null) {
          startedCount++;
          Thread.ofVirtual().name("payment-settling").start(() -> reconcile(schedule, check));
          return true;
        }
      }
    }
    return false;
  }

  private void reconcile(ReconciliationSchedule schedule, ReconciliationSchedule.DueCheck check) {
    ReconcileResult result = ReconcileResult.UNKNOWN;
    try {
      OrderName name = schedule.orderNameOf(check);
      if (name == null) {
        result = ReconcileResult.NO_PAYMENT;
      } else {
        queries.incrementAndGet();
        result = payments.reconcile(name);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ProblemException | ShardException e) {
      LOG.info("Payment reconciliation postponed: {}", e.getMessage());
    } catch (RuntimeException e) {
      LOG.warn("Payment reconciliation failed; will retry", e);
    } finally {
      schedule.reschedule(check, result);
      slots.release();
    }
  }

  @Override
  public void close() {
    schedules.close();
    if (task != null) {
      task.close();
    }
  }
}
