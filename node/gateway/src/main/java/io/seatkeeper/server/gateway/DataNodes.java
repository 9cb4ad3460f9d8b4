package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.time.TimeSource;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The data nodes behind a gateway, each polled twice a second for readiness. */
final class DataNodes {
  private static final long EVERY_MILLIS = 500;

  private final List<DataNode> all;
  private final LeaderCache leaderCache;

  DataNodes(List<String> addresses, TimeSource time) {
    this.leaderCache = new LeaderCache(time::nanos);
    all = addresses.stream().map(DataNode::new).toList();
  }

  List<DataNode> all() {
    return all;
  }

  LeaderCache leaders() {
    return leaderCache;
  }

  void startPolling(Vertx vertx, HttpClient client, boolean tls) {
    List<DataNodeMonitor> monitors =
        all.stream().map(node -> new DataNodeMonitor(vertx, client, tls, node)).toList();
    vertx.setPeriodic(1, EVERY_MILLIS, _ -> monitors.forEach(DataNodeMonitor::poll));
    vertx.setPeriodic(EVERY_MILLIS, _ -> leaderCache.evictExpired());
  }

  long readyCount() {
    return all.stream().filter(DataNode::isReady).count();
  }

  /**
   * Returns the ready, untried node with the fewest requests of that class in flight, or null. A
   * suspect node is chosen only if all are suspect.
   */
  @Nullable DataNode chooseLeastBusy(TrafficClass trafficClass, Collection<DataNode> tried) {
    int turn = ThreadLocalRandom.current().nextInt(all.size());
    return IntStream.range(0, all.size())
        .mapToObj(place -> all.get((place + turn) % all.size()))
        .filter(node -> node.isReady() && !tried.contains(node))
        .min(
            Comparator.comparing(DataNode::isSuspect)
                .thenComparingInt(node -> node.inFlight(trafficClass)))
        .orElse(null);
  }
}
