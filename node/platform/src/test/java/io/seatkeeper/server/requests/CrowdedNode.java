package io.seatkeeper.server.requests;

import io.seatkeeper.server.overload.AdaptiveAdmission;
import io.seatkeeper.server.overload.AdaptiveAdmission.Completion;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import org.HdrHistogram.Histogram;

/**
 * A node in simulated time that answers one hold after another, and a crowd that wants more than it
 * can do: whoever is turned away comes back when told or up to half as much later, like the page,
 * and whoever has an answer wants the next one.
 */
public final class CrowdedNode {
  private static final long SECOND = 1_000_000_000L;

  private final PriorityQueue<Step> steps =
      new PriorityQueue<>(Comparator.comparingLong(Step::nanos).thenComparingLong(Step::number));
  private final SplittableRandom random;
  private final AdaptiveAdmission admission = new AdaptiveAdmission(0);
  private long answerNanos;
  private long quickestNanos;
  private long freeNanos;
  private long nowNanos;
  private long number;

  /** What came of a while. */
  public record Figures(double answersPerSecond, double rejectionsPerSecond, double p99Millis) {}

  private record Step(long nanos, long number, LongConsumer what) {}

  /**
   * A crowd before the doors.
   *
   * @param perSecond how many the node can answer
   * @param quickestMillis what an answer takes at least, however few there are
   */
  public CrowdedNode(int people, int perSecond, long quickestMillis, long seed) {
    random = new SplittableRandom(seed);
    quickestNanos = quickestMillis * 1_000_000;
    answers(perSecond);
    for (int person = 0; person < people; person++) {
      at(random.nextLong(SECOND), this::come);
    }
  }

  /** From now on it can answer so many a second. */
  public void answers(int perSecond) {
    answerNanos = SECOND / perSecond;
  }

  /** It answers nobody for a while. */
  public void standStill(long millis) {
    freeNanos = Math.max(freeNanos, nowNanos) + millis * 1_000_000;
  }

  public Figures run(int seconds) {
    Histogram micros = new Histogram(3);
    tookMicros = micros;
    long rejectedBefore = admission.rejections();
    long endNanos = nowNanos + seconds * SECOND;
    while (!steps.isEmpty() && steps.element().nanos() <= endNanos) {
      Step next = steps.remove();
      nowNanos = next.nanos();
      next.what().accept(nowNanos);
    }
    nowNanos = endNanos;
    return new Figures(
        (double) micros.getTotalCount() / seconds,
        (double) (admission.rejections() - rejectedBefore) / seconds,
        micros.getValueAtPercentile(99) / 1000.0);
  }

  private Histogram tookMicros = new Histogram(3);

  private void come(long comesNanos) {
    int seconds = admission.tryAcquire(comesNanos);
    if (seconds > 0) {
      at(comesNanos + (long) (seconds * SECOND * (1 + random.nextDouble() / 2)), this::come);
      return;
    }
    freeNanos = Math.max(freeNanos, comesNanos) + answerNanos;
    at(
        freeNanos + quickestNanos,
        nanos -> {
          tookMicros.recordValue((nanos - comesNanos) / 1000);
          admission.release(comesNanos, nanos, 0, Completion.SERVED);
          at(nanos + random.nextLong(SECOND / 10), this::come);
        });
  }

  private void at(long nanos, LongConsumer what) {
    steps.add(new Step(nanos, number++, what));
  }
}
