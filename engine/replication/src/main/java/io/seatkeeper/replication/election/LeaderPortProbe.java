package io.seatkeeper.replication.election;

import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import java.util.concurrent.CompletionException;
import org.apache.ratis.protocol.RaftPeer;

/** The result of probing a leader's port. Responding to the probe needs no log, lock or disk. */
enum LeaderPortProbe {
  ANSWERS,
  REFUSES,
  UNKNOWN;

  static LeaderPortProbe probe(RaftPeer leader, PeerChannels peers, long timeoutMillis) {
    try {
      peers.call(leader.getAddress(), PeerMethod.ALIVE, new byte[0], timeoutMillis).join();
      return ANSWERS;
    } catch (CompletionException e) {
      return e.getCause() instanceof PeerUnreachableException silent && silent.isConnectionRefused()
          ? REFUSES
          : UNKNOWN;
    }
  }
}
