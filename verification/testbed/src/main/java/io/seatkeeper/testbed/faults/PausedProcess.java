package io.seatkeeper.testbed.faults;

import java.io.IOException;

/** A suspended process. Simulates a pause caused by swapping or by migrating a virtual machine. */
public final class PausedProcess implements AutoCloseable {
  private final long pid;

  private PausedProcess(long pid) {
    this.pid = pid;
  }

  /**
   * Stops a process with SIGSTOP.
   *
   * @throws IOException when there is no such process
   */
  public static PausedProcess pause(long pid) throws IOException {
    try {
      signal("STOP", pid);
    } catch (SystemCommand.FailedException e) {
      throw new IOException("The process " + pid + " cannot be paused: " + e.getMessage(), e);
    }
    return new PausedProcess(pid);
  }

  private static void signal(String name, long pid) {
    SystemCommand.run("", "sh", "-c", "kill -\"$1\" \"$2\"", "sh", name, String.valueOf(pid));
  }

  @Override
  public void close() {
    resume(pid);
  }

  /** Lets a process go on with SIGCONT; nothing happens when it was not stopped or has ended. */
  public static void resume(long pid) {
    if (ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent()) {
      signal("CONT", pid);
    }
  }
}
