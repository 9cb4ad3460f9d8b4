package io.seatkeeper.core.log;

/** The progress, hashes and next timers of a replicated state machine, whatever it stores. */
public interface StateMachineProgressView {
  /** The log index applied last; 0 before the first. */
  long index();

  /** Commands applied since the shard began. */
  long position();

  /** Log time of the command applied last. */
  long logMillis();

  /** Wall time of the command applied last, for display. */
  long wallMillis();

  int featureVersion();

  /** The state hash, kept incrementally. */
  long stateHash();

  /**
   * The state hash without the log's index, position and times. A rejected or repeated command
   * leaves it unchanged.
   */
  long contentHash();

  /** The next deadline of a hold token or open order; {@link Long#MAX_VALUE} for none. */
  long nextDeadlineLogMillis();

  /** The time at which the next sale opens or draw closes; {@link Long#MAX_VALUE} for none. */
  long nextOpeningWallMillis();
}
