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
 * @param stands whether it may be elected
 */
record LeaderLossWitness(
    String node, long lastTerm, long lastIndex, long priority, boolean stands) {
  /** Raft's voting rule: no node votes for one that precedes it in this order. */
  private static final Comparator<LeaderLossWitness> BY_CLAIM =
      Comparator.comparingLong(LeaderLossWitness::lastTerm)
          .thenComparingLong(LeaderLossWitness::lastIndex)
          .thenComparingLong(LeaderLossWitness::priority);

  static LeaderLossWitness of(PeerReader said) {
    return new LeaderLossWitness(
        said.text(), said.number(), said.number(), said.number(), said.yes());
  }

  byte[] toBytes() {
    return new PeerWriter()
        .text(node)
        .number(lastTerm)
        .number(lastIndex)
        .number(priority)
        .yes(stands)
        .toBytes();
  }

  /**
   * Whether a majority would vote for this node, and no other has a better claim. All witnesses
   * with the same information choose the same node, so the vote is not split.
   *
   * @param voters including the leader
   */
  boolean isChosenBeside(List<LeaderLossWitness> others, int voters) {
    long votes = 1 + others.stream().filter(other -> BY_CLAIM.compare(other, this) <= 0).count();
    Comparator<LeaderLossWitness> order = BY_CLAIM.thenComparing(LeaderLossWitness::node);
    return stands
        && 2 * votes > voters
        && others.stream().noneMatch(other -> other.stands && order.compare(other, this) > 0);
  }
}
