package io.seatkeeper.testbed.bench;

import io.seatkeeper.testbed.load.OpenLoopStatistics;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * The results of the overload benchmark.
 *
 * @param cores of the machine; the node had one
 * @param competingShare of the node's core that another program took meanwhile
 * @param three three times as many people as buy the most seats
 * @param ten ten times as many
 */
record OverloadReport(int cores, double competingShare, Phase three, Phase ten) {
  private static final double OF_BEST = 0.9;
  private static final double HELD_MILLIS = 1_000;
  private static final double REJECTED_MILLIS = 100;
  private static final int NORMAL_SECONDS = 5;

  /** The heap allowed for one retained outcome and its audit record, with a margin. */
  private static final long REMEMBERED_BYTES = 400;

  private static final long SLACK_BYTES = 16L * 1024 * 1024;

  /** The node's live heap and resident memory. */
  record Memory(
      long heapBytesBefore, long heapBytesAfter, long rssBytesBefore, long rssBytesAfter) {}

  /**
   * One overload phase, between two periods of normal load.
   *
   * @param peak the mean of the peak seats per second before and after
   */
  record Phase(
      double peak,
      OpenLoopStatistics before,
      OpenLoopStatistics during,
      OpenLoopStatistics after,
      Memory memory) {
    /** Consecutive normal seconds that count as recovery; a single one may be chance. */
    private static final int IN_A_ROW = 3;

    private static final double AS_MANY = 0.9;

    /** The one with the median share of the peak; of an even number, the lower one. */
    static Phase median(List<Phase> turns) {
      return turns.stream()
          .sorted(Comparator.comparingDouble(Phase::shareOfPeak))
          .toList()
          .get((turns.size() - 1) / 2);
    }

    String summary() {
      return String.format(
          Locale.ROOT,
          "  sold %.0f %% of %,.0f seats/s, rejected %,.0f/s (p99 %,.0f ms)",
          100 * shareOfPeak(),
          peak,
          during.rejections().perSecond(),
          during.rejections().p99Millis());
    }

    /**
     * Returns the time until throughput and latency were normal again, without rejections; the
     * whole observed time if they never were.
     */
    int normalAfterSeconds() {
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
      return second.refused() == 0
          && second.holds() >= AS_MANY * before.holds().perSecond()
          && second.holdP99Millis() <= Math.max(2 * p99Millis, p99Millis + 20);
    }

    /** Whether the heap grew by no more than the retained outcomes need. */
    boolean memoryFlat() {
      long changes = 2 * (during.buyers().completed() + after.buyers().completed());
      return memory.heapBytesAfter() - memory.heapBytesBefore()
          <= changes * REMEMBERED_BYTES + SLACK_BYTES;
    }

    private boolean meetsTargets() {
      return during.seatsPerSecond() >= OF_BEST * peak
          && during.holds().p99Millis() <= HELD_MILLIS
          && during.rejections().p99Millis() <= REJECTED_MILLIS
          && during.rejections().withoutRetryAfter() == 0
          && during.errors() == 0
          && normalAfterSeconds() <= NORMAL_SECONDS
          && memoryFlat();
    }

    private JsonObject json() {
      OpenLoopStatistics.Buyers people = during.buyers();
      return new JsonObject()
          .put("limitHoldsPerSecond", 0)
          .put("offeredPerSecond", Math.round(people.offeredPerSecond()))
          .put("sentPerSecond", Math.round(people.arrivedPerSecond()))
          .put("donePerSecond", Math.round(during.seatsPerSecond()))
          .put("ofBest", Math.round(100 * shareOfPeak()) / 100.0)
          .put("gotThrough", people.completed())
          .put("gaveUp", people.gaveUp())
          .put("holdsEnded", people.holdsEnded())
          .put("stillInLine", people.stillQueued())
          .put("refusedPerSecond", Math.round(during.rejections().perSecond()))
          .put("refusedSilently", during.rejections().withoutRetryAfter())
          .put("bookingsRefused", during.rejections().ofBookings())
          .put("otherwise", during.errors())
          .put("calmP99Ms", before.holds().p99Millis())
          .put("doneP50Ms", during.holds().p50Millis())
          .put("doneP99Ms", during.holds().p99Millis())
          .put("preparedP99Ms", during.preparedHoldP99Millis())
          .put("bookingP99Ms", during.bookings().p99Millis())
          .put("refusedP99Ms", during.rejections().p99Millis())
          .put("refusedOnceSentP99Ms", during.rejections().onceSentP99Millis())
          .put("normalAfterSeconds", normalAfterSeconds())
          .put("heapMegabytesBefore", megabytes(memory.heapBytesBefore()))
          .put("heapMegabytesAfter", megabytes(memory.heapBytesAfter()))
          .put("rssMegabytesBefore", megabytes(memory.rssBytesBefore()))
          .put("rssMegabytesAfter", megabytes(memory.rssBytesAfter()))
          .put("loadThreadShare", Math.round(100 * during.sender().threadShare()) / 100.0)
          .put("loadLateP99Ms", during.sender().lateP99Millis())
          .put("loadWasLimit", during.senderWasLimit());
    }

    private double shareOfPeak() {
      return during.seatsPerSecond() / Math.max(1, peak);
    }

    private String text() {
      OpenLoopStatistics.Buyers people = during.buyers();
      OpenLoopStatistics.Rejections refusals = during.rejections();
      String text =
          String.format(
              Locale.ROOT,
              """
                sold %,.0f seats/s, %.0f %% of the %,.0f around it
                %,.0f people/s were due, %,.0f/s came: %,d have their seats, %,d gave up, \
              %,d lost their hold before they could pay, %,d still waited for a connection
                held %,.0f/s (p50 %.1f ms, p99 %.1f ms; p99 %.1f ms once they had a token), \
              booked %,.0f/s (p99 %.1f ms)
                refused %,.0f/s (p99 %.1f ms; %.1f ms once sent), %,d without Retry-After; %,d who wanted to pay
                %,d requests ended otherwise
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
              refusals.perSecond(),
              refusals.p99Millis(),
              refusals.onceSentP99Millis(),
              refusals.withoutRetryAfter(),
              refusals.ofBookings(),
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
    return three.meetsTargets() && ten.meetsTargets();
  }

  String text() {
    String competing =
        competingShare > 0
            ? String.format(
                Locale.ROOT,
                ", of which another program took %.0f %% all the time",
                100 * competingShare)
            : "";
    return String.format(
        Locale.ROOT,
        "Best on one of %d cores%s: %,.0f seats/s%nThree times as many people%n%s%nTen times as"
            + " many people%n%s",
        cores,
        competing,
        bestSeatsPerSecond(),
        three.text(),
        ten.text());
  }

  String json() {
    return new JsonObject()
        .put("cores", cores)
        .put("peakPerSecond", Math.round(bestSeatsPerSecond()))
        .put("competingShare", Math.round(100 * competingShare) / 100.0)
        .put("ok", ok())
        .put("three", three.json())
        .put("ten", ten.json())
        .encode();
  }
}
