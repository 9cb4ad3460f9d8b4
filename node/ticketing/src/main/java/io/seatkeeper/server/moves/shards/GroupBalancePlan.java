package io.seatkeeper.server.moves.shards;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the moves that even out the shards' events. Groups move only to later shards, towards
 * those that were added.
 *
 * @param shards how many shards there are
 */
record GroupBalancePlan(int shards, List<Group> groups) {
  /**
   * A placement group in memory.
   *
   * @param shard its shard's position
   */
  record Group(String name, int shard, int events) {}

  /**
   * @param gain by how much it lowers the sum of the shards' squared loads, halved
   */
  record Move(Group group, int to, long gain) {}

  /** The alternatives for the next move, the best first; none if the shards are balanced. */
  List<Move> candidateMoves() {
    long[] load = new long[shards];
    groups.forEach(group -> load[group.shard] += group.events);
    List<Move> moves = new ArrayList<>();
    for (Group group : groups) {
      int to = group.shard;
      for (int other = to + 1; other < shards; other++) {
        to = load[other] < load[to] ? other : to;
      }
      long gain = group.events * (load[group.shard] - load[to] - group.events);
      if (gain > 0) {
        moves.add(new Move(group, to, gain));
      }
    }
    moves.sort(Comparator.comparingLong(Move::gain).reversed());
    return moves;
  }
}
