package io.seatkeeper.replication.peer;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Finds unused TCP ports for servers that start later: local clusters, benchmarks and tests. */
public final class FreePort {
  private static final int MAX_PORT = 65_535;

  /** Below the ephemeral range, which starts at 32768 on Linux and at 49152 elsewhere. */
  private static final int FIRST_RANDOM = 10_000;

  private static final int LAST_RANDOM = 32_000;

  /** A port is handed out once, because its server may not listen yet. */
  private static final Set<Integer> HANDED_OUT = ConcurrentHashMap.newKeySet();

  private FreePort() {}

  /** The preferred port if it is free, otherwise any. */
  public static int preferring(int port) {
    return isFree(port) ? port : any();
  }

  /** The first free port from this one on. */
  public static OptionalInt firstFrom(int port) {
    return IntStream.rangeClosed(port, MAX_PORT).filter(FreePort::isFree).findFirst();
  }

  /** Never an ephemeral port: an outgoing connection could take that before the server binds it. */
  public static int any() {
    while (HANDED_OUT.size() <= LAST_RANDOM - FIRST_RANDOM) {
      int candidate = ThreadLocalRandom.current().nextInt(FIRST_RANDOM, LAST_RANDOM + 1);
      if (HANDED_OUT.add(candidate) && isFree(candidate)) {
        return candidate;
      }
    }
    throw new IllegalStateException("No free port from " + FIRST_RANDOM + " to " + LAST_RANDOM);
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port)) {
      return socket.isBound();
    } catch (IOException _) {
      return false;
    }
  }
}
