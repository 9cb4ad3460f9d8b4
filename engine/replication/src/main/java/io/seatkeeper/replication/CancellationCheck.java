package io.seatkeeper.replication;

/**
 * Tells whether a queued request is still worth carrying out. The shard's threads ask when its turn
 * comes: what they call must be short and must not throw.
 */
@FunctionalInterface
public interface CancellationCheck {
  /** It is carried out, however long it had to wait. */
  CancellationCheck ALWAYS = () -> true;

  /** Whether it is to be carried out; otherwise its caller hears {@link LapsedException}. */
  boolean isWanted();
}
