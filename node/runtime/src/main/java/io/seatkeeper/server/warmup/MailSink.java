package io.seatkeeper.server.warmup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.thread.Threads;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.mail.MailSettings;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An SMTP server on loopback that discards every message. */
final class MailSink implements AutoCloseable {
  private static final int MAX_CONNECTIONS = 64;
  private static final int VERB_LENGTH = 4;

  /** An email costs more than its purchase. Most stay in the outbox, as during a rush. */
  private static final Duration DELAY = Duration.ofMillis(250);

  private final ServerSocket server = new ServerSocket(0, MAX_CONNECTIONS, ScratchCluster.LOOPBACK);
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
  private final Thread acceptor;
  private final TimeSource time;

  MailSink(TimeSource time) throws IOException {
    this.time = time;
    acceptor = Thread.ofPlatform().name("warm-up-mail").daemon().start(this::accept);
  }

  MailSettings settings() {
    return new MailSettings(
        ServerConfig.HOST,
        server.getLocalPort(),
        MailSettings.Security.NONE,
        "",
        "",
        "tickets@example.org",
        "",
        "",
        "https://tickets.example.org");
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = server.accept();
        if (connections.size() < MAX_CONNECTIONS) {
          connections.add(socket);
          Thread.ofPlatform().name("warm-up-mail").daemon().start(() -> serve(socket));
        } else {
          socket.close();
        }
      }
    } catch (IOException _) {
      // It was closed.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      SocketReader in = new SocketReader(socket.getInputStream());
      reply(socket, "220 ready");
      while (true) {
        switch (in.readLine(VERB_LENGTH)) {
          case "EHLO" -> reply(socket, "250-ready\r\n250 PIPELINING");
          case "QUIT" -> reply(socket, "221 closing");
          case "DATA" -> {
            reply(socket, "354 continue");
            while (!in.readLine(VERB_LENGTH).equals(".")) {
              // Discarded.
            }
            time.sleep(DELAY);
            reply(socket, "250 ok");
          }
          default -> reply(socket, "250 ok");
        }
      }
    } catch (IOException | InterruptedException _) {
      connections.remove(socket);
    }
  }

  private static void reply(Socket socket, String line) throws IOException {
    socket.getOutputStream().write((line + "\r\n").getBytes(UTF_8));
  }

  @Override
  public void close() throws IOException {
    server.close();
    Threads.join(acceptor);
    for (Socket socket : connections) {
      socket.close();
    }
  }
}
