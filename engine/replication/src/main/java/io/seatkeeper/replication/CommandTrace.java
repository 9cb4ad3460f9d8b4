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
  /** Nobody wants to know. */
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

  /** From when to when. */
  record Interval(long fromNanos, long toNanos) {}

  /** Goes on, on the node that leads, with what another node began to tell. */
  @FunctionalInterface
  interface Source {
    /** Nobody wants to know. */
    Source NONE = _ -> CommandTrace.NONE;

    /**
     * Who is told of a command that came with such a text. The text may be anything: one that
     * cannot be read is nobody's.
     */
    CommandTrace continued(String context);
  }

  /** A command's stay with the node that leads. */
  interface Hop {
    /** Nobody wants to know. */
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

    /** What the leader's {@link Source} goes on with; empty for nothing. */
    String context();

    /** It was sent, perhaps once more, to a node by its id. */
    void left(String leader);

    /** It came back, with a reply or without. */
    void ended(boolean replied);
  }

  /** Whether anybody wants to know: where nobody does no time is measured. */
  default boolean isHeard() {
    return true;
  }

  /** The command stood in this node's queue. */
  void queued(String shard, Interval waited);

  /** The entry with the command was made durable by a majority. */
  void committed(String shard, Interval took, long index, int commands);

  /** The entry was applied here, and all who follow the log have seen it. */
  void applied(String shard, Interval took, long index, int commands);

  /** The log was given the entry and did not say in time that it is committed. */
  void lost(String shard, Interval took, ShardException why);

  /** The command goes to the node that leads. */
  Hop forwarded(String shard);
}
