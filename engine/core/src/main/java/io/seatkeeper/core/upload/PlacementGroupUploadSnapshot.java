package io.seatkeeper.core.upload;

import io.seatkeeper.core.command.Bytes;
import java.util.List;

/**
 * An incomplete upload of a placement group to a shard, for snapshots.
 *
 * @param touchedLogMillis the arrival of the latest chunk
 * @param pieces the chunks so far, in order
 */
public record PlacementGroupUploadSnapshot(
    String group, long epoch, long upload, int chunks, long touchedLogMillis, List<Bytes> pieces) {
  public PlacementGroupUploadSnapshot {
    pieces = List.copyOf(pieces);
  }
}
