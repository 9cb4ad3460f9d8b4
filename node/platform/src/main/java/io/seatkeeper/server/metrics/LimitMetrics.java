package io.seatkeeper.server.metrics;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.util.List;

/** The usage and the maximum of every limit that history can reach. */
final class LimitMetrics {
  private final Node node;
  private final HeapUsage heap;

  LimitMetrics(Node node) {
    this.node = node;
    this.heap = new HeapUsage(node.router());
  }

  void export(MetricFamilies families) {
    try {
      for (Shard shard : node.shards()) {
        export(shard.name(), shard.read(LimitUsage::of), families);
      }
      export("", List.of(LimitUsage.of(heap)), families);
      export(NodeIdentity.PEOPLE, node.personalData().read(LimitUsage::ofPersonalData), families);
    } catch (ShardUnavailableException _) {
      // The node is stopping, or does not serve personal data yet.
    }
  }

  private static void export(String shard, List<LimitUsage> limits, MetricFamilies families) {
    for (LimitUsage limit : limits) {
      String[] labels = {"limit", limit.name(), "shard", shard};
      families.gauge("limit_used", "Usage of a limit", limit.used(), labels);
      families.gauge("limit_max", "Maximum of a limit", limit.max(), labels);
    }
  }
}
