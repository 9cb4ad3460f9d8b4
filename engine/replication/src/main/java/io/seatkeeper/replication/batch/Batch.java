package io.seatkeeper.replication.batch;

import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.CommandTrace.Interval;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.entry.EntryFormat;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.time.TimeSource;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/** The commands of one log entry, with the callers that wait for their replies. */
final class Batch {
  private final long callId;
  private final long submittedNanos;
  private final List<Waiting> commands;
  private final TimeSource time;
  private final int callers;
  private final boolean traced;
  private long committedNanos;
  private long appliedNanos;
  private boolean settled;

  static final class Waiting {
    private final byte[] bytes;
    private final @Nullable CompletableFuture<Reply> caller;
    private final Executor home;
    private final CommandTrace trace;
    private final CancellationCheck cancellationCheck;
    private final long enqueuedNanos;
    private final boolean begins;

    /**
     * @param caller null for a command of the node itself
     * @param home completes the caller's future
     */
    Waiting(
        byte[] bytes,
        @Nullable CompletableFuture<Reply> caller,
        Executor home,
        CommandTrace trace,
        CancellationCheck cancellationCheck,
        long enqueuedNanos) {
      this.bytes = bytes;
      this.caller = caller;
      this.home = home;
      this.trace = trace;
      this.cancellationCheck = cancellationCheck;
      this.enqueuedNanos = enqueuedNanos;
      this.begins = PriorityLanes.isBeginning(bytes);
    }

    static Waiting own(byte[] bytes, long nowNanos) {
      return new Waiting(
          bytes, null, Runnable::run, CommandTrace.NONE, CancellationCheck.ALWAYS, nowNanos);
    }

    byte[] bytes() {
      return bytes;
    }

    @Nullable CompletableFuture<Reply> caller() {
      return caller;
    }

    Executor home() {
      return home;
    }

    CommandTrace trace() {
      return trace;
    }

    boolean isWanted() {
      return cancellationCheck.isWanted();
    }

    long enqueuedNanos() {
      return enqueuedNanos;
    }

    boolean begins() {
      return begins;
    }

    /** Traces the time in the queue, whether the command was then submitted or rejected. */
    void traceQueued(String shard, long takenNanos) {
      // It may have come while the batch was made, after the look at the clock.
      trace.queued(shard, new Interval(enqueuedNanos, Math.max(enqueuedNanos, takenNanos)));
    }
  }

  Batch(long callId, long submittedNanos, List<Waiting> commands, TimeSource time) {
    this.callId = callId;
    this.submittedNanos = submittedNanos;
    this.commands = commands;
    this.time = time;
    this.callers = (int) commands.stream().filter(command -> command.caller() != null).count();
    this.traced = commands.stream().anyMatch(command -> command.trace().isHeard());
  }

  long callId() {
    return callId;
  }

  long submittedNanos() {
    return submittedNanos;
  }

  int callers() {
    return callers;
  }

  byte[] entry(long logMillis, long wallMillis) {
    List<byte[]> bytes = new ArrayList<>(commands.size());
    for (Waiting command : commands) {
      bytes.add(command.bytes());
    }
    return EntryFormat.write(logMillis, wallMillis, bytes);
  }

  /** Claims the right to answer the callers; only one claim succeeds. */
  synchronized boolean settle() {
    if (settled) {
      return false;
    }
    settled = true;
    return true;
  }

  void committed() {
    if (traced) {
      committedNanos = time.nanos();
    }
  }

  void applied() {
    if (traced) {
      appliedNanos = time.nanos();
    }
  }

  /** Whether any command is traced, which may take time. */
  boolean isTraced() {
    return traced;
  }

  /** Completes the callers' futures with their outcomes. */
  void complete(String shard, AppliedShard.Entry entry, CausalToken token, CommandQueue queue) {
    if (traced) {
      traceApplied(shard, entry.index());
    }
    answer(
        queue,
        (position, caller) -> {
          ApplyResult applied = entry.applied().get(position);
          caller.complete(
              new Reply(
                  entry.index(), entry.logMillis(), applied.outcome(), applied.repeated(), token));
        });
  }

  private interface Answering {
    void answer(int position, CompletableFuture<Reply> caller);
  }

  /** Submits one task to each executor, for all of its callers. */
  private void answer(CommandQueue queue, Answering answering) {
    IdentityHashMap<Executor, IntArrayList> homes = new IdentityHashMap<>();
    for (int position = 0; position < commands.size(); position++) {
      Waiting command = commands.get(position);
      if (command.caller() != null) {
        homes.computeIfAbsent(command.home(), _ -> new IntArrayList()).addInt(position);
      }
    }
    homes.forEach(
        (home, positions) ->
            home.execute(
                () -> {
                  for (int at = 0; at < positions.size(); at++) {
                    int position = positions.getInt(at);
                    answering.answer(
                        position, Objects.requireNonNull(commands.get(position).caller()));
                  }
                  queue.answered(positions.size());
                }));
  }

  private void traceApplied(String shard, long index) {
    Interval commit = new Interval(submittedNanos, committedNanos);
    Interval apply = new Interval(committedNanos, appliedNanos);
    for (Waiting command : commands) {
      CommandTrace trace = command.trace();
      command.traceQueued(shard, submittedNanos);
      trace.committed(shard, commit, index, commands.size());
      trace.applied(shard, apply, index, commands.size());
    }
  }

  /** Fails all callers' futures. */
  void fail(String shard, ShardException answer, CommandQueue queue) {
    if (traced) {
      Interval commit = new Interval(submittedNanos, time.nanos());
      for (Waiting command : commands) {
        command.traceQueued(shard, submittedNanos);
        command.trace().lost(shard, commit, answer);
      }
    }
    answer(queue, (_, caller) -> caller.completeExceptionally(answer));
  }
}
