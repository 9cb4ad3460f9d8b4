package io.seatkeeper.replication.raft;

import io.seatkeeper.replication.peer.PeerChannels;
import org.apache.ratis.server.RaftServer;

/** Lets tests of other packages cut a node's connections. */
public final class Transports {
  private Transports() {}

  public static PeerChannels peersOf(RaftServer server) {
    return ((MemberTransport) server.getServerRpc()).network().peers();
  }
}
