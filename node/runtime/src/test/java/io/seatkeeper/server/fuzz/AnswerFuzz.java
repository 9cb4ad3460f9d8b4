package io.seatkeeper.server.fuzz;

import io.seatkeeper.core.codec.OutcomeCodec;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.outcome.Outcome;
import java.util.List;

/** Outcomes, as nodes send them to each other and snapshots keep them. */
public final class AnswerFuzz {
  private AnswerFuzz() {}

  public static void fuzzerTestOneInput(byte[] bytes) {
    Outcome read;
    try {
      read = OutcomeCodec.decode(bytes, 0, bytes.length);
    } catch (UnreadableException expected) {
      return;
    }
    byte[] written = OutcomeCodec.encode(read);
    Outcome again = OutcomeCodec.decode(written, 0, written.length);
    if (!again.equals(read)) {
      throw new AssertionError(read + " was written, but read as " + again);
    }
  }

  static List<byte[]> seeds() {
    return GoldenBytes.field("behaviour-1/outcomes.txt", 0);
  }
}
