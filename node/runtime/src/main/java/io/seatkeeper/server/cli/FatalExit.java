package io.seatkeeper.server.cli;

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
final class FatalExit implements FatalHandler {
  private final long millis;
  private final boolean aloud;
  private final SystemdNotifier services;
  private final AtomicReference<@Nullable Stop> heard = new AtomicReference<>();

  /**
   * Creates the handler.
   *
   * @param millis the delay before the process halts
   * @param aloud whether to print the reason to standard error as well as the log; false if
   *     programs parse that stream
   */
  FatalExit(long millis, boolean aloud, SystemdNotifier services) {
    this.millis = millis;
    this.aloud = aloud;
    this.services = services;
  }

  @Override
  public void broken(Stop stop, @Nullable Throwable cause) {
    heard.set(stop);
    // First of all: whatever else there is to say may wait for a disk.
    Thread.ofPlatform().name("end").daemon().start(() -> halt(stop));
    if (aloud) {
      System.err.println("seatkeeper: " + stop.line());
      System.err.flush();
    }
    services.stopping("fatal error (" + stop.reason().word() + "): " + stop.line());
  }

  private void halt(Stop stop) {
    try {
      TimeSource.SYSTEM.sleep(Duration.ofMillis(millis));
    } catch (InterruptedException _) {
      // Whoever is in such a hurry gets its way.
    }
    Runtime.getRuntime().halt(ExitCode.of(stop.reason()));
  }

  /** The exit code for a requested shutdown, which reflects any earlier fatal error. */
  int exitCode() {
    Stop stop = heard.get();
    return stop == null ? ExitCode.WELL : ExitCode.of(stop.reason());
  }
}
