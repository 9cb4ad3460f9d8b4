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

  /** A thing to end. */
  public interface Part extends AutoCloseable {
    @Override
    void close();
  }

  private ShutdownCleanup() {}

  /** An ending that also comes with Ctrl-C and SIGTERM. */
  public static ShutdownCleanup atExit() {
    ShutdownCleanup ending = new ShutdownCleanup();
    Runtime.getRuntime()
        .addShutdownHook(Thread.ofPlatform().name("orderly end").unstarted(ending::close));
    return ending;
  }

  /**
   * Adds a thing to end.
   *
   * @throws IllegalStateException when the end has come; the thing is ended
   */
  public synchronized <T extends Part> T add(T part) {
    if (ended) {
      part.close();
      throw new IllegalStateException("the program ends");
    }
    parts.push(part);
    return part;
  }

  /** Ends everything; nothing happens the second time. Whoever comes second waits. */
  @Override
  public synchronized void close() {
    ended = true;
    while (!parts.isEmpty()) {
      parts.pop().close();
    }
  }
}
