package io.seatkeeper.replication.batch;

import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.batch.CommandBatcher.AppendResult;
import io.seatkeeper.replication.batch.CommandBatcher.EntryLog;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The batches that were submitted to the log and are not applied yet, by call id. Fails those that
 * the log loses or delays. Safe for concurrent use.
 */
final class InFlightBatches {
  private static final Logger LOGGER = LoggerFactory.getLogger(CommandBatcher.class);

  private final String shard;
  private final EntryLog log;
  private final ReplyDispatcher replyDispatcher;
  private final Runnable slotFreed;
  private final Map<Long, Batch> batches = new ConcurrentHashMap<>();

  InFlightBatches(String shard, EntryLog log, ReplyDispatcher replyDispatcher, Runnable slotFreed) {
    this.shard = shard;
    this.log = log;
    this.replyDispatcher = replyDispatcher;
    this.slotFreed = slotFreed;
  }

  void add(Batch batch) {
    batches.put(batch.callId(), batch);
  }

  @Nullable Batch get(long callId) {
    return batches.get(callId);
  }

  void remove(long callId) {
    batches.remove(callId);
  }

  int size() {
    return batches.size();
  }

  boolean isEmpty() {
    return batches.isEmpty();
  }

  /** Appends the entry of an added batch. Unless it is applied, frees its slot and fails it. */
  void appendToLog(Batch batch, byte[] entry) {
    var _ =
        append(batch.callId(), entry)
            .whenComplete((fate, failure) -> {
              if (fate != AppendResult.APPLIED) {
                batches.remove(batch.callId());
                slotFreed.run();
                replyDispatcher.fail(
                    batch,
                    fate == AppendResult.NOT_APPENDED
                        ? ReplyDispatcher.unavailableError()
                        : ReplyDispatcher.outcomeUnknown());
              }
            });
  }

  private CompletableFuture<AppendResult> append(long callId, byte[] entry) {
    try {
      return log.append(callId, entry);
    } catch (RuntimeException e) {
      LOGGER
          .atWarn()
          .addKeyValue("shard", shard)
          .setCause(e)
          .log("Could not submit entry {} to the log", callId);
      return CompletableFuture.completedFuture(AppendResult.UNKNOWN);
    }
  }

  /** The batches keep their slots, because the log may still apply them. */
  void failOlderThan(long oldestNanos) {
    for (Batch batch : batches.values()) {
      if (batch.submittedNanos() - oldestNanos < 0) {
        replyDispatcher.fail(
            batch,
            new OutcomeUnknownException(
                "The log did not respond in time: the request may or may not have been executed."
                    + " Retry with the same idempotency key."));
      }
    }
  }

  void failAndRemoveAll() {
    for (Batch batch : List.copyOf(batches.values())) {
      batches.remove(batch.callId());
      replyDispatcher.fail(batch, ReplyDispatcher.outcomeUnknown());
    }
  }

  void failOnShutdown() {
    for (Batch batch : List.copyOf(batches.values())) {
      replyDispatcher.fail(
          batch,
          new OutcomeUnknownException(
              "The node shut down before the log responded. Retry with the same idempotency key."));
    }
  }
}
