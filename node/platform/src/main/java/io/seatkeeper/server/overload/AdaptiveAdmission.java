package io.seatkeeper.server.overload;

import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.seatkeeper.server.requests.RetryAfterSpreader;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Admits as many concurrent new purchases as the node can serve quickly, based on measured latency,
 * so nobody has to configure its capacity. Rejected callers are told immediately when to retry.
 *
 * <p>Admitting more would not sell more: admitted buyers would wait until their hold token expired,
 * and start again.
 *
 * <p>It measures one cohort at a time: the buyers admitted during an interval, and how many of them
 * get a response in time. Only then is the limit raised or lowered, and the next cohort shows the
 * effect.
 *
 * <p>A queue in front of the node, such as a busy load balancer, does not show in response times.
 * It shows in the age of hold tokens: see {@link #recordTokenAge}. Safe for concurrent use.
 */
public final class AdaptiveAdmission {
  /** The target for p90 latency. */
  static final long GOAL_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  /** If even the minimum latency is high, as across regions, the target is this multiple of it. */
  private static final double MIN_LATENCY_FACTOR = 2.5;

  private static final long MIN_LATENCY_WINDOW_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final double LATE_SHARE = 0.1;

  /** The time for which a new hold token reserves a slot. Slots must not idle for slow buyers. */
  private static final long RESERVATION_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The node counts as crowded for this long after it had no free slot. */
  private static final long CROWD_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** A request that waited unread for longer indicates a crowd. */
  private static final long UNREAD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A token is stale after a fifth of its lifetime: the hold and the booking are still to come. */
  private static final int STALE_DIVISOR = 5;

  private static final long COHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int MIN_COHORT = 10;
  private static final int INITIAL_SLOTS = 64;
  private static final int MIN_SLOTS = 8;
  private static final double SHRINK_FACTOR = 0.7;

  /**
   * The limit's growth after one timely cohort; it doubles up to a maximum after each further one.
   */
  private static final double MIN_GROWTH = 0.1;

  private static final double MAX_GROWTH = 0.5;

  /**
   * Retries scheduled per expected admission: some callers never return, and slots must not idle.
   */
  private static final int RETRIES_PER_SLOT = 2;

  private static final int MIN_RETRIES = 100;

  /** The seconds of admission history; a power of two. */
  private static final int HISTORY_SECONDS = 8;

  private final RetryAfterSpreader retrySpreader = new RetryAfterSpreader();
  private double slots = INITIAL_SLOTS;
  private double growth = MAX_GROWTH;
  private int inFlight;
  private int peakInFlight;
  private boolean full;
  private Cohort cohort;
  private long quickestNanos = Long.MAX_VALUE;
  private long quickestBeforeNanos = Long.MAX_VALUE;
  private long quickestSinceNanos;
  private long fullNanos;
  private int expected;
  private int overbooking;
  private long expectedSinceNanos;
  private long preparedNanos;
  private int staleInARow;
  private boolean queuedUpstream;
  private final int[] entered = new int[HISTORY_SECONDS];

  /** The time of the last admission. Callers may pass slightly older timestamps. */
  private long lastNanos;

  private long second;
  private long rejections;

  /** The requests admitted during one interval. */
  private static final class Cohort {
    private final long beganNanos;
    private long closedNanos;
    private boolean closed;
    private int members;
    private int completed;
    private int inTime;

    Cohort(long beganNanos) {
      this.beganNanos = beganNanos;
    }

    boolean contains(long enteredNanos) {
      return enteredNanos - beganNanos >= 0 && (!closed || enteredNanos - closedNanos < 0);
    }

    void close(long nowNanos) {
      closed = true;
      closedNanos = nowNanos;
    }

    /** Whether every member has a response or has missed the target. */
    boolean isOver(long nowNanos, long goalNanos) {
      return closed && (completed >= members || nowNanos - closedNanos > goalNanos);
    }
  }

  /** Returns null if a fixed rate is configured, which then applies alone. */
  public static @Nullable AdaptiveAdmission createUnlessFixedRate(Rate limit) {
    return limit.isLimited() ? null : new AdaptiveAdmission(EventLoopMailbox.nanos());
  }

  /** Registers the metrics of the kind of admission that is in use. */
  public static void registerMetrics(
      MetricRegistry metricRegistry,
      FixedRateAdmission fixedRate,
      @Nullable AdaptiveAdmission adaptive) {
    if (adaptive == null) {
      metricRegistry.rejectionCounter("admission", fixedRate::rejections);
    } else {
      metricRegistry.rejectionCounter("admission", adaptive::rejections);
      metricRegistry.gauge(
          "admission.places",
          "Adaptive concurrency limit for new purchases",
          adaptive::concurrencyLimit);
    }
  }

  public AdaptiveAdmission(long nowNanos) {
    this.cohort = new Cohort(nowNanos);
    this.quickestSinceNanos = nowNanos;
    this.expectedSinceNanos = nowNanos;
    this.fullNanos = nowNanos - CROWD_NANOS;
    this.preparedNanos = fullNanos;
    this.lastNanos = nowNanos;
    this.second = TimeUnit.NANOSECONDS.toSeconds(nowNanos);
  }

  /**
   * Rejects a request early if no slot is free. Does not take a slot.
   *
   * @throws ProblemException with a retry delay
   */
  public void requireFreeSlot(long nowNanos) {
    rejectIfDelayed(retryDelayIfFull(nowNanos));
  }

  /**
   * Checks a request for a hold token. In a crowd, only as many pass as can be admitted afterwards;
   * otherwise all would get tokens and then be rejected.
   *
   * @param waitedNanos how long the request waited unread
   */
  public void reserveSlot(long nowNanos, long waitedNanos) {
    rejectIfDelayed(tryReserveSlot(nowNanos, waitedNanos));
  }

  /** Counts a rejection by the admission queue, and returns its retry delay in seconds. */
  synchronized int recordQueueRejection(long nowNanos) {
    fullNanos = nowNanos;
    return assignRetryDelay(nowNanos);
  }

  private static void rejectIfDelayed(int seconds) {
    if (seconds > 0) {
      throw RetryAfterSpreader.overloadError(seconds);
    }
  }

  /**
   * Takes a slot.
   *
   * @throws ProblemException with a retry delay, if none is free
   */
  public void acquire(long nowNanos) {
    rejectIfDelayed(tryAcquire(nowNanos));
  }

  /** Returns 0 if a slot was taken, and otherwise the retry delay in seconds. */
  public synchronized int tryAcquire(long nowNanos) {
    int seconds = retryDelayIfFull(nowNanos);
    if (seconds > 0) {
      return seconds;
    }
    rotateHistory(TimeUnit.NANOSECONDS.toSeconds(nowNanos));
    if (!cohort.closed) {
      cohort.members++;
      lastNanos = nowNanos;
    }
    entered[historyIndex(second)]++;
    expected = Math.max(0, expected - 1);
    inFlight++;
    peakInFlight = Math.max(peakInFlight, inFlight);
    return 0;
  }

  /**
   * A hold that was admitted has a token of this age. One stale token is a buyer who took their
   * time. If new tokens are being issued and yet none arrives fresh, they wait in a queue upstream,
   * and more of them would only expire there.
   */
  synchronized void recordTokenAge(long nowNanos, long ageMillis, long lifetimeMillis) {
    if (ageMillis <= lifetimeMillis / STALE_DIVISOR) {
      staleInARow = 0;
    } else if (nowNanos - preparedNanos < CROWD_NANOS && ++staleInARow >= MIN_COHORT) {
      queuedUpstream = true;
      overbooking = 0;
      fullNanos = nowNanos;
      // Its arrival must not make room for another token.
      expected++;
    }
  }

  synchronized int tryReserveSlot(long nowNanos, long waitedNanos) {
    advanceWindows(nowNanos);
    boolean crowded = waitedNanos > UNREAD_NANOS || nowNanos - fullNanos < CROWD_NANOS;
    if (crowded && isFullyReserved()) {
      full = true;
      return assignRetryDelay(nowNanos);
    }
    int seconds = retryDelayIfFull(nowNanos);
    if (seconds == 0) {
      expected++;
      preparedNanos = nowNanos;
    }
    return seconds;
  }

  private synchronized int retryDelayIfFull(long nowNanos) {
    advanceWindows(nowNanos);
    if (inFlight < (int) slots) {
      return 0;
    }
    full = true;
    fullNanos = nowNanos;
    return assignRetryDelay(nowNanos);
  }

  private int assignRetryDelay(long nowNanos) {
    rotateHistory(TimeUnit.NANOSECONDS.toSeconds(nowNanos));
    rejections++;
    int usually = Arrays.stream(entered).sum() / HISTORY_SECONDS;
    return retrySpreader.nextDelaySeconds(
        second, Math.max(MIN_RETRIES, RETRIES_PER_SLOT * usually));
  }

  public enum Completion {
    /** Served; its latency is that of a purchase. */
    SERVED,
    /** Rejected by the next hop for overload; counts as a late response. */
    REJECTED,
    /** Finished without work, so its latency says nothing about the load. */
    WITHOUT_WORK
  }

  /**
   * Frees an admitted request's slot and records its latency.
   *
   * @param waitedNanos how long it had waited before admission
   */
  public synchronized void release(
      long enteredNanos, long nowNanos, long waitedNanos, Completion completion) {
    inFlight--;
    boolean counts = cohort.contains(enteredNanos);
    switch (completion) {
      case SERVED -> {
        long tookNanos = nowNanos - enteredNanos + waitedNanos;
        quickestNanos = Math.min(quickestNanos, tookNanos);
        cohort.completed += counts ? 1 : 0;
        cohort.inTime += counts && tookNanos <= latencyGoalNanos() ? 1 : 0;
      }
      case REJECTED -> cohort.completed += counts ? 1 : 0;
      case WITHOUT_WORK -> cohort.members -= counts ? 1 : 0;
    }
    advanceWindows(nowNanos);
  }

  private long latencyGoalNanos() {
    long quickest = Math.min(quickestNanos, quickestBeforeNanos);
    return quickest == Long.MAX_VALUE
        ? GOAL_NANOS
        : Math.max(GOAL_NANOS, (long) (quickest * MIN_LATENCY_FACTOR));
  }

  private void advanceWindows(long nowNanos) {
    if (nowNanos - expectedSinceNanos > RESERVATION_NANOS) {
      overbooking = nextOverbooking(nowNanos);
      expectedSinceNanos = nowNanos;
      expected = 0;
    }
    if (!cohort.closed
        && cohort.members >= MIN_COHORT
        && nowNanos - cohort.beganNanos >= COHORT_NANOS) {
      cohort.close(Math.max(nowNanos, lastNanos + 1));
    }
    if (cohort.isOver(nowNanos, latencyGoalNanos())) {
      adjustLimit();
      cohort = new Cohort(Math.max(nowNanos, cohort.closedNanos));
      full = false;
      queuedUpstream = false;
      peakInFlight = inFlight;
    }
    if (nowNanos - quickestSinceNanos > MIN_LATENCY_WINDOW_NANOS) {
      quickestBeforeNanos = quickestNanos;
      quickestNanos = Long.MAX_VALUE;
      quickestSinceNanos = nowNanos;
    }
  }

  private boolean isFullyReserved() {
    return inFlight + expected >= (int) slots + overbooking;
  }

  /**
   * Returns the number of tokens to issue beyond the limit. If unused tokens reserve every slot,
   * too few buyers get in to fill a cohort, so the limit itself would never rise.
   */
  private int nextOverbooking(long nowNanos) {
    if (nowNanos - preparedNanos >= CROWD_NANOS) {
      return 0;
    }
    boolean starved = !cohort.closed && nowNanos - cohort.beganNanos > RESERVATION_NANOS;
    if (starved && isCrowded(nowNanos) && isFullyReserved() && expected > inFlight) {
      return overbooking + (int) (expected * MAX_GROWTH);
    }
    return Math.min(overbooking, 2 * expected);
  }

  private void adjustLimit() {
    if (queuedUpstream || cohort.members - cohort.inTime > cohort.members * LATE_SHARE) {
      slots = Math.max(MIN_SLOTS, Math.min(slots, peakInFlight) * SHRINK_FACTOR);
      growth = MIN_GROWTH;
    } else if (full) {
      slots *= 1 + growth;
      growth = Math.min(MAX_GROWTH, 2 * growth);
    }
  }

  private void rotateHistory(long nowSecond) {
    for (long pastSecond = Math.max(second, nowSecond - HISTORY_SECONDS);
        pastSecond < nowSecond;
        pastSecond++) {
      entered[historyIndex(pastSecond + 1)] = 0;
    }
    second = Math.max(second, nowSecond);
  }

  private static int historyIndex(long second) {
    return (int) (second & (HISTORY_SECONDS - 1));
  }

  /** Whether a request recently found no free slot. */
  synchronized boolean isCrowded(long nowNanos) {
    return nowNanos - fullNanos < CROWD_NANOS;
  }

  /** Whether a slot is neither in use nor reserved for a new token. */
  synchronized boolean hasFreeSlot(long nowNanos) {
    advanceWindows(nowNanos);
    if (inFlight < (int) slots && !isFullyReserved()) {
      return true;
    }
    full = true;
    fullNanos = nowNanos;
    return false;
  }

  public synchronized int concurrencyLimit() {
    return (int) slots;
  }

  public synchronized long rejections() {
    return rejections;
  }
}
