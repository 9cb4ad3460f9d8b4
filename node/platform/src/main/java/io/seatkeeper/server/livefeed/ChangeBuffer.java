package io.seatkeeper.server.livefeed;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.replication.time.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A bounded buffer of changes from the apply thread to the feed. On overflow all changes are
 * dropped and the consumer is notified. Never blocks the producer.
 */
final class ChangeBuffer {
  private final TimeSource time;
  private final int maxChanges;
  private List<Entry> waiting = new ArrayList<>();
  private int waitingChanges;
  private boolean lost;
  private boolean closed;

  ChangeBuffer(int maxChanges, TimeSource time) {
    this.time = time;
    this.maxChanges = maxChanges;
  }

  /** Drops all buffered changes, and notifies the consumer of the gap. */
  synchronized void dropAll() {
    waiting = new ArrayList<>();
    waitingChanges = 0;
    lost = true;
    notifyAll();
  }

  /** The changes of one log entry. */
  record Entry(long index, List<Change> changes) {}

  /**
   * The drained entries.
   *
   * @param lost whether earlier changes were dropped or missed
   */
  record Batch(List<Entry> entries, boolean lost) {}

  synchronized void add(Entry entry) {
    if (waitingChanges + entry.changes().size() > maxChanges) {
      dropAll();
    } else {
      waiting.add(entry);
      waitingChanges += entry.changes().size();
      notifyAll();
    }
  }

  /** Drains the buffer, waiting up to the timeout if it is empty. */
  synchronized Batch take(long timeoutNanos) throws InterruptedException {
    long end = time.nanos() + timeoutNanos;
    long left = timeoutNanos;
    while (waiting.isEmpty() && !lost && !closed && left > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
      left = end - time.nanos();
    }
    Batch batch = new Batch(waiting, lost);
    waiting = new ArrayList<>();
    waitingChanges = 0;
    lost = false;
    return batch;
  }

  /** Makes {@link #take} return at once from now on. */
  synchronized void close() {
    closed = true;
    notifyAll();
  }

  synchronized boolean isClosed() {
    return closed;
  }
}
