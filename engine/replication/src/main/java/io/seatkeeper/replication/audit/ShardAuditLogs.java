package io.seatkeeper.replication.audit;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.state.DeletedEvent;
import io.seatkeeper.replication.AuditReader;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/**
 * The shard's audit logs. The apply thread queues entries and a dedicated thread writes them. When
 * the disk falls behind, the apply thread waits.
 */
public final class ShardAuditLogs implements AutoCloseable {
  private static final int MAX_WAITING_CHANGES = 200_000;
  private static final long GATHER_MILLIS = 20;

  private final Path root;
  private final long lastIndexBefore;
  private final AuditLogWriter writer;
  private final DeletedEventFiles deleted;
  private final Consumer<IOException> onFailure;
  private final BlockingQueue<Work> queue = new LinkedBlockingQueue<>();
  private final Semaphore capacity = new Semaphore(MAX_WAITING_CHANGES);

  /** Released by threads that wait for the writer. */
  private final Semaphore awaited = new Semaphore(0);

  private final Thread thread;
  private final Object writtenLock = new Object();
  private volatile long enqueuedIndex;
  private volatile long writtenIndex;
  private volatile boolean ended;

  private sealed interface Work {}

  private record Entry(
      long index, long logMillis, long wallMillis, List<Change> changes, int permits)
      implements Work {}

  private record Deletion(DeletedEvent event) implements Work {}

  private record Barrier(CompletableFuture<List<AuditHead>> heads) implements Work {}

  private record End() implements Work {}

  private ShardAuditLogs(
      Path root, AuditLogRecovery.Result recovery, long index, Consumer<IOException> onFailure)
      throws IOException {
    this.deleted = new DeletedEventFiles(root);
    this.root = root;
    this.lastIndexBefore = recovery.lastIndex();
    this.writer = new AuditLogWriter(root, recovery.heads());
    this.onFailure = onFailure;
    this.enqueuedIndex = index;
    this.writtenIndex = index;
    this.thread = Thread.ofPlatform().name("audit-writer").daemon().unstarted(this::run);
  }

  /**
   * Opens the audit logs as a snapshot saw them; the log's later entries must be appended again.
   *
   * @param heads the snapshot's heads; none without a snapshot
   * @param isArchived the events whose audit logs are verified only when they are read
   * @param index the log index of the snapshot
   * @param onFailure called when an audit log cannot be written
   * @throws io.seatkeeper.replication.AuditDamagedException when an audit log is corrupt
   */
  public static ShardAuditLogs open(
      Path root,
      List<AuditHead> heads,
      IntPredicate isArchived,
      long index,
      Consumer<IOException> onFailure)
      throws IOException {
    ShardAuditLogs logs =
        new ShardAuditLogs(
            root, new AuditLogRecovery(root).recover(heads, isArchived), index, onFailure);
    logs.thread.start();
    return logs;
  }

  /**
   * The last log index in the audit logs before they were truncated on opening; 0 for none. The
   * node had applied at least that entry.
   */
  public long lastIndexAtOpen() {
    return lastIndexBefore;
  }

  /** Appends an entry's changes; waits only when the disk is far behind. */
  public void append(long index, long logMillis, long wallMillis, List<Change> changes) {
    if (!changes.isEmpty() && !ended) {
      int permits = Math.min(changes.size(), MAX_WAITING_CHANGES);
      capacity.acquireUninterruptibly(permits);
      queue.add(new Entry(index, logMillis, wallMillis, changes, permits));
      enqueuedIndex = index;
    }
  }

  /** Stores the final state of a deleted event. Call it before appending the event's entry. */
  public void saveDeletedEvent(DeletedEvent event) {
    queue.add(new Deletion(event));
  }

  /**
   * Completes with the heads after everything appended so far, once that is durable. To be called
   * by the thread that appends.
   */
  public CompletableFuture<List<AuditHead>> syncHeads() {
    CompletableFuture<List<AuditHead>> heads = new CompletableFuture<>();
    queue.add(new Barrier(heads));
    awaited.release();
    if (ended) {
      heads.completeExceptionally(new IOException("the audit logs are closed"));
    }
    return heads;
  }

  /**
   * Returns a reader that waits for the writer. The state shows an entry just before it is appended
   * here, so a consumer of changes could otherwise skip that entry permanently.
   *
   * @param changedIndex the last entry with changes that the state shows
   */
  public AuditReader reader(LongSupplier changedIndex) {
    return new AuditLogReader(root, this, changedIndex);
  }

  /** Returns a reader of deleted events, which waits like {@link #reader}. */
  public DeletedEvents deletedEvents(LongSupplier changedIndex) {
    return deleted.reader(new AuditLogReader(root, this, changedIndex)::awaitWritten);
  }

  /**
   * Removes the files of events that are deleted only later, where the files are a newer copy than
   * the state.
   *
   * @param isThere whether the state has an event
   */
  public void dropLaterDeletions(IntPredicate isThere) throws IOException {
    deleted.deleteIf(event -> isThere.test(event) || head(event) == null);
  }

  @org.jspecify.annotations.Nullable
  AuditHead head(int event) {
    return writer.head(event);
  }

  List<AuditReader.LastChange> changedSince(long index) {
    return writer.changedSince(index);
  }

  /**
   * Waits until everything appended so far is written, and also the given index, which may not be
   * appended yet. Returns false on timeout.
   */
  boolean awaitWritten(long index, long nanos) throws InterruptedException {
    long target = Math.max(index, enqueuedIndex);
    long deadline = TimeSource.SYSTEM.nanos() + nanos;
    synchronized (writtenLock) {
      while (writtenIndex < target) {
        long left = deadline - TimeSource.SYSTEM.nanos();
        if (left <= 0 || ended) {
          return false;
        }
        awaited.release();
        writtenLock.wait(Math.max(1, left / 1_000_000));
      }
    }
    return true;
  }

  private void run() {
    try {
      while (!ended) {
        switch (queue.take()) {
          case Entry entry -> {
            write(entry);
            awaitMoreEntries();
          }
          case Deletion deletion -> deleted.write(deletion.event());
          case Barrier barrier -> completeBarrier(barrier);
          case End end -> {
            writer.sync();
            writer.closeFiles();
            ended = true;
          }
        }
      }
    } catch (IOException e) {
      onFailure.accept(e);
    } catch (RuntimeException | Error e) {
      onFailure.accept(new IOException("an entry cannot be written: " + e, e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      releaseWaiters();
    }
  }

  /** Lets entries accumulate: a wake-up for each one costs more than writing it. */
  private void awaitMoreEntries() throws InterruptedException {
    if (queue.isEmpty() && awaited.tryAcquire(GATHER_MILLIS, TimeUnit.MILLISECONDS)) {
      awaited.drainPermits();
    }
  }

  private void completeBarrier(Barrier barrier) throws IOException {
    try {
      writer.sync();
      barrier.heads().complete(writer.heads());
    } catch (IOException | RuntimeException e) {
      barrier.heads().completeExceptionally(e);
      throw e;
    }
  }

  private void write(Entry entry) throws IOException {
    try {
      writer.append(entry.index(), entry.logMillis(), entry.wallMillis(), entry.changes());
    } finally {
      capacity.release(entry.permits());
    }
    synchronized (writtenLock) {
      writtenIndex = entry.index();
      writtenLock.notifyAll();
    }
  }

  private void releaseWaiters() {
    ended = true;
    Work left;
    while ((left = queue.poll()) != null) {
      switch (left) {
        case Entry entry -> capacity.release(entry.permits());
        case Deletion deletion -> {}
        case Barrier barrier ->
            barrier.heads().completeExceptionally(new IOException("the audit logs are closed"));
        case End end -> {}
      }
    }
    synchronized (writtenLock) {
      writtenLock.notifyAll();
    }
  }

  /** Writes what is left and closes the files. */
  @Override
  public void close() {
    queue.add(new End());
    awaited.release();
    boolean interrupted = false;
    try {
      thread.join(java.time.Duration.ofSeconds(30));
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
