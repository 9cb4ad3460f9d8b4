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
        public boolean isHeard() {
          return false;
        }

        @Override
        public void queued(String shard, Interval waited) {}

        @Override
        public void committed(String shard, Interval took, long index, int commands) {}

        @Override
        public void applied(String shard, Interval took, long index, int commands) {}

        @Override
        public void lost(String shard, Interval took, ShardException why) {}

        @Override
        public Hop forwarded(String shard) {
          return Hop.NONE;
        }
      };

  record Interval(long fromNanos, long toNanos) {}

  /** Continues, on the leader, a trace that another node began. */
  @FunctionalInterface
  interface Source {
    Source NONE = _ -> CommandTrace.NONE;

    /** Returns the trace for a forwarded context. An unreadable context gives a disabled trace. */
    CommandTrace continued(String context);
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
          public void left(String leader) {}

          @Override
          public void ended(boolean replied) {}
        };

    /** The context for the leader's {@link Source}; empty for none. */
    String context();

    /** Called with the leader's id each time the command is sent. */
    void left(String leader);

    void ended(boolean replied);
  }

  /** If false, no times are measured. */
  default boolean isHeard() {
    return true;
  }

  /** Records the time in this node's queue. */
  void queued(String shard, Interval waited);

  /** Records the time until a majority had the entry on disk. */
  void committed(String shard, Interval took, long index, int commands);

  /** Records the time to apply the entry here and notify all listeners. */
  void applied(String shard, Interval took, long index, int commands);

  /** Records that the entry was submitted, but its commit was not confirmed in time. */
  void lost(String shard, Interval took, ShardException why);

  /** Starts the span for forwarding the command to the leader. */
  Hop forwarded(String shard);
}
