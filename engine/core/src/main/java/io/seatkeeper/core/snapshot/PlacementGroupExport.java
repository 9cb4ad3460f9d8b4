package io.seatkeeper.core.snapshot;

import io.seatkeeper.core.codec.PlacementGroupExportDecoder;
import io.seatkeeper.core.codec.PlacementGroupExportDecoder.ChartReference;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.state.PlacementGroupContent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a frozen placement group, which can be written while the engine keeps running.
 *
 * <p>Two replicas that applied the same index export the same bytes.
 */
public final class PlacementGroupExport {
  /** The size of every chunk but the last: below 512 KiB with its envelope. */
  public static final int CHUNK_BYTES = 500_000;

  private final PlacementGroupContent content;

  private PlacementGroupExport(PlacementGroupContent content) {
    this.content = content;
  }

  /**
   * A copy of a group that is frozen for the move with this epoch, or null when it is not; copies
   * arrays, on the thread that applies.
   */
  public static @Nullable PlacementGroupExport capture(
      SeatEngine engine, String group, long epoch) {
    PlacementGroupContent content = engine.groupContent(group, epoch);
    return content == null ? null : new PlacementGroupExport(content);
  }

  /** The charts that the other shard must have first. */
  public List<ChartReference> charts() {
    return content.charts().stream().map(ChartReference::of).toList();
  }

  /** All bytes; may be called on any thread, and again. */
  public byte[] bytes() {
    return PlacementGroupExportDecoder.write(content);
  }

  /** The bytes in chunks for {@code ActivateGroupChunk}, in order. */
  public List<Bytes> chunks() {
    byte[] bytes = bytes();
    List<Bytes> pieces = new ArrayList<>();
    for (int from = 0; from < bytes.length; from += CHUNK_BYTES) {
      int to = Math.min(from + CHUNK_BYTES, bytes.length);
      pieces.add(Bytes.copyOf(Arrays.copyOfRange(bytes, from, to)));
    }
    return pieces;
  }
}
