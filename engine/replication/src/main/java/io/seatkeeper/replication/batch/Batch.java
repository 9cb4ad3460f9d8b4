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
  private final List<QueuedCommand> commands;
  private final TimeSource time;
  private final int callers;
  private final boolean traced;
  private long committedNanos;
  private long appliedNanos;
  private boolean settled;

  static final class QueuedCommand {
    private final byte[] bytes;
    private final @Nullable CompletableFuture<Reply> caller;
    private final Executor executor;
    private final CommandTrace trace;
    private final CancellationCheck cancellationCheck;
    private final long enqueuedNanos;
    private final boolean startsPurchase;

    /**
     * @param caller null for a command of the node itself
     * @param executor completes the caller's future
     */
    QueuedCommand(
        byte[] bytes,
        @Nullable CompletableFuture<Reply> caller,
        Executor executor,
        CommandTrace trace,
        CancellationCheck cancellationCheck,
        long enqueuedNanos) {
      this.bytes = bytes;
      this.caller = caller;
      this.executor = executor;
      this.trace = trace;
      this.cancellationCheck = cancellationCheck;
      this.enqueuedNanos = enqueuedNanos;
      this.startsPurchase = PriorityLanes.startsPurchase(bytes);
    }

    static QueuedCommand internal(byte[] bytes, long nowNanos) {
      return new QueuedCommand(
          bytes, null, Runnable::run, CommandTrace.NONE, CancellationCheck.ALWAYS, nowNanos);
    }

    byte[] bytes() {
      return bytes;
    }

    @Nullable CompletableFuture<Reply> caller() {
      return caller;
    }

    Executor executor() {
      return executor;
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

    boolean startsPurchase() {
      return startsPurchase;
    }

    /** Traces the time in the queue, whether the command was then submitted or rejected. */
    void traceQueued(String shard, long takenNanos) {
      // It may have come while the batch was made, after the look at the clock.
      trace.onDequeued(shard, new Interval(enqueuedNanos, Math.max(enqueuedNanos, takenNanos)));
    }
  }

  Batch(long callId, long submittedNanos, List<QueuedCommand> commands, TimeSource time) {
    this.callId = callId;
    this.submittedNanos = submittedNanos;
    this.commands = commands;
    this.time = time;
    this.callers = (int) commands.stream().filter(command -> command.caller() != null).count();
    this.traced = commands.stream().anyMatch(command -> command.trace().isEnabled());
  }

  long callId() {
    return callId;
  }

  long submittedNanos() {
    return submittedNanos;
  }

  int callerCount() {
    return callers;
  }

  byte[] encodeEntry(long logMillis, long wallMillis) {
    List<byte[]> bytes = new ArrayList<>(commands.size());
    for (QueuedCommand command : commands) {
      bytes.add(command.bytes());
    }
    return EntryFormat.write(logMillis, wallMillis, bytes);
  }

  /** Claims the right to answer the callers; only one claim succeeds. */
  synchronized boolean trySettle() {
    if (settled) {
      return false;
    }
    settled = true;
    return true;
  }

  void markCommitted() {
    if (traced) {
      committedNanos = time.nanos();
    }
  }

  void markApplied() {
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
    respondToCallers(
        queue,
        (position, caller) -> {
          ApplyResult result = entry.results().get(position);
          caller.complete(
              new Reply(
                  entry.index(), entry.logMillis(), result.outcome(), result.repeated(), token));
        });
  }

  private interface Responder {
    void respond(int position, CompletableFuture<Reply> caller);
  }

  /**
   * Submits one task to each executor, for all of its callers. Their slots are released first, so
   * that a caller's next request is not rejected because of the one that was just answered.
   */
  private void respondToCallers(CommandQueue queue, Responder responder) {
    IdentityHashMap<Executor, IntArrayList> executors = new IdentityHashMap<>();
    for (int position = 0; position < commands.size(); position++) {
      QueuedCommand command = commands.get(position);
      if (command.caller() != null) {
        executors.computeIfAbsent(command.executor(), _ -> new IntArrayList()).addInt(position);
      }
    }
    executors.forEach((executor, positions) ->
        executor.execute(() -> {
          queue.releaseSlots(positions.size());
          for (int i = 0; i < positions.size(); i++) {
            int position = positions.getInt(i);
            responder.respond(position, Objects.requireNonNull(commands.get(position).caller()));
          }
        }));
  }

  private void traceApplied(String shard, long index) {
    Interval commit = new Interval(submittedNanos, committedNanos);
    Interval apply = new Interval(committedNanos, appliedNanos);
    for (QueuedCommand command : commands) {
      CommandTrace trace = command.trace();
      command.traceQueued(shard, submittedNanos);
      trace.onCommitted(shard, commit, index, commands.size());
      trace.onApplied(shard, apply, index, commands.size());
    }
  }

  /** Fails all callers' futures. */
  void fail(String shard, ShardException failure, CommandQueue queue) {
    if (traced) {
      Interval commit = new Interval(submittedNanos, time.nanos());
      for (QueuedCommand command : commands) {
        command.traceQueued(shard, submittedNanos);
        command.trace().onCommitFailed(shard, commit, failure);
      }
    }
    respondToCallers(queue, (_, caller) -> caller.completeExceptionally(failure));
  }
}
