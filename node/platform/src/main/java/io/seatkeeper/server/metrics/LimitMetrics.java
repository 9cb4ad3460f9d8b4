package io.seatkeeper.server.metrics;

import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.personaldata.PersonalDataState;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.util.List;

/** The usage and the maximum of every limit that history can reach. */
final class LimitMetrics {
  private final Node node;
  private final HeapUsage heap;

  private record Limit(String name, long used, long max) {}

  LimitMetrics(Node node) {
    this.node = node;
    this.heap = new HeapUsage(node.shards());
  }

  void show(MetricFamilies families) {
    try {
      for (Shard shard : node.shards()) {
        show(shard.name(), shard.read(LimitMetrics::ofShard), families);
      }
      show("", List.of(new Limit("heap_bytes", heap.neededBytes(), heap.maxBytes())), families);
      show(NodeIdentity.PEOPLE, node.people().read(LimitMetrics::ofPersonalData), families);
    } catch (ShardUnavailableException _) {
      // The node is stopping, or does not serve personal data yet.
    }
  }

  private static List<Limit> ofShard(ShardView view) {
    ShardView.Usage usage = view.indexes().usage();
    int version = view.behaviourVersion();
    return List.of(
        new Limit("orders", view.orderCount(), Limits.ORDERS),
        new Limit("events", view.eventCount(), Limits.EVENTS),
        new Limit("event_objects", usage.eventObjects(), Limits.EVENT_OBJECTS),
        new Limit("documents", usage.documents(), Limits.documents(version)),
        new Limit("document_bytes", usage.documentBytes(), Limits.documentBytes(version)),
        new Limit("picture_quota_bytes", usage.documentBytes(), Limits.ALL_PAPER_BYTES),
        new Limit("chart_versions", usage.chartVersions(), Limits.CHART_VERSIONS),
        new Limit("chart_objects", usage.chartObjects(), Limits.CHART_OBJECTS),
        new Limit("workspaces", usage.workspaces(), Limits.WORKSPACES),
        new Limit("placement_groups", usage.placements(), Limits.PLACEMENTS));
  }

  private static List<Limit> ofPersonalData(PersonalDataView view) {
    return List.of(
        new Limit("personal_records", view.size(), PersonalDataState.RECORDS),
        new Limit("personal_bytes", view.bytes(), PersonalDataState.ALL_BYTES));
  }

  private static void show(String shard, List<Limit> limits, MetricFamilies families) {
    for (Limit limit : limits) {
      String[] labels = {"limit", limit.name, "shard", shard};
      families.gauge("limit_used", "Usage of a limit", limit.used, labels);
      families.gauge("limit_max", "Maximum of a limit", limit.max, labels);
    }
  }
}
