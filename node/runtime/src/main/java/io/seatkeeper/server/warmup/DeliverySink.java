package io.seatkeeper.server.warmup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.thread.Threads;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.mail.smtp.MailSettings;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** A server on loopback that discards every email, or every webhook. */
final class DeliverySink implements AutoCloseable {
  private static final int MAX_CONNECTIONS = 64;
  private static final int VERB_LENGTH = 4;
  private static final String CONTENT_LENGTH = "content-length: ";
  private static final List<String> RESPONSES =
      List.of(
          "HTTP/1.1 204 No Content\r\n",
          "HTTP/1.1 200 OK\r\ncontent-length: 0\r\n",
          "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nok");

  /** An email costs more than its purchase. Most stay in the outbox, as during a rush. */
  private static final Duration DELAY = Duration.ofMillis(250);

  private final ServerSocket server = new ServerSocket(0, MAX_CONNECTIONS, ScratchCluster.LOOPBACK);
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
  private final Thread acceptor;
  private final TimeSource time;
  private final Protocol protocol;

  enum Protocol {
    SMTP,
    HTTP
  }

  DeliverySink(Protocol protocol, TimeSource time) throws IOException {
    this.protocol = protocol;
    this.time = time;
    acceptor = Thread.ofPlatform().name("warm-up-sink").daemon().start(this::accept);
  }

  String url() {
    return "http://" + ServerConfig.HOST + ":" + server.getLocalPort() + "/";
  }

  MailSettings mailSettings() {
    return new MailSettings(
        ServerConfig.HOST,
        server.getLocalPort(),
        MailSettings.Security.NONE,
        "",
        "",
        "tickets@example.org",
        "",
        "",
        "https://tickets.example.org",
        null);
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = server.accept();
        if (connections.size() < MAX_CONNECTIONS) {
          connections.add(socket);
          Thread.ofPlatform().name("warm-up-sink").daemon().start(() -> serve(socket));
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
      switch (protocol) {
        case SMTP -> discardMails(socket, in);
        case HTTP -> discardWebhooks(socket, in);
      }
    } catch (IOException | InterruptedException | NumberFormatException _) {
      connections.remove(socket);
    }
  }

  private static void discardWebhooks(Socket socket, SocketReader in) throws IOException {
    int length = 0;
    while (true) {
      String line = in.readLine(2 * CONTENT_LENGTH.length());
      if (line.startsWith(CONTENT_LENGTH)) {
        length = Integer.parseInt(line.substring(CONTENT_LENGTH.length()));
      } else if (line.isEmpty()) {
        var _ = in.readBytes(Math.max(0, length));
        reply(socket, RESPONSES.get(ThreadLocalRandom.current().nextInt(RESPONSES.size())));
      }
    }
  }

  private void discardMails(Socket socket, SocketReader in)
      throws IOException, InterruptedException {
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
