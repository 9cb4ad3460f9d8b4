package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/**
 * An SMTP server that keeps only headers, for more recipients than {@code TestMailServer} can hold.
 */
final class MailCounter implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Queue<Mail> mails = new ConcurrentLinkedQueue<>();

  private final Semaphore allowance = new Semaphore(0);

  record Mail(String to, String subject, String id) {}

  MailCounter() throws IOException {
    Thread.ofVirtual().start(this::accept);
  }

  /** Accepts so many more emails. Beyond them, it drops the connection. */
  void allow(int emails) {
    allowance.release(emails);
  }

  int port() {
    return listener.getLocalPort();
  }

  List<Mail> withSubject(String start) {
    return mails.stream().filter(mail -> mail.subject.startsWith(start)).toList();
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = listener.accept();
        Thread.ofVirtual().start(() -> serve(socket));
      }
    } catch (IOException _) {
      // The listener was closed.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      BufferedReader in =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
      OutputStream out = socket.getOutputStream();
      out.write("220 ready\r\n".getBytes(ISO_8859_1));
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.equals("DATA")) {
          if (!allowance.tryAcquire()) {
            return;
          }
          out.write("354 go on\r\n".getBytes(ISO_8859_1));
          receive(in);
        }
        out.write((line.equals("QUIT") ? "221 bye\r\n" : "250 ok\r\n").getBytes(ISO_8859_1));
      }
    } catch (IOException _) {
      // The node was killed.
    }
  }

  /** Counts an email only once it is complete. */
  private void receive(BufferedReader in) throws IOException {
    Map<String, String> headers = new HashMap<>();
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      if (line.equals(".")) {
        mails.add(
            new Mail(
                headers.getOrDefault("to", ""),
                headers.getOrDefault("subject", ""),
                headers.getOrDefault("message-id", "")));
        return;
      }
      int colon = line.indexOf(": ");
      if (colon > 0) {
        headers.putIfAbsent(
            line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 2));
      }
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
