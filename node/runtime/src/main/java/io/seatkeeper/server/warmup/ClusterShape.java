package io.seatkeeper.server.warmup;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.webhooks.WebhookStore;
import java.util.EnumSet;
import java.util.Set;

/**
 * The properties of a cluster that select code paths. The JIT compiler omits paths that it has not
 * seen, and discards the compiled method when one is taken.
 *
 * @param real the configuration whose limits the scratch nodes share
 * @param members 0 for a standalone node
 */
public record ClusterShape(ServerConfig real, int members, int shards, Set<Trait> traits) {
  private static final long HEAP_PER_NODE = 24L << 20;
  private static final long HEAP_PER_PURCHASE = 6L << 10;
  private static final int MIN_PURCHASES = 1_000;
  private static final int MAX_PURCHASES = 10_000;

  public enum Trait {
    PEER_TLS,
    HTTPS,
    GATEWAY_PORT,
    MAIL,
    WEBHOOKS,
    RATE_LIMITS
  }

  static ClusterShape of(SeatkeeperServer server) {
    ServerConfig config = server.config();
    Node node = server.node();
    Set<Trait> traits = EnumSet.allOf(Trait.class);
    traits.removeIf(trait -> !uses(server, trait));
    return new ClusterShape(
        config,
        node.cluster()
            .map(cluster -> cluster.memberCount() > 1 ? ClusterConfig.VOTERS : 1)
            .orElse(0),
        Math.min(2, node.shards().size()),
        traits);
  }

  private static boolean uses(SeatkeeperServer server, Trait trait) {
    return switch (trait) {
      case PEER_TLS -> server.node().certificateNotAfter().isPresent();
      case HTTPS -> server.servesHttps();
      case GATEWAY_PORT -> server.node().cluster().isPresent() && server.config().gatewayPort() > 0;
      case MAIL -> server.sendsMail();
      case WEBHOOKS ->
          server
              .node()
              .shard()
              .read(view ->
                  view.workspaces().stream()
                      .anyMatch(entry ->
                          !view.documents(entry.workspace(), WebhookStore.WEBHOOKS.prefix())
                              .isEmpty()));
      case RATE_LIMITS ->
          server.node().shard().read(ShardView::workspaces).stream()
              .anyMatch(workspace -> workspace.mode() == Mode.LIVE);
    };
  }

  boolean has(Trait trait) {
    return traits.contains(trait);
  }

  int nodes() {
    return Math.max(1, members);
  }

  /** The purchases that fit into half of the free heap; 0 if too few do. */
  int purchasesPerRound(long freeHeapBytes) {
    long capacity = (freeHeapBytes / 2 / nodes() - HEAP_PER_NODE) / HEAP_PER_PURCHASE;
    return capacity < MIN_PURCHASES ? 0 : (int) Math.min(capacity, MAX_PURCHASES);
  }
}
