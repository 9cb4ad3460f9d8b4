package io.seatkeeper.replication;

/**
 * Reports whether a queued request is still worth executing. The shard's threads call it when they
 * dequeue the request, so it must be fast and must not throw.
 */
@FunctionalInterface
public interface CancellationCheck {
  /** It is carried out, however long it had to wait. */
  CancellationCheck ALWAYS = () -> true;

  /** Whether it is to be carried out; otherwise its caller hears {@link LapsedException}. */
  boolean isWanted();
}
