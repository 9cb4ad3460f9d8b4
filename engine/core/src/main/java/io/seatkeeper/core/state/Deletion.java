package io.seatkeeper.core.state;

/**
 * When an event was deleted. Until it is forgotten, it can be brought back.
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
