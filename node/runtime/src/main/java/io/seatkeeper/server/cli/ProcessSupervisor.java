package io.seatkeeper.server.cli;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.scheduling.Backoff;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a program running: restarts it whenever it exits, with a backoff that grows while its runs
 * are short.
 */
public final class ProcessSupervisor implements AutoCloseable {
  private final Launcher launcher;
  private final Backoff backoff;
  private final Thread thread;
  private final Object lock = new Object();
  private State state = State.STARTING;
  private @Nullable Child child;
  private String lastOutput = "";
  private int starts;
  private int failures;
  private boolean killed;
  private boolean held;
  private boolean restarting;
  private boolean closing;

  public enum State {
    STARTING,
    RUNNING,
    /** It has ended and will be started again after a pause. */
    WAITING,
    /** It was killed and is not to be started yet. */
    HELD,
    /** It is not started again. */
    ENDED
  }

  /** A program in a process of its own. */
  public interface Child extends AutoCloseable {
    long pid();

    /** Completes when the process has ended. */
    CompletableFuture<?> onExit();

    String lastOutput();

    /** Sends SIGKILL and waits for the process to exit. */
    public void kill();

    /** Shuts down gracefully. */
    @Override
    void close();
  }

  @FunctionalInterface
  public interface Launcher {
    /** Starts the program and waits until it is ready. */
    Child launch() throws IOException, InterruptedException;
  }

  /**
   * The status of a supervised program.
   *
   * @param pid 0 while no process is ready
   * @param failures the number of unexpected exits and failed starts
   * @param lastOutput its output at the last exit; may be empty
   */
  public record Status(State state, long pid, int restarts, int failures, String lastOutput) {}

  private ProcessSupervisor(String name, Launcher launcher, Backoff backoff) {
    this.launcher = launcher;
    this.backoff = backoff;
    this.thread = Thread.ofPlatform().name("supervisor of " + name).daemon().unstarted(this::run);
  }

  /** Starts a program and keeps it running until it is closed. */
  public static ProcessSupervisor start(String name, Launcher launcher, Backoff backoff) {
    ProcessSupervisor supervisor = new ProcessSupervisor(name, launcher, backoff);
    supervisor.thread.start();
    return supervisor;
  }

  public Status status() {
    synchronized (lock) {
      return new Status(
          state, child == null ? 0 : child.pid(), Math.max(0, starts - 1), failures, lastOutput);
    }
  }

  /**
   * Kills the process with SIGKILL; it is started again by itself.
   *
   * @return its process id; 0 when there was none to kill
   */
  public long kill() {
    Child runningChild;
    synchronized (lock) {
      runningChild = child;
      killed = runningChild != null;
    }
    if (runningChild == null) {
      return 0;
    }
    runningChild.kill();
    return runningChild.pid();
  }

  /** {@link #kill}, without another start until {@link #resume}. */
  public long killAndHold() {
    synchronized (lock) {
      held = true;
    }
    return kill();
  }

  /** Starts it again after {@link #killAndHold}. */
  public void resume() {
    synchronized (lock) {
      held = false;
      lock.notifyAll();
    }
  }

  /**
   * Restarts the program gracefully and without backoff, aborting any start in progress. Does
   * nothing while it is held.
   */
  public void restart() {
    Child runningChild;
    synchronized (lock) {
      if (held) {
        return;
      }
      restarting = true;
      runningChild = child;
      if (runningChild == null && !closing) {
        thread.interrupt();
      }
    }
    if (runningChild != null) {
      runningChild.close();
    }
  }

  private void run() {
    int shortRuns = 0;
    while (true) {
      long startNanos = TimeSource.SYSTEM.nanos();
      try {
        runOnce();
        boolean well = backoff.isStableRun(millisSince(startNanos)) || isRestarting();
        shortRuns = well ? 0 : shortRuns + 1;
        if (!isRestarting() && !awaitNextStart(backoff.pauseMillis(shortRuns))) {
          return;
        }
      } catch (InterruptedException _) {
        // Whatever was being started has been ended by its launcher.
        shortRuns = 0;
        if (!isRestarting()) {
          Thread.currentThread().interrupt();
          return;
        }
      }
    }
  }

  private boolean isRestarting() {
    synchronized (lock) {
      return restarting && !closing;
    }
  }

  private void runOnce() throws InterruptedException {
    synchronized (lock) {
      state = State.STARTING;
      starts++;
      if (restarting && !closing) {
        // It came between two starts: this one is the one that is wanted.
        boolean _ = Thread.interrupted();
      }
      restarting = false;
      killed = false;
    }
    try (Child newChild = launcher.launch()) {
      synchronized (lock) {
        child = newChild;
        state = State.RUNNING;
      }
      // Not join: whoever closes this may find it here, before the process was theirs to end.
      newChild.onExit().get();
      recordExit(newChild.lastOutput());
    } catch (IOException | ExecutionException e) {
      recordExit(String.valueOf(e.getMessage()));
    } finally {
      synchronized (lock) {
        child = null;
      }
    }
  }

  private void recordExit(String words) {
    synchronized (lock) {
      lastOutput = words;
      if (!killed && !restarting && !closing) {
        failures++;
      }
    }
  }

  /** Waits before the next start, or until {@link #resume}; false when there is to be none. */
  private boolean awaitNextStart(long millis) throws InterruptedException {
    long startNanos = TimeSource.SYSTEM.nanos();
    boolean wasHeld = false;
    synchronized (lock) {
      while (!closing) {
        long leftMillis = millis - millisSince(startNanos);
        if (!held && (wasHeld || leftMillis <= 0)) {
          return true;
        }
        wasHeld = held;
        state = held ? State.HELD : State.WAITING;
        lock.wait(held ? 0 : leftMillis);
      }
      return false;
    }
  }

  private static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(TimeSource.SYSTEM.nanos() - nanos);
  }

  /** Shuts the program down gracefully and stops supervising it. */
  @Override
  public void close() {
    Child runningChild;
    synchronized (lock) {
      closing = true;
      lock.notifyAll();
      runningChild = child;
    }
    if (runningChild != null) {
      runningChild.close();
    } else {
      thread.interrupt();
    }
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    synchronized (lock) {
      state = State.ENDED;
    }
  }
}
