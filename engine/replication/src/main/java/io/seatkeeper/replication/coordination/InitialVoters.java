package io.seatkeeper.replication.coordination;

import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.raft.RaftNode;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;

/**
 * The first voters of a log that begins in a running cluster. The catalogue records them, so that
 * all nodes start with the same members, even if some fail meanwhile.
 */
public record InitialVoters(String text) {
  /** The catalogue's own voters. */
  public static InitialVoters fromCatalogue(Replica catalogue, NodeIdentity identity) {
    return new InitialVoters(
        catalogue.member().peers().stream()
            .filter(PeerStatus.Peer::voter)
            .map(peer -> peer.id() + " " + peer.address())
            .collect(Collectors.joining("\n", header(identity), "\n")));
  }

  private static String header(NodeIdentity identity) {
    return "cluster " + identity.cluster() + "\n";
  }

  /** False in a restored cluster, which inherits the records of the one that was backed up. */
  public boolean belongToClusterOf(NodeIdentity identity) {
    return text.startsWith(header(identity));
  }

  /** The members with which a node begins the log. Without any, it asks the leader to add it. */
  public List<RaftPeer> membersFor(NodeIdentity identity) {
    List<RaftPeer> peers =
        text.lines()
            .skip(1)
            .map(line -> line.split(" ", 2))
            .map(peer -> RaftNode.peer(peer[0], peer[1]))
            .toList();
    String self = identity.node().toString();
    return peers.stream().anyMatch(peer -> peer.getId().toString().equals(self))
        ? peers
        : List.of();
  }
}
