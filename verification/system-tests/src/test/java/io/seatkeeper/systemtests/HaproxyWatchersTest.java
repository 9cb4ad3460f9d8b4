package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.systemtests.lab.Haproxy;
import io.seatkeeper.testsupport.RequiredProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Watchers of live maps leave buyers room at HAProxy, as it is configured for operators. */
@Timeout(180)
@Tag("slow")
class HaproxyWatchersTest {
  private static final int CONNECTIONS = 40;
  private static final int WATCHERS = 30;
  private static final int SOCKET_MILLIS = 5_000;

  @TempDir private Path folder;
  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void leave() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @Test
  void shouldServeBuyersHoweverManyWantToWatch() throws Exception {
    RequiredProgram.haproxy().path();
    try (RunningServer server = new RunningServer(folder.resolve("house"), Mode.TEST)) {
      server.putOnSale("night", "A night", SmallHall.drawing(), "'purchaseLimit':10");
      URI node = URI.create(server.url(""));
      try (Haproxy haproxy =
          Haproxy.start(
              folder.resolve("haproxy.log"),
              List.of(node, node, node),
              Map.of("SEATKEEPER_LB_CONNECTIONS", String.valueOf(CONNECTIONS)))) {
        haproxy.awaitNodes();

        int watching = 0;
        List<String> turnedAway = new ArrayList<>();
        for (int watcher = 0; watcher < 2 * CONNECTIONS; watcher++) {
          String head = ask(haproxy.port(), "/v1/events/night/changes");
          if (head.startsWith("http/1.1 200")) {
            watching++;
          } else {
            turnedAway.add(head);
          }
        }

        assertThat(watching).as(haproxy::said).isEqualTo(WATCHERS);
        assertThat(turnedAway)
            .allSatisfy(head ->
                assertThat(head)
                    .startsWith("http/1.1 503")
                    .contains("retry-after: 5", "connection: close", "problem+json"));
        for (int buyer = 0; buyer < 2 * CONNECTIONS; buyer++) {
          assertThat(ask(haproxy.port(), "/v1/events/night/objects")).startsWith("http/1.1 200");
        }
      }
    }
  }

  /**
   * The head of an answer, in lower case; the connection stays open for as long as HAProxy likes.
   */
  private String ask(int port, String path) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    sockets.add(socket);
    socket.setSoTimeout(SOCKET_MILLIS);
    String request = "GET " + path + " HTTP/1.1\r\nhost: shop\r\n\r\n";
    socket.getOutputStream().write(request.getBytes(UTF_8));
    BufferedReader reader =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    StringBuilder head = new StringBuilder();
    for (String line = reader.readLine();
        line != null && !line.isEmpty();
        line = reader.readLine()) {
      head.append(line).append('\n');
    }
    return head.toString().toLowerCase(Locale.ROOT);
  }
}
