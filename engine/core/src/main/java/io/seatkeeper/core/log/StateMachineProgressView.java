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

  int behaviourVersion();

  /** The state hash, kept incrementally. */
  long stateHash();

  /**
   * The state hash without the log's index, position and times, which every command moves: a
   * refused or repeated command leaves it as it was.
   */
  long contentHash();

  /**
   * When the next hold token or open order ends, in log time; {@link Long#MAX_VALUE} when none is
   * known.
   */
  long nextDeadlineLogMillis();

  /**
   * When time next opens a sale or closes the draw of a waiting room; {@link Long#MAX_VALUE} when
   * it does neither.
   */
  long nextOpeningWallMillis();
}
