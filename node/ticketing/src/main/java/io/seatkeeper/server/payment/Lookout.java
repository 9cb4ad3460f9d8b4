package io.seatkeeper.server.payment;

/**
 * Decides whether a node should poll providers for missed notifications. Only one node in a cluster
 * polls, and rarely while there is nothing to find, because providers count requests.
 */
public interface Lookout {
  /** The lookout of a single node that is always busy. */
  Lookout ALWAYS =
      new Lookout() {
        @Override
        public boolean isOnDuty() {
          return true;
        }

        @Override
        public boolean isBusy() {
          return true;
        }
      };

  /** Whether this node is the one that polls. */
  boolean isOnDuty();

  /** Whether payments may have started recently, on any node. */
  boolean isBusy();
}
