package io.seatkeeper.testbed.load;

import java.util.List;

/**
 * The statistics of one interval of an open-loop sale.
 *
 * @param seatsPerSecond sold
 * @param holds that were let in, with the token that each of them needs first
 * @param preparedHoldP99Millis how long holds took once their people had the token
 * @param bookings that were carried out
 * @param otherwise requests answered in no way that belongs to a sale, or not at all
 * @param seconds one by one
 * @param sender of all this
 */
public record OpenLoopStatistics(
    double seatsPerSecond,
    People people,
    Answers holds,
    double preparedHoldP99Millis,
    Answers bookings,
    Refusals refusals,
    long otherwise,
    List<Second> seconds,
    Sender sender) {
  private static final double NEARLY_ALL = 0.98;

  public OpenLoopStatistics {
    seconds = List.copyOf(seconds);
  }

  /**
   * What became of people.
   *
   * @param offeredPerSecond who were due; 0 where as many came as were served
   * @param camePerSecond who came; fewer than were due when the sender could not keep up
   * @param gotThrough who have their seats
   * @param gaveUp who were turned away once too often
   * @param holdsEnded whose hold ended before they could pay
   * @param stillInLine who waited for a connection when the time was up
   */
  public record People(
      double offeredPerSecond,
      double camePerSecond,
      long gotThrough,
      long gaveUp,
      long holdsEnded,
      long stillInLine) {}

  /** Requests that were carried out, and the time from the wish to ask to the answer. */
  public record Answers(double perSecond, double p50Millis, double p99Millis) {}

  /**
   * Requests answered 503 or 429.
   *
   * @param onceSentP99Millis without the wait for a connection
   * @param silent those without {@code Retry-After}
   * @param ofBookings those of people who wanted to pay
   */
  public record Refusals(
      double perSecond, double p99Millis, double onceSentP99Millis, long silent, long ofBookings) {}

  /**
   * One second.
   *
   * @param holdP99Millis {@code NaN} when nobody was let in
   */
  public record Second(long holds, long refused, double holdP99Millis) {}

  /**
   * How the sending itself fared.
   *
   * @param threadShare of a processor that its thread took: near 1 it could not send more
   * @param lateP99Millis how late it let people come; answers are read as late
   */
  public record Sender(double threadShare, double lateP99Millis) {}

  /** Whether more people were due than could be sent. */
  public boolean senderWasLimit() {
    return people.camePerSecond() < NEARLY_ALL * people.offeredPerSecond();
  }
}
