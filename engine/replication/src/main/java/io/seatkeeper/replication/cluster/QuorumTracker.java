package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.QuorumStatus.Member;
import io.seatkeeper.replication.cluster.PeerMonitor.Neighbour;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports the voters of every log, from the status messages that the nodes exchange anyway. */
final class QuorumTracker {
  private final NodeIdentity identity;
  private final ClusterConfig cluster;
  private final Supplier<List<Replica>> replicas;
  private final PeerMonitor peerMonitor;
  private final UnaryOperator<String> names;

  /**
   * @param names the last known name for a node's id; empty if unknown
   */
  QuorumTracker(
      NodeIdentity identity,
      ClusterConfig cluster,
      Supplier<List<Replica>> replicas,
      PeerMonitor peerMonitor,
      UnaryOperator<String> names) {
    this.identity = identity;
    this.cluster = cluster;
    this.replicas = replicas;
    this.peerMonitor = peerMonitor;
    this.names = names;
  }

  /** Every log that has begun somewhere, as far as this node knows. */
  List<QuorumStatus> statuses() {
    List<QuorumStatus> statuses = new ArrayList<>();
    for (Replica replica : replicas.get()) {
      if (replica.isPending()) {
        continue;
      }
      List<PeerStatus.Log> reports = peerReportsOf(replica.group());
      Optional<PeerStatus.Log> leader =
          withHighestTerm(reports.stream().filter(PeerStatus.Log::leads));
      if (replica.batcher().isLeading()) {
        statuses.add(statusOf(replica, true, replica.member().peers()));
      } else if (leader.isPresent()) {
        statuses.add(statusOf(replica, true, leader.get().peers()));
      } else if (replica.hasLog()) {
        statuses.add(statusOf(replica, false, replica.member().peers()));
      } else {
        // It has begun elsewhere: this node lacks its vote there, whoever leads.
        withHighestTerm(reports.stream())
            .ifPresent(log -> statuses.add(statusOf(replica, false, log.peers())));
      }
    }
    return statuses;
  }

  private List<PeerStatus.Log> peerReportsOf(String group) {
    return peerMonitor.freshStatuses().stream()
        .filter(hello -> hello.isInClusterOf(identity))
        .flatMap(hello -> hello.groups().stream())
        .filter(log -> log.group().equals(group))
        .toList();
  }

  private static Optional<PeerStatus.Log> withHighestTerm(Stream<PeerStatus.Log> logs) {
    return logs.max(Comparator.comparingLong(PeerStatus.Log::term));
  }

  private QuorumStatus statusOf(Replica replica, boolean led, List<PeerStatus.Peer> peers) {
    List<Member> voters = new ArrayList<>();
    List<Member> followers = new ArrayList<>();
    for (PeerStatus.Peer peer : peers) {
      (peer.voter() ? voters : followers).add(member(peer));
    }
    Comparator<Member> byName = Comparator.comparing(Member::name).thenComparing(Member::id);
    voters.sort(byName);
    followers.sort(byName);
    QuorumStatus status = new QuorumStatus(replica.group(), led, voters, followers, null);
    return new QuorumStatus(
        replica.group(), led, voters, followers, describeAwaitedVote(replica, status));
  }

  private Member member(PeerStatus.Peer peer) {
    if (isSelf(peer.id())) {
      return new Member(cluster.name(), peer.id(), cluster.address(), true);
    }
    Neighbour neighbour = peerMonitor.byId(peer.id());
    boolean heard = neighbour != null && neighbour.isFresh();
    return new Member(names.apply(peer.id()), peer.id(), peer.address(), heard);
  }

  private boolean isSelf(String node) {
    return node.equals(identity.node().toString());
  }

  private @Nullable String describeAwaitedVote(Replica replica, QuorumStatus status) {
    String log = replica.group();
    if (cluster.votes() && status.voters().stream().anyMatch(voter -> isSelf(voter.id()))) {
      return replica.member().isCommittedVoter()
          ? null
          : "This node's vote in " + log + " does not count yet.";
    }
    boolean room = status.voters().size() < cluster.voters();
    boolean replaces = status.missingVoters().stream().anyMatch(this::isReplacedBySelf);
    // Only a spare node waits for any lost vote. Otherwise one failure would leave no node ready.
    boolean standsIn =
        !status.missingVoters().isEmpty()
            && replicas.get().stream().noneMatch(other -> other.member().isCommittedVoter());
    if (!cluster.votes() || !(room || replaces || standsIn)) {
      return null;
    }
    if (!status.hasLeader()) {
      return "No node leads " + log + ", so this node cannot become a voter in it.";
    }
    if (!replica.hasLog() || !replica.shard().status().ready()) {
      return "This node will become a voter in " + log + " once it has caught up.";
    }
    return room || replaces
        ? "This node will become a voter in " + log + " shortly."
        : status.missingVoters().getFirst().displayName()
            + ", a voter of "
            + log
            + ", is not responding. This node takes over its vote if it stays unreachable, or"
            + " immediately with 'seatkeeper admin replace'.";
  }

  private boolean isReplacedBySelf(Member member) {
    return member.name().equals(cluster.name()) || member.address().equals(cluster.address());
  }
}
