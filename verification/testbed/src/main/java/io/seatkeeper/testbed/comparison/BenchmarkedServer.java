package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.cluster.AttachedProcess;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;

/**
 * A benchmarked system whose clients all connect to one server.
 *
 * @param servers that one, and those that keep its copies
 * @param dialects makes what talks to it
 * @param mostConnections that its clients share
 */
record BenchmarkedServer(
    BenchmarkedSystemKind kind,
    List<AttachedProcess> servers,
    InetSocketAddress address,
    Supplier<BenchProtocol> dialects,
    int mostConnections)
    implements BenchmarkedSystem {

  @Override
  public List<InetSocketAddress> addresses() {
    return List.of(address);
  }

  @Override
  public BenchProtocol dialect() {
    return dialects.get();
  }

  @Override
  public int connections(int clients) {
    return Math.min(mostConnections, clients);
  }

  @Override
  public List<Long> processes() {
    return servers.stream().map(AttachedProcess::pid).toList();
  }
}
