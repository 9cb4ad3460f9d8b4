package io.seatkeeper.server.cluster.status;

import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.ReplicaRole;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.replication.cluster.ClusterAdminClient.KnownNode;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.personaldata.PersonalDataLog;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node's current readiness to serve requests.
 *
 * @param serving whether it can serve or forward something for buyers
 * @param reason why nobody may count on it yet who stops or empties other nodes, in a sentence;
 *     empty when it is ready
 */
public record Readiness(boolean serving, String reason) {
  private static final Readiness READY = new Readiness(true, "");

  /**
   * The local status of a log.
   *
   * @param led whether it has a leader, as far as this node knows
   */
  record Log(String shard, boolean takesRequests, boolean led) {}

  public static Readiness of(Node node, boolean draining) {
    if (node.fatalStop().isPresent()) {
      return notServing(
          "The node is shutting down: " + node.fatalStop().get().reason().word() + ".");
    }
    if (draining) {
      return notServing("The node is handing over its work: it was drained, or is about to stop.");
    }
    List<Log> logs = new ArrayList<>();
    for (Shard shard : node.shards()) {
      ShardStatus status = shard.status();
      logs.add(
          new Log(
              status.group(),
              status.ready(),
              status.ready() || hasRemoteLeader(node, status.group())));
    }
    Readiness readiness = of(logs, node.quorumStatuses());
    // A rolling upgrade must not continue past a node that has not rejoined every shard.
    return node.shards().stream()
        .filter(shard -> readiness.ready() && !shard.hasCaughtUp())
        .findFirst()
        .map(shard ->
            new Readiness(true, shard.name() + " has had no leader since this node started."))
        .orElseGet(() -> readiness.ready() ? ofPersonalData(node) : readiness);
  }

  private static Readiness ofPersonalData(Node node) {
    PersonalDataLog log = node.personalData();
    return log.isOpen()
        ? READY
        : withoutPersonalData(
            log.hasOpened(), log.hasCaughtUp(), hasRemoteLeader(node, NodeIdentity.PEOPLE));
  }

  /**
   * A node that is about to serve personal data takes no buyers yet. In every other case it goes on
   * selling, because the other nodes may be no better off. As with a shard, a running node stays
   * ready while the log has no leader.
   */
  static Readiness withoutPersonalData(boolean hasOpened, boolean caughtUp, boolean ledElsewhere) {
    return hasOpened && !caughtUp && !ledElsewhere
        ? READY
        : new Readiness(hasOpened || !caughtUp, "The node does not serve personal data yet.");
  }

  /**
   * A leaderless log does not stop a node from serving the others. A log with a leader does, if
   * this node lags or cannot reach that leader, because other nodes serve it better. A node that is
   * waiting to become a voter serves but is not ready: its cluster cannot lose another node.
   */
  static Readiness of(List<Log> logs, List<QuorumStatus> votes) {
    Optional<Log> unreadyLog =
        logs.stream().filter(log -> !log.takesRequests() && log.led()).findFirst();
    if (unreadyLog.isPresent()) {
      return notServing(
          "The node has not caught up with the leader of "
              + unreadyLog.get().shard()
              + ", or cannot reach it.");
    }
    return logs.stream().anyMatch(Log::takesRequests)
        ? new Readiness(true, pendingVoteReason(votes))
        : notServing("The node cannot reach the leader of any shard.");
  }

  private static String pendingVoteReason(List<QuorumStatus> votes) {
    for (QuorumStatus log : votes) {
      if (log.voteAwaited() != null) {
        return log.voteAwaited();
      }
    }
    return "";
  }

  private static Readiness notServing(String reason) {
    return new Readiness(false, reason);
  }

  /**
   * Whether a peer leads the log, or follows a leader other than this node. A peer that has lost
   * its leader is a candidate, and does not count.
   */
  private static boolean hasRemoteLeader(Node node, String shard) {
    String self = node.identity().node().toString();
    return node.cluster().map(link -> link.adminClient().nodes()).orElse(List.of()).stream()
        .filter(peer -> peer.reachable() && !peer.self())
        .map(KnownNode::status)
        .flatMap(hello -> hello.groups().stream())
        .filter(log -> log.group().equals(shard))
        .anyMatch(log -> log.leads() || followsOtherLeader(log, self));
  }

  private static boolean followsOtherLeader(PeerStatus.Log log, String self) {
    return log.role() == ReplicaRole.FOLLOWER
        && !log.leader().isEmpty()
        && !log.leader().equals(self);
  }

  /** Whether this node's state allows another node to be stopped. */
  public boolean ready() {
    return reason.isEmpty();
  }
}
