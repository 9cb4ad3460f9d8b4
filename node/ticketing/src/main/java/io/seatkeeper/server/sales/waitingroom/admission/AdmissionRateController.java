package io.seatkeeper.server.sales.waitingroom.admission;

import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.server.metrics.WaitingRoomStatistics;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongBinaryOperator;

/**
 * Decides each second how many people a waiting room admits. The number choosing seats at once is
 * limited by the latency of holds and by the available seats. Not everyone who is called turns up,
 * so it calls enough extra people to fill the room.
 *
 * <p>Uses neither clock nor log; confined to one thread.
 */
final class AdmissionRateController {
  /** The initial limit, which a single node serves easily. */
  static final int INITIAL_LIMIT = 500;

  private static final int MIN_LIMIT = 20;
  private static final double INCREASE_FACTOR = 1.05;

  /** Latency rises only seconds after an admission, so each increase must be small. */
  private static final int MAX_INCREASE = 200;

  private static final double DECREASE_FACTOR = 0.7;

  /** Visitors called longer ago than this have arrived, or will arrive late. */
  private static final long ARRIVAL_MILLIS = 15_000;

  /** Older calls do not predict the current turnout. */
  private static final long WINDOW_MILLIS = 90_000;

  /** The number of called visitors needed to estimate the turnout. */
  private static final int MIN_SAMPLE = 20;

  private static final double MIN_TURNOUT = 0.05;
  private static final long MAX_STEP_MILLIS = 5000;

  private final Deque<Call> calls = new ArrayDeque<>();
  private double limit;
  private double allowed;
  private long lastMillis;
  private long lastCame;
  private int lastChoosing;

  /** The number of positions that had been called at a time. */
  private record Call(long millis, long called) {}

  /**
   * The new admission limits.
   *
   * @param called all positions below this are called
   * @param admitted the total number of visitors who may enter through the queue
   */
  record Step(long called, long admitted) {}

  /**
   * Resumes from a waiting room's current state.
   *
   * @param activeBuyers the number of visitors inside
   * @param arrivals the total number who have entered through the queue
   */
  AdmissionRateController(int activeBuyers, long arrivals) {
    limit = Math.max(INITIAL_LIMIT, activeBuyers);
    lastChoosing = activeBuyers;
    lastCame = arrivals;
  }

  /** The number of visitors who may choose seats at once. */
  int concurrencyLimit() {
    return (int) limit;
  }

  /**
   * Computes the next limits.
   *
   * @param nowMillis monotonic time
   * @param quick whether hold latency was on target since the last step
   * @param arrivals counts the arrivals within a range of positions
   */
  Step nextStep(
      long nowMillis,
      WaitingRoomStatistics figures,
      AdmissionPolicy policy,
      boolean quick,
      LongBinaryOperator arrivals) {
    adaptLimit(figures, quick);
    calls.addLast(new Call(nowMillis, figures.called()));
    while (calls.getFirst().millis() < nowMillis - WINDOW_MILLIS) {
      calls.removeFirst();
    }
    // Who holds places already takes none of those that are free.
    long spots =
        Math.max(
            0,
            Math.min(concurrencyLimit() - figures.choosing(), figures.free() - figures.looking()));
    long settledCount = calledCountAt(nowMillis - ARRIVAL_MILLIS);
    double share = estimateTurnout(settledCount, arrivals);
    double awaitedCount =
        (figures.called() - settledCount) * share
            - arrivals.applyAsLong(settledCount, figures.called());
    long callCount = (long) Math.ceil(Math.max(0, spots - Math.max(0, awaitedCount)) / share);
    if (policy.perMinute() > 0) {
      // What is left of a person is called with the next step.
      allowed = Math.min(allowed, 1) + policy.perMinute() * stepMillis(nowMillis) / 60_000.0;
      callCount = Math.min(callCount, (long) allowed);
      allowed -= callCount;
    }
    lastMillis = nowMillis;
    return new Step(
        Math.min(figures.people(), figures.called() + callCount), figures.came() + spots);
  }

  private long stepMillis(long nowMillis) {
    return calls.size() < 2 ? 1000 : Math.min(MAX_STEP_MILLIS, nowMillis - lastMillis);
  }

  /**
   * Raises the limit only if it was well used since the last step: untested capacity is unknown.
   * Visitors who have already bought and left count too.
   */
  private void adaptLimit(WaitingRoomStatistics figures, boolean quick) {
    long wereInside = lastChoosing + figures.came() - lastCame;
    if (!quick) {
      limit = Math.max(MIN_LIMIT, Math.max(figures.choosing() / 2.0, limit * DECREASE_FACTOR));
    } else if (wereInside * 2 >= limit) {
      limit = Math.min(limit * INCREASE_FACTOR, limit + MAX_INCREASE);
    }
    lastChoosing = figures.choosing();
    lastCame = figures.came();
  }

  /** The share of earlier called visitors who arrived; 1 while the sample is too small. */
  private double estimateTurnout(long settledCount, LongBinaryOperator arrivals) {
    long from = calls.getFirst().called();
    return settledCount - from < MIN_SAMPLE
        ? 1
        : Math.clamp(
            (double) arrivals.applyAsLong(from, settledCount) / (settledCount - from),
            MIN_TURNOUT,
            1);
  }

  private long calledCountAt(long millis) {
    long count = calls.getFirst().called();
    for (Call call : calls) {
      if (call.millis() > millis) {
        break;
      }
      count = call.called();
    }
    return count;
  }
}
