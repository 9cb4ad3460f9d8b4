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
    void await() throws InterruptedException, IOException;
  }

  static void sleep() throws InterruptedException {
    TimeSource.SYSTEM.sleep(Duration.ofMillis(PAUSE_MILLIS));
  }

  /**
   * Listens on a port of this machine that was in use a moment ago.
   *
   * @param failure thrown if a program responds there, or the port stays in use for ten seconds
   */
  static ServerSocket listen(InetSocketAddress address, IOException failure, Pause pause)
      throws IOException {
    for (int tries = 0; tries < MAX_TRIES; tries++) {
      PortState listener = probePort(address);
      if (listener == PortState.ANSWERS) {
        break;
      }
      if (tries == 0 && listener == PortState.SILENT) {
        LOG.warn("{} is in use, but nothing responds there; retrying for ten seconds", address);
      }
      try {
        pause.await();
        return ListenCheck.listen(address);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while waiting for " + address);
      } catch (IOException _) {
        if (listener == PortState.NONE) {
          break;
        }
      }
    }
    throw failure;
  }

  private enum PortState {
    /** Nothing listens: if binding still fails, this user lacks the permission. */
    NONE,
    /** The sockets of a killed process still take connections, but nobody reads them. */
    SILENT,
    ANSWERS
  }

  private static PortState probePort(InetSocketAddress address) {
    try (Socket socket = new Socket()) {
      socket.connect(address, CONNECT_MILLIS);
      socket.setSoTimeout(ANSWER_MILLIS);
      return responds(socket) ? PortState.ANSWERS : PortState.SILENT;
    } catch (IOException e) {
      return PortState.NONE;
    }
  }

  private static boolean responds(Socket socket) {
    try {
      socket.getOutputStream().write(QUESTION);
      return socket.getInputStream().read() >= 0;
    } catch (IOException e) {
      return false;
    }
  }
}
