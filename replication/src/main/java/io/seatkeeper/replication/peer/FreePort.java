package io.seatkeeper.replication.peer;

import io.seatkeeper.server.cli.CommandException;
import io.seatkeeper.server.cli.ExitCode;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** Ports nobody listens on at the moment of asking. */
public final class FreePort {
  private static final int LAST = 65_535;

  /** Linux lends from 32768 on, others from 49152. */
  private static final int FIRST_QUIET = 15_000;

  private static final int LAST_QUIET = 32_000;
  private static final int ATTEMPTS = 100;

  /** Nobody listens there yet: given again, a port would be two programs'. */
  private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

  private FreePort() {}

  /** The preferred port when it is free, otherwise any. */
  public static int preferring(int port) {
    return isFree(port) ? port : any();
  }

  /** The first free port from this one on. */
  static int from(int port) {
    for (int candidate = port; candidate <= LAST; candidate++) {
      if (isFree(candidate)) {
        return candidate;
      }
    }
    throw new CommandException(
        ExitCode.USAGE, "There is no free port from " + port + " on. Begin with a lower one.");
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port)) {
      return socket.isBound();
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Any port below those that the system lends to outgoing connections: one of these could be taken
   * between this look and its use.
   */
  public static int any() {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int candidate = ThreadLocalRandom.current().nextInt(FIRST_QUIET, LAST_QUIET + 1);
      if (GIVEN.add(candidate) && isFree(candidate)) {
        return candidate;
      }
    }
    return from(FIRST_QUIET);
  }
}
