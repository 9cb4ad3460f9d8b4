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
   * Callers of a shard.
   *
   * @param queue counts them until they are answered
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

  /** Where a caller is answered that has named no place. */
  Executor orOwn(@Nullable Executor home) {
    return home == null ? replyThread : home;
  }

  /** Tells the callers of an entry what their commands led to. */
  void complete(Batch batch, AppliedShard.Entry entry, CausalToken token) {
    if (batch.settle()) {
      batch.applied();
      answer(batch, () -> batch.complete(shard, entry, token, queue));
    }
  }

  /** Tells the callers of an entry that there is no reply, unless they have one. */
  void fail(Batch batch, ShardException answer) {
    if (batch.settle()) {
      answer(batch, () -> batch.fail(shard, answer, queue));
    }
  }

  /** To tell of a command's way may take a moment, which the log's thread does not have. */
  private void answer(Batch batch, Runnable answers) {
    if (batch.isTraced()) {
      replyThread.execute(answers);
    } else {
      answers.run();
    }
  }

  /** Tells a caller that its command was not carried out. */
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

  /** Answers whoever is left. */
  @Override
  public void close() {
    replyThread.close();
  }
}
