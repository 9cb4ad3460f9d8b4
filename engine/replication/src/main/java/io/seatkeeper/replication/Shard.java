package io.seatkeeper.replication;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import io.seatkeeper.core.state.ShardView;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A partition of the events, with its own replicated log and its own engine.
 *
 * <p>Safe for concurrent use.
 */
public interface Shard {
  String name();

  /** The shard's elapsed time. On a follower it is an estimate that errs high. */
  long logMillis();

  /** Like {@link #logMillis}, but errs low on a follower. */
  default long minLogMillis() {
    return logMillis();
  }

  /**
   * Commits and applies a request, in log order.
   *
   * <p>Returns without waiting for the disk. The future is completed by a thread of the shard,
   * after every {@link ChangeListener} has seen the entry: what follows on it must be short.
   *
   * @return completes with the reply, or exceptionally with one of
   *     <ul>
   *       <li>{@link ShardOverloadedException}: too much is waiting; not executed
   *       <li>{@link ShardUnavailableException}: the shard cannot take it now; not executed
   *       <li>{@link CommandTooLargeException}: it does not fit into a log entry; not executed
   *       <li>{@link OutcomeUnknownException}: outcome unknown; retry with the same key
   *       <li>{@link LapsedException}: it was no longer wanted; not executed
   *     </ul>
   */
  default CompletableFuture<Reply> submit(Request request) {
    return submit(request, CommandTrace.NONE);
  }

  /** Submits a request with tracing. */
  default CompletableFuture<Reply> submit(Request request, CommandTrace trace) {
    return submit(request, trace, CancellationCheck.ALWAYS);
  }

  /** Submits a request that may be cancelled while it is queued. */
  default CompletableFuture<Reply> submit(
      Request request, CommandTrace trace, CancellationCheck cancellationCheck) {
    return submit(request, trace, cancellationCheck, null);
  }

  /**
   * Submits a request, and completes the future on an executor.
   *
   * @param executor must accept tasks without blocking and run them soon; null for a thread of the
   *     shard
   */
  CompletableFuture<Reply> submit(
      Request request,
      CommandTrace trace,
      CancellationCheck cancellationCheck,
      @Nullable Executor executor);

  /**
   * Reads the state under the shard's lock, between two log entries. Keep it short: copy what is
   * needed and format it outside. No view may be kept past the call.
   *
   * <p>The lock is released while an archive's file is read. What the reader looks up afterwards
   * may therefore be of a later entry.
   *
   * @throws ShardUnavailableException when the state is not loaded, the shard is closed, or an
   *     archive is damaged
   */
  <T> T read(Function<? super ShardView, ? extends T> reader);

  /**
   * A copy of a placement group that is frozen for a move, as it is here; null when it is not.
   *
   * @throws ShardUnavailableException when the state is not loaded or the shard is closed
   */
  @Nullable PlacementGroupExport export(String placementGroup, long epoch);

  /**
   * Waits until the state contains what a caller has seen.
   *
   * @return completes when {@link #read} reflects the token; exceptionally with {@link
   *     ShardUnavailableException} when that takes longer than {@code bound}, or {@link
   *     CausalTokenException} when the token is not one of this shard's
   */
  CompletableFuture<Void> await(CausalToken token, Duration bound);

  /**
   * Waits until the state contains everything that was acknowledged anywhere before this call.
   *
   * @return completes when {@link #read} is linearizable; exceptionally with {@link
   *     ShardUnavailableException} when nobody leads the shard or it takes longer than {@code
   *     bound}
   */
  CompletableFuture<Void> awaitLatest(Duration bound);

  /**
   * Calls a listener for every entry applied from now on. A listener must not block and must not
   * throw: one that throws is dropped with a line in the log.
   *
   * @return closes the subscription
   */
  Subscription subscribe(ChangeListener listener);

  /** Replaces the observer of timings. */
  void setObserver(ShardObserver observer);

  default boolean isLedHere() {
    return status().leader();
  }

  /** Cheap to call. */
  ShardStatus status();

  AuditReader audit();

  DeletedEvents deletedEvents();

  /**
   * Archives a placement group or documents as they are now, whatever hash the command states.
   * Blocks until a majority has the file and the command is applied.
   *
   * @return false if they are in use, have changed meanwhile, or are archived already
   * @throws ShardUnavailableException when no majority could write the file or commit the command
   */
  default boolean archive(ArchiveCommand.Drop command) throws InterruptedException {
    return false;
  }

  /** The number of archive files that this node knows to be damaged and could not repair. */
  default int damagedArchives() {
    return 0;
  }

  @FunctionalInterface
  interface Subscription extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Checks a change of an event's description against this node's state. Returns the rejection, or
   * null. May block.
   */
  default @Nullable Rejected findRejection(Command command) {
    return null;
  }

  /** Whether this replica has been level with a leader since the node started. */
  default boolean hasCaughtUp() {
    return true;
  }
}
