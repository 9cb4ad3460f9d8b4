package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.cluster.AttachedProcess;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;

/**
 * A running system under benchmark, loaded with the venue.
 *
 * @param protocols makes an instance for one thread
 * @param maxConnections that its clients share
 * @param processes those whose CPU time counts, with their descendants'
 */
record BenchmarkedSystem(
    BenchmarkedSystemKind kind,
    List<InetSocketAddress> addresses,
    Supplier<BenchProtocol<?>> protocols,
    int maxConnections,
    List<Long> processes,
    Log log) {

  @FunctionalInterface
  interface Log {
    /** Returns the total number of entries; 0 if the system does not report it. */
    long entryCount() throws InterruptedException;
  }

  /**
   * A system whose clients all connect to one server.
   *
   * @param servers that one, and those that keep its copies
   */
  static BenchmarkedSystem ofServer(
      BenchmarkedSystemKind kind,
      List<AttachedProcess> servers,
      InetSocketAddress address,
      Supplier<BenchProtocol<?>> protocols,
      int maxConnections) {
    List<Long> processes = servers.stream().map(AttachedProcess::pid).toList();
    return new BenchmarkedSystem(
        kind, List.of(address), protocols, maxConnections, processes, () -> 0);
  }
}
