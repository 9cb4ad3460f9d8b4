package io.seatkeeper.testbed.comparison;

import java.net.InetSocketAddress;
import java.util.List;

/** A running system under benchmark, loaded with all venues. */
interface BenchmarkedSystem {
  BenchmarkedSystemKind kind();

  List<InetSocketAddress> addresses();

  /** Returns a protocol instance for one thread. */
  BenchProtocol<?> newProtocol();

  int connectionCount(int clients);

  /** Returns the processes whose CPU time counts, with their descendants'. */
  List<Long> processes();

  /** Returns the total number of log entries; 0 if the system does not report it. */
  default long logEntryCount() throws InterruptedException {
    return 0;
  }
}
