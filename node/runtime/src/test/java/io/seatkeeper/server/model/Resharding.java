package io.seatkeeper.server.model;

import io.seatkeeper.replication.state.ClusterDocuments;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.state.events.EventDirectory;
import java.time.Duration;

/** Shards are added and groups move. Neither changes the ledger. */
final class Resharding {
  static final String ADD = "add shard";
  static final String MOVE = "move group";
  private static final int MAX_SHARDS = 4;

  /** A restore shifts a point that is within a second of a move. */
  static final Duration MARGIN = Duration.ofMillis(1_500);

  private Resharding() {}

  static void addShard(Run run) {
    TestServer server = run.node.server();
    if (server.router().eventShards().size() < MAX_SHARDS) {
      String added = server.addShards(1).getFirst();
      // The scenario makes the moves, so that its restore points stay clear of them.
      new ClusterDocuments(server.shard()).store("log/balanced", added);
      move(run, added);
    }
  }

  static void moveGroup(Run run) {
    move(run, run.pick(run.node.server().router().eventShards()).name());
  }

  private static void move(Run run, String shard) {
    TestServer server = run.node.server();
    String event = run.pick(run.ledger.events).key;
    if (run.node.homeOf(event).equals(server) && !server.shardOf(event).equals(shard)) {
      run.log.add("  " + event + " to " + shard);
      server.advance(MARGIN);
      server.move(EventDirectory.groupOf(event), shard);
      server.advance(MARGIN);
    }
  }

  static String otherCell(Run run, String event) {
    return run.node.homeOf(event).equals(run.node.server()) ? "edge" : "default";
  }

  static void moveToOtherCell(Run run) {
    String event = run.pick(run.ledger.events).key;
    String cell = otherCell(run, event);
    run.log.add("  " + event + " to the cell " + cell);
    run.node.entry().moveToCell(EventDirectory.groupOf(event), cell);
    run.node.advance(MARGIN);
    // No cell can be restored to before an arrival.
    run.moments.clear();
  }
}
