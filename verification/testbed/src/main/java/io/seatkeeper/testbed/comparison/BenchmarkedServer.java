package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.cluster.AttachedProcess;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;

/**
 * A benchmarked system whose clients all connect to one server.
 *
 * @param servers that one, and those that keep its copies
 * @param protocols makes what talks to it
 * @param maxConnections that its clients share
 */
record BenchmarkedServer(
    BenchmarkedSystemKind kind,
    List<AttachedProcess> servers,
    InetSocketAddress address,
    Supplier<BenchProtocol<?>> protocols,
    int maxConnections)
    implements BenchmarkedSystem {

  @Override
  public List<InetSocketAddress> addresses() {
    return List.of(address);
  }

  @Override
  public BenchProtocol<?> newProtocol() {
    return protocols.get();
  }

  @Override
  public int connectionCount(int clients) {
    return Math.min(maxConnections, clients);
  }

  @Override
  public List<Long> processes() {
    return servers.stream().map(AttachedProcess::pid).toList();
  }
}
