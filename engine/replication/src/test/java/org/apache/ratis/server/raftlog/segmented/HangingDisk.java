package org.apache.ratis.server.raftlog.segmented;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog.Task;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.DataBlockingQueue;

/**
 * Has the disk under a node's log take nothing for a while: what is to be written waits behind a
 * task that does not end. It stands in the library's package because such tasks are its own.
 */
public final class HangingDisk implements AutoCloseable {
  private static final Map<String, DataBlockingQueue<Task>> QUEUES = new ConcurrentHashMap<>();
  private static final Map<String, Runnable> OPENINGS = new ConcurrentHashMap<>();

  private final CountDownLatch released = new CountDownLatch(1);

  private HangingDisk() {}

  /** Learns of each log that is opened from now on; to be called before. */
  @SuppressWarnings("unchecked")
  public static void watch() {
    CodeInjectionForTesting.put(
        SegmentedRaftLogWorker.RUN_WORKER,
        (node, _, queue) -> {
          DataBlockingQueue<Task> itsQueue = (DataBlockingQueue<Task>) queue[0];
          QUEUES.put(String.valueOf(node), itsQueue);
          LogWorkerWaker.register(itsQueue);
          LateDeletion.opened(String.valueOf(node), itsQueue);
          OPENINGS.getOrDefault(String.valueOf(node), () -> {}).run();
          return true;
        });
  }

  /** Has something done whenever a log of a node is opened, before anybody leads it. */
  public static void atOpening(String node, Runnable action) {
    OPENINGS.put(node, action);
  }

  /** Has the disk of a node with one log hang until this is closed. */
  public static HangingDisk of(String node) {
    HangingDisk disk = new HangingDisk();
    Objects.requireNonNull(QUEUES.get(node)).offer(disk.new Hanging());
    return disk;
  }

  @Override
  public void close() {
    released.countDown();
  }

  private final class Hanging extends Task {
    @Override
    void execute() throws IOException {
      try {
        released.await();
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
    }

    @Override
    long getEndIndex() {
      return -1;
    }
  }
}
