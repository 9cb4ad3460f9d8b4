package io.seatkeeper.replication.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Binds addresses briefly to check that a server could listen on them: the real listeners give less
 * detail, or end the process. Addresses stay bound until this is closed, so that two settings with
 * the same port are detected too.
 */
public final class ListenCheck implements AutoCloseable {
  private static final int FIRST_FREE_FOR_ALL = 1024;

  private final List<ServerSocket> held = new ArrayList<>();
  private final PortReleaseWaiter.Pause pause;

  public ListenCheck() {
    this(PortReleaseWaiter::sleep);
  }

  ListenCheck(PortReleaseWaiter.Pause pause) {
    this.pause = pause;
  }

  /**
   * Binds an address, waiting for a killed node's port to be released.
   *
   * @param port 0 to check only the host
   * @param settings the settings to name in the error message
   * @throws ListenException when it cannot be listened on
   */
  public void reserve(String host, int port, String settings) throws ListenException {
    InetSocketAddress address = new InetSocketAddress(host, port);
    try {
      held.add(listenOnceFreed(address));
    } catch (IOException e) {
      throw new ListenException(
          "Cannot listen on %s:%d: %s. Correct %s, then start again."
              .formatted(host, port, failureReason(address), settings),
          e);
    }
  }

  private ServerSocket listenOnceFreed(InetSocketAddress address) throws IOException {
    try {
      return listen(address);
    } catch (IOException e) {
      if (isNonLocal(address) || hasReserved(address)) {
        throw e;
      }
      return PortReleaseWaiter.listen(address, e, pause);
    }
  }

  private boolean hasReserved(InetSocketAddress address) {
    return held.stream().anyMatch(socket -> socket.getLocalPort() == address.getPort());
  }

  static ServerSocket listen(InetSocketAddress address) throws IOException {
    ServerSocket socket = new ServerSocket();
    try {
      socket.bind(address);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Probes for the cause, because the system's error messages are localised. */
  private static String failureReason(InetSocketAddress address) {
    if (address.isUnresolved()) {
      return "the host name cannot be resolved";
    }
    if (isNonLocal(address)) {
      return "this machine does not have that address";
    }
    return address.getPort() < FIRST_FREE_FOR_ALL
        ? "the port is in use, or this user may not listen on ports below " + FIRST_FREE_FOR_ALL
        : "the port is in use";
  }

  private static boolean isNonLocal(InetSocketAddress address) {
    if (address.isUnresolved()) {
      return true;
    }
    try {
      listen(new InetSocketAddress(address.getAddress(), 0)).close();
      return false;
    } catch (IOException _) {
      return true;
    }
  }

  @Override
  public void close() {
    for (ServerSocket socket : held) {
      try {
        socket.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
