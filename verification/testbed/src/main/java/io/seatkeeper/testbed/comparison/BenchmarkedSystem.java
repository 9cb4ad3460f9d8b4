package io.seatkeeper.testbed.comparison;

import java.net.InetSocketAddress;
import java.util.List;

/** A running system under benchmark, loaded with all venues. */
interface BenchmarkedSystem {
  BenchmarkedSystemKind kind();

  /** Where its servers listen. */
  List<InetSocketAddress> addresses();

  /** How to talk to it; for one thread. */
  BenchProtocol dialect();

  /** How many connections so many clients share. */
  int connections(int clients);

  /** The processes whose time is what it costs, with all that they start. */
  List<Long> processes();

  /** How many entries its logs have had; 0 for a system that does not say. */
  default long entries() throws InterruptedException {
    return 0;
  }
}
