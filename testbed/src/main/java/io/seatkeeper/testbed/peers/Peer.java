package io.seatkeeper.testbed.peers;

import io.seatkeeper.testbed.cluster.OrderlyEnd;
import java.net.InetSocketAddress;
import java.util.List;

/** A system that was started, with all houses in it. */
interface Peer extends OrderlyEnd.Part {
  PeerKind kind();

  /** Where its servers listen. */
  List<InetSocketAddress> addresses();

  /** How to talk to it; for one thread. */
  Dialect dialect();

  /** How many connections so many clients share. */
  int connections(int clients);

  /** The processes whose time is what it costs, with all that they start. */
  List<Long> processes();

  /** How many entries its logs have had; 0 for a system that does not say. */
  default long entries() throws InterruptedException {
    return 0;
  }
}
