package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.cluster.PeerMonitor.Neighbour;
import io.seatkeeper.replication.peer.PeerRefusedException;
import io.seatkeeper.replication.raft.RaftNode;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers this node's leaderships, and balances them across the nodes.
 *
 * <p>A log accepts nothing during a transfer. So a node that may be unresponsive gets none, and a
 * node that has just started gets them late and one at a time, as it is slow until it has warmed
 * up.
 */
final class LeadershipBalancer {
  private static final Logger LOGGER = LoggerFactory.getLogger(LeadershipBalancer.class);
  private static final long TRANSFER_MILLIS = 3_000;
  private static final long HAND_OVER_MILLIS = 1_000;
  private static final long SPREAD_AFTER_NANOS = Duration.ofSeconds(20).toNanos();
  private static final long SPREAD_EVERY_MILLIS = 10_000;
  private static final long SPREAD_EVERY_NANOS = Duration.ofMillis(SPREAD_EVERY_MILLIS).toNanos();
  private static final long WARM_MILLIS = 30_000;
  private static final long CAUGHT_UP_ENTRIES = 200;

  private final RaftNode node;
  private final ClusterConfig cluster;
  private final List<RaftGroupMember> groups;
  private final PeerMonitor peerMonitor;
  private final UnaryOperator<String> names;
  private final Map<RaftGroupMember, Long> leadsSinceNanos = new HashMap<>();
  private final TimeSource time;
  private long spreadNanos;

  /**
   * @param names what a node with an id was called when it was heard last; empty if never
   */
  LeadershipBalancer(
      RaftNode node,
      ClusterConfig cluster,
      List<RaftGroupMember> groups,
      PeerMonitor peerMonitor,
      UnaryOperator<String> names,
      TimeSource time) {
    this.node = node;
    this.cluster = cluster;
    this.groups = List.copyOf(groups);
    this.peerMonitor = peerMonitor;
    this.names = names;
    this.time = time;
    this.spreadNanos = time.nanos() - SPREAD_EVERY_NANOS;
  }

  /**
   * Hands the leadership of a log over.
   *
   * @throws PeerRefusedException when this node does not lead it, or it could not be handed over
   */
  void transfer(RaftGroupMember member, String target) {
    transfer(member, target, TRANSFER_MILLIS);
  }

  private void transfer(RaftGroupMember member, String target, long timeoutMillis) {
    String group = member.group();
    try {
      member.requireLeading();
      RaftPeerId id = RaftPeerId.valueOf(target);
      if (id.equals(node.server().getId())) {
        return;
      }
      if (member.members().getPeer(id) == null) {
        throw new PeerRefusedException(
            "No voter of " + group + " has the id " + target + ". See 'admin members'.");
      }
      RaftClientReply reply =
          member.transfer(id, timeoutMillis).get(2 * timeoutMillis, TimeUnit.MILLISECONDS);
      if (!reply.isSuccess()) {
        throw new PeerRefusedException(
            "The leadership of " + group + " was not transferred: " + reason(reply));
      }
      LOGGER
          .atInfo()
          .addKeyValue("shard", group)
          .log("Transferred the leadership of {} to {}", group, target);
    } catch (IOException | ExecutionException | TimeoutException e) {
      throw new PeerRefusedException(
          "The leadership of " + group + " was not transferred: " + NodeHealth.rootMessage(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PeerRefusedException("This node is stopping.");
    }
  }

  private static String reason(RaftClientReply reply) {
    return reply.getException() == null
        ? "no reason given"
        : NodeHealth.rootMessage(reply.getException());
  }

  /** Hands every leadership to a caught-up voter; used before a node stops. */
  void handOverAll() {
    groups.forEach(this::handOver);
  }

  /** Hands a log to a caught-up voter, rather to one that has been open for a while. */
  void handOver(RaftGroupMember member) {
    try {
      if (!member.isOpen() || !member.division().getInfo().isLeader()) {
        return;
      }
      List<RaftPeer> able = new ArrayList<>();
      for (RaftPeer voter : member.members().getCurrentPeers()) {
        if (!member.isSelf(voter) && canLead(member, voter)) {
          able.add(voter);
        }
      }
      List<RaftPeer> warm =
          able.stream().filter(voter -> openMillis(voter) >= WARM_MILLIS).toList();
      if (!warm.isEmpty()) {
        RaftPeer next = warm.get(groups.indexOf(member) % warm.size());
        transfer(member, next.getId().toString(), HAND_OVER_MILLIS);
      } else if (!able.isEmpty()) {
        able.sort(Comparator.comparingLong(this::openMillis));
        transfer(member, able.getLast().getId().toString(), HAND_OVER_MILLIS);
      }
    } catch (IOException | PeerRefusedException e) {
      LOGGER
          .atWarn()
          .addKeyValue("shard", member.group())
          .log(
              "Could not transfer the leadership of {}; it stays here until the next election: {}",
              member.group(),
              e.getMessage());
    }
  }

  /** This node does not lead a log now. */
  void follows(RaftGroupMember member) {
    leadsSinceNanos.remove(member);
  }

  /** This node leads a log, and nothing else is to be done for it: somebody else may take it. */
  void leads(RaftGroupMember member) throws IOException {
    long now = time.nanos();
    long since = leadsSinceNanos.computeIfAbsent(member, _ -> now);
    if (now - since > SPREAD_AFTER_NANOS && now - spreadNanos > SPREAD_EVERY_NANOS) {
      spread(member);
    }
  }

  /** Hands the log to the voter whose turn it is by its place in the row. */
  private void spread(RaftGroupMember member) throws IOException {
    boolean one = groups.stream().filter(group -> !isOfPeople(group)).count() == 1;
    if (one || isOfPeople(member)) {
      return;
    }
    int ordinal = groups.indexOf(member);
    List<RaftPeer> voters = new ArrayList<>(member.members().getCurrentPeers());
    voters.sort(Comparator.comparing(this::name));
    RaftPeer preferred = voters.get(ordinal % voters.size());
    if (!member.isSelf(preferred)
        && canLead(member, preferred)
        && isItsTurn(ordinal, openMillis(preferred))) {
      spreadNanos = time.nanos();
      leadsSinceNanos.put(member, spreadNanos);
      transfer(member, preferred.getId().toString(), HAND_OVER_MILLIS);
    }
  }

  /**
   * Whether a node that has been open for so long gets a log back. Several leaders may have its
   * logs, and do not agree with each other: so each log has a time of its own.
   */
  static boolean isItsTurn(int ordinal, long openMillis) {
    return openMillis >= WARM_MILLIS + ordinal * SPREAD_EVERY_MILLIS;
  }

  /** Little goes through that log: it may be led by anybody. */
  private static boolean isOfPeople(RaftGroupMember member) {
    return member.group().equals(NodeIdentity.PEOPLE);
  }

  private String name(RaftPeer peer) {
    String id = peer.getId().toString();
    String name = peer.getId().equals(node.server().getId()) ? cluster.name() : names.apply(id);
    return name.isEmpty() ? id : name;
  }

  private long openMillis(RaftPeer peer) {
    Neighbour neighbour = peerMonitor.byId(peer.getId().toString());
    return neighbour == null ? 0 : neighbour.hello().openMillis();
  }

  private boolean canLead(RaftGroupMember member, RaftPeer peer) throws IOException {
    Neighbour neighbour = peerMonitor.byId(peer.getId().toString());
    return neighbour != null
        && neighbour.hello().diskTrusted()
        && isCaughtUp(member, peer)
        && member.isAnsweredBy(peer.getId().toString())
        && member.votersWith(Math.max(0, appliedIndex(member) - CAUGHT_UP_ENTRIES)).contains(peer);
  }

  /** The node is open, was heard of just now, and lacks little of the log. */
  boolean isCaughtUp(RaftGroupMember member, RaftPeer peer) throws IOException {
    Neighbour neighbour = peerMonitor.byId(peer.getId().toString());
    if (neighbour == null
        || !neighbour.isFresh()
        || neighbour.hello().draining()
        || neighbour.hello().openMillis() == 0) {
      return false;
    }
    long applied = appliedIndex(member);
    for (PeerStatus.Log log : neighbour.hello().groups()) {
      if (log.group().equals(member.group())) {
        return applied - log.appliedIndex() <= CAUGHT_UP_ENTRIES || applied < 0;
      }
    }
    return false;
  }

  private static long appliedIndex(RaftGroupMember member) throws IOException {
    return member.division().getInfo().getLastAppliedIndex();
  }
}
