package io.seatkeeper.core.state;

import io.seatkeeper.core.command.Bytes;
import java.util.List;

/**
 * An incomplete upload of a placement group to a shard, for snapshots.
 *
 * @param touchedLogMillis when the last piece came
 * @param pieces the pieces so far, from the first
 */
public record PlacementGroupUploadSnapshot(
    String group, long epoch, long upload, int chunks, long touchedLogMillis, List<Bytes> pieces) {
  public PlacementGroupUploadSnapshot {
    pieces = List.copyOf(pieces);
  }
}
