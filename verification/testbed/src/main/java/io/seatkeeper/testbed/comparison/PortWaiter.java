package io.seatkeeper.testbed.comparison;

import io.seatkeeper.server.cli.ProcessSupervisor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/** Waits until a newly started server accepts connections. */
public final class PortWaiter {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long POLL_MILLIS = 50;

  private PortWaiter() {}

  /** Throws unless the server that has accepted a connection is ready. */
  @FunctionalInterface
  public interface Handshake {
    void perform(SocketChannel channel) throws IOException;
  }

  /**
   * Waits until the handshake succeeds.
   *
   * @throws IOException if the server exits or times out; it is then stopped
   */
  public static void await(
      String name, ProcessSupervisor.Child server, InetSocketAddress address, Handshake greeting)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    while (true) {
      try (SocketChannel channel = SocketChannel.open(address)) {
        greeting.perform(channel);
        return;
      } catch (IOException e) {
        if (server.onExit().isDone() || System.nanoTime() - startNanos > TIMEOUT_NANOS) {
          String words = server.lastOutput();
          server.close();
          throw new IOException(name + " did not start. " + e.getMessage() + ". " + words, e);
        }
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  public static String notInstalledMessage(String name, String debianPackage) {
    return name
        + " is not installed (Debian: apt install "
        + debianPackage
        + "). --system measures without it.";
  }
}
