package io.seatkeeper.core.state;

/**
 * The time at which an event was deleted. It can be restored until it is purged.
 *
 * @param untilLogMillis the time at which it is purged
 */
public record Deletion(long wallMillis, long untilLogMillis) {
  /** The event is not deleted. */
  public static final Deletion NONE = new Deletion(0, 0);

  public Deletion delayedBy(long millis) {
    return equals(NONE) ? this : new Deletion(wallMillis, untilLogMillis + millis);
  }
}
