package io.seatkeeper.replication.batch;

import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.LapsedException;
import io.seatkeeper.replication.NodeConfig.Batching;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardObserver;
import io.seatkeeper.replication.batch.Batch.QueuedCommand;
import io.seatkeeper.replication.entry.InternalCommands;
import io.seatkeeper.replication.entry.LogClock;
import io.seatkeeper.replication.entry.VoterClocks;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.thread.Threads;
import io.seatkeeper.replication.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns requests into log entries: takes the queued requests, stamps the time and submits them as
 * one entry. While the maximum number of entries is in flight, the next batch grows. A dedicated
 * thread submits when requests arrive at an idle log; after that the log's own thread does, each
 * time it has applied an entry.
 */
public final class CommandBatcher implements AutoCloseable {
  private static final long MAX_PARK_NANOS = Duration.ofMillis(100).toNanos();
  private static final long CLOSE_NANOS = Duration.ofSeconds(10).toNanos();

  private final Batching bounds;
  private final CommandQueue queue;
  private final BatchLinger linger;
  private final TimeSource time;
  private final LogClock clock;
  private final InternalCommands internalCommands;
  private final Consumer<Throwable> onFailure;
  private final ReplyDispatcher replyDispatcher;
  private final Thread thread;
  private final InFlightBatches inFlight;
  private final AtomicBoolean idle = new AtomicBoolean();

  /** Held while an entry is made. */
  private final ReentrantLock submitLock = new ReentrantLock();

  private final CompletableFuture<Void> firstLeadership = new CompletableFuture<>();

  private volatile boolean accepting = true;
  private volatile boolean running = true;
  private volatile boolean abandoned;
  private volatile boolean leading;
  private volatile boolean leadershipIsNew;
  private volatile long entriesSubmitted;
  private volatile long commandsSubmitted;
  private volatile ShardObserver observer = ShardObserver.NONE;
  private long nextCallId = 1;

  public interface EntryLog {
    CompletableFuture<AppendResult> append(long callId, byte[] entry);
  }

  public enum AppendResult {
    APPLIED,
    /** It never reached the log. */
    NOT_APPENDED,
    /** It may be in the log or not. */
    UNKNOWN
  }

  /**
   * Creates a batcher.
   *
   * @param onFailure called on a fatal failure
   */
  public CommandBatcher(
      String shard,
      Batching bounds,
      TimeSource time,
      LogClock clock,
      InternalCommands internalCommands,
      EntryLog log,
      Consumer<Throwable> onFailure) {
    this.bounds = bounds;
    this.queue = new CommandQueue(bounds);
    this.linger = new BatchLinger(queue::size, time);
    this.time = time;
    this.clock = clock;
    this.internalCommands = internalCommands;
    this.onFailure = onFailure;
    this.replyDispatcher = new ReplyDispatcher(shard, queue, time);
    this.inFlight = new InFlightBatches(shard, log, replyDispatcher, this::wake);
    this.thread = Thread.ofPlatform().name(shard + "-batcher").daemon().unstarted(this::run);
  }

  public void setObserver(ShardObserver other) {
    observer = other;
  }

  public void start() {
    replyDispatcher.start();
    thread.start();
  }

  public CompletableFuture<Reply> submit(byte[] command) {
    return submit(command, CommandTrace.NONE, CancellationCheck.ALWAYS, null);
  }

  /**
   * Queues a request.
   *
   * @param executor completes the future, and must accept tasks without blocking; null for the
   *     batcher's reply thread
   */
  public CompletableFuture<Reply> submit(
      byte[] command,
      CommandTrace trace,
      CancellationCheck cancellation,
      @Nullable Executor executor) {
    CompletableFuture<Reply> caller = new CompletableFuture<>();
    ShardException rejection =
        accepting && leading
            ? queue.offer(
                new QueuedCommand(
                    command,
                    caller,
                    replyDispatcher.executorOrDefault(executor),
                    trace,
                    cancellation,
                    time.nanos()))
            : ReplyDispatcher.unavailableError();
    if (rejection != null) {
      caller.completeExceptionally(rejection);
      return caller;
    }
    if (!accepting) {
      rejectQueued();
    } else if (executor == null) {
      wakeIfSlotFree();
    } else {
      // Behind all other requests that have come to an event loop together with this one.
      executor.execute(this::wakeIfSlotFree);
    }
    return caller;
  }

  /** Called once this node leads and has applied all earlier entries. */
  public void onLeadershipGained() {
    leadershipIsNew = true;
    leading = true;
    wake();
  }

  /**
   * Called on loss of leadership. Queued commands are rejected, to be sent to the next leader.
   * Entries in flight may still be applied.
   */
  public void onLeadershipLost() {
    leading = false;
    wake();
  }

  /** Fails all waiting requests and rejects new ones, because the log no longer responds. */
  public void abortRequests() {
    abandoned = true;
    accepting = false;
    wake();
  }

  /** Completes when this node leads for the first time and takes requests. */
  CompletableFuture<Void> firstLeadership() {
    return firstLeadership;
  }

  public boolean acceptsRequests() {
    return accepting && leading && !leadershipIsNew;
  }

  public boolean isLeading() {
    return leading;
  }

  /**
   * Whether this node has become leader, but its clock has not resumed from the applied state yet.
   */
  public boolean isLeadershipNew() {
    return leadershipIsNew;
  }

  /** Stamps entries with the median of these wall clocks and this machine's. */
  public void setVoterClocks(VoterClocks others) {
    clock.setVoterClocks(others);
  }

  /** Whether nothing is queued or in flight. */
  public boolean isIdle() {
    return inFlight.isEmpty() && queue.isEmpty();
  }

  public CommandQueue queue() {
    return queue;
  }

  public int entriesInFlight() {
    return inFlight.size();
  }

  public long entriesSubmitted() {
    return entriesSubmitted;
  }

  public long commandsSubmitted() {
    return commandsSubmitted;
  }

  /** An entry is committed and about to be applied. */
  public void onCommitted(long callId) {
    Batch batch = inFlight.get(callId);
    if (batch != null) {
      batch.markCommitted();
    }
  }

  /** Frees the slot of an applied entry, and sends its replies. */
  public void onApplied(long callId, AppliedShard.Entry entry, CausalToken token) {
    Batch batch = inFlight.get(callId);
    long tookNanos = batch == null ? 0 : time.nanos() - batch.submittedNanos();
    // While other entries are in flight, this thread has them to apply.
    boolean waits =
        batch != null && inFlight.size() == 1 && linger.tryOpen(batch.callerCount(), tookNanos);
    inFlight.remove(callId);
    if (!waits) {
      submitOrWake();
    }
    if (batch != null) {
      observer.entryCommitted(tookNanos);
      replyDispatcher.complete(batch, entry, token);
    }
    if (waits) {
      linger.await();
      submitOrWake();
    }
  }

  private void submitOrWake() {
    if (!submitNext()) {
      wake();
    }
  }

  /**
   * Submits the next batch on the log's thread: waking the batcher's thread would cost more than
   * the work itself. Returns false if there is none, or that thread holds the lock.
   */
  private boolean submitNext() {
    if (!running || !submitLock.tryLock()) {
      return false;
    }
    try {
      Batch next = nextBatch(time.nanos());
      if (next != null) {
        submit(next);
      }
      return next != null;
    } finally {
      submitLock.unlock();
    }
  }

  private void run() {
    try {
      runLoop();
    } catch (RuntimeException | Error e) {
      onFailure.accept(e);
      failAll();
    }
  }

  private void runLoop() {
    while (running) {
      boolean submitted;
      submitLock.lock();
      try {
        submitted = runOnce();
      } finally {
        submitLock.unlock();
      }
      if (!submitted) {
        park();
      }
    }
  }

  /** Does all work that is due; returns whether an entry was submitted. */
  private boolean runOnce() {
    if (abandoned) {
      failAll();
    }
    long now = time.nanos();
    if (leadershipIsNew) {
      beginLeadership();
    } else if (!leading) {
      rejectQueued();
    }
    failTimedOut(now);
    Batch batch = nextBatch(now);
    if (batch != null) {
      submit(batch);
    }
    return batch != null;
  }

  /**
   * Entries still in flight have an unknown outcome: most are lost, but one that was submitted just
   * as leadership returned may be applied.
   */
  private void beginLeadership() {
    inFlight.failAndRemoveAll();
    internalCommands.beginLeadership();
    leadershipIsNew = false;
    firstLeadership.complete(null);
  }

  private boolean canSubmit() {
    return leading
        && !leadershipIsNew
        && !abandoned
        && !linger.isOpen()
        && inFlight.size() < bounds.entriesInFlight();
  }

  private @Nullable Batch nextBatch(long now) {
    if (!canSubmit()) {
      return null;
    }
    List<QueuedCommand> commands = takeUncancelled();
    long logMillis = clock.logMillis();
    byte[] checkpoint = internalCommands.checkpointIfDue(logMillis);
    if (checkpoint == null && commands.isEmpty()) {
      checkpoint = internalCommands.tickIfDue(logMillis);
    }
    if (checkpoint != null) {
      commands.addFirst(QueuedCommand.internal(checkpoint, now));
    }
    return commands.isEmpty() ? null : new Batch(nextCallId++, now, commands, time);
  }

  private List<QueuedCommand> takeUncancelled() {
    List<QueuedCommand> commands = queue.takeBatch();
    commands.removeIf(command -> {
      boolean wanted = command.isWanted();
      if (!wanted) {
        replyDispatcher.reject(command, new LapsedException());
      }
      return !wanted;
    });
    return commands;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate")
  private void submit(Batch batch) {
    inFlight.add(batch);
    entriesSubmitted++;
    commandsSubmitted += batch.callerCount();
    observer.entrySubmitted(batch.callerCount());
    long logMillis = internalCommands.stampLogTime(clock.logMillis());
    inFlight.appendToLog(batch, batch.encodeEntry(logMillis, internalCommands.stampWallTime()));
  }

  private void failTimedOut(long now) {
    long oldest = now - Duration.ofMillis(bounds.answerMillis()).toNanos();
    inFlight.failOlderThan(oldest);
    QueuedCommand lateCommand;
    while ((lateCommand = queue.takeOlderThan(oldest)) != null) {
      replyDispatcher.reject(lateCommand, queue.rejectOverloaded());
    }
  }

  /** Fails queued requests as not executed, and those in flight with an unknown outcome. */
  private void failAll() {
    accepting = false;
    rejectQueued();
    inFlight.failAndRemoveAll();
  }

  private void rejectQueued() {
    QueuedCommand left;
    while ((left = queue.poll()) != null) {
      replyDispatcher.reject(left, ReplyDispatcher.unavailableError());
    }
  }

  private void park() {
    idle.set(true);
    if (running && !leadershipIsNew) {
      if (!canSubmit()) {
        LockSupport.parkNanos(this, MAX_PARK_NANOS);
      } else if (queue.isEmpty()) {
        long untilTick = internalCommands.nanosUntilTick(clock.logMillis());
        LockSupport.parkNanos(this, Math.min(MAX_PARK_NANOS, untilTick));
      }
    }
    idle.set(false);
  }

  private void wake() {
    if (idle.compareAndSet(true, false)) {
      LockSupport.unpark(thread);
    }
  }

  /**
   * While the maximum number of entries is in flight, the next applied entry triggers the batch.
   */
  private void wakeIfSlotFree() {
    if (inFlight.size() < bounds.entriesInFlight() && !linger.signalArrival()) {
      wake();
    }
  }

  /** Stops accepting requests, waits for those in flight, and completes all futures. */
  @Override
  public void close() {
    accepting = false;
    rejectQueued();
    long deadline = time.nanos() + CLOSE_NANOS;
    while (leading && !abandoned && !inFlight.isEmpty() && time.nanos() - deadline < 0) {
      LockSupport.parkNanos(this, Duration.ofMillis(1).toNanos());
    }
    running = false;
    LockSupport.unpark(thread);
    Threads.join(thread);
    inFlight.failOnShutdown();
    replyDispatcher.close();
  }
}
