package io.seatkeeper.testbed.bench;

import io.seatkeeper.testbed.load.OpenLoopStatistics;
import java.util.List;
import java.util.Locale;

/**
 * The results of the overload benchmark.
 *
 * @param cores of the machine; the node had one
 * @param three three times as many people as buy the most seats
 * @param ten ten times as many, which needs a waiting room and has no targets
 */
public record OverloadReport(int cores, Phase three, Phase ten) {
  private static final double OF_BEST = 0.85;

  /** The node's live heap and resident memory. */
  public record Memory(
      long heapBytesBefore, long heapBytesAfter, long rssBytesBefore, long rssBytesAfter) {}

  /**
   * One overload phase, between two periods of normal load.
   *
   * @param peak the mean of the peak seats per second before and after
   */
  public record Phase(
      double peak,
      OpenLoopStatistics before,
      OpenLoopStatistics during,
      OpenLoopStatistics after,
      Memory memory) {
    /** Consecutive normal seconds that count as recovery; a single one may be chance. */
    private static final int IN_A_ROW = 3;

    private static final double AS_MANY = 0.9;

    String summary() {
      return String.format(
          Locale.ROOT,
          "  sold %.0f %% of %,.0f seats/s, rejected %,.0f/s (p99 %,.0f ms), %,d unanswered",
          100 * shareOfPeak(),
          peak,
          during.rejections().perSecond(),
          during.rejections().p99Millis(),
          during.buyers().unanswered());
    }

    /**
     * Returns the time until throughput and latency were normal again, without rejections; the
     * whole observed time if they never were.
     */
    public int normalAfterSeconds() {
      List<OpenLoopStatistics.Second> seconds = after.seconds();
      int normal = 0;
      for (int second = 0; second < seconds.size(); second++) {
        normal = isBackToNormal(seconds.get(second)) ? normal + 1 : 0;
        if (normal == IN_A_ROW) {
          return second + 1 - IN_A_ROW;
        }
      }
      return seconds.size();
    }

    private boolean isBackToNormal(OpenLoopStatistics.Second second) {
      double p99Millis = before.holds().p99Millis();
      return second.rejected() == 0
          && second.holds() >= AS_MANY * before.holds().perSecond()
          && second.holdP99Millis() <= Math.max(2 * p99Millis, p99Millis + 20);
    }

    private boolean answeredEverybody() {
      return during.buyers().unanswered() == 0
          && during.rejections().withoutRetryAfter() == 0
          && during.errors() == 0;
    }

    public double shareOfPeak() {
      return during.seatsPerSecond() / Math.max(1, peak);
    }

    private String text() {
      OpenLoopStatistics.Buyers people = during.buyers();
      OpenLoopStatistics.Rejections rejections = during.rejections();
      String text =
          String.format(
              Locale.ROOT,
              """
                sold %,.0f seats/s, %.0f %% of the %,.0f around it
                %,.0f people/s were due, %,.0f/s came: %,d have their seats, %,d gave up, \
              %,d lost their hold before they could pay, %,d still waited for a connection
                held %,.0f/s (p50 %.1f ms, p99 %.1f ms; p99 %.1f ms once sent), \
              paid %,.0f/s (p99 %.1f ms)
                refused %,.0f/s (p99 %.1f ms; %.1f ms once sent), %,d without Retry-After; %,d who wanted to pay
                %,d requests had no response within %d s, %,d ended otherwise
                calm p99 before %.1f ms, back to normal %d s after the storm
                heap after a collection %,d MB, then %,d MB; resident %,d MB, then %,d MB
                the load took %.0f %% of its core and was %.1f ms late (p99)\
              """,
              during.seatsPerSecond(),
              100 * shareOfPeak(),
              peak,
              people.offeredPerSecond(),
              people.arrivedPerSecond(),
              people.completed(),
              people.gaveUp(),
              people.holdsEnded(),
              people.stillQueued(),
              during.holds().perSecond(),
              during.holds().p50Millis(),
              during.holds().p99Millis(),
              during.preparedHoldP99Millis(),
              during.bookings().perSecond(),
              during.bookings().p99Millis(),
              rejections.perSecond(),
              rejections.p99Millis(),
              rejections.onceSentP99Millis(),
              rejections.withoutRetryAfter(),
              rejections.ofBookings(),
              people.unanswered(),
              OpenLoopStatistics.RESPONSE_DEADLINE.toSeconds(),
              during.errors(),
              before.holds().p99Millis(),
              normalAfterSeconds(),
              megabytes(memory.heapBytesBefore()),
              megabytes(memory.heapBytesAfter()),
              megabytes(memory.rssBytesBefore()),
              megabytes(memory.rssBytesAfter()),
              100 * during.sender().threadShare(),
              during.sender().lateP99Millis());
      return during.senderWasLimit() ? text + ": it could not send more" : text;
    }

    private static long megabytes(long bytes) {
      return bytes / (1024 * 1024);
    }
  }

  private double bestSeatsPerSecond() {
    return Math.max(three.peak(), ten.peak());
  }

  boolean ok() {
    return three.shareOfPeak() >= OF_BEST
        && three.answeredEverybody()
        && !three.during.senderWasLimit();
  }

  String text() {
    return String.format(
        Locale.ROOT,
        "Best on one of %d cores: %,.0f seats/s%nThree times as many people%n%s%nTen times as"
            + " many people%n%s%nAt three times: %.0f %% of the peak (target %.0f %%), %s",
        cores,
        bestSeatsPerSecond(),
        three.text(),
        ten.text(),
        100 * three.shareOfPeak(),
        100 * OF_BEST,
        three.answeredEverybody() ? "every buyer answered" : "not every buyer answered");
  }
}
