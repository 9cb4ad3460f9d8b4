package io.seatkeeper.replication;

/**
 * Reports whether a queued request is still worth executing. The shard's threads call it when they
 * dequeue the request, so it must be fast and must not throw.
 */
@FunctionalInterface
public interface CancellationCheck {
  /** Never cancels, however long the request has been queued. */
  CancellationCheck ALWAYS = () -> true;

  /** Whether to execute the request; if not, it fails with {@link LapsedException}. */
  boolean isWanted();
}
