package io.seatkeeper.replication.batch;

import io.seatkeeper.replication.thread.Threads;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers replies on a dedicated thread to callers without an executor, so that their callbacks
 * delay neither the log nor the engine. Bounded by the command queue, which counts callers until
 * they have their reply.
 */
final class ReplyThread implements Executor, AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ReplyThread.class);

  private final BlockingQueue<Runnable> replies = new LinkedBlockingQueue<>();
  private final Thread thread;
  private volatile boolean ended;

  /** Marks the end of the queue. */
  private enum EndMarker implements Runnable {
    ANSWER;

    @Override
    public void run() {
      // Nobody waits for it.
    }
  }

  ReplyThread(String shard) {
    this.thread = Thread.ofPlatform().name(shard + "-replier").daemon().unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  @Override
  public void execute(Runnable reply) {
    replies.add(reply);
    if (ended) {
      deliverRemaining();
    }
  }

  private void run() {
    try {
      for (Runnable reply = replies.take(); reply != EndMarker.ANSWER; reply = replies.take()) {
        deliver(reply);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void deliver(Runnable reply) {
    try {
      reply.run();
    } catch (RuntimeException e) {
      LOGGER.error("A caller's reply callback failed", e);
    }
  }

  /** Delivers replies that were queued after closing; each is taken by exactly one thread. */
  private void deliverRemaining() {
    Runnable left;
    while ((left = replies.poll()) != null) {
      deliver(left);
    }
  }

  /** Delivers the remaining replies and stops the thread. */
  @Override
  public void close() {
    replies.add(EndMarker.ANSWER);
    Threads.join(thread);
    ended = true;
    deliverRemaining();
  }
}
