package io.seatkeeper.replication.raft;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for the port of a killed node to be released. Linux closes io_uring sockets in the
 * background, on a busy machine seconds after the process has exited. An immediate restart should
 * not report that another program uses the port.
 */
final class PortReleaseWaiter {
  private static final Logger LOG = LoggerFactory.getLogger(PortReleaseWaiter.class);
  private static final int MAX_TRIES = 25;
  private static final long PAUSE_MILLIS = 200;
  private static final int ANSWER_MILLIS = 200;
  private static final int CONNECT_MILLIS = 1000;
  private static final byte[] QUESTION = "GET / HTTP/1.0\r\n\r\n".getBytes(US_ASCII);

  private PortReleaseWaiter() {}

  @FunctionalInterface
  interface Pause {
    void take() throws InterruptedException, IOException;
  }

  static void sleep() throws InterruptedException {
    TimeSource.SYSTEM.sleep(Duration.ofMillis(PAUSE_MILLIS));
  }

  /**
   * Listens on a port of this machine that was in use a moment ago.
   *
   * @param refusal thrown if a program responds there, or the port stays in use for ten seconds
   */
  static ServerSocket listen(InetSocketAddress address, IOException refusal, Pause pause)
      throws IOException {
    for (int tries = 0; tries < MAX_TRIES; tries++) {
      Listener listener = find(address);
      if (listener == Listener.ANSWERS) {
        break;
      }
      if (tries == 0 && listener == Listener.SILENT) {
        LOG.warn("{} is in use, but nothing responds there; retrying for ten seconds", address);
      }
      try {
        pause.take();
        return ListenCheck.listen(address);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while waiting for " + address);
      } catch (IOException _) {
        if (listener == Listener.NONE) {
          break;
        }
      }
    }
    throw refusal;
  }

  private enum Listener {
    /** Nothing listens: if binding still fails, this user lacks the permission. */
    NONE,
    /** The sockets of a killed process still take connections, but nobody reads them. */
    SILENT,
    ANSWERS
  }

  private static Listener find(InetSocketAddress address) {
    try (Socket socket = new Socket()) {
      socket.connect(address, CONNECT_MILLIS);
      socket.setSoTimeout(ANSWER_MILLIS);
      return answers(socket) ? Listener.ANSWERS : Listener.SILENT;
    } catch (IOException e) {
      return Listener.NONE;
    }
  }

  private static boolean answers(Socket socket) {
    try {
      socket.getOutputStream().write(QUESTION);
      return socket.getInputStream().read() >= 0;
    } catch (IOException e) {
      return false;
    }
  }
}
