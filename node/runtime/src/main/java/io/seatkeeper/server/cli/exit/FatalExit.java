package io.seatkeeper.server.cli.exit;

import io.seatkeeper.replication.FatalHandler;
import io.seatkeeper.replication.storage.Stop;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.systemd.SystemdNotifier;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Ends this process after a fatal node failure: prints the reason on one line, gives health checks
 * and monitors a moment to read it, and halts.
 */
public final class FatalExit implements FatalHandler {
  private final long delayMillis;
  private final boolean printToStderr;
  private final SystemdNotifier systemd;
  private final AtomicReference<@Nullable Stop> fatalStop = new AtomicReference<>();

  /**
   * Creates the handler.
   *
   * @param delayMillis the delay before the process halts
   * @param printToStderr whether to print the reason to standard error as well as the log; false if
   *     programs parse that stream
   */
  public FatalExit(long delayMillis, boolean printToStderr, SystemdNotifier systemd) {
    this.delayMillis = delayMillis;
    this.printToStderr = printToStderr;
    this.systemd = systemd;
  }

  @Override
  public void broken(Stop stop, @Nullable Throwable cause) {
    fatalStop.set(stop);
    // First of all: whatever else there is to say may wait for a disk.
    Thread.ofPlatform().name("end").daemon().start(() -> halt(stop));
    if (printToStderr) {
      System.err.println("seatkeeper: " + stop.line());
      System.err.flush();
    }
    systemd.notifyStopping("fatal error (" + stop.reason().word() + "): " + stop.line());
  }

  private void halt(Stop stop) {
    try {
      TimeSource.SYSTEM.sleep(Duration.ofMillis(delayMillis));
    } catch (InterruptedException _) {
      // Whoever is in such a hurry gets its way.
    }
    Runtime.getRuntime().halt(ExitCode.of(stop.reason()));
  }

  /** The exit code for a requested shutdown, which reflects any earlier fatal error. */
  public int exitCode() {
    Stop stop = fatalStop.get();
    return stop == null ? ExitCode.OK : ExitCode.of(stop.reason());
  }
}
