package io.seatkeeper.server.fuzz;

import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.snapshot.SnapshotCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Snapshots, from inside their frames: the check sums are put right, so that what is behind them is
 * reached.
 */
public final class SnapshotFuzz {
  private static final int HEAD_BYTES = 5;
  private static final int CHECK_BYTES = 4;

  private SnapshotFuzz() {}

  public static void fuzzerTestOneInput(byte[] content) throws IOException {
    List<byte[]> frames = new ArrayList<>(List.of(frame(content)));
    SeatEngine restored;
    try {
      restored = SnapshotCodec.restore(() -> frames.isEmpty() ? null : frames.removeFirst());
    } catch (UnreadableException expected) {
      return;
    }
    restored.verify();
  }

  private static byte[] frame(byte[] content) {
    byte[] frame = new byte[HEAD_BYTES + content.length + CHECK_BYTES];
    ByteBuffer.wrap(frame).put((byte) 1).putInt(0).put(content);
    CRC32C check = new CRC32C();
    check.update(frame, 0, frame.length - CHECK_BYTES);
    ByteBuffer.wrap(frame).putInt(frame.length - CHECK_BYTES, (int) check.getValue());
    return frame;
  }

  static List<byte[]> seeds() {
    return Stream.of("behaviour-1", "behaviour-2", "behaviour-3")
        .flatMap(folder -> GoldenBytes.field(folder + "/snapshot.txt", 0).stream())
        .map(frame -> Arrays.copyOfRange(frame, HEAD_BYTES, frame.length - CHECK_BYTES))
        .toList();
  }
}
