package io.seatkeeper.server.metrics;

import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import java.util.List;

/**
 * How much of a limit is used.
 *
 * @param archivable whether archiving frees some of it
 */
public record LimitUsage(String name, long used, long max, boolean archivable) {
  /** The size of the document store up to which pictures and drawings are accepted. */
  public static final long PICTURE_QUOTA_BYTES = 256L << 20;

  public static List<LimitUsage> of(ShardView view) {
    ShardView.Usage usage = view.indexes().usage();
    int version = view.featureVersion();
    return List.of(
        new LimitUsage("orders", view.orderCount(), Limits.ORDERS, true),
        new LimitUsage("events", view.eventCount(), Limits.EVENTS, true),
        new LimitUsage("event_objects", usage.eventObjects(), Limits.EVENT_OBJECTS, true),
        new LimitUsage("documents", usage.documents(), Limits.maxDocuments(version), true),
        new LimitUsage(
            "document_bytes", usage.documentBytes(), Limits.maxDocumentBytes(version), true),
        new LimitUsage("picture_quota_bytes", usage.documentBytes(), PICTURE_QUOTA_BYTES, true),
        new LimitUsage("chart_versions", usage.chartVersions(), Limits.CHART_VERSIONS, false),
        new LimitUsage("chart_objects", usage.chartObjects(), Limits.CHART_OBJECTS, false),
        new LimitUsage("workspaces", usage.workspaces(), Limits.WORKSPACES, false),
        new LimitUsage("placement_groups", usage.placements(), Limits.PLACEMENTS, false));
  }

  public static LimitUsage of(HeapUsage heap) {
    return new LimitUsage("heap_bytes", heap.neededBytes(), heap.maxBytes(), true);
  }

  static List<LimitUsage> ofPersonalData(PersonalDataView view) {
    return List.of(
        new LimitUsage("personal_records", view.size(), view.limits().records(), false),
        new LimitUsage("personal_bytes", view.totalBytes(), view.limits().bytes(), false));
  }
}
