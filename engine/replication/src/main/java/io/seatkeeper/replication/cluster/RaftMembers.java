package io.seatkeeper.replication.cluster;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * The voters and non-voting members of a log, which are changed together.
 *
 * @param baseConfiguration the members as they were when this was decided
 */
record RaftMembers(
    RaftConfiguration baseConfiguration, List<RaftPeer> voters, List<RaftPeer> listeners) {
  static RaftMembers of(RaftConfiguration now) {
    return new RaftMembers(
        now,
        new ArrayList<>(now.getCurrentPeers()),
        new ArrayList<>(now.getCurrentPeers(RaftPeerRole.LISTENER)));
  }

  void remove(RaftPeerId id) {
    voters.removeIf(peer -> peer.getId().equals(id));
    listeners.removeIf(peer -> peer.getId().equals(id));
  }

  @Nullable RaftPeer find(RaftPeerId id) {
    for (RaftPeer peer : all()) {
      if (peer.getId().equals(id)) {
        return peer;
      }
    }
    return null;
  }

  boolean isVoter(RaftPeerId id) {
    return voters.stream().anyMatch(voter -> voter.getId().equals(id));
  }

  List<RaftPeer> all() {
    List<RaftPeer> peers = new ArrayList<>(voters);
    peers.addAll(listeners);
    return peers;
  }

  /** Updates a member's address; returns whether it changed. */
  boolean updateAddress(RaftPeer peer) {
    RaftPeer knownPeer = find(peer.getId());
    if (knownPeer == null || knownPeer.getAddress().equals(peer.getAddress())) {
      return false;
    }
    voters.replaceAll(member -> member.getId().equals(peer.getId()) ? peer : member);
    listeners.replaceAll(member -> member.getId().equals(peer.getId()) ? peer : member);
    return true;
  }

  /** Whether the last address change was interrupted before its second step. */
  boolean isAddressChangePending() {
    return voters.stream().anyMatch(peer -> peer.getPriority() != 0);
  }

  /**
   * Returns a copy in which all members have the same priority.
   *
   * <p>Ratis ignores a change of address, but not one of priority. So both change together, and a
   * second change resets the priority.
   */
  RaftMembers withPriority(int priority) {
    return new RaftMembers(
        baseConfiguration, withPriority(voters, priority), withPriority(listeners, priority));
  }

  private static List<RaftPeer> withPriority(List<RaftPeer> peers, int priority) {
    return new ArrayList<>(
        peers.stream()
            .map(peer -> RaftPeer.newBuilder(peer).setPriority(priority).build())
            .toList());
  }
}
