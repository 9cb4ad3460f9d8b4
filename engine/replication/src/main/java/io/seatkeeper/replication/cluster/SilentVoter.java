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

  /** The shorter of the two silences: one failing channel proves nothing. */
  private long silentMillis() {
    return Math.min(heardMillis, logMillis);
  }

  private boolean isReachable() {
    return silentMillis() < PRESENT_MILLIS;
  }

  /**
   * The silent voter whose address or name a non-voter now has, if any. Its machine was replaced or
   * wiped, so there is no need to wait for it.
   *
   * @param others all voters but the leader
   */
  static Optional<RaftPeer> findReplacedBy(
      List<SilentVoter> others, RaftPeer follower, String followersName) {
    return longestSilent(others, other -> other.isReplacedBy(follower, followersName));
  }

  boolean isReplacedBy(RaftPeer other, String othersName) {
    return !isReachable()
        && (peer.getAddress().equals(other.getAddress())
            || (!name.isEmpty() && name.equals(othersName)));
  }

  /**
   * The voter that has been silent for longest, if that exceeds the repair delay.
   *
   * @param others all voters but the leader
   */
  static Optional<RaftPeer> findLost(List<SilentVoter> others, long repairAfterMillis) {
    return longestSilent(others, other -> other.silentMillis() > repairAfterMillis);
  }

  /**
   * Empty unless a majority is reachable: a leader that was paused finds all voters silent, and a
   * lost majority needs an operator's decision.
   */
  private static Optional<RaftPeer> longestSilent(
      List<SilentVoter> others, Predicate<SilentVoter> filter) {
    long presentCount = others.stream().filter(SilentVoter::isReachable).count() + 1;
    return 2 * presentCount <= others.size() + 1
        ? Optional.empty()
        : others.stream()
            .filter(filter)
            .max(Comparator.comparingLong(SilentVoter::silentMillis))
            .map(SilentVoter::peer);
  }
}
