package io.seatkeeper.server.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the process's status to systemd with the {@code sd_notify} protocol; does nothing if
 * there is no listener. While the process is live it pings the watchdog twice per interval, so a
 * process that is not live or hangs is restarted.
 */
public final class SystemdNotifier implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);
  private static final long STATUS_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int MAX_STATUS_CHARACTERS = 400;

  private final String socket;
  private final long watchdogNanos;
  private final CountDownLatch closed = new CountDownLatch(1);
  private @Nullable Thread thread;

  private SystemdNotifier(String socket, long watchdogNanos) {
    this.socket = socket;
    this.watchdogNanos = watchdogNanos;
  }

  /**
   * Reads systemd's environment variables.
   *
   * @param pid this process's ID, because the watchdog may be meant for another process
   */
  public static SystemdNotifier of(Map<String, String> environment, long pid) {
    String socket = environment.getOrDefault("NOTIFY_SOCKET", "");
    String watchdogPid = environment.getOrDefault("WATCHDOG_PID", "");
    boolean ours = watchdogPid.isEmpty() || watchdogPid.equals(String.valueOf(pid));
    String micros = ours ? environment.getOrDefault("WATCHDOG_USEC", "") : "";
    return new SystemdNotifier(
        socket.startsWith("/") || socket.startsWith("@") ? socket : "",
        micros.matches("[1-9][0-9]{0,17}")
            ? TimeUnit.MICROSECONDS.toNanos(Long.parseLong(micros))
            : 0);
  }

  /** Reports readiness and starts pinging the watchdog. */
  public void notifyReady(BooleanSupplier live, Supplier<String> status) {
    send("READY=1\n" + statusField(status.get()));
    if (!socket.isEmpty()) {
      thread =
          Thread.ofPlatform()
              .name("service manager")
              .daemon()
              .start(() -> runWatchdog(live, status));
    }
  }

  public void notifyStopping(String reason) {
    send("STOPPING=1\n" + statusField(reason));
  }

  private void runWatchdog(BooleanSupplier live, Supplier<String> status) {
    long everyNanos = watchdogNanos == 0 ? STATUS_NANOS : Math.max(1, watchdogNanos / 2);
    try {
      while (!closed.await(everyNanos, TimeUnit.NANOSECONDS)) {
        if (live.getAsBoolean()) {
          send((watchdogNanos == 0 ? "" : "WATCHDOG=1\n") + statusField(status.get()));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static String statusField(String text) {
    String line = text.replaceAll("\\p{Cntrl}", " ");
    return "STATUS=" + line.substring(0, Math.min(MAX_STATUS_CHARACTERS, line.length()));
  }

  private void send(String message) {
    if (socket.isEmpty()) {
      return;
    }
    try {
      UnixDatagram.send(socket, message);
    } catch (IOException | RuntimeException | LinkageError e) {
      LOG.warn("Could not notify the service manager: {}", e.toString());
    }
  }

  @Override
  public void close() {
    closed.countDown();
    Thread current = thread;
    if (current != null) {
      current.interrupt();
    }
  }

  /**
   * Whether standard output goes to the journal. A child inherits the variable, even if its output
   * is redirected.
   */
  public static boolean isOutputJournal(Map<String, String> environment) {
    String stream = environment.get("JOURNAL_STREAM");
    if (stream == null) {
      return false;
    }
    try {
      Map<String, Object> output = Files.readAttributes(Path.of("/proc/self/fd/1"), "unix:dev,ino");
      return stream.equals(output.get("dev") + ":" + output.get("ino"));
    } catch (IOException _) {
      return true;
    }
  }
}
