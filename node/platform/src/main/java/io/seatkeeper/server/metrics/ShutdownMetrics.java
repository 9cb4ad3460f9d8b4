package io.seatkeeper.server.metrics;

import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.storage.StopReason;

/** Metrics about a node's shutdown: whether it is live, and how the previous process ended. */
public final class ShutdownMetrics {
  private ShutdownMetrics() {}

  public static void register(Node node, MetricRegistry metricRegistry) {
    metricRegistry.gauge(
        "live",
        "0 while the node exits after a fatal error",
        () -> node.fatalStop().isEmpty() ? 1 : 0);
    metricRegistry.gauge(
        "state.hash.mismatch",
        "1 while the node exits because its state hash does not match the log's checkpoint",
        () ->
            node.fatalStop().filter(stop -> stop.reason() == StopReason.HASH_MISMATCH).isPresent()
                ? 1
                : 0);
    node.lastStop()
        .ifPresent(stop ->
            metricRegistry.gauge(
                "last.stop",
                "Exit reason of the previous process; always 1",
                "reason",
                stop.reason().word(),
                () -> 1));
  }
}
