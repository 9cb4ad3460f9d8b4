package io.seatkeeper.testbed.night;

/**
 * The interval at which the queue page polls a long queue. {@code QueuePollingIntervalTest} checks
 * that it matches the page.
 */
public final class QueuePollingInterval {

  /** The interval near the head of the queue. */
  static final int OFTEN_MILLIS = 2000;

  /** The number of positions that count as near the head. */
  static final int NEAR = 1000;

  /** The interval elsewhere, plus up to {@link #SPREAD_MILLIS}. */
  public static final int SELDOM_MILLIS = 5000;

  public static final int SPREAD_MILLIS = 10_000;

  /** The interval's factor in a hidden tab. */
  public static final int HIDDEN = 2;

  private QueuePollingInterval() {}
}
