package io.seatkeeper.server.metrics;

import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.storage.StopReason;

/** Metrics about a node's shutdown: whether it is live, and how the previous process ended. */
public final class ShutdownMetrics {
  private ShutdownMetrics() {}

  /** Shows how a node fares. */
  public static void watch(Node node, MetricRegistry metricRegistry) {
    metricRegistry.gauge(
        "live", "0 while the node ends itself", () -> node.stop().isEmpty() ? 1 : 0);
    metricRegistry.gauge(
        "state.hash.mismatch",
        "1 while the node ends itself because its state differs from the log's checkpoint",
        () ->
            node.stop().filter(stop -> stop.reason() == StopReason.HASH_MISMATCH).isPresent()
                ? 1
                : 0);
    node.lastStop()
        .ifPresent(
            stop ->
                metricRegistry.gauge(
                    "last.stop",
                    "1 for the reason for which the process before this one ended",
                    "reason",
                    stop.reason().word(),
                    () -> 1));
  }
}
