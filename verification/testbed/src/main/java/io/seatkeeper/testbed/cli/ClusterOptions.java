package io.seatkeeper.testbed.cli;

import io.seatkeeper.server.config.NumberBounds;

/** Validates the node and shard counts of a local cluster. */
final class ClusterOptions {
  private static final int MAX_NODES = 9;
  private static final int MAX_SHARDS = 16;

  private ClusterOptions() {}

  static void check(int nodes, int shards) {
    NumberBounds.check("--nodes", nodes, 1, MAX_NODES);
    NumberBounds.check("--shards", shards, 1, MAX_SHARDS);
  }
}
