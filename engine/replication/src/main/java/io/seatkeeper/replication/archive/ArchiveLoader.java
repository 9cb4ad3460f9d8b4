package io.seatkeeper.replication.archive;

import io.seatkeeper.core.codec.ArchiveCodec;
import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.ArchiveCommand.UnarchiveChunk;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.replication.ArchiveDamagedException;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardOverloadedException;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Returns an archive to memory, through the log, when a command needs it. The command is then sent
 * again, so its caller notices only the delay.
 */
public final class ArchiveLoader {
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  /** A command can name several archives, and each may be archived again meanwhile. */
  private static final int MAX_ATTEMPTS = 8;

  /** The file bytes that anonymous callers can have loaded: about 20,000 orders a minute. */
  private static final long ANONYMOUS_BYTES = 2L << 20;

  private static final Duration WINDOW = Duration.ofMinutes(1);

  private final Shard shard;
  private final ArchiveStore store;
  private final TimeSource time;
  private final Map<String, CompletableFuture<Void>> running = new ConcurrentHashMap<>();
  private long windowNanos;
  private long anonymousBytes;

  ArchiveLoader(Shard shard, ArchiveStore store, TimeSource time) {
    this.shard = shard;
    this.store = store;
    this.time = time;
    this.windowNanos = time.nanos();
  }

  /** The name of the archive that a command was rejected for; null for any other outcome. */
  public static @Nullable String archiveNeededBy(@Nullable Outcome outcome) {
    return outcome instanceof Rejected rejection && rejection.rejection() == Rejection.ARCHIVED
        ? rejection.subject()
        : null;
  }

  /** Submits a request, and again after loading each archive that it is rejected for. */
  public CompletableFuture<Reply> submit(Request request, Supplier<CompletableFuture<Reply>> send) {
    return request.command() instanceof ArchiveCommand ? send.get() : submit(request, send, 1);
  }

  private CompletableFuture<Reply> submit(
      Request request, Supplier<CompletableFuture<Reply>> send, int attempt) {
    return send.get()
        .thenCompose(reply -> {
          String archive = archiveNeededBy(reply.outcome());
          return archive == null || attempt == MAX_ATTEMPTS
              ? CompletableFuture.completedFuture(reply)
              : shard
                  .await(reply.token(), CATCH_UP)
                  .thenCompose(_ -> load(archive, isAnonymous(request)))
                  .thenCompose(_ -> submit(request, send, attempt + 1));
        });
  }

  /** Anyone can send these for any past event, and must not fill the heap with history. */
  private static boolean isAnonymous(Request request) {
    Command command = request.command();
    return request.by().isEmpty()
        && (command instanceof Command.SaleCommand
            || command instanceof RoomCommand
            || command instanceof OrderCommand.OpenOrder
            || command instanceof OrderCommand.StartPurchase);
  }

  /** Loads an archive, or joins the load in progress. Fails with a {@link ShardException}. */
  public CompletableFuture<Void> load(String archive, boolean anonymous) {
    CompletableFuture<Void> future = new CompletableFuture<>();
    CompletableFuture<Void> other = running.putIfAbsent(archive, future);
    if (other != null) {
      return other;
    }
    Thread.startVirtualThread(() -> {
      try {
        submitChunks(archive, anonymous);
        running.remove(archive);
        future.complete(null);
      } catch (RuntimeException | ExecutionException | InterruptedException e) {
        running.remove(archive);
        future.completeExceptionally(loadFailure(archive, e));
      }
    });
    return future;
  }

  /** Whatever happened to a chunk, the waiting command was not executed. */
  private static ShardException loadFailure(String archive, Exception cause) {
    return cause instanceof ShardException shardFailure
        ? shardFailure
        : new ShardUnavailableException(
            "The archive %s could not be loaded: %s"
                .formatted(archive, NodeHealth.rootMessage(cause)));
  }

  private void submitChunks(String name, boolean anonymous)
      throws ExecutionException, InterruptedException {
    Archive archive = shard.read(view -> view.indexes().archive(name));
    if (archive == null) {
      return;
    }
    if (anonymous && !tryUseAnonymousQuota(store.folder().file(archive).toFile().length())) {
      throw new ShardOverloadedException(
          "Too many archived events are being loaded. Retry in a minute.", WINDOW.toMillis());
    }
    for (UnarchiveChunk chunk :
        ArchiveCodec.toUnarchiveChunks(archive, store.readVerifiedBytes(archive))) {
      Reply reply = shard.submit(Request.unkeyed(chunk)).get();
      if (!(reply.outcome() instanceof Outcome.GroupChunkStored)) {
        shard.await(reply.token(), CATCH_UP).get();
        if (reply.outcome() instanceof Rejected outcome
            && outcome.rejection() == Rejection.ARCHIVE_UNREADABLE) {
          throw new ArchiveDamagedException(name);
        }
        // Loaded, or in conflict with another node's upload: the next attempt shows which.
        return;
      }
    }
  }

  private synchronized boolean tryUseAnonymousQuota(long bytes) {
    if (time.nanos() - windowNanos >= WINDOW.toNanos()) {
      windowNanos = time.nanos();
      anonymousBytes = 0;
    }
    if (anonymousBytes >= ANONYMOUS_BYTES) {
      return false;
    }
    anonymousBytes += bytes;
    return true;
  }
}
