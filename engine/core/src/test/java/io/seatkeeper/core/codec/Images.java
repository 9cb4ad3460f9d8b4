package io.seatkeeper.core.codec;

import io.seatkeeper.core.state.ShardStateSnapshot;

/** Images that no engine would give. */
final class Images {
  private Images() {}

  /** The same state under a hash that is one higher. */
  static ShardStateSnapshot withAnotherHash(ShardStateSnapshot image) {
    return with(image, image.behaviourVersion(), image.stateHash() + 1);
  }

  /** The same state under another behaviour version. */
  static ShardStateSnapshot withBehaviour(ShardStateSnapshot image, int version) {
    return with(image, version, image.stateHash());
  }

  private static ShardStateSnapshot with(
      ShardStateSnapshot image, int behaviourVersion, long stateHash) {
    return new ShardStateSnapshot(
        image.index(),
        image.position(),
        image.logMillis(),
        image.wallMillis(),
        behaviourVersion,
        image.requestCapacity(),
        image.requestWindowMillis(),
        image.firstEvent(),
        image.lastEvent(),
        image.nextEvent(),
        image.receiptSeries(),
        stateHash,
        image.workspaces(),
        image.documents(),
        image.charts(),
        image.uploads(),
        image.placements(),
        image.events(),
        image.orders(),
        image.groups(),
        image.groupUploads(),
        image.tokens(),
        image.requests(),
        image.archives());
  }
}
