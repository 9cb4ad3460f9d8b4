package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.cluster.PeerMonitor.Neighbour;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.raft.RaftNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers this node's leaderships. A log accepts nothing during a transfer, so a node that may be
 * unresponsive gets none.
 */
final class LeadershipTransfer {
  private static final Logger LOGGER = LoggerFactory.getLogger(LeadershipTransfer.class);
  private static final long TRANSFER_MILLIS = 3_000;
  private static final long HAND_OVER_MILLIS = 1_000;
  private static final long CAUGHT_UP_ENTRIES = 200;

  private final RaftNode node;
  private final Supplier<List<RaftGroupMember>> groups;
  private final PeerMonitor peerMonitor;

  LeadershipTransfer(
      RaftNode node, Supplier<List<RaftGroupMember>> groups, PeerMonitor peerMonitor) {
    this.node = node;
    this.groups = groups;
    this.peerMonitor = peerMonitor;
  }

  /**
   * Transfers the leadership of a log.
   *
   * @throws PeerRejectedException when this node does not lead it, or it could not be handed over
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
        throw new PeerRejectedException(
            "No voter of " + group + " has the id " + target + ". See 'admin members'.");
      }
      RaftClientReply reply =
          member
              .transferLeadership(id, timeoutMillis)
              .get(2 * timeoutMillis, TimeUnit.MILLISECONDS);
      if (!reply.isSuccess()) {
        throw new PeerRejectedException(
            "The leadership of " + group + " was not transferred: " + failureReason(reply));
      }
      LOGGER
          .atInfo()
          .addKeyValue("shard", group)
          .log("Transferred the leadership of {} to {}", group, target);
    } catch (IOException | ExecutionException | TimeoutException e) {
      throw new PeerRejectedException(
          "The leadership of " + group + " was not transferred: " + NodeHealth.rootMessage(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PeerRejectedException("This node is stopping.");
    }
  }

  private static String failureReason(RaftClientReply reply) {
    return reply.getException() == null
        ? "no reason given"
        : NodeHealth.rootMessage(reply.getException());
  }

  /** Hands every leadership to a caught-up voter; used before a node stops. */
  void transferAll() {
    groups.get().forEach(this::transferToBestVoter);
  }

  /** Transfers a log to a caught-up voter, preferably one that has warmed up. */
  void transferToBestVoter(RaftGroupMember member) {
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
          able.stream().filter(voter -> uptimeMillis(voter) >= PeerStatus.WARM_MILLIS).toList();
      if (!warm.isEmpty()) {
        RaftPeer next = warm.get(groups.get().indexOf(member) % warm.size());
        transfer(member, next.getId().toString(), HAND_OVER_MILLIS);
      } else if (!able.isEmpty()) {
        able.sort(Comparator.comparingLong(this::uptimeMillis));
        transfer(member, able.getLast().getId().toString(), HAND_OVER_MILLIS);
      }
    } catch (IOException | PeerRejectedException e) {
      LOGGER
          .atWarn()
          .addKeyValue("shard", member.group())
          .log(
              "Could not transfer the leadership of {}; it stays here until the next election: {}",
              member.group(),
              e.getMessage());
    }
  }

  /** Makes a transfer that can wait: only if the target is certain to take over at once. */
  void transferIfCaughtUp(RaftGroupMember member, String target) throws IOException {
    RaftPeer voter = member.members().getPeer(RaftPeerId.valueOf(target));
    if (voter == null || !canLead(member, voter)) {
      throw new PeerRejectedException(target + " has not caught up with " + member.group() + ".");
    }
    transfer(member, target, HAND_OVER_MILLIS);
  }

  private long uptimeMillis(RaftPeer peer) {
    Neighbour neighbour = peerMonitor.byId(peer.getId().toString());
    return neighbour == null ? 0 : neighbour.status().openMillis();
  }

  private boolean canLead(RaftGroupMember member, RaftPeer peer) throws IOException {
    Neighbour neighbour = peerMonitor.byId(peer.getId().toString());
    return neighbour != null
        && neighbour.status().diskTrusted()
        && isCaughtUp(member, peer)
        && isInSync(member, peer);
  }

  /** Whether a voter responds to the log's messages and has nearly all entries. */
  boolean isInSync(RaftGroupMember member, RaftPeer peer) throws IOException {
    return member.isResponsive(peer.getId().toString())
        && member
            .votersWithEntry(Math.max(0, appliedIndex(member) - CAUGHT_UP_ENTRIES))
            .contains(peer);
  }

  /** Whether the node is open, reachable, not draining and nearly up to date. */
  boolean isCaughtUp(RaftGroupMember member, RaftPeer peer) throws IOException {
    Neighbour neighbour = peerMonitor.byId(peer.getId().toString());
    if (neighbour == null
        || !neighbour.isFresh()
        || neighbour.status().draining()
        || neighbour.status().openMillis() == 0) {
      return false;
    }
    long appliedIndex = appliedIndex(member);
    for (PeerStatus.Log log : neighbour.status().groups()) {
      if (log.group().equals(member.group())) {
        return appliedIndex - log.appliedIndex() <= CAUGHT_UP_ENTRIES || appliedIndex < 0;
      }
    }
    return false;
  }

  private static long appliedIndex(RaftGroupMember member) throws IOException {
    return member.division().getInfo().getLastAppliedIndex();
  }
}
