package io.seatkeeper.replication;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.Refused;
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
  /** The shard's name. */
  String name();

  /**
   * The shard's elapsed time now, milliseconds; estimated where this node does not lead, and rather
   * too much than too little.
   */
  long logMillis();

  /** The same, estimated rather too little than too much where this node does not lead. */
  default long leastLogMillis() {
    return logMillis();
  }

  /**
   * Has a request made durable and applied, in the log's order.
   *
   * <p>Returns without waiting for the disk. The future is completed by a thread of the shard,
   * after every {@link ChangeListener} has seen the entry: what follows on it must be short.
   *
   * @return completes with the reply, or exceptionally with one of
   *     <ul>
   *       <li>{@link ShardOverloadedException}: too much is waiting; not executed
   *       <li>{@link ShardUnavailableException}: the shard cannot take it now; not executed
   *       <li>{@link CommandTooLargeException}: it does not fit into a log entry; not executed
   *       <li>{@link OutcomeUnknownException}: nobody can tell; ask again with the same key
   *       <li>{@link LapsedException}: it was no longer wanted; not executed
   *     </ul>
   */
  default CompletableFuture<Reply> submit(Request request) {
    return submit(request, CommandTrace.NONE);
  }

  /** The same, and somebody is told of the request's way. */
  default CompletableFuture<Reply> submit(Request request, CommandTrace trace) {
    return submit(request, trace, CancellationCheck.ALWAYS);
  }

  /** The same of a request that need not be carried out when it had to wait for too long. */
  default CompletableFuture<Reply> submit(
      Request request, CommandTrace trace, CancellationCheck cancellationCheck) {
    return submit(request, trace, cancellationCheck, null);
  }

  /**
   * The same, completed where the caller wants to go on.
   *
   * @param home takes what it is given at once, and runs it soon; null for a thread of the shard.
   *     An answer that comes from another node may be given to another thread all the same
   */
  CompletableFuture<Reply> submit(
      Request request,
      CommandTrace trace,
      CancellationCheck cancellationCheck,
      @Nullable Executor home);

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

  /** Has an observer hear how long things take from now on, in place of the one before. */
  void observe(ShardObserver observer);

  /** Whether this node leads the shard at the moment. */
  default boolean isLedHere() {
    return status().leader();
  }

  /** How the shard is; cheap. */
  ShardStatus status();

  /** The audit trails of the shard's events. */
  AuditReader audit();

  /** What the shard's deleted events have left behind. */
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

  /** How many archive files this node knows to be damaged, and could not repair. */
  default int damagedArchives() {
    return 0;
  }

  /** The end of a listener's calls. */
  @FunctionalInterface
  interface Subscription extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Why a change of an event's description would be refused by this node's state; null when it
   * would not. May block.
   */
  default @Nullable Refused whyRefused(Command command) {
    return null;
  }

  /** Whether this replica has been level with a leader since the node started. */
  default boolean hasCaughtUp() {
    return true;
  }
}
