package io.seatkeeper.core.codec;

import io.seatkeeper.core.state.ShardStateSnapshot;

/** Images that no engine would give. */
public final class Images {
  private Images() {}

  /** The same state under a hash that is one higher. */
  static ShardStateSnapshot withAnotherHash(ShardStateSnapshot image) {
    return with(image, image.featureVersion(), image.nextEvent(), image.stateHash() + 1);
  }

  /** The same state under another feature version. */
  static ShardStateSnapshot withFeatureVersion(ShardStateSnapshot image, int version) {
    return with(image, version, image.nextEvent(), image.stateHash());
  }

  public static ShardStateSnapshot withNextEvent(ShardStateSnapshot image, int next, long hash) {
    return with(image, image.featureVersion(), next, hash);
  }

  private static ShardStateSnapshot with(
      ShardStateSnapshot image, int featureVersion, int nextEvent, long stateHash) {
    return new ShardStateSnapshot(
        image.index(),
        image.position(),
        image.logMillis(),
        image.wallMillis(),
        featureVersion,
        image.requestCapacity(),
        image.requestWindowMillis(),
        image.firstEvent(),
        image.lastEvent(),
        nextEvent,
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
