package io.seatkeeper.testbed.comparison;

import io.seatkeeper.server.cli.ProcessSupervisor;
import io.seatkeeper.testbed.load.NonBlockingConnectionPool.Greeting;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/** Waits until a newly started server accepts connections. */
public final class PortWaiter {
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long LOOK_AGAIN_MILLIS = 50;

  private PortWaiter() {}

  /**
   * Waits until the handshake succeeds.
   *
   * @throws IOException if the server exits or times out; it is then stopped
   */
  public static void await(
      String name, ProcessSupervisor.Child server, InetSocketAddress address, Greeting greeting)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    while (true) {
      try (SocketChannel channel = SocketChannel.open(address)) {
        greeting.greet(channel);
        return;
      } catch (IOException e) {
        if (server.ended().isDone() || System.nanoTime() - startNanos > PATIENCE_NANOS) {
          String words = server.lastWords();
          server.close();
          throw new IOException(name + " did not start. " + e.getMessage() + ". " + words, e);
        }
      }
      Thread.sleep(LOOK_AGAIN_MILLIS);
    }
  }

  public static String missing(String name, String debianPackage) {
    return name
        + " is not installed (Debian: apt install "
        + debianPackage
        + "). --system measures without it.";
  }
}
