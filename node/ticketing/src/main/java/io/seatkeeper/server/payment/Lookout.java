package io.seatkeeper.server.payment;

/**
 * Says whether a node has to ask providers for what nobody has told it: one of a cluster does so,
 * and seldom while there is nothing to find, for providers count how often they are asked.
 */
public interface Lookout {
  /** Of a node that is alone, and always has something to do. */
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

  /** Whether this node is the one that asks. */
  boolean isOnDuty();

  /** Whether payments may have been begun lately, on any node. */
  boolean isBusy();
}
