package io.seatkeeper.replication.batch;

import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.batch.Batch.QueuedCommand;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.time.TimeSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Delivers each reply on its caller's executor. */
final class ReplyDispatcher implements AutoCloseable {
  private final String shard;
  private final CommandQueue queue;
  private final TimeSource time;
  private final ReplyThread replyThread;

  /**
   * Creates a dispatcher.
   *
   * @param queue counts callers until they have their reply
   */
  ReplyDispatcher(String shard, CommandQueue queue, TimeSource time) {
    this.shard = shard;
    this.queue = queue;
    this.time = time;
    this.replyThread = new ReplyThread(shard);
  }

  void start() {
    replyThread.start();
  }

  Executor executorOrDefault(@Nullable Executor executor) {
    return executor == null ? replyThread : executor;
  }

  void complete(Batch batch, AppliedShard.Entry entry, CausalToken token) {
    if (batch.trySettle()) {
      batch.markApplied();
      dispatch(batch, () -> batch.complete(shard, entry, token, queue));
    }
  }

  /** Fails a batch's callers, unless they already have their replies. */
  void fail(Batch batch, ShardException failure) {
    if (batch.trySettle()) {
      dispatch(batch, () -> batch.fail(shard, failure, queue));
    }
  }

  /** Tracing may be slow, so it stays off the log's thread. */
  private void dispatch(Batch batch, Runnable task) {
    if (batch.isTraced()) {
      replyThread.execute(task);
    } else {
      task.run();
    }
  }

  /** Fails a command that was not executed. */
  void reject(QueuedCommand command, ShardException failure) {
    CompletableFuture<Reply> caller = command.caller();
    if (caller != null) {
      command.traceQueued(shard, time.nanos());
      command
          .executor()
          .execute(() -> {
            queue.releaseSlots(1);
            caller.completeExceptionally(failure);
          });
    }
  }

  static ShardUnavailableException unavailableError() {
    return new ShardUnavailableException(
        "The shard is not accepting requests; nothing was executed. Retry in a second with the same"
            + " idempotency key.");
  }

  static OutcomeUnknownException outcomeUnknown() {
    return new OutcomeUnknownException(
        "The log did not report the request's outcome. Retry with the same idempotency key.");
  }

  /** Delivers the remaining replies. */
  @Override
  public void close() {
    replyThread.close();
  }
}
