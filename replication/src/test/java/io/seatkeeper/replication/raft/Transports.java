package io.seatkeeper.replication.raft;

import org.apache.ratis.server.RaftServer;

/** Lets tests of other packages cut a node's connections. */
public final class Transports {
  private Transports() {}

  public static MemberCalls callsOf(RaftServer server) {
    return ((MemberTransport) server.getServerRpc()).calls();
  }
}
