package io.seatkeeper.replication.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeer;

/**
 * The time for which a voter other than the leader has been silent, on both channels that it can be
 * heard on.
 *
 * @param name what it was called when it was heard last; empty where nobody here knows
 * @param heardMillis since it last answered this node's question how it is
 * @param logMillis since it last answered the log's own messages, as its leader
 */
record SilentVoter(RaftPeer peer, String name, long heardMillis, long logMillis) {
  private static final long PRESENT_MILLIS = 3_000;

  /** A voter is as silent as its most recent word: one way that fails proves nothing. */
  private long millis() {
    return Math.min(heardMillis, logMillis);
  }

  private boolean isPresent() {
    return millis() < PRESENT_MILLIS;
  }

  /**
   * The voter whose place a follower has taken, if any. It is silent, and the follower answers at
   * its address or to its name: its machine was replaced or emptied, and nobody needs to wait for
   * it.
   *
   * @param others all voters but the leader
   */
  static Optional<RaftPeer> succeededBy(
      List<SilentVoter> others, RaftPeer follower, String followersName) {
    return longestSilent(others, other -> other.isSucceededBy(follower, followersName));
  }

  boolean isSucceededBy(RaftPeer other, String othersName) {
    return !isPresent()
        && (peer.getAddress().equals(other.getAddress())
            || (!name.isEmpty() && name.equals(othersName)));
  }

  /**
   * The voter to replace by anybody, if any: the one that has been silent for longest, when that is
   * longer than a repair waits.
   *
   * @param others all voters but the leader
   */
  static Optional<RaftPeer> lost(List<SilentVoter> others, long repairAfterMillis) {
    return longestSilent(others, other -> other.millis() > repairAfterMillis);
  }

  /**
   * None while the leader does not hear a majority at this moment: a leader that was paused finds
   * everyone silent, and a majority that is gone is a person's decision.
   */
  private static Optional<RaftPeer> longestSilent(
      List<SilentVoter> others, Predicate<SilentVoter> which) {
    long present = others.stream().filter(SilentVoter::isPresent).count() + 1;
    return 2 * present <= others.size() + 1
        ? Optional.empty()
        : others.stream()
            .filter(which)
            .max(Comparator.comparingLong(SilentVoter::millis))
            .map(SilentVoter::peer);
  }
}
