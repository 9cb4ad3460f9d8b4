package io.seatkeeper.replication.peer;

import io.seatkeeper.core.state.ShardPlacementView;
import java.util.ArrayList;
import java.util.List;

/** Encodes the shards of placement groups for another node. */
public final class ShardPlacementsMessage {
  /** Keeps the message far below the maximum response size. */
  private static final int MAX_PLACEMENTS = 50_000;

  private ShardPlacementsMessage() {}

  public static byte[] toBytes(List<ShardPlacementView> placements) {
    int count = Math.min(placements.size(), MAX_PLACEMENTS);
    PeerWriter writer = new PeerWriter().number(count);
    for (ShardPlacementView placement : placements.subList(0, count)) {
      String movingTo = placement.movingTo();
      writer
          .text(placement.group())
          .text(placement.shard())
          .number(placement.epoch())
          .text(movingTo == null ? "" : movingTo)
          .number(placement.movingEpoch())
          .number(placement.lastEpoch());
    }
    return writer.toBytes();
  }

  public static List<ShardPlacementView> decode(byte[] bytes) {
    PeerReader reader = new PeerReader(bytes);
    long count = reader.number();
    List<ShardPlacementView> placements = new ArrayList<>();
    for (long at = 0; at < count; at++) {
      String group = reader.text();
      String shard = reader.text();
      long epoch = reader.number();
      String movingTo = reader.text();
      long movingEpoch = reader.number();
      long lastEpoch = reader.number();
      placements.add(
          new ShardPlacementView(
              group, shard, epoch, movingTo.isEmpty() ? null : movingTo, movingEpoch, lastEpoch));
    }
    return placements;
  }
}
