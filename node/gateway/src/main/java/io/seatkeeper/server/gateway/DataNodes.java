package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.time.TimeSource;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The data nodes behind a gateway, each polled twice a second for readiness. */
final class DataNodes {
  private static final long EVERY_MILLIS = 500;

  private final LeaderCache leaderCache;
  private volatile List<DataNode> all;

  DataNodes(List<String> addresses, TimeSource time) {
    this.leaderCache = new LeaderCache(time::nanos);
    all = addresses.stream().map(DataNode::new).toList();
  }

  /** Replaces the nodes, and keeps the state of those that remain. */
  void setAddresses(List<String> addresses) {
    Map<String, DataNode> knownNodes = new HashMap<>();
    all.forEach(node -> knownNodes.put(node.address(), node));
    all =
        addresses.stream()
            .map(address ->
                Objects.requireNonNullElseGet(
                    knownNodes.remove(address), () -> new DataNode(address)))
            .toList();
    knownNodes.values().forEach(node -> node.setReady(false));
  }

  List<DataNode> all() {
    return all;
  }

  LeaderCache leaders() {
    return leaderCache;
  }

  void startPolling(Vertx vertx, HttpClient client, boolean tls) {
    Map<DataNode, DataNodeMonitor> monitors = new HashMap<>();
    vertx.setPeriodic(
        1,
        EVERY_MILLIS,
        _ -> {
          List<DataNode> nodes = all;
          monitors.keySet().retainAll(nodes);
          for (DataNode node : nodes) {
            monitors
                .computeIfAbsent(node, _ -> new DataNodeMonitor(vertx, client, tls, node))
                .poll();
          }
        });
    vertx.setPeriodic(EVERY_MILLIS, _ -> leaderCache.evictExpired());
  }

  long readyCount() {
    return all.stream().filter(DataNode::isReady).count();
  }

  /**
   * Returns the ready, untried node with the fewest requests of that class in flight, or null. A
   * suspect node is chosen only if all are suspect.
   */
  @Nullable DataNode chooseLeastBusy(TrafficClass trafficClass, Collection<DataNode> triedNodes) {
    List<DataNode> nodes = all;
    int turn = ThreadLocalRandom.current().nextInt(Math.max(1, nodes.size()));
    return IntStream.range(0, nodes.size())
        .mapToObj(place -> nodes.get((place + turn) % nodes.size()))
        .filter(node -> node.isReady() && !triedNodes.contains(node))
        .min(
            Comparator.comparing(DataNode::isSuspect)
                .thenComparingInt(node -> node.inFlight(trafficClass)))
        .orElse(null);
  }
}
