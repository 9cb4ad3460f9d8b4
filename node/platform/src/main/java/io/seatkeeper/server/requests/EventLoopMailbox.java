package io.seatkeeper.server.requests;

import io.seatkeeper.replication.time.TimeSource;
import io.vertx.core.Context;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An event loop with a mailbox: tasks posted by other threads run on the loop, with one hop for all
 * pending tasks.
 *
 * <p>Only in-progress exchanges and offloaded reads post tasks, and both are bounded.
 */
public final class EventLoopMailbox implements Executor {
  private static final Logger LOG = LoggerFactory.getLogger(EventLoopMailbox.class);
  private static final int BURST = 256;

  /** The interval at which the loop's lag is measured. */
  public static final long TICK_MILLIS = 50;

  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS);

  private final Context context;
  private final Queue<Runnable> mailbox = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean awake = new AtomicBoolean();
  private final Set<BodyReader> bodies = new LinkedHashSet<>();
  private long tickedNanos = nanos();
  private long lagNanos;
  private long queueDelayNanos;

  public EventLoopMailbox(Context context) {
    this.context = context;
  }

  /**
   * The monotonic clock of event loops, socket timeouts, request latency and admission control. It
   * is real time: by the node's time source, an advance would look like an overloaded machine.
   */
  public static long nanos() {
    return TimeSource.SYSTEM.nanos();
  }

  /** Runs {@code task} on the loop, soon; never, once it has ended. Any thread may call. */
  public void post(Runnable task) {
    mailbox.add(task);
    if (awake.compareAndSet(false, true)) {
      try {
        context.runOnContext(_ -> drain());
      } catch (RejectedExecutionException _) {
        // The node stops, and its connections are closed. The log's thread, which may be the one
        // that posts, must go on to its last snapshot.
      }
    }
  }

  @Override
  public void execute(Runnable task) {
    post(task);
  }

  /** Runs {@code task} on the loop after a while. On the loop only. */
  public void schedule(long millis, Runnable task) {
    context.owner().setTimer(millis, _ -> task.run());
  }

  /** Continues with the next task whatever one throws, even an out-of-memory error. */
  private void drain() {
    try {
      for (int count = 0; count < BURST; count++) {
        Runnable task = mailbox.poll();
        if (task == null) {
          break;
        }
        try {
          task.run();
        } catch (RuntimeException | Error e) {
          LOG.error("An event loop task failed", e);
        }
      }
    } finally {
      awake.set(false);
      if (!mailbox.isEmpty() && awake.compareAndSet(false, true)) {
        context.runOnContext(_ -> drain());
      }
    }
  }

  /** Called on the loop each {@value #TICK_MILLIS} ms, or later when it has too much to do. */
  public void measureLag() {
    long nowNanos = nanos();
    lagNanos = Math.max(0, nowNanos - tickedNanos - TICK_NANOS);
    tickedNanos = nowNanos;
  }

  /**
   * Estimates how long the current request waited unread: the loop reads all that has arrived since
   * its last round. On the loop only.
   */
  public long lagNanos(long nowNanos) {
    return Math.max(queueDelayNanos, Math.max(lagNanos, nowNanos - tickedNanos - TICK_NANOS));
  }

  /** Sets the current request's time in the admission queue; must be reset to 0 afterwards. */
  public void setQueueDelay(long nanos) {
    queueDelayNanos = nanos;
  }

  void addBodyReader(BodyReader body) {
    bodies.add(body);
  }

  void removeBodyReader(BodyReader body) {
    bodies.remove(body);
  }

  /** Times out the bodies that began to arrive before {@code beganBefore}. */
  public void timeOutBodies(long beganBefore) {
    Queue<BodyReader> lateReaders = new ArrayDeque<>();
    for (BodyReader body : bodies) {
      if (body.beganNanos() - beganBefore >= 0) {
        break;
      }
      lateReaders.add(body);
    }
    lateReaders.forEach(BodyReader::timeOut);
  }
}
