package io.seatkeeper.server.ticketing.waitingroom;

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
  /** With so many the door begins: a single node serves them with ease. */
  static final int FIRST_INSIDE = 500;

  private static final int LEAST_INSIDE = 20;
  private static final double MORE = 1.05;

  /** Slow answers show only seconds after a call: the last steps before them must be small. */
  private static final int MAX_MORE = 200;

  private static final double FEWER = 0.7;

  /** Who was called longer ago has come, or will come late. */
  private static final long PATIENCE_MILLIS = 15_000;

  /** Who was called longer ago says nothing of those who are called now. */
  private static final long MEMORY_MILLIS = 90_000;

  /** So many people say what share of them comes. */
  private static final int ENOUGH = 20;

  private static final double LEAST_SHARE = 0.05;
  private static final long LONGEST_STEP_MILLIS = 5000;

  private final Deque<Call> calls = new ArrayDeque<>();
  private double most;
  private double allowed;
  private long lastMillis;
  private long lastCame;
  private int lastChoosing;

  /** How many places were called at some time. */
  private record Call(long millis, long called) {}

  /**
   * What the door is to be moved to.
   *
   * @param called everybody in a place below it is called
   * @param admitted how many may have come in through the line
   */
  record Step(long called, long admitted) {}

  /**
   * A pace that goes on from where a room stands.
   *
   * @param choosing how many are inside already
   * @param came how many have come in through the line
   */
  AdmissionRateController(int choosing, long came) {
    most = Math.max(FIRST_INSIDE, choosing);
    lastChoosing = choosing;
    lastCame = came;
  }

  /** How many people may choose places at once. */
  int most() {
    return (int) most;
  }

  /**
   * The next step.
   *
   * @param nowMillis by a clock that never goes back
   * @param quick whether holds were answered in time since the last step
   * @param came how many have come in whose places lie between two numbers
   */
  Step next(
      long nowMillis,
      WaitingRoomStatistics figures,
      AdmissionPolicy policy,
      boolean quick,
      LongBinaryOperator came) {
    adapt(figures, quick);
    calls.addLast(new Call(nowMillis, figures.called()));
    while (calls.getFirst().millis() < nowMillis - MEMORY_MILLIS) {
      calls.removeFirst();
    }
    // Who holds places already takes none of those that are free.
    long spots =
        Math.max(0, Math.min(most() - figures.choosing(), figures.free() - figures.looking()));
    long settled = calledAt(nowMillis - PATIENCE_MILLIS);
    double share = share(settled, came);
    double awaited =
        (figures.called() - settled) * share - came.applyAsLong(settled, figures.called());
    long more = (long) Math.ceil(Math.max(0, spots - Math.max(0, awaited)) / share);
    if (policy.perMinute() > 0) {
      // What is left of a person is called with the next step.
      allowed = Math.min(allowed, 1) + policy.perMinute() * stepMillis(nowMillis) / 60_000.0;
      more = Math.min(more, (long) allowed);
      allowed -= more;
    }
    lastMillis = nowMillis;
    return new Step(Math.min(figures.people(), figures.called() + more), figures.came() + spots);
  }

  private long stepMillis(long nowMillis) {
    return calls.size() < 2 ? 1000 : Math.min(LONGEST_STEP_MILLIS, nowMillis - lastMillis);
  }

  /**
   * What nobody has tried is not known to be possible: more are let in when many were inside since
   * the last step. Some may have their seats and be gone again.
   */
  private void adapt(WaitingRoomStatistics figures, boolean quick) {
    long wereInside = lastChoosing + figures.came() - lastCame;
    if (!quick) {
      most = Math.max(LEAST_INSIDE, Math.max(figures.choosing() / 2.0, most * FEWER));
    } else if (wereInside * 2 >= most) {
      most = Math.min(most * MORE, most + MAX_MORE);
    }
    lastChoosing = figures.choosing();
    lastCame = figures.came();
  }

  /** The share of those who come, of all who were called some time ago; all, while nobody was. */
  private double share(long settled, LongBinaryOperator came) {
    long from = calls.getFirst().called();
    return settled - from < ENOUGH
        ? 1
        : Math.clamp((double) came.applyAsLong(from, settled) / (settled - from), LEAST_SHARE, 1);
  }

  private long calledAt(long millis) {
    long called = calls.getFirst().called();
    for (Call call : calls) {
      if (call.millis() > millis) {
        break;
      }
      called = call.called();
    }
    return called;
  }
}
