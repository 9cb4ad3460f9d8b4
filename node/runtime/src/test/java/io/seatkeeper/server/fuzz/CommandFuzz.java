package io.seatkeeper.server.fuzz;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.command.Request;
import java.util.List;

/** Requests of the log: what can be read is written and read again as the same. */
public final class CommandFuzz {
  private CommandFuzz() {}

  public static void fuzzerTestOneInput(byte[] bytes) {
    Request read;
    try {
      read = CommandCodec.decode(bytes, 0, bytes.length);
    } catch (UnreadableException expected) {
      return;
    }
    byte[] written = CommandCodec.encode(read);
    Request again = CommandCodec.decode(written, 0, written.length);
    if (!again.equals(read)) {
      throw new AssertionError(read + " was written, but read as " + again);
    }
  }

  static List<byte[]> seeds() {
    return GoldenBytes.field("behaviour-1/requests.txt", 0);
  }
}
