package io.seatkeeper.testbed.cluster;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Cleanup actions that run when a command finishes or the program is told to stop, whichever comes
 * first. Each runs once, in reverse order of registration.
 */
public final class ShutdownCleanup implements AutoCloseable {
  private final Deque<Part> parts = new ArrayDeque<>();
  private boolean ended;

  public interface Part extends AutoCloseable {
    @Override
    void close();
  }

  private ShutdownCleanup() {}

  /** Returns a cleanup that also runs on Ctrl-C and SIGTERM. */
  public static ShutdownCleanup atExit() {
    ShutdownCleanup ending = new ShutdownCleanup();
    Runtime.getRuntime()
        .addShutdownHook(Thread.ofPlatform().name("orderly end").unstarted(ending::close));
    return ending;
  }

  /**
   * Registers a resource.
   *
   * @throws IllegalStateException if cleanup has run; the resource is closed
   */
  public synchronized <T extends Part> T add(T part) {
    if (ended) {
      part.close();
      throw new IllegalStateException("the program ends");
    }
    parts.push(part);
    return part;
  }

  /**
   * Idempotent. A concurrent caller waits for the first. A part that fails does not keep the others
   * from ending, because they may be running processes.
   */
  @Override
  public synchronized void close() {
    ended = true;
    Part last = parts.poll();
    if (last != null) {
      Part others = this::close;
      try (others) {
        last.close();
      }
    }
  }
}
