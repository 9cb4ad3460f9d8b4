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
  private final Consumer<IOException> broken;
  private final BlockingQueue<Work> queue = new LinkedBlockingQueue<>();
  private final Semaphore room = new Semaphore(MAX_WAITING_CHANGES);

  /** Released by whoever waits for the writer. */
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
      Path root, AuditLogRecovery.Recovered recovered, long index, Consumer<IOException> broken)
      throws IOException {
    this.deleted = new DeletedEventFiles(root);
    this.root = root;
    this.lastIndexBefore = recovered.lastIndex();
    this.writer = new AuditLogWriter(root, recovered.heads());
    this.broken = broken;
    this.enqueuedIndex = index;
    this.writtenIndex = index;
    this.thread = Thread.ofPlatform().name("audit-writer").daemon().unstarted(this::run);
  }

  /**
   * Opens the trails as a snapshot saw them; the log's later entries must be appended again.
   *
   * @param heads the snapshot's heads; none without a snapshot
   * @param archived the events whose audit logs are verified only when they are read
   * @param index the log index of the snapshot
   * @param broken told when a trail cannot be written
   * @throws io.seatkeeper.replication.AuditDamagedException when a trail is not what was written
   */
  public static ShardAuditLogs open(
      Path root,
      List<AuditHead> heads,
      IntPredicate archived,
      long index,
      Consumer<IOException> broken)
      throws IOException {
    ShardAuditLogs logs =
        new ShardAuditLogs(
            root, new AuditLogRecovery(root).recover(heads, archived), index, broken);
    logs.thread.start();
    return logs;
  }

  /**
   * The last log entry that the trails had when they were opened, those included that were cut off:
   * a node writes here what it has applied. 0 for none.
   */
  public long lastIndexBefore() {
    return lastIndexBefore;
  }

  /** Appends an entry's changes; waits only when the disk is far behind. */
  public void append(long index, long logMillis, long wallMillis, List<Change> changes) {
    if (!changes.isEmpty() && !ended) {
      int permits = Math.min(changes.size(), MAX_WAITING_CHANGES);
      room.acquireUninterruptibly(permits);
      queue.add(new Entry(index, logMillis, wallMillis, changes, permits));
      enqueuedIndex = index;
    }
  }

  /** Keeps what a deleted event leaves behind. To be called before its entry is appended. */
  public void keep(DeletedEvent event) {
    queue.add(new Deletion(event));
  }

  /**
   * Completes with the heads after everything appended so far, once that is durable. To be called
   * by the thread that appends.
   */
  public CompletableFuture<List<AuditHead>> barrier() {
    CompletableFuture<List<AuditHead>> heads = new CompletableFuture<>();
    queue.add(new Barrier(heads));
    awaited.release();
    if (ended) {
      heads.completeExceptionally(new IOException("the audit logs are closed"));
    }
    return heads;
  }

  /**
   * Reads the trails of a state that goes on. It shows an entry a moment before that is appended
   * here: who follows changes would pass over the entry for good.
   *
   * @param changedIndex the last entry with changes that the state shows
   */
  public AuditReader reader(LongSupplier changedIndex) {
    return new AuditLogReader(root, this, changedIndex);
  }

  /** Reads what deleted events have left behind; the parameter is that of {@link #reader}. */
  public DeletedEvents deletedEvents(LongSupplier changedIndex) {
    return deleted.reader(new AuditLogReader(root, this, changedIndex)::awaitWritten);
  }

  /**
   * Drops what was kept of events that are deleted only later: the files are a copy that is newer
   * than the state.
   *
   * @param isThere whether the state has an event
   */
  public void dropLaterDeletions(IntPredicate isThere) throws IOException {
    deleted.drop(event -> isThere.test(event) || head(event) == null);
  }

  @org.jspecify.annotations.Nullable
  AuditHead head(int event) {
    return writer.head(event);
  }

  List<AuditReader.LastChange> changedSince(long index) {
    return writer.changedSince(index);
  }

  /**
   * Waits until everything appended so far is in the files, and an entry with changes that may be
   * appended only later; false on timeout.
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
            gather();
          }
          case Deletion deletion -> deleted.keep(deletion.event());
          case Barrier barrier -> pass(barrier);
          case End end -> {
            writer.sync();
            writer.closeFiles();
            ended = true;
          }
        }
      }
    } catch (IOException e) {
      broken.accept(e);
    } catch (RuntimeException | Error e) {
      broken.accept(new IOException("an entry cannot be written: " + e, e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      giveUp();
    }
  }

  /** Lets entries gather: to be woken for each one costs more than to write it. */
  private void gather() throws InterruptedException {
    if (queue.isEmpty() && awaited.tryAcquire(GATHER_MILLIS, TimeUnit.MILLISECONDS)) {
      awaited.drainPermits();
    }
  }

  private void pass(Barrier barrier) throws IOException {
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
      room.release(entry.permits());
    }
    synchronized (writtenLock) {
      writtenIndex = entry.index();
      writtenLock.notifyAll();
    }
  }

  /** Nobody may wait for this thread any more. */
  private void giveUp() {
    ended = true;
    Work left;
    while ((left = queue.poll()) != null) {
      switch (left) {
        case Entry entry -> room.release(entry.permits());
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
