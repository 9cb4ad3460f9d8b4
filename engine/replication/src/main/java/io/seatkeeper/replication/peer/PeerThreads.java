package io.seatkeeper.replication.peer;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoop;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;

/**
 * The threads of one side of the connections: one that never blocks, and others for all blocking
 * work.
 */
final class PeerThreads implements AutoCloseable {
  private static final long IDLE_SECONDS = 30;
  private static final long END_SECONDS = 5;

  private final EventLoopGroup group;
  private final ExecutorService blockingExecutor;

  PeerThreads(String name) {
    this.group = new NioEventLoopGroup(1, new DefaultThreadFactory(name, true));
    this.blockingExecutor =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().name(name + "-aside-", 1).daemon().factory(),
            (task, _) -> Thread.startVirtualThread(task));
  }

  /** Submits a task; returns false if the executor has shut down. */
  static boolean tryExecute(Executor thread, Runnable task) {
    try {
      thread.execute(task);
      return true;
    } catch (RejectedExecutionException _) {
      return false;
    }
  }

  /** Reads and writes all connections. */
  EventLoop eventLoop() {
    return group.next();
  }

  /** The executor for blocking work. It accepts tasks even after closing. */
  Executor blockingExecutor() {
    return blockingExecutor;
  }

  /** Closes all connections. */
  @Override
  public void close() {
    group
        .shutdownGracefully(0, END_SECONDS, TimeUnit.SECONDS)
        .awaitUninterruptibly(END_SECONDS, TimeUnit.SECONDS);
    blockingExecutor.shutdown();
  }
}
