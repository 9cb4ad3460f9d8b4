package io.seatkeeper.testbed.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Records the statistics of one interval of a sale. */
final class OpenLoopRecorder {
  private static final long MAX_MICROS = TimeUnit.MINUTES.toMicros(2);
  private static final int SEATS = 2;

  private final double offeredPerSecond;
  private final int seconds;
  private final long startNanos;
  private final Histogram holds = histogram();
  private final Histogram preparedHolds = histogram();
  private final Histogram bookings = histogram();
  private final Histogram rejections = histogram();
  private final Histogram sentRejections = histogram();
  private final Histogram late = histogram();
  private final List<Histogram> holdsBySecond = new ArrayList<>();
  private final long[] rejectedBySecond;
  private long rejectedSilently;
  private long bookingsRejected;
  private long otherwise;
  private long came;
  private long gaveUp;
  private long unanswered;
  private long holdsEnded;
  private int stillInLine;

  OpenLoopRecorder(double offeredPerSecond, int seconds, long startNanos) {
    this.offeredPerSecond = offeredPerSecond;
    this.seconds = seconds;
    this.startNanos = startNanos;
    this.rejectedBySecond = new long[seconds];
    for (int second = 0; second < seconds; second++) {
      holdsBySecond.add(new Histogram(MAX_MICROS, 2));
    }
  }

  private static Histogram histogram() {
    return new Histogram(MAX_MICROS, 3);
  }

  void recordArrival() {
    came++;
  }

  /** Records buyers who were skipped, or late by at most that time. */
  void recordLateness(long nanos, long count) {
    late.recordValueWithCount(micros(nanos), count);
  }

  /** Records how long a request waited for its response, or has waited when the interval ends. */
  void recordWait(long nanos) {
    unanswered += nanos > OpenLoopStatistics.RESPONSE_DEADLINE.toNanos() ? 1 : 0;
  }

  void recordStillQueued(int count) {
    stillInLine = count;
  }

  /**
   * Records a hold.
   *
   * @param preparedNanos the time since the request was sent
   */
  void recordHold(long takenNanos, long preparedNanos, long nowNanos) {
    preparedHolds.recordValue(micros(preparedNanos));
    long micros = micros(takenNanos);
    holds.recordValue(micros);
    holdsBySecond.get(secondIndex(nowNanos)).recordValue(micros);
  }

  void recordBooking(long takenNanos) {
    bookings.recordValue(micros(takenNanos));
  }

  void recordRejection(
      boolean booking, boolean silently, long takenNanos, long sentNanos, long nowNanos) {
    sentRejections.recordValue(micros(nowNanos - sentNanos));
    rejections.recordValue(micros(takenNanos));
    rejectedBySecond[secondIndex(nowNanos)]++;
    rejectedSilently += silently ? 1 : 0;
    bookingsRejected += booking ? 1 : 0;
  }

  void recordAbandonment() {
    gaveUp++;
  }

  void recordExpiredHold() {
    holdsEnded++;
  }

  void recordError() {
    otherwise++;
  }

  private int secondIndex(long nowNanos) {
    return Math.clamp((nowNanos - startNanos) / 1_000_000_000, 0, seconds - 1);
  }

  private static long micros(long nanos) {
    return Math.clamp(nanos / 1000, 0, MAX_MICROS);
  }

  /**
   * Returns the statistics.
   *
   * @param threadNanos the sending thread's CPU time
   */
  OpenLoopStatistics statistics(double takenSeconds, long threadNanos) {
    List<OpenLoopStatistics.Second> rows = new ArrayList<>();
    for (int second = 0; second < seconds; second++) {
      Histogram histogram = holdsBySecond.get(second);
      double p99 = histogram.getTotalCount() == 0 ? Double.NaN : percentileMillis(histogram, 99);
      rows.add(
          new OpenLoopStatistics.Second(histogram.getTotalCount(), rejectedBySecond[second], p99));
    }
    return new OpenLoopStatistics(
        SEATS * bookings.getTotalCount() / takenSeconds,
        new OpenLoopStatistics.Buyers(
            offeredPerSecond,
            came / takenSeconds,
            bookings.getTotalCount(),
            gaveUp,
            holdsEnded,
            stillInLine,
            unanswered),
        summarise(holds, takenSeconds),
        percentileMillis(preparedHolds, 99),
        summarise(bookings, takenSeconds),
        new OpenLoopStatistics.Rejections(
            rejections.getTotalCount() / takenSeconds,
            percentileMillis(rejections, 99),
            percentileMillis(sentRejections, 99),
            rejectedSilently,
            bookingsRejected),
        otherwise,
        rows,
        new OpenLoopStatistics.Sender(
            threadNanos / 1e9 / takenSeconds, percentileMillis(late, 99)));
  }

  private static OpenLoopStatistics.Responses summarise(Histogram micros, double seconds) {
    return new OpenLoopStatistics.Responses(
        micros.getTotalCount() / seconds,
        percentileMillis(micros, 50),
        percentileMillis(micros, 99));
  }

  private static double percentileMillis(Histogram micros, double percentile) {
    return micros.getValueAtPercentile(percentile) / 1000.0;
  }
}
