package io.seatkeeper.core.state;

import io.seatkeeper.core.command.GroupState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A shard's immutable record of a placement group that is moving, has left or has arrived.
 *
 * @param epoch the one at which the group became active here
 * @param moveEpoch the highest move epoch that the shard has seen
 * @param toShard the destination; empty for an active group
 * @param frozenLogMillis 0 unless it is frozen
 * @param parked its holds, by token (unsigned); empty unless it is frozen
 * @param movedEvents the numbers of the events that left with it, ascending
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PlacementGroupMoveRecord(
    String group,
    GroupState state,
    long epoch,
    long moveEpoch,
    String toShard,
    long frozenLogMillis,
    List<ParkedToken> parked,
    int[] movedEvents) {

  private static final int[] NONE = {};

  public PlacementGroupMoveRecord {
    parked = List.copyOf(parked);
  }

  static PlacementGroupMoveRecord active(String group, long epoch, long moveEpoch) {
    return new PlacementGroupMoveRecord(
        group, GroupState.ACTIVE, epoch, moveEpoch, "", 0, List.of(), NONE);
  }

  static PlacementGroupMoveRecord frozen(
      PlacementGroupMoveRecord before,
      long moveEpoch,
      String toShard,
      long logMillis,
      List<ParkedToken> parkedTokens) {
    return new PlacementGroupMoveRecord(
        before.group(),
        GroupState.FROZEN,
        before.epoch(),
        moveEpoch,
        toShard,
        logMillis,
        parkedTokens,
        NONE);
  }

  PlacementGroupMoveRecord asMoved(int[] events) {
    return new PlacementGroupMoveRecord(
        group, GroupState.MOVED, epoch, moveEpoch, toShard, 0, List.of(), events);
  }

  /** Marks the moves up to an epoch as abandoned. */
  PlacementGroupMoveRecord withAbandonedEpoch(long newEpoch) {
    return new PlacementGroupMoveRecord(
        group, state, epoch, newEpoch, toShard, frozenLogMillis, parked, movedEvents);
  }

  /** Null if the token has no parked holds. */
  @Nullable ParkedToken findParkedToken(long token) {
    int low = 0;
    int high = parked.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = Long.compareUnsigned(parked.get(middle).token(), token);
      if (order == 0) {
        return parked.get(middle);
      }
      low = order < 0 ? middle + 1 : low;
      high = order < 0 ? high : middle - 1;
    }
    return null;
  }

  PlacementGroupView view() {
    boolean active = state == GroupState.ACTIVE;
    return new PlacementGroupView(
        group, active ? epoch : moveEpoch, state, active ? null : toShard);
  }
}
