package io.seatkeeper.server.fuzz;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.ActivateGroupChunk;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.failure.StateDivergedException;
import io.seatkeeper.core.outcome.ApplyResult;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Groups that arrive from another shard, at one that has their charts; the check sum is put right.
 * Whatever is in them, the shard becomes nothing that does not hang together.
 */
public final class GroupFuzz {
  private static final int CHECK_BYTES = 4;

  private GroupFuzz() {}

  public static void fuzzerTestOneInput(byte[] content) {
    byte[] bytes = Arrays.copyOf(content, content.length + CHECK_BYTES);
    CRC32C check = new CRC32C();
    check.update(content);
    ByteBuffer.wrap(bytes).putInt(content.length, (int) check.getValue());
    SeatEngine engine = Engines.destination();
    ActivateGroupChunk arrival =
        new ActivateGroupChunk("season", 2, "elsewhere", 1, 0, 1, Bytes.copyOf(bytes));
    try {
      ApplyResult applied =
          engine.apply(
              engine.view().index() + 1,
              engine.view().logMillis(),
              engine.view().wallMillis(),
              Request.unkeyed(arrival));
      Engines.assertNothingFenced(applied);
    } catch (StateDivergedException newerBuild) {
      return;
    }
    Engines.assertSound(engine);
  }

  static List<byte[]> seeds() {
    return Stream.of("behaviour-2", "behaviour-3")
        .flatMap(folder -> GoldenBytes.field(folder + "/group.txt", 0).stream())
        .map(bytes -> Arrays.copyOf(bytes, bytes.length - CHECK_BYTES))
        .toList();
  }
}
