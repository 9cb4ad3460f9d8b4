package io.seatkeeper.core.state;

import org.jspecify.annotations.Nullable;

/**
 * The location of a placement group.
 *
 * @param epoch 1 for a group that never moved, then that of its last finished move
 * @param movingTo the shard it is moving to; null when it is not moving
 * @param movingEpoch the epoch of that move; 0 when it is not moving
 * @param lastEpoch the highest epoch ever assigned, including those of abandoned moves
 */
public record ShardPlacementView(
    String group,
    String shard,
    long epoch,
    @Nullable String movingTo,
    long movingEpoch,
    long lastEpoch) {}
