package io.seatkeeper.core.upload;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.CopyChartChunk;
import io.seatkeeper.core.command.Command.StoreChartChunk;

/**
 * A chunk of a chart upload, from any command that carries one.
 *
 * @param version the version that is copied; 0 for a chart that gets its next version
 */
public record ChartPiece(
    String workspace, String chart, int version, long upload, int chunk, int chunks, Bytes bytes) {

  public static ChartPiece of(StoreChartChunk command) {
    return new ChartPiece(
        command.workspace(),
        command.chart(),
        0,
        command.upload(),
        command.chunk(),
        command.chunks(),
        command.bytes());
  }

  public static ChartPiece of(CopyChartChunk command) {
    return new ChartPiece(
        command.workspace(),
        command.chart(),
        command.version(),
        command.upload(),
        command.chunk(),
        command.chunks(),
        command.bytes());
  }

  public boolean isLast() {
    return chunk == chunks - 1;
  }
}
