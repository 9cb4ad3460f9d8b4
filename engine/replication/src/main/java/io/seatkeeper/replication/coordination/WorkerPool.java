package io.seatkeeper.replication.coordination;

import io.seatkeeper.replication.peer.PeerService;
import java.util.List;
import java.util.Optional;

/**
 * Lets the coordinator of a background task run pieces of it on other nodes (ADR 0066).
 * Thread-safe.
 */
public interface WorkerPool {
  /** The pool of a standalone node. */
  WorkerPool NONE =
      new WorkerPool() {
        @Override
        public void registerHandler(String kind, PeerService.BlockingHandler work) {}

        @Override
        public Optional<Worker> leastBusy(String kind) {
          return Optional.empty();
        }
      };

  /** Accepts a kind of work. The handler declines a piece with {@link PeerRejectedException}. */
  void registerHandler(String kind, PeerService.BlockingHandler work);

  /** The node that should do the next pieces of a kind of work; empty for this one. */
  Optional<Worker> leastBusy(String kind);

  /** The leader of a log, for work that one node must do for all; empty for this node or none. */
  default Optional<Worker> leaderOf(String log, String kind) {
    return Optional.empty();
  }

  /** Every other reachable node of this cell. */
  default List<Worker> others(String kind) {
    return List.of();
  }

  /** Another node, for one kind of work. */
  interface Worker {
    /**
     * Runs a piece there, on state that is at least as recent as this node's.
     *
     * @throws PeerRejectedException when the node did nothing
     * @throws PeerUnreachableException when the outcome is unknown
     */
    byte[] call(byte[] request) throws InterruptedException;

    /** Gives the node no more work of this kind for a while. */
    void suspend();
  }
}
