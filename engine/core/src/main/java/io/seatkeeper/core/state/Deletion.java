package io.seatkeeper.core.state;

/**
 * The time at which an event was deleted. It can be restored until it is purged.
 *
 * @param wallMillis since when it is deleted
 * @param untilLogMillis when the log's time forgets it
 */
public record Deletion(long wallMillis, long untilLogMillis) {
  /** The event is not deleted. */
  public static final Deletion NONE = new Deletion(0, 0);

  /** The same that ends so much later. */
  public Deletion delayed(long millis) {
    return equals(NONE) ? this : new Deletion(wallMillis, untilLogMillis + millis);
  }
}
