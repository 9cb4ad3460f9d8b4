package org.apache.ratis.server.raftlog.segmented;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog.Task;
import org.apache.ratis.util.DataBlockingQueue;

/**
 * Wakes idle log workers with an empty task. A worker notices that its log is closed only between
 * two polls of a second each, which every test would wait for at each stop of a node.
 */
final class LogWorkerWaker {
  private static final Duration INTERVAL = Duration.ofMillis(100);
  private static final Map<Thread, DataBlockingQueue<Task>> WORKERS = new ConcurrentHashMap<>();

  static {
    Thread.ofPlatform().name("log-worker-waker").daemon().start(LogWorkerWaker::run);
  }

  private LogWorkerWaker() {}

  /** Called on a worker's thread. */
  static void register(DataBlockingQueue<Task> queue) {
    WORKERS.put(Thread.currentThread(), queue);
  }

  private static void run() {
    while (true) {
      LockSupport.parkNanos(INTERVAL.toNanos());
      WORKERS.keySet().removeIf(worker -> !worker.isAlive());
      for (DataBlockingQueue<Task> queue : WORKERS.values()) {
        if (queue.isEmpty()) {
          queue.offer(new Empty());
        }
      }
    }
  }

  private static final class Empty extends Task {
    @Override
    void execute() {}

    @Override
    long getEndIndex() {
      return -1;
    }
  }
}
