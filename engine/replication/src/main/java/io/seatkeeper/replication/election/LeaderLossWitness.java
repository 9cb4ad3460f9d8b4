package io.seatkeeper.replication.election;

import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerWriter;
import java.util.Comparator;
import java.util.List;

/**
 * A voter that has itself observed that its leader's process is gone.
 *
 * @param lastTerm of its log's last entry
 * @param priority with equal logs, nobody gets the vote of a node with a higher one
 * @param eligible whether it may be elected
 */
record LeaderLossWitness(
    String node, long lastTerm, long lastIndex, long priority, boolean eligible) {
  /** Raft's voting rule: no node votes for one that precedes it in this order. */
  private static final Comparator<LeaderLossWitness> BY_CLAIM =
      Comparator.comparingLong(LeaderLossWitness::lastTerm)
          .thenComparingLong(LeaderLossWitness::lastIndex)
          .thenComparingLong(LeaderLossWitness::priority);

  static LeaderLossWitness decode(PeerReader reader) {
    return new LeaderLossWitness(
        reader.text(), reader.number(), reader.number(), reader.number(), reader.bool());
  }

  byte[] toBytes() {
    return new PeerWriter()
        .text(node)
        .number(lastTerm)
        .number(lastIndex)
        .number(priority)
        .bool(eligible)
        .toBytes();
  }

  /**
   * Whether a majority would vote for this node, and no other has a better claim. All witnesses
   * with the same information choose the same node, so the vote is not split.
   *
   * @param voters including the leader
   */
  boolean isBestCandidate(List<LeaderLossWitness> others, int voters) {
    long votes = 1 + others.stream().filter(other -> BY_CLAIM.compare(other, this) <= 0).count();
    Comparator<LeaderLossWitness> order = BY_CLAIM.thenComparing(LeaderLossWitness::node);
    return eligible
        && 2 * votes > voters
        && others.stream().noneMatch(other -> other.eligible && order.compare(other, this) > 0);
  }
}
