package io.seatkeeper.replication.cluster;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.cluster.PeerMonitor.Neighbour;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.state.ClusterDocuments;
import io.seatkeeper.replication.storage.DataDirectory;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;

/**
 * Permanently removes a node from the logs that this node leads, on an operator's command. The
 * catalogue records the removal, so that no later leader adds the node again.
 */
final class NodeRemoval {
  private static final String REMOVED = "log/removed.";
  private static final long LEAVE_MILLIS = 3_000;

  private final Replica catalogue;
  private final MembershipController controller;
  private final PeerMonitor peerMonitor;
  private final UnaryOperator<String> names;
  private final PeerChannels peers;

  /**
   * @param names the last known name for a node's id, including this node's
   */
  NodeRemoval(
      Replica catalogue,
      MembershipController controller,
      PeerMonitor peerMonitor,
      UnaryOperator<String> names,
      PeerChannels peers) {
    this.catalogue = catalogue;
    this.controller = controller;
    this.peerMonitor = peerMonitor;
    this.names = names;
    this.peers = peers;
  }

  /**
   * Executes a removal request, or only validates it in a dry run.
   *
   * @return the id of the node; empty where the log has no such member
   * @throws PeerRejectedException when no majority of the other voters is reachable, or this node
   *     does not lead the log
   */
  byte[] execute(RaftGroupMember member, PeerReader request) {
    String node = request.text();
    String successor = request.text();
    boolean dryRun = request.bool();
    String[] nodeId = {""};
    controller.runExclusively(() -> {
      try {
        member.requireLeading();
        RaftMembers members = RaftMembers.of(member.members());
        RaftPeer leavingVoter = findMember(members.all(), node);
        if (leavingVoter != null) {
          nodeId[0] = leavingVoter.getId().toString();
          remove(member, members, leavingVoter, successor, dryRun);
        }
      } catch (IOException e) {
        throw new PeerRejectedException(
            "The log " + member.group() + " is not open here: " + e.getMessage());
      }
    });
    return new PeerWriter().text(nodeId[0]).toBytes();
  }

  private void remove(
      RaftGroupMember member,
      RaftMembers members,
      RaftPeer leavingVoter,
      String successor,
      boolean dryRun)
      throws IOException {
    RaftPeer next = successor.isEmpty() ? null : findMember(members.all(), successor);
    if (!successor.isEmpty() && next == null) {
      throw new PeerRejectedException(
          successor
              + " is not a member of "
              + member.group()
              + " yet. Join it, start it, and try again.");
    }
    requireMajority(member, members, leavingVoter);
    // A dead member keeps an old cluster from the minimum version, so removal must work below it.
    if (!VersionedFeature.DOCUMENTS.isEnabledAt(
        catalogue.shard().read(ShardView::featureVersion))) {
      throw new PeerRejectedException(
          "The cluster's feature version is too old to record removed nodes. Join a new node,"
              + " and let a repair replace this one.");
    }
    if (!dryRun) {
      if (member.isSelf(leavingVoter)) {
        throw new PeerRejectedException(
            "No other node can lead " + member.group() + " now. Try again later.");
      }
      new ClusterDocuments(catalogue.shard())
          .store(REMOVED + leavingVoter.getId(), leavingVoter.getAddress());
      controller.removeMember(member, leavingVoter, next);
    }
  }

  /** A majority of the remaining voters must be reachable. */
  private void requireMajority(RaftGroupMember member, RaftMembers members, RaftPeer leaver) {
    List<RaftPeer> others =
        members.voters().stream().filter(voter -> !voter.getId().equals(leaver.getId())).toList();
    long liveCount =
        others.stream().filter(voter -> member.isSelf(voter) || isReachable(voter)).count();
    if (2 * liveCount <= others.size()) {
      throw new PeerRejectedException(
          "Without this node only %d of %d voters of %s would respond, which is not a majority. Start"
                  .formatted(liveCount, others.size(), member.group())
              + " the others first.");
    }
  }

  private boolean isReachable(RaftPeer peer) {
    Neighbour neighbour = peerMonitor.byId(peer.getId().toString());
    return neighbour != null && neighbour.isFresh();
  }

  /** Finds a member by its id or its name, which a lost node and its successor may share. */
  private @Nullable RaftPeer findMember(List<RaftPeer> members, String node) {
    for (RaftPeer member : members) {
      if (member.getId().toString().equals(node)) {
        return member;
      }
    }
    List<RaftPeer> matches =
        members.stream()
            .filter(member -> names.apply(member.getId().toString()).equals(node))
            .toList();
    if (matches.size() > 1) {
      throw new PeerRejectedException(
          "Several members are named %s. Specify one by its id: %s."
              .formatted(
                  node,
                  String.join(", ", matches.stream().map(NodeRemoval::describePeer).toList())));
    }
    return matches.isEmpty() ? null : matches.getFirst();
  }

  private static String describePeer(RaftPeer peer) {
    return peer.getId() + " at " + peer.getAddress();
  }

  /**
   * Keeps a removed node from rejoining. Once it has left every log, it is told to stop.
   *
   * @throws PeerRejectedException when it was removed
   */
  void rejectIfRemoved(String group, RaftPeer peer) {
    String id = peer.getId().toString();
    if (new ClusterDocuments(catalogue.shard()).read(REMOVED).containsKey(id)) {
      if (group.equals(DataDirectory.MAIN)) {
        var _ =
            peers.call(
                peer.getAddress(),
                PeerMethod.LEAVE,
                new PeerWriter().text(id).toBytes(),
                LEAVE_MILLIS);
      }
      throw new PeerRejectedException(
          "The node was removed from the cluster. Join it with an empty data directory.");
    }
  }
}
