package io.seatkeeper.replication.entry;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.failure.StateDivergedException;
import io.seatkeeper.server.fuzz.Engines;
import io.seatkeeper.server.fuzz.GoldenBytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Log entries, applied to engines that have sold something (the first byte says which): what can be
 * read may be rejected, but breaks nothing.
 */
public final class EntryFuzz {
  private static final int COMMANDS_AN_ENTRY = 8;

  private EntryFuzz() {}

  public static void fuzzerTestOneInput(byte[] bytes) {
    if (bytes.length == 0) {
      return;
    }
    SeatEngine engine = Engines.any(bytes[0]);
    try {
      EntryFormat.Reader entry = new EntryFormat.Reader(Arrays.copyOfRange(bytes, 1, bytes.length));
      for (int command = 0; command < entry.commandCount(); command++) {
        entry.nextCommand();
        Request request = CommandCodec.decode(entry.bytes(), entry.offset(), entry.length());
        Engines.assertNothingFenced(
            engine.apply(
                engine.view().index() + 1, entry.logMillis(), entry.wallMillis(), request));
      }
    } catch (UnreadableException | StateDivergedException expected) {
      return;
    }
    Engines.assertSound(engine);
  }

  /** The golden sale, move and orders, several commands an entry. */
  public static List<byte[]> seeds() {
    List<byte[]> seeds = new ArrayList<>();
    add(seeds, 0, GoldenBytes.field("behaviour-1/log.txt", 4));
    add(seeds, 0, GoldenBytes.field("behaviour-1/requests.txt", 0));
    add(seeds, 1, GoldenBytes.field("behaviour-2/move.txt", 4));
    add(seeds, 2, GoldenBytes.field("behaviour-3/orders.txt", 3));
    return seeds;
  }

  private static void add(List<byte[]> seeds, int engine, List<byte[]> commands) {
    for (int from = 0; from < commands.size(); from += COMMANDS_AN_ENTRY) {
      int to = Math.min(from + COMMANDS_AN_ENTRY, commands.size());
      byte[] entry = EntryFormat.write(200_000, 1_700_000_000_000L, commands.subList(from, to));
      byte[] seed = new byte[entry.length + 1];
      seed[0] = (byte) engine;
      System.arraycopy(entry, 0, seed, 1, entry.length);
      seeds.add(seed);
    }
  }
}
