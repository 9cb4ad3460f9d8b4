package io.seatkeeper.testbed.peers;

/**
 * What all nodes together spend on one log entry, with the requests in it; all 0 for a system that
 * does not count entries.
 *
 * @param millis of processor time
 * @param switches how often a thread waited for another one, the disk or the network
 */
record EntryCost(double millis, double requests, double switches) {
  static final EntryCost NONE = new EntryCost(0, 0, 0);

  /** Counts from when it is made. */
  static final class Meter {
    private final Peer peer;
    private final long entries;
    private final ThreadFigures threads;
    private final ProcessorTime time;

    Meter(Peer peer) throws InterruptedException {
      this.peer = peer;
      this.entries = peer.entries();
      this.threads = new ThreadFigures(peer.processes());
      this.time = new ProcessorTime(peer.processes());
      time.begin();
    }

    /**
     * @param serverMicros processor time of one request meanwhile
     */
    EntryCost read(double serverMicros) throws InterruptedException {
      double millis = time.sinceBegin().toNanos() / 1e6;
      double switches = new ThreadFigures(peer.processes()).switchesSince(threads);
      long made = peer.entries() - entries;
      return made <= 0 || serverMicros <= 0
          ? NONE
          : new EntryCost(millis / made, millis / made * 1000 / serverMicros, switches / made);
    }
  }
}
