package io.seatkeeper.replication;

import io.seatkeeper.replication.time.TimeSource;

/**
 * A listener that traces one command through the log, step by step.
 *
 * <p>It accompanies the command from thread to thread, and is sent to the leader as text. It is
 * never part of a log entry, which is the same with or without tracing. Times come from {@link
 * TimeSource#nanos}. The shard's own threads call it, so it must be fast and must not throw.
 */
public interface CommandTrace {
  /** Disables tracing. */
  CommandTrace NONE =
      new CommandTrace() {
        @Override
        public boolean isEnabled() {
          return false;
        }

        @Override
        public void onDequeued(String shard, Interval waitTime) {}

        @Override
        public void onCommitted(String shard, Interval interval, long index, int commands) {}

        @Override
        public void onApplied(String shard, Interval interval, long index, int commands) {}

        @Override
        public void onCommitFailed(String shard, Interval interval, ShardException cause) {}

        @Override
        public Hop startForwarding(String shard) {
          return Hop.NONE;
        }
      };

  record Interval(long fromNanos, long toNanos) {}

  /** Continues, on the leader, a trace that another node began. */
  @FunctionalInterface
  interface Source {
    Source NONE = _ -> CommandTrace.NONE;

    /** Returns the trace for a forwarded context. An unreadable context gives a disabled trace. */
    CommandTrace continueTrace(String context);
  }

  /** The span in which a command is forwarded to the leader. */
  interface Hop {
    Hop NONE =
        new Hop() {
          @Override
          public String context() {
            return "";
          }

          @Override
          public void onSent(String leader) {}

          @Override
          public void onEnded(boolean replied) {}
        };

    /** The context for the leader's {@link Source}; empty for none. */
    String context();

    /** Called with the leader's id each time the command is sent. */
    void onSent(String leader);

    void onEnded(boolean replied);
  }

  /** If false, no times are measured. */
  default boolean isEnabled() {
    return true;
  }

  /** Records the time in this node's queue. */
  void onDequeued(String shard, Interval waitTime);

  /** Records the time until a majority had the entry on disk. */
  void onCommitted(String shard, Interval interval, long index, int commands);

  /** Records the time to apply the entry here and notify all listeners. */
  void onApplied(String shard, Interval interval, long index, int commands);

  /** Records that the entry was submitted, but its commit was not confirmed in time. */
  void onCommitFailed(String shard, Interval interval, ShardException cause);

  /** Starts the span for forwarding the command to the leader. */
  Hop startForwarding(String shard);
}
