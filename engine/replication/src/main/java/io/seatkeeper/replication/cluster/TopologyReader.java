package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.placement.Topology;
import io.seatkeeper.replication.placement.Topology.Machine;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/** Derives a cluster's topology from the statuses of its reachable nodes. */
public final class TopologyReader {
  /** A leader knows a log's members best; without one, the node that is furthest ahead. */
  private static final Comparator<PeerStatus.Log> AUTHORITY =
      Comparator.comparing(PeerStatus.Log::leads)
          .thenComparingLong(PeerStatus.Log::term)
          .thenComparingLong(PeerStatus.Log::appliedIndex);

  private TopologyReader() {}

  /** The most reliable report on each log, the catalogue first. */
  public static List<PeerStatus.Log> logs(List<PeerStatus> nodes) {
    Map<String, PeerStatus.Log> logs = new LinkedHashMap<>();
    for (PeerStatus node : nodes) {
      node.groups().forEach(log -> logs.merge(log.group(), log, BinaryOperator.maxBy(AUTHORITY)));
    }
    return List.copyOf(logs.values());
  }

  public static Topology read(List<PeerStatus> nodes) {
    List<PeerStatus.Log> logs = logs(nodes);
    boolean sharded = nodes.getFirst().shards() > 1;
    return new Topology(
        nodes.stream()
            .filter(node -> logs.stream().anyMatch(log -> isMember(node, log)))
            .sorted(Comparator.comparing(PeerStatus::name).thenComparing(PeerStatus::node))
            .map(
                node -> new Machine(node.node(), node.locality(), node.votes(), node.isAvailable()))
            // A seed can be a second address of a node.
            .filter(distinctIds())
            .toList(),
        logs.stream().map(log -> placement(log, sharded)).toList());
  }

  private static Predicate<Machine> distinctIds() {
    Set<String> seenIds = new HashSet<>();
    return node -> seenIds.add(node.id());
  }

  private static boolean isMember(PeerStatus node, PeerStatus.Log log) {
    return log.peers().stream().anyMatch(peer -> peer.id().equals(node.node()));
  }

  private static Topology.Log placement(PeerStatus.Log log, boolean sharded) {
    String name = log.group();
    return new Topology.Log(
        name,
        !name.equals(NodeIdentity.PEOPLE) && !(sharded && name.equals(DataDirectory.MAIN)),
        log.peers().stream().filter(PeerStatus.Peer::voter).map(PeerStatus.Peer::id).toList(),
        log.leads() ? log.leader() : "");
  }
}
