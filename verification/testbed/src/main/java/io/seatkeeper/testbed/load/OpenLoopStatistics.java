package io.seatkeeper.testbed.load;

import java.time.Duration;
import java.util.List;

/**
 * The statistics of one interval of an open-loop sale.
 *
 * @param seatsPerSecond sold
 * @param holds that were let in, each with its order
 * @param preparedHoldP99Millis how long holds took without the wait for a connection
 * @param bookings payments that were captured
 * @param errors requests answered in no way that belongs to a sale, or not at all
 * @param seconds one by one
 * @param sender of all this
 */
public record OpenLoopStatistics(
    double seatsPerSecond,
    Buyers buyers,
    Responses holds,
    double preparedHoldP99Millis,
    Responses bookings,
    Rejections rejections,
    long errors,
    List<Second> seconds,
    Sender sender) {
  /** A request counts as unanswered after this time, including its wait for a connection. */
  public static final Duration RESPONSE_DEADLINE = Duration.ofSeconds(2);

  private static final double NEARLY_ALL = 0.98;

  public OpenLoopStatistics {
    seconds = List.copyOf(seconds);
  }

  /**
   * The buyers' outcomes.
   *
   * @param offeredPerSecond the scheduled rate; 0 in a closed loop
   * @param arrivedPerSecond the actual rate, lower if the sender could not keep up
   * @param gaveUp after too many rejections
   * @param holdsEnded holds that expired before payment
   * @param stillQueued buyers waiting for a connection at the end
   * @param unanswered requests without a response within {@link #RESPONSE_DEADLINE}
   */
  public record Buyers(
      double offeredPerSecond,
      double arrivedPerSecond,
      long completed,
      long gaveUp,
      long holdsEnded,
      long stillQueued,
      long unanswered) {}

  /** Successful requests, with latency from the intended send time. */
  public record Responses(double perSecond, double p50Millis, double p99Millis) {}

  /**
   * Requests answered 503 or 429.
   *
   * @param onceSentP99Millis without the wait for a connection
   * @param withoutRetryAfter those without {@code Retry-After}
   * @param ofBookings those of people who wanted to pay
   */
  public record Rejections(
      double perSecond,
      double p99Millis,
      double onceSentP99Millis,
      long withoutRetryAfter,
      long ofBookings) {}

  /**
   * One second.
   *
   * @param holdP99Millis {@code NaN} when nobody was let in
   */
  public record Second(long holds, long rejected, double holdP99Millis) {}

  /**
   * The load generator's own state.
   *
   * @param threadShare its thread's share of a core; near 1 it is saturated
   * @param lateP99Millis its delay in sending, and in reading responses
   */
  public record Sender(double threadShare, double lateP99Millis) {}

  /** Whether more people were due than could be sent. */
  public boolean senderWasLimit() {
    return buyers.arrivedPerSecond() < NEARLY_ALL * buyers.offeredPerSecond();
  }
}
