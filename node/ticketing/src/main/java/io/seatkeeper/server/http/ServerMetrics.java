package io.seatkeeper.server.http;

import io.seatkeeper.server.livefeed.LiveCounters;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.moves.shards.PlacementGroupMover;

/** Metrics of the live feed and of moves between shards. */
final class ServerMetrics {
  private ServerMetrics() {}

  static void register(LiveCounters counters, MetricRegistry metricRegistry) {
    metricRegistry.gauge("watchers", "Open live feed connections", counters::watchers);
    metricRegistry.counter("watcher.messages", "Live feed messages sent", counters::messages);
    metricRegistry.counter(
        "watcher.resyncs", "Live feed resynchronisations with a full map", counters::resyncs);
    metricRegistry.counter(
        "watcher.resumptions", "Live feed reconnections without a full map", counters::resumptions);
    metricRegistry.rejectionCounter("watchers", counters::rejections);
  }

  static void register(PlacementGroupMover mover, MetricRegistry metricRegistry) {
    metricRegistry.counter(
        "moves.finished", "Group moves completed by this node", mover::finishedMoves);
    metricRegistry.counter(
        "moves.given.up", "Group moves rejected by a shard", mover::abortedMoves);
    metricRegistry.gauge(
        "move.frozen.millis",
        "Duration of the sales pause during the last group move",
        mover::lastFrozenMillis);
  }
}
