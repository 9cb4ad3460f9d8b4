package io.seatkeeper.core.snapshot;

import io.seatkeeper.core.codec.Snapshot;
import io.seatkeeper.core.codec.SnapshotFraming;
import io.seatkeeper.core.codec.SnapshotReader;
import io.seatkeeper.core.codec.format.FrameSource;
import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.failure.StateDivergedException;
import io.seatkeeper.core.state.DeletedEvent;
import java.io.IOException;
import java.lang.ref.Reference;

/**
 * Encodes engine snapshots as frames of bytes.
 *
 * <p>Each frame has a number and a checksum. Together the frames hold a sequence of parts, from a
 * header with the state hash to a trailer with the number of parts.
 */
public final class SnapshotCodec {
  public static final int MAX_FRAME_BYTES = SnapshotFraming.MAX_BYTES;

  private SnapshotCodec() {}

  /** A copy of the engine's state; costs copies of arrays, on the thread that applies. */
  public static Snapshot capture(SeatEngine engine) {
    return new Snapshot(engine.image());
  }

  /** One part of a purged event, as the snapshot of a shard of its own. */
  public static Snapshot of(DeletedEvent event, int part) {
    return new Snapshot(event.partSnapshot(part));
  }

  /**
   * Restores an engine from a snapshot. Reads nothing beyond its last frame.
   *
   * @throws UnknownFormatException when a newer build wrote them: this one must be upgraded
   * @throws UnreadableException when frames are missing or altered, do not fit together, or restore
   *     to another state hash than they announce; says which
   * @throws IOException when the source throws it
   */
  public static SeatEngine restore(FrameSource source) throws IOException {
    SnapshotReader reader = new SnapshotReader(source, SeatEngine.NEWEST_FEATURE_VERSION);
    try {
      return SeatEngine.fromSnapshot(reader.read());
    } catch (UnreadableException e) {
      throw e;
    } catch (StateDivergedException e) {
      throw new UnreadableException("the snapshot is not what was copied: " + e.getMessage(), e);
    } catch (RuntimeException e) {
      throw new UnreadableException("the snapshot does not hang together: " + e.getMessage(), e);
    } finally {
      // It has the venues that events go on with, which would be read again otherwise.
      Reference.reachabilityFence(reader);
    }
  }
}
