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
  /** Nine of ten answers are to take no longer. */
  static final long GOAL_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  /**
   * Where even the quickest answer takes long, as over far regions, the goal is a multiple of it.
   */
  private static final double TIMES_THE_QUICKEST = 2.5;

  private static final long QUICKEST_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final double LATE_SHARE = 0.1;

  /**
   * Whoever has prepared a purchase and does not begin it by then is not expected any more: people
   * take their time, and no place may stand empty for them.
   */
  private static final long EXPECTED_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** For so long after somebody found no place there is a crowd. */
  private static final long CROWD_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** A request that lay unread for longer came in a crowd. */
  private static final long UNREAD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A token is stale after a fifth of its lifetime: the hold and the booking are still to come. */
  private static final int STALE_DIVISOR = 5;

  private static final long GROUP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int SMALLEST_GROUP = 10;
  private static final int FIRST_PLACES = 64;
  private static final int LEAST_PLACES = 8;
  private static final double FEWER = 0.7;

  /** By how much more are let in after a group in time, and at most after several in a row. */
  private static final double MORE = 0.1;

  private static final double MAX_MORE = 0.5;

  /**
   * How many are told to come back in a second for each that can be let in: some of them have gone
   * by then, and no place may stand empty.
   */
  private static final int RETURNS_A_PLACE = 2;

  private static final int LEAST_RETURNS = 100;

  /** A power of two: whole seconds of which it is known how many were let in. */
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

  /** When the last one was let in: callers tell a time that may be a little older by now. */
  private long lastNanos;

  private long second;
  private long refused;

  /** Those who were let in between two moments. */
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

    /** Whoever has no answer by now does not get one in time. */
    boolean isOver(long nowNanos, long goalNanos) {
      return closed && (answered >= members || nowNanos - closedNanos > goalNanos);
    }
  }

  /** Admission by what is measured, unless somebody has set a limit; that one counts alone. */
  public static @Nullable AdaptiveAdmission unlessLimited(Rate limit) {
    return limit.isLimited() ? null : new AdaptiveAdmission(EventLoopMailbox.nanos());
  }

  /** Shows whom either kind of admission turns away; only one of them does. */
  public static void watch(
      MetricRegistry metricRegistry,
      FixedRateAdmission limited,
      @Nullable AdaptiveAdmission measured) {
    if (measured == null) {
      metricRegistry.refusals("admission", limited::refused);
    } else {
      metricRegistry.refusals("admission", measured::refused);
      metricRegistry.gauge(
          "admission.places", "Purchases that may begin at once", measured::places);
    }
  }

  /** Admission that has measured nothing yet. */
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
   * Turns somebody away for whom there is no place now, before anything is done for them. Whoever
   * passes has no place yet.
   *
   * @throws ProblemException when there is none; it says when to come back
   */
  public void requirePlace(long nowNanos) {
    turnAway(secondsToPlace(nowNanos));
  }

  /**
   * The same for somebody who prepares a purchase. While there is a crowd, no more pass than could
   * be let in afterwards: a crowd that comes at once would all be prepared, and then turned away.
   *
   * @param waitedNanos how long the request lay unread
   */
  public void prepare(long nowNanos, long waitedNanos) {
    turnAway(secondsToPrepare(nowNanos, waitedNanos));
  }

  /** When somebody may come back who waited with too many others. */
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
   * Lets somebody in.
   *
   * @throws ProblemException when there is no place; it says when to come back
   */
  public void enter(long nowNanos) {
    turnAway(tryToEnter(nowNanos));
  }

  /** 0 for whoever is in; otherwise the seconds after which to come back. */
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

  /** How it ended for somebody who was let in. */
  public enum Ended {
    /** With an answer that took what a purchase takes. */
    ANSWERED,
    /** Whoever was asked next has no place either: as bad as an answer that is late. */
    TURNED_AWAY,
    /** With an answer that took no work, which says nothing about the crowd. */
    WITHOUT_WORK
  }

  /**
   * Somebody who was let in has an answer.
   *
   * @param waitedNanos how long the request had waited before it was let in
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
   * How many tokens to issue beyond the limit. If unused tokens reserve every slot, too few buyers
   * get in to fill a cohort, so the limit itself would never rise.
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

  /** Whether somebody found no place lately. */
  synchronized boolean isCrowded(long nowNanos) {
    return nowNanos - fullNanos < CROWD_NANOS;
  }

  /** Whether there is a place for another one besides those who are expected. */
  synchronized boolean hasPlace(long nowNanos) {
    look(nowNanos);
    if (inside < (int) places && !isFullyReserved()) {
      return true;
    }
    full = true;
    fullNanos = nowNanos;
    return false;
  }

  /** How many may be inside at once, now. */
  public synchronized int places() {
    return (int) places;
  }

  /** Who was turned away since the start. */
  public synchronized long refused() {
    return refused;
  }
}
