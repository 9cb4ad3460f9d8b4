package io.seatkeeper.server.http;

import io.seatkeeper.server.live.LiveCounters;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.rebalance.PlacementGroupMover;

/** Metrics of the live feed and of moves between shards. */
final class ServerMetrics {
  private ServerMetrics() {}

  static void watch(LiveCounters counters, MetricRegistry metricRegistry) {
    metricRegistry.gauge("watchers", "Connections that watch an event", counters::watchers);
    metricRegistry.counter("watcher.messages", "Messages written to watchers", counters::messages);
    metricRegistry.counter(
        "watcher.resyncs", "Watchers that got a whole map again", counters::resyncs);
    metricRegistry.counter(
        "watcher.resumptions", "Watchers that got what they missed", counters::resumptions);
    metricRegistry.refusals("watchers", counters::refusals);
  }

  static void watch(PlacementGroupMover mover, MetricRegistry metricRegistry) {
    metricRegistry.counter("moves.finished", "Groups this node has moved", mover::finished);
    metricRegistry.counter("moves.given.up", "Moves that a shard refused", mover::givenUp);
    metricRegistry.gauge(
        "move.frozen.millis",
        "How long the group moved last could not be bought",
        mover::lastFrozenMillis);
  }
}
