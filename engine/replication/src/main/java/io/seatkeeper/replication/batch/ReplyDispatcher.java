package io.seatkeeper.replication.batch;

import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.batch.Batch.Waiting;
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

  Executor orOwn(@Nullable Executor home) {
    return home == null ? replyThread : home;
  }

  void complete(Batch batch, AppliedShard.Entry entry, CausalToken token) {
    if (batch.settle()) {
      batch.applied();
      answer(batch, () -> batch.complete(shard, entry, token, queue));
    }
  }

  /** Fails a batch's callers, unless they already have their replies. */
  void fail(Batch batch, ShardException answer) {
    if (batch.settle()) {
      answer(batch, () -> batch.fail(shard, answer, queue));
    }
  }

  /** Tracing may be slow, so it stays off the log's thread. */
  private void answer(Batch batch, Runnable answers) {
    if (batch.isTraced()) {
      replyThread.execute(answers);
    } else {
      answers.run();
    }
  }

  /** Fails a command that was not executed. */
  void refuse(Waiting command, ShardException answer) {
    CompletableFuture<Reply> caller = command.caller();
    if (caller != null) {
      command.traceQueued(shard, time.nanos());
      command
          .home()
          .execute(
              () -> {
                caller.completeExceptionally(answer);
                queue.answered(1);
              });
    }
  }

  static ShardUnavailableException unavailable() {
    return new ShardUnavailableException(
        "The shard is not accepting requests; nothing was executed. Retry in a second with the same"
            + " idempotency key.");
  }

  static OutcomeUnknownException unknown() {
    return new OutcomeUnknownException(
        "The log did not report the request's outcome. Retry with the same idempotency key.");
  }

  /** Delivers the remaining replies. */
  @Override
  public void close() {
    replyThread.close();
  }
}
