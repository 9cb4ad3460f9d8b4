package io.seatkeeper.server.live;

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
  private final int mostChanges;
  private List<Entry> waiting = new ArrayList<>();
  private int waitingChanges;
  private boolean lost;
  private boolean closed;

  ChangeBuffer(int mostChanges, TimeSource time) {
    this.time = time;
    this.mostChanges = mostChanges;
  }

  /** Drops all that waits, and tells the taker: changes have passed by unseen. */
  synchronized void lose() {
    waiting = new ArrayList<>();
    waitingChanges = 0;
    lost = true;
    notifyAll();
  }

  /** What one log entry changed. */
  record Entry(long index, List<Change> changes) {}

  /**
   * What waited.
   *
   * @param lost whether changes before these were dropped, or passed by unseen
   */
  record Taken(List<Entry> entries, boolean lost) {}

  synchronized void give(Entry entry) {
    if (waitingChanges + entry.changes().size() > mostChanges) {
      lose();
    } else {
      waiting.add(entry);
      waitingChanges += entry.changes().size();
      notifyAll();
    }
  }

  /** Takes all that waits; waits for something, but not longer than {@code mostNanos}. */
  synchronized Taken take(long mostNanos) throws InterruptedException {
    long end = time.nanos() + mostNanos;
    long left = mostNanos;
    while (waiting.isEmpty() && !lost && !closed && left > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
      left = end - time.nanos();
    }
    Taken taken = new Taken(waiting, lost);
    waiting = new ArrayList<>();
    waitingChanges = 0;
    lost = false;
    return taken;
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
