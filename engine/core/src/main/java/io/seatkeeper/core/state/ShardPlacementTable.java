package io.seatkeeper.core.state;

import io.seatkeeper.core.hash.StateHash;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The catalogue's record of which shard owns each placement group, and which groups are moving. */
public final class ShardPlacementTable {
  private final StateHash hash;
  private final TreeMap<String, ShardPlacementSnapshot> placements = new TreeMap<>();
  private final TreeSet<String> moving = new TreeSet<>();
  private final TreeMap<String, Integer> countByShard = new TreeMap<>();

  ShardPlacementTable(StateHash hash) {
    this.hash = hash;
  }

  public int size() {
    return placements.size();
  }

  public @Nullable ShardPlacementView placement(String group) {
    ShardPlacementSnapshot placement = placements.get(group);
    return placement == null ? null : placement.view();
  }

  /** The highest epoch a group was ever given; 0 for one that is not placed. */
  public long lastEpoch(String group) {
    ShardPlacementSnapshot placement = placements.get(group);
    return placement == null ? 0 : placement.lastEpoch();
  }

  /** Places a group that is not placed yet. */
  public void place(String group, String shard) {
    put(new ShardPlacementSnapshot(group, shard, 1, "", 1));
  }

  /** Begins a move and returns its epoch. */
  public long beginMove(String group, String toShard) {
    ShardPlacementSnapshot now = requirePlacement(group);
    long epoch = now.lastEpoch() + 1;
    put(new ShardPlacementSnapshot(group, now.shard(), now.epoch(), toShard, epoch));
    return epoch;
  }

  /** Ends the move under way: the group is where it was to go. */
  public void finishMove(String group) {
    ShardPlacementSnapshot now = requirePlacement(group);
    put(new ShardPlacementSnapshot(group, now.movingTo(), now.lastEpoch(), "", now.lastEpoch()));
  }

  /** Ends the move under way: the group is where it was. */
  public void abandonMove(String group) {
    ShardPlacementSnapshot now = requirePlacement(group);
    put(new ShardPlacementSnapshot(group, now.shard(), now.epoch(), "", now.lastEpoch()));
  }

  /** Replaces a placement, and ends any move of it. */
  public void update(String group, String shard, long epoch) {
    put(new ShardPlacementSnapshot(group, shard, epoch, "", Math.max(epoch, lastEpoch(group))));
  }

  /** All placements, by group. */
  List<ShardPlacementView> all() {
    return placements.values().stream().map(ShardPlacementSnapshot::view).toList();
  }

  List<ShardPlacementView> movingPlacements() {
    return moving.stream().map(group -> requirePlacement(group).view()).toList();
  }

  int countOnShard(String shard) {
    return countByShard.getOrDefault(shard, 0);
  }

  List<ShardPlacementSnapshot> snapshot() {
    return List.copyOf(placements.values());
  }

  void restore(List<ShardPlacementSnapshot> images) {
    images.forEach(this::put);
  }

  long sumHashTerms() {
    return placements.values().stream().mapToLong(StateHashTerms::placement).sum();
  }

  private ShardPlacementSnapshot requirePlacement(String group) {
    ShardPlacementSnapshot placement = placements.get(group);
    if (placement == null) {
      throw new IllegalArgumentException("no placement of " + group);
    }
    return placement;
  }

  private void put(ShardPlacementSnapshot placement) {
    ShardPlacementSnapshot before = placements.put(placement.group(), placement);
    if (before != null) {
      countByShard.merge(before.shard(), -1, Integer::sum);
    }
    countByShard.merge(placement.shard(), 1, Integer::sum);
    if (placement.movingTo().isEmpty()) {
      moving.remove(placement.group());
    } else {
      moving.add(placement.group());
    }
    hash.replace(
        before == null ? 0 : StateHashTerms.placement(before), StateHashTerms.placement(placement));
  }
}
