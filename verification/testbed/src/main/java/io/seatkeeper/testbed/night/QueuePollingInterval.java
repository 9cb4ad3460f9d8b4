package io.seatkeeper.testbed.night;

/**
 * The interval at which the queue page polls a long queue. {@code QueuePollingIntervalTest} checks
 * that it matches the page.
 */
public final class QueuePollingInterval {

  /** Near the head of the line. */
  static final int OFTEN_MILLIS = 2000;

  /** So many places before the door are near. */
  static final int NEAR = 1000;

  /** Elsewhere it waits so long, and up to {@link #SPREAD_MILLIS} more. */
  public static final int SELDOM_MILLIS = 5000;

  public static final int SPREAD_MILLIS = 10_000;

  /** A tab that nobody sees waits so many times as long. */
  public static final int HIDDEN = 2;

  private QueuePollingInterval() {}
}
