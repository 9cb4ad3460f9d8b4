package io.seatkeeper.server.http;

import io.seatkeeper.server.live.LiveCounters;
import io.seatkeeper.server.metrics.Meters;
import io.seatkeeper.server.moves.GroupMover;

/** Meters of the live feed, and of moves. */
final class ServerMeters {
  private ServerMeters() {}

  static void watch(LiveCounters counters, Meters meters) {
    meters.gauge("watchers", "Connections that watch an event", counters::watchers);
    meters.counter("watcher.messages", "Messages written to watchers", counters::messages);
    meters.counter("watcher.resyncs", "Watchers that got a whole map again", counters::resyncs);
    meters.counter(
        "watcher.resumptions", "Watchers that got what they missed", counters::resumptions);
    meters.refusals("watchers", counters::refusals);
  }

  static void watch(GroupMover mover, Meters meters) {
    meters.counter("moves.finished", "Groups this node has moved", mover::finished);
    meters.counter("moves.given.up", "Moves that a shard refused", mover::givenUp);
    meters.gauge(
        "move.frozen.millis",
        "How long the group moved last could not be bought",
        mover::lastFrozenMillis);
  }
}
