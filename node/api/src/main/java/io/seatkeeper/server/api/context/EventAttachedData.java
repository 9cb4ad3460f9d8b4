package io.seatkeeper.server.api.context;

import java.time.Instant;

/**
 * Data stored under an event's key. It is copied and removed with the event, because another event
 * may reuse the key.
 */
public interface EventAttachedData {
  /**
   * A further date that was made of an event.
   *
   * @param key the new event's
   */
  record NewDate(String key, int event, Instant starts) {}

  /**
   * What stands in the papers' names before the event's key, such as {@code show/}; empty for those
   * that stay where they are until the event is forgotten.
   */
  String folder();

  /**
   * Refuses to delete an event whose papers somebody still needs.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when there is one
   */
  default void requireDone(EventMetadata event) {}

  /** Has a further date begin with what there is about its event, if that is the same for both. */
  default void copy(EventMetadata event, NewDate date) throws InterruptedException {}

  /** Forgets what there is about an event that is forgotten. */
  void forget(EventMetadata event) throws InterruptedException;
}
