package io.seatkeeper.testbed.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A mail server or a webhook receiver on loopback that only counts distinct messages. */
public final class MessageSink implements ShutdownCleanup.Part {
  /** Longer than a new leader waits before it sends emails. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final int BACKLOG = 64;

  private final String kind;
  private final ServerSocket server;
  private final Set<String> ids = new HashSet<>();
  private boolean paused;

  @FunctionalInterface
  private interface Session {
    void serve(MessageSink sink, BufferedReader in, OutputStream out)
        throws IOException, InterruptedException;
  }

  private MessageSink(String kind) throws IOException {
    this.kind = kind;
    this.server = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
  }

  /** Counts emails that have a PDF. */
  public static MessageSink ofMails() throws IOException {
    return new MessageSink("emails with a PDF").start(MessageSink::serveSmtp);
  }

  public static MessageSink ofWebhooks() throws IOException {
    return new MessageSink("webhooks").start(MessageSink::serveHttp);
  }

  private MessageSink start(Session session) {
    Thread.startVirtualThread(() -> {
      try {
        while (true) {
          Socket socket = server.accept();
          Thread.startVirtualThread(() -> serve(socket, session));
        }
      } catch (IOException _) {
        // It was closed.
      }
    });
    return this;
  }

  private void serve(Socket socket, Session session) {
    try (socket) {
      socket.setTcpNoDelay(true);
      BufferedReader in =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
      session.serve(this, in, socket.getOutputStream());
    } catch (IOException _) {
      // The node retries.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void serveSmtp(BufferedReader in, OutputStream out)
      throws IOException, InterruptedException {
    reply(out, "220 sink");
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      if (line.startsWith("EHLO")) {
        reply(out, "250-sink\r\n250 PIPELINING");
      } else if (line.equals("DATA")) {
        reply(out, "354 go on");
        readMail(in);
        reply(out, "250 ok");
      } else {
        reply(out, line.equals("QUIT") ? "221 bye" : "250 ok");
      }
    }
  }

  private void readMail(BufferedReader in) throws IOException, InterruptedException {
    String id = "";
    boolean pdf = false;
    for (String line = in.readLine(); line != null && !line.equals("."); line = in.readLine()) {
      id = line.startsWith("Message-ID:") ? line : id;
      pdf |= line.startsWith("Content-Type: application/pdf");
    }
    if (pdf) {
      count(id);
    }
  }

  private void serveHttp(BufferedReader in, OutputStream out)
      throws IOException, InterruptedException {
    String id = "";
    long length = 0;
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String header = line.toLowerCase(Locale.ROOT);
      if (header.startsWith("webhook-id:")) {
        id = line;
      } else if (header.startsWith("content-length:")) {
        length = Long.parseLong(line.substring(line.indexOf(':') + 1).strip());
      } else if (line.isEmpty() && in.skip(length) == length) {
        count(id);
        reply(out, "HTTP/1.1 204 No Content\r\n");
      }
    }
  }

  private static void reply(OutputStream out, String line) throws IOException {
    out.write((line + "\r\n").getBytes(ISO_8859_1));
  }

  private synchronized void count(String id) throws InterruptedException {
    while (paused) {
      wait();
    }
    ids.add(id);
  }

  public int port() {
    return server.getLocalPort();
  }

  /** While paused, it neither counts nor answers a message. */
  public synchronized void pause(boolean wanted) {
    paused = wanted;
    notifyAll();
  }

  public synchronized int received() {
    return ids.size();
  }

  /**
   * Waits until that many messages have arrived since the start.
   *
   * @throws IOException if none arrives for a minute
   */
  public void await(long total) throws IOException, InterruptedException {
    long progressNanos = System.nanoTime();
    for (int before = received(); before < total; before = received()) {
      TimeUnit.MILLISECONDS.sleep(5);
      progressNanos = received() > before ? System.nanoTime() : progressNanos;
      if (System.nanoTime() - progressNanos > TIMEOUT.toNanos()) {
        throw new IOException("Only " + before + " of " + total + " " + kind + " arrived.");
      }
    }
  }

  @Override
  public void close() {
    pause(false);
    try {
      server.close();
    } catch (IOException _) {
      // The benchmark is over.
    }
  }
}
