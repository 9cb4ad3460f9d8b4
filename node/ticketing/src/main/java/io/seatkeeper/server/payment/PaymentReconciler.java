package io.seatkeeper.server.payment;

import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.PaymentProcessor.Answer;
import io.seatkeeper.server.payment.ReconciliationSchedule.Urgency;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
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
  private static final int MAX_AT_ONCE = 64;

  /** One in this many orders is taken from those that would otherwise wait while others are due. */
  private static final int PATIENT_EVERY = 8;

  private static final long MAX_EVERY_MILLIS = 1_000;

  private static final List<Urgency> URGENT_FIRST = List.of(Urgency.values());
  private static final List<Urgency> PATIENT_FIRST = URGENT_FIRST.reversed();

  private final TimeSource time;
  private final PaymentProcessor payments;
  private final ShardRouter.PerShard<ReconciliationSchedule> watches;
  private final long everyMillis;
  private final AtomicLong asked = new AtomicLong();
  private final Semaphore slots = new Semaphore(MAX_AT_ONCE);
  private @Nullable ScheduledTask upkeep;

  /** The number of orders started; only the reconciler's thread counts them. */
  private long begun;

  /**
   * Creates a reconciler for the shards that hold events.
   *
   * @param settleAfter how long a payment may stall before it is reconciled
   */
  public PaymentReconciler(
      ShardRouter shards, PaymentProcessor payments, Duration settleAfter, TimeSource time) {
    this.time = time;
    this.payments = payments;
    this.watches =
        shards.attach(
            shard -> new ReconciliationSchedule(shard, settleAfter, time),
            ReconciliationSchedule::close);
    this.everyMillis = Math.clamp(settleAfter.toMillis() / 2, 1, MAX_EVERY_MILLIS);
  }

  public void start(Scheduler scheduler) {
    upkeep = PeriodicTask.every(scheduler, 0, NAME, this::look);
  }

  /**
   * The number of orders whose payment may still need reconciling, in the shards that this node
   * leads.
   */
  public int waiting() {
    return watches.all().stream().mapToInt(ReconciliationSchedule::waiting).sum();
  }

  /** The number of times that this node has queried a provider on its own initiative. */
  public long asked() {
    return asked.get();
  }

  private void look() throws InterruptedException {
    for (ReconciliationSchedule schedule : watches.all()) {
      PeriodicTask.attempt(NAME, schedule::refresh);
    }
    fillSlots(time.nanos() + TimeUnit.MILLISECONDS.toNanos(everyMillis));
  }

  /** Starts another order whenever a slot is free, until the deadline. */
  private void fillSlots(long untilNanos) throws InterruptedException {
    long leftNanos = untilNanos - time.nanos();
    while (leftNanos > 0) {
      if (slots.tryAcquire(leftNanos, TimeUnit.NANOSECONDS) && !beginNext()) {
        slots.release();
        time.sleepUntil(untilNanos);
      }
      leftNanos = untilNanos - time.nanos();
    }
  }

  /** Starts the most urgent order that is due; false if there is none. */
  private boolean beginNext() {
    List<Urgency> order = begun % PATIENT_EVERY == PATIENT_EVERY - 1 ? PATIENT_FIRST : URGENT_FIRST;
    for (Urgency urgency : order) {
      for (int shard = 0; shard < watches.all().size(); shard++) {
        ReconciliationSchedule schedule =
            watches.all().get((int) ((begun + shard) % watches.all().size()));
        ReconciliationSchedule.Due due = schedule.next(urgency);
        if (due != null) {
          begun++;
          Thread.ofVirtual().name("payment-settling").start(() -> settle(schedule, due));
          return true;
        }
      }
    }
    return false;
  }

  private void settle(ReconciliationSchedule schedule, ReconciliationSchedule.Due due) {
    Answer answer = Answer.SILENCE;
    try {
      OrderName name = schedule.nameOf(due);
      if (name == null) {
        answer = Answer.NOBODY;
      } else {
        asked.incrementAndGet();
        answer = payments.settle(name);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ProblemException | ShardException e) {
      LOG.info("Payment reconciliation postponed: {}", e.getMessage());
    } catch (RuntimeException e) {
      LOG.warn("Payment reconciliation failed; will retry", e);
    } finally {
      schedule.heard(due, answer);
      slots.release();
    }
  }

  @Override
  public void close() {
    watches.close();
    if (upkeep != null) {
      upkeep.close();
    }
  }
}
