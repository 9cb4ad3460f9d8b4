package io.seatkeeper.server.exchange;

import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.problem.ProblemException;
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
 * It shows in the age of hold tokens: see {@link #sawToken}. Safe for concurrent use.
 */
public final class AdaptiveAdmission {
  /** The target for p90 latency. */
  static final long GOAL_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  /** If even the minimum latency is high, as across regions, the target is this multiple of it. */
  private static final double TIMES_THE_QUICKEST = 2.5;

  private static final long QUICKEST_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final double LATE_SHARE = 0.1;

  /** The time for which a new hold token reserves a slot. Slots must not idle for slow buyers. */
  private static final long EXPECTED_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The node counts as crowded for this long after it had no free slot. */
  private static final long CROWD_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** A request that waited unread for longer indicates a crowd. */
  private static final long UNREAD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A token is stale after a fifth of its lifetime: the hold and the booking are still to come. */
  private static final int STALE_DIVISOR = 5;

  private static final long GROUP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int SMALLEST_GROUP = 10;
  private static final int FIRST_PLACES = 64;
  private static final int LEAST_PLACES = 8;
  private static final double FEWER = 0.7;

  /**
   * The limit's growth after one timely cohort; it doubles up to a maximum after each further one.
   */
  private static final double MORE = 0.1;

  private static final double MAX_MORE = 0.5;

  /**
   * Retries scheduled per expected admission: some callers never return, and slots must not idle.
   */
  private static final int RETURNS_A_PLACE = 2;

  private static final int LEAST_RETURNS = 100;

  /** The seconds of admission history; a power of two. */
  private static final int SECONDS_KNOWN = 8;

  private final RetryAfterSpreader returns = new RetryAfterSpreader();
  private double places = FIRST_PLACES;
  private double more = MAX_MORE;
  private int inside;
  private int mostInside;
  private boolean full;
  private Group group;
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
  private final int[] entered = new int[SECONDS_KNOWN];

  /** The time of the last admission. Callers may pass slightly older timestamps. */
  private long lastNanos;

  private long second;
  private long refused;

  /** The requests admitted during one interval. */
  private static final class Group {
    private final long beganNanos;
    private long closedNanos;
    private boolean closed;
    private int members;
    private int answered;
    private int inTime;

    Group(long beganNanos) {
      this.beganNanos = beganNanos;
    }

    boolean has(long enteredNanos) {
      return enteredNanos - beganNanos >= 0 && (!closed || enteredNanos - closedNanos < 0);
    }

    void close(long nowNanos) {
      closed = true;
      closedNanos = nowNanos;
    }

    /** Whether every member has a response or has missed the target. */
    boolean isOver(long nowNanos, long goalNanos) {
      return closed && (answered >= members || nowNanos - closedNanos > goalNanos);
    }
  }

  /** Returns null if a fixed rate is configured, which then applies alone. */
  public static @Nullable AdaptiveAdmission unlessLimited(Rate limit) {
    return limit.isLimited() ? null : new AdaptiveAdmission(EventLoopMailbox.nanos());
  }

  /** Registers the metrics of the kind of admission that is in use. */
  public static void watch(
      MetricRegistry metricRegistry,
      FixedRateAdmission limited,
      @Nullable AdaptiveAdmission measured) {
    if (measured == null) {
      metricRegistry.refusals("admission", limited::refused);
    } else {
      metricRegistry.refusals("admission", measured::refused);
      metricRegistry.gauge(
          "admission.places", "Adaptive concurrency limit for new purchases", measured::places);
    }
  }

  AdaptiveAdmission(long nowNanos) {
    this.group = new Group(nowNanos);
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
  public void requirePlace(long nowNanos) {
    turnAway(secondsToPlace(nowNanos));
  }

  /**
   * Checks a request for a hold token. In a crowd, only as many pass as can be admitted afterwards;
   * otherwise all would get tokens and then be rejected.
   *
   * @param waitedNanos how long the request waited unread
   */
  public void prepare(long nowNanos, long waitedNanos) {
    turnAway(secondsToPrepare(nowNanos, waitedNanos));
  }

  /** Counts a rejection by the admission queue, and returns its retry delay in seconds. */
  synchronized int secondsAway(long nowNanos) {
    fullNanos = nowNanos;
    return secondsToReturn(nowNanos);
  }

  private static void turnAway(int seconds) {
    if (seconds > 0) {
      throw FixedRateAdmission.comeBack(seconds);
    }
  }

  /**
   * Takes a slot.
   *
   * @throws ProblemException with a retry delay, if none is free
   */
  public void enter(long nowNanos) {
    turnAway(tryToEnter(nowNanos));
  }

  /** Returns 0 if a slot was taken, and otherwise the retry delay in seconds. */
  synchronized int tryToEnter(long nowNanos) {
    int seconds = secondsToPlace(nowNanos);
    if (seconds > 0) {
      return seconds;
    }
    turn(TimeUnit.NANOSECONDS.toSeconds(nowNanos));
    if (!group.closed) {
      group.members++;
      lastNanos = nowNanos;
    }
    entered[slot(second)]++;
    expected = Math.max(0, expected - 1);
    inside++;
    mostInside = Math.max(mostInside, inside);
    return 0;
  }

  /**
   * A hold that was admitted has a token of this age. One stale token is a buyer who took their
   * time. If new tokens are being issued and yet none arrives fresh, they wait in a queue upstream,
   * and more of them would only expire there.
   */
  synchronized void sawToken(long nowNanos, long ageMillis, long lifetimeMillis) {
    if (ageMillis <= lifetimeMillis / STALE_DIVISOR) {
      staleInARow = 0;
    } else if (nowNanos - preparedNanos < CROWD_NANOS && ++staleInARow >= SMALLEST_GROUP) {
      queuedUpstream = true;
      overbooking = 0;
      fullNanos = nowNanos;
      // Its arrival must not make room for another token.
      expected++;
    }
  }

  synchronized int secondsToPrepare(long nowNanos, long waitedNanos) {
    look(nowNanos);
    boolean crowded = waitedNanos > UNREAD_NANOS || nowNanos - fullNanos < CROWD_NANOS;
    if (crowded && isFullyReserved()) {
      full = true;
      return secondsToReturn(nowNanos);
    }
    int seconds = secondsToPlace(nowNanos);
    if (seconds == 0) {
      expected++;
      preparedNanos = nowNanos;
    }
    return seconds;
  }

  private synchronized int secondsToPlace(long nowNanos) {
    look(nowNanos);
    if (inside < (int) places) {
      return 0;
    }
    full = true;
    fullNanos = nowNanos;
    return secondsToReturn(nowNanos);
  }

  private int secondsToReturn(long nowNanos) {
    turn(TimeUnit.NANOSECONDS.toSeconds(nowNanos));
    refused++;
    int usually = Arrays.stream(entered).sum() / SECONDS_KNOWN;
    return returns.next(second, Math.max(LEAST_RETURNS, RETURNS_A_PLACE * usually));
  }

  public enum Ended {
    /** Served; its latency is that of a purchase. */
    ANSWERED,
    /** Rejected by the next hop for overload; counts as a late response. */
    TURNED_AWAY,
    /** Finished without work, so its latency says nothing about the load. */
    WITHOUT_WORK
  }

  /**
   * Frees an admitted request's slot and records its latency.
   *
   * @param waitedNanos how long it had waited before admission
   */
  public synchronized void leave(long enteredNanos, long nowNanos, long waitedNanos, Ended how) {
    inside--;
    boolean counts = group.has(enteredNanos);
    switch (how) {
      case ANSWERED -> {
        long tookNanos = nowNanos - enteredNanos + waitedNanos;
        quickestNanos = Math.min(quickestNanos, tookNanos);
        group.answered += counts ? 1 : 0;
        group.inTime += counts && tookNanos <= goalNanos() ? 1 : 0;
      }
      case TURNED_AWAY -> group.answered += counts ? 1 : 0;
      case WITHOUT_WORK -> group.members -= counts ? 1 : 0;
    }
    look(nowNanos);
  }

  private long goalNanos() {
    long quickest = Math.min(quickestNanos, quickestBeforeNanos);
    return quickest == Long.MAX_VALUE
        ? GOAL_NANOS
        : Math.max(GOAL_NANOS, (long) (quickest * TIMES_THE_QUICKEST));
  }

  private void look(long nowNanos) {
    if (nowNanos - expectedSinceNanos > EXPECTED_NANOS) {
      overbooking = nextOverbooking(nowNanos);
      expectedSinceNanos = nowNanos;
      expected = 0;
    }
    if (!group.closed
        && group.members >= SMALLEST_GROUP
        && nowNanos - group.beganNanos >= GROUP_NANOS) {
      group.close(Math.max(nowNanos, lastNanos + 1));
    }
    if (group.isOver(nowNanos, goalNanos())) {
      decide();
      group = new Group(Math.max(nowNanos, group.closedNanos));
      full = false;
      queuedUpstream = false;
      mostInside = inside;
    }
    if (nowNanos - quickestSinceNanos > QUICKEST_NANOS) {
      quickestBeforeNanos = quickestNanos;
      quickestNanos = Long.MAX_VALUE;
      quickestSinceNanos = nowNanos;
    }
  }

  private boolean isFullyReserved() {
    return inside + expected >= (int) places + overbooking;
  }

  /**
   * Returns the number of tokens to issue beyond the limit. If unused tokens reserve every slot,
   * too few buyers get in to fill a cohort, so the limit itself would never rise.
   */
  private int nextOverbooking(long nowNanos) {
    if (nowNanos - preparedNanos >= CROWD_NANOS) {
      return 0;
    }
    boolean starved = !group.closed && nowNanos - group.beganNanos > EXPECTED_NANOS;
    if (starved && isCrowded(nowNanos) && isFullyReserved() && expected > inside) {
      return overbooking + (int) (expected * MAX_MORE);
    }
    return Math.min(overbooking, 2 * expected);
  }

  private void decide() {
    if (queuedUpstream || group.members - group.inTime > group.members * LATE_SHARE) {
      places = Math.max(LEAST_PLACES, Math.min(places, mostInside) * FEWER);
      more = MORE;
    } else if (full) {
      places *= 1 + more;
      more = Math.min(MAX_MORE, 2 * more);
    }
  }

  private void turn(long nowSecond) {
    for (long passed = Math.max(second, nowSecond - SECONDS_KNOWN); passed < nowSecond; passed++) {
      entered[slot(passed + 1)] = 0;
    }
    second = Math.max(second, nowSecond);
  }

  private static int slot(long second) {
    return (int) (second & (SECONDS_KNOWN - 1));
  }

  /** Whether a request recently found no free slot. */
  synchronized boolean isCrowded(long nowNanos) {
    return nowNanos - fullNanos < CROWD_NANOS;
  }

  /** Whether a slot is neither in use nor reserved for a new token. */
  synchronized boolean hasPlace(long nowNanos) {
    look(nowNanos);
    if (inside < (int) places && !isFullyReserved()) {
      return true;
    }
    full = true;
    fullNanos = nowNanos;
    return false;
  }

  public synchronized int places() {
    return (int) places;
  }

  public synchronized long refused() {
    return refused;
  }
}
