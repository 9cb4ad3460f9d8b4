package io.seatkeeper.replication.batch;

import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.LapsedException;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardOverloadedException;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.thread.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Forwards commands to the shard's leader, and resends them to the next leader if it is lost: a
 * command with an idempotency key takes effect only once. Queued commands are sent in one call,
 * those that complete a purchase first. While calls are in flight, the next batch grows.
 *
 * <p>While a call is free, callers send the batch themselves, which is cheaper than waking a
 * thread. The forwarder's own thread sends the others, follows the leader, retries and times out.
 */
public final class LeaderForwarder implements AutoCloseable {
  private static final int CALLS_AT_ONCE = 2;
  private static final long MAX_PARK_NANOS = Duration.ofMillis(20).toNanos();
  private static final long PAUSE_NANOS = Duration.ofMillis(10).toNanos();
  private static final long NO_LEADER_MILLIS = 4_000;

  private final String shard;
  private final NodeConfig.Batching bounds;
  private final Supplier<@Nullable Leader> leaders;
  private final LongSupplier nanoTime;
  private final PriorityLanes<PendingCommand> waiting = new PriorityLanes<>();
  private final Set<Call> calls = ConcurrentHashMap.newKeySet();
  private final AtomicInteger pendingCount = new AtomicInteger();
  private final AtomicLong pendingBytes = new AtomicLong();
  private final LongAdder rejected = new LongAdder();
  private final AtomicBoolean idle = new AtomicBoolean();
  private final Thread thread;
  private final ReentrantLock sendLock = new ReentrantLock();
  private long ledNanos;

  /** The leader that the own thread saw last. Asking for it may block. */
  private volatile @Nullable Leader knownLeader;

  private volatile boolean running = true;
  private volatile long pausedUntilNanos;

  /** A shard's leader, and the transport to it. */
  public record Leader(String id, Transport transport) {}

  @FunctionalInterface
  public interface Transport {
    /**
     * Completes with a response for each command, in order, or exceptionally if the outcome is
     * unknown.
     *
     * @param contexts a context for the leader's {@link CommandTrace.Source} for each command
     */
    CompletableFuture<List<Response>> forward(List<byte[]> commands, List<String> contexts);
  }

  /** The leader's response to one command: a reply or a failure. */
  public sealed interface Response {}

  public record Success(Reply reply) implements Response {}

  public record Failure(ShardException error) implements Response {}

  private static final class PendingCommand {
    final byte[] command;
    final boolean repeatable;
    final boolean begins;
    final CancellationCheck wanted;
    final CommandTrace.Hop hop;
    final Executor executor;
    final long enqueuedNanos;
    final CompletableFuture<Reply> caller = new CompletableFuture<>();
    volatile boolean uncertain;

    PendingCommand(
        byte[] command,
        boolean repeatable,
        boolean uncertain,
        CancellationCheck wanted,
        CommandTrace.Hop hop,
        Executor executor,
        long enqueuedNanos) {
      this.command = command;
      this.repeatable = repeatable;
      this.begins = PriorityLanes.startsPurchase(command);
      this.wanted = wanted;
      this.hop = hop;
      this.executor = executor;
      this.uncertain = uncertain;
      this.enqueuedNanos = enqueuedNanos;
    }
  }

  /** Commands under way to one leader. */
  private record Call(String leader, List<PendingCommand> batch, AtomicBoolean settled) {}

  /**
   * Creates a forwarder.
   *
   * @param leaders supplies the current leader, or null
   */
  public LeaderForwarder(
      String shard,
      NodeConfig.Batching bounds,
      Supplier<@Nullable Leader> leaders,
      LongSupplier nanoTime) {
    this.shard = shard;
    this.bounds = bounds;
    this.leaders = leaders;
    this.nanoTime = nanoTime;
    this.pausedUntilNanos = nanoTime.getAsLong();
    this.thread = Thread.ofPlatform().name(shard + "-forwarder").daemon().unstarted(this::run);
  }

  public void start() {
    thread.start();
  }

  /**
   * Forwards a command to the leader.
   *
   * @param repeatable whether it is idempotent
   * @param uncertain whether it may have been executed already
   * @param cancellation checked before sending, unless the command may have been executed
   * @param executor completes the future, and must not block; null for a virtual thread
   */
  public CompletableFuture<Reply> submit(
      byte[] command,
      boolean repeatable,
      boolean uncertain,
      CommandTrace trace,
      CancellationCheck cancellation,
      @Nullable Executor executor) {
    Executor replies = executor == null ? Thread::startVirtualThread : executor;
    CommandTrace.Hop hop = trace.startForwarding(shard);
    PendingCommand pendingCommand =
        new PendingCommand(
            command, repeatable, uncertain, cancellation, hop, replies, nanoTime.getAsLong());
    int commands = pendingCount.incrementAndGet();
    long bytes = pendingBytes.addAndGet(command.length);
    int max =
        pendingCommand.begins
            ? CommandQueue.newPurchaseLimit(bounds.queueCommands())
            : bounds.queueCommands();
    if (commands > max || bytes > bounds.queueBytes()) {
      rejected.increment();
      releaseSlot(pendingCommand, false);
      pendingCommand.caller.completeExceptionally(
          uncertain
              ? outcomeUnknown()
              : new ShardOverloadedException(
                  "Too many requests are waiting. Retry in a second with the same idempotency key.",
                  1000));
      return pendingCommand.caller;
    }
    enqueue(pendingCommand);
    if (executor == null || !running) {
      sendOrWake();
    } else {
      // Behind all other requests that have come to an event loop together with this one.
      executor.execute(this::sendOrWake);
    }
    return pendingCommand.caller;
  }

  public int pendingCount() {
    return pendingCount.get();
  }

  public long pendingBytes() {
    return pendingBytes.get();
  }

  /** Commands rejected because too many were waiting. */
  public long rejectedCount() {
    return rejected.sum();
  }

  /** Called when the leader may have changed. */
  public void wake() {
    if (idle.compareAndSet(true, false)) {
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    ledNanos = nanoTime.getAsLong();
    while (running) {
      long now = nanoTime.getAsLong();
      Leader leader = leaders.get();
      knownLeader = leader;
      ledNanos = leader == null ? ledNanos : now;
      failTimedOut(now);
      abortStaleCalls(leader);
      boolean sent;
      sendLock.lock();
      try {
        sent = sendBatch();
      } finally {
        sendLock.unlock();
      }
      if (!sent) {
        park();
      }
    }
    failAll();
  }

  /** While the most calls are in flight, the next response triggers the batch. */
  private void sendOrWake() {
    if (running && canSend() && !sendLock.isHeldByCurrentThread() && sendLock.tryLock()) {
      try {
        var _ = sendBatch();
      } finally {
        sendLock.unlock();
      }
    }
    wakeIfWaiting();
  }

  private void wakeIfWaiting() {
    if (!running) {
      failAll();
    } else if (!waiting.isEmpty() && calls.size() < CALLS_AT_ONCE) {
      wake();
    }
  }

  private boolean canSend() {
    return !waiting.isEmpty()
        && knownLeader != null
        && calls.size() < CALLS_AT_ONCE
        && nanoTime.getAsLong() - pausedUntilNanos >= 0;
  }

  /** Returns whether a batch was sent. The caller holds the lock. */
  private boolean sendBatch() {
    Leader leader = knownLeader;
    List<PendingCommand> batch = leader != null && canSend() ? takeBatch() : List.of();
    if (leader != null && !batch.isEmpty()) {
      send(leader, batch);
    }
    return !batch.isEmpty();
  }

  private List<PendingCommand> takeBatch() {
    List<PendingCommand> batch = new ArrayList<>();
    long left = bounds.batchBytes();
    PendingCommand next;
    while ((next = takeUpTo(batch.isEmpty() ? Long.MAX_VALUE : left)) != null) {
      if (next.uncertain || next.wanted.isWanted()) {
        left -= next.command.length;
        batch.add(next);
      } else {
        fail(next, new LapsedException());
      }
    }
    return batch;
  }

  private @Nullable PendingCommand takeUpTo(long bytes) {
    return waiting.takeIf(head -> head.command.length <= bytes);
  }

  private void enqueue(PendingCommand pendingCommand) {
    waiting.add(pendingCommand, pendingCommand.begins);
  }

  private void send(Leader leader, List<PendingCommand> batch) {
    Call call = new Call(leader.id(), batch, new AtomicBoolean());
    calls.add(call);
    List<byte[]> commands = new ArrayList<>(batch.size());
    List<String> contexts = new ArrayList<>(batch.size());
    for (PendingCommand pendingCommand : batch) {
      pendingCommand.hop.onSent(leader.id());
      commands.add(pendingCommand.command);
      contexts.add(pendingCommand.hop.context());
    }
    var _ =
        leader
            .transport()
            .forward(commands, contexts)
            .whenComplete((responses, failure) -> {
              if (trySettle(call)) {
                if (failure == null && responses.size() == batch.size()) {
                  handleResponses(batch, responses);
                } else {
                  onLeaderLost(batch, failure);
                }
                // The connection's thread must not ask whether a command is still wanted.
                wakeIfWaiting();
              }
            });
  }

  private boolean trySettle(Call call) {
    calls.remove(call);
    return call.settled().compareAndSet(false, true);
  }

  private void handleResponses(List<PendingCommand> batch, List<Response> responses) {
    for (int position = 0; position < batch.size(); position++) {
      PendingCommand pendingCommand = batch.get(position);
      switch (responses.get(position)) {
        case Success success -> {
          releaseSlot(pendingCommand, true);
          pendingCommand.executor.execute(() -> pendingCommand.caller.complete(success.reply()));
        }
        case Failure failure -> retryOrFail(pendingCommand, failure.error());
      }
    }
  }

  private void retryOrFail(PendingCommand pendingCommand, ShardException cause) {
    if (cause instanceof ShardUnavailableException) {
      backOff();
      enqueue(pendingCommand);
    } else if (cause instanceof OutcomeUnknownException && pendingCommand.repeatable) {
      pendingCommand.uncertain = true;
      backOff();
      enqueue(pendingCommand);
    } else {
      fail(
          pendingCommand,
          cause instanceof ShardOverloadedException && pendingCommand.uncertain
              ? outcomeUnknown()
              : cause);
    }
  }

  private void onLeaderLost(List<PendingCommand> batch, @Nullable Throwable failure) {
    backOff();
    Throwable cause =
        failure instanceof java.util.concurrent.CompletionException ? failure.getCause() : failure;
    boolean certain =
        cause instanceof PeerUnreachableException silent ? !silent.wasSent() : cause != null;
    for (PendingCommand pendingCommand : batch) {
      pendingCommand.uncertain |= !certain;
      if (pendingCommand.uncertain && !pendingCommand.repeatable) {
        fail(pendingCommand, outcomeUnknown());
      } else {
        enqueue(pendingCommand);
      }
    }
  }

  private void abortStaleCalls(@Nullable Leader leader) {
    if (leader == null) {
      return;
    }
    for (Call call : calls) {
      if (!call.leader().equals(leader.id()) && trySettle(call)) {
        onLeaderLost(call.batch(), null);
      }
    }
  }

  private void failTimedOut(long now) {
    PendingCommand lateCommand;
    while ((lateCommand = waiting.takeIf(head -> isTimedOut(head, now))) != null) {
      fail(lateCommand, lateCommand.uncertain ? outcomeUnknown() : noLeaderError());
    }
  }

  /**
   * Commands wait out an election, which takes a second or two. After a longer time without a
   * leader they are rejected at once, because they use capacity that other shards' requests need.
   */
  private boolean isTimedOut(PendingCommand command, long now) {
    if (command.uncertain) {
      return now - command.enqueuedNanos > Duration.ofMillis(bounds.answerMillis()).toNanos();
    }
    long timeout = Math.min(bounds.answerMillis(), NO_LEADER_MILLIS);
    long leaderless = Math.max(now - command.enqueuedNanos, now - ledNanos);
    return leaderless > Duration.ofMillis(timeout).toNanos();
  }

  private void fail(PendingCommand pendingCommand, ShardException cause) {
    releaseSlot(pendingCommand, false);
    pendingCommand.executor.execute(() -> pendingCommand.caller.completeExceptionally(cause));
  }

  private void releaseSlot(PendingCommand pendingCommand, boolean replied) {
    pendingCommand.hop.onEnded(replied);
    pendingCount.decrementAndGet();
    pendingBytes.addAndGet(-pendingCommand.command.length);
  }

  private void backOff() {
    pausedUntilNanos = nanoTime.getAsLong() + PAUSE_NANOS;
  }

  private void park() {
    idle.set(true);
    // A command may have come after the last look, and before this thread counted as idle.
    if (running && !canSend()) {
      LockSupport.parkNanos(
          this, waiting.isEmpty() && calls.isEmpty() ? 5 * MAX_PARK_NANOS : MAX_PARK_NANOS);
    }
    idle.set(false);
  }

  private void failAll() {
    for (Call call : calls) {
      if (trySettle(call)) {
        call.batch().forEach(command -> fail(command, outcomeUnknown()));
      }
    }
    PendingCommand left;
    while ((left = waiting.takeIf(_ -> true)) != null) {
      fail(left, left.uncertain ? outcomeUnknown() : noLeaderError());
    }
  }

  private static ShardUnavailableException noLeaderError() {
    return new ShardUnavailableException(
        "The shard has no leader; nothing was executed. Retry in a second with the same idempotency"
            + " key.");
  }

  private static OutcomeUnknownException outcomeUnknown() {
    return new OutcomeUnknownException(
        "The shard's leader was lost before it responded: the request may or may not have been"
            + " executed. Retry with the same idempotency key.");
  }

  /** Fails all pending commands and stops the thread. */
  @Override
  public void close() {
    running = false;
    LockSupport.unpark(thread);
    Threads.join(thread);
    failAll();
  }
}
