package io.seatkeeper.server.systemd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What systemd is told, as a real datagram socket hears it. */
@Timeout(180)
@Tag("integration")
class SystemdNotifierTest {
  private static final String LISTENER =
      """
      import socket, sys
      name = sys.argv[1]
      s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
      s.bind('\\0' + name[1:] if name.startswith('@') else name)
      print('bound', flush=True)
      while True:
          print(s.recv(4096).decode().replace('\\n', '|'), flush=True)
      """;

  @TempDir private Path folder;

  /** A socket that a program of its own listens at. */
  private static final class Socket implements AutoCloseable {
    private final Process process;
    private final BufferedReader heard;

    Socket(String name) throws IOException {
      try {
        process =
            new ProcessBuilder("python3", "-c", LISTENER, name).redirectErrorStream(true).start();
      } catch (IOException e) {
        Assumptions.assumeFalse(
            System.getenv("SEATKEEPER_REQUIRE_PROGRAMS") == null, "python3 is not installed");
        throw e;
      }
      heard = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
      assertThat(next()).isEqualTo("bound");
    }

    String next() throws IOException {
      return String.valueOf(heard.readLine());
    }

    @Override
    public void close() {
      process.destroyForcibly();
    }
  }

  @Test
  void shouldNotifyReadinessAndStopping() throws IOException {
    String path = folder.resolve("notify").toString();
    try (Socket socket = new Socket(path);
        SystemdNotifier services = SystemdNotifier.of(Map.of("NOTIFY_SOCKET", path), 1)) {
      services.notifyReady(() -> true, () -> "leading\n1 log");
      services.notifyStopping("stops in order");

      assertThat(socket.next()).isEqualTo("READY=1|STATUS=leading 1 log");
      assertThat(socket.next()).isEqualTo("STOPPING=1|STATUS=stops in order");
    }
  }

  @Test
  void shouldFeedTheWatchdogOnlyWhileItIsLive() throws IOException {
    String name = "@seatkeeper-" + UUID.randomUUID();
    Map<String, String> environment =
        Map.of("NOTIFY_SOCKET", name, "WATCHDOG_USEC", "20000", "WATCHDOG_PID", "7");
    AtomicBoolean live = new AtomicBoolean(true);
    AtomicInteger looks = new AtomicInteger();
    try (Socket socket = new Socket(name);
        SystemdNotifier services = SystemdNotifier.of(environment, 7)) {
      services.notifyReady(
          () -> {
            looks.incrementAndGet();
            return live.get();
          },
          () -> "well");
      assertThat(socket.next()).isEqualTo("READY=1|STATUS=well");
      assertThat(socket.next()).isEqualTo("WATCHDOG=1|STATUS=well");
      assertThat(socket.next()).isEqualTo("WATCHDOG=1|STATUS=well");

      live.set(false);
      int before = looks.get();
      while (looks.get() < before + 2) {
        Thread.onSpinWait();
      }
      services.notifyStopping("from here on");
      while (!socket.next().equals("STOPPING=1|STATUS=from here on")) {
        // What it said while it was live.
      }
      int after = looks.get();
      while (looks.get() < after + 2) {
        Thread.onSpinWait();
      }
      services.notifyStopping("ends itself");
      assertThat(socket.next()).isEqualTo("STOPPING=1|STATUS=ends itself");
    }
  }

  @Test
  void shouldLeaveAWatchdogAloneThatIsMeantForAnotherProcess() throws IOException {
    String path = folder.resolve("notify").toString();
    Map<String, String> environment =
        Map.of("NOTIFY_SOCKET", path, "WATCHDOG_USEC", "2000", "WATCHDOG_PID", "8");
    try (Socket socket = new Socket(path);
        SystemdNotifier services = SystemdNotifier.of(environment, 7)) {
      services.notifyReady(() -> true, () -> "well");
      services.notifyStopping("bye");

      assertThat(socket.next()).startsWith("READY=1");
      assertThat(socket.next()).startsWith("STOPPING=1");
    }
  }

  @Test
  void shouldContinueWhenNobodyListens() {
    String path = folder.resolve("nobody").toString();

    try (SystemdNotifier services = SystemdNotifier.of(Map.of("NOTIFY_SOCKET", path), 1)) {
      services.notifyReady(() -> true, () -> "well");
    }
    try (SystemdNotifier services = SystemdNotifier.of(Map.of(), 1)) {
      services.notifyReady(() -> true, () -> "well");
    }

    assertThatIOException().isThrownBy(() -> UnixDatagram.send(path, "READY=1"));
  }
}
