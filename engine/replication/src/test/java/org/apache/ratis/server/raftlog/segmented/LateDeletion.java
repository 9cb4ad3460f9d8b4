package org.apache.ratis.server.raftlog.segmented;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog.Task;
import org.apache.ratis.util.DataBlockingQueue;
import org.apache.ratis.util.TimeDuration;

/**
 * Has a node's disk take everything but the deletion of old log files, which is for later. {@link
 * HangingDisk#watch} is to be called before.
 */
public final class LateDeletion implements AutoCloseable {
  private static final Map<String, LateDeletion> NODES = new ConcurrentHashMap<>();
  private static final TimeDuration LOOK = TimeDuration.valueOf(10, TimeUnit.MILLISECONDS);

  private final String node;
  private volatile boolean hasPendingDeletion;
  private volatile boolean over;
  private volatile boolean forgotten;

  private LateDeletion(String node) {
    this.node = node;
  }

  /** From the next log on that a node opens. */
  public static LateDeletion of(String node) {
    LateDeletion deletion = new LateDeletion(node);
    NODES.put(node, deletion);
    return deletion;
  }

  /** A log was opened, and this is what its disk is to do. */
  static void opened(String node, DataBlockingQueue<Task> queue) {
    LateDeletion deletion = NODES.get(node);
    if (deletion != null) {
      queue.offer(deletion.new HandingOn(queue));
    }
  }

  /** Whether the log has given files up that are still there. */
  public boolean isAsked() {
    return hasPendingDeletion;
  }

  /** As when the process ends before it comes to that. */
  public void forget() {
    forgotten = true;
    close();
  }

  /** Deletes them now. */
  @Override
  public void close() {
    over = true;
    NODES.remove(node, this);
  }

  /** Does what comes after it, in its order. */
  private final class HandingOn extends Task {
    private final DataBlockingQueue<Task> queue;
    private final List<Task> deletions = new ArrayList<>();

    HandingOn(DataBlockingQueue<Task> queue) {
      this.queue = queue;
    }

    @Override
    void execute() throws IOException {
      try {
        while (!over) {
          Task task = queue.poll(LOOK);
          if (task == null) {
            continue;
          }
          if (task.getClass().getSimpleName().equals("PurgeLog")) {
            deletions.add(task);
            hasPendingDeletion = true;
          } else {
            carryOut(task);
          }
        }
        for (Task deletion : forgotten ? List.<Task>of() : deletions) {
          carryOut(deletion);
        }
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
    }

    private static void carryOut(Task task) throws IOException {
      task.stopTimerOnDequeue();
      task.execute();
      task.done();
    }

    @Override
    long getEndIndex() {
      return -1;
    }
  }
}
