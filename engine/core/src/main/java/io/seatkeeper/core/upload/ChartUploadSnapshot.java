package io.seatkeeper.core.upload;

import io.seatkeeper.core.command.Bytes;
import java.util.List;

/**
 * An incomplete chart upload, for snapshots.
 *
 * @param version the version that is copied; 0 for a chart that gets its next version
 * @param touchedLogMillis the arrival of the latest chunk
 * @param pieces the chunks so far, in order
 */
public record ChartUploadSnapshot(
    String workspace,
    String chart,
    int version,
    long upload,
    int chunks,
    long touchedLogMillis,
    List<Bytes> pieces) {
  public ChartUploadSnapshot {
    pieces = List.copyOf(pieces);
  }
}
