package io.seatkeeper.replication.audit;

import io.seatkeeper.core.codec.ChangeCodec;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.server.fuzz.GoldenBytes;
import java.nio.ByteBuffer;
import java.util.List;

/** Blocks of the audit log and the changes in them, behind the hash chain. */
public final class AuditFuzz {
  private AuditFuzz() {}

  public static void fuzzerTestOneInput(byte[] body) {
    AuditBlock read;
    try {
      read = AuditBlock.read(ByteBuffer.wrap(body));
    } catch (UnreadableException expected) {
      return;
    }
    ByteBuffer sealed = read.seal(HashChainLink.START).bytes();
    AuditBlock again = AuditBlock.read(sealed.slice(4, sealed.limit() - 4 - HashChainLink.BYTES));
    if (!again.equals(read)) {
      throw new AssertionError(read + " was written, but read as " + again);
    }
  }

  /** Every golden change, alone and all together. */
  public static List<byte[]> seeds() {
    List<Change> changes =
        GoldenBytes.field("behaviour-1/changes.txt", 0).stream()
            .map(bytes -> ChangeCodec.decode(bytes, 0, bytes.length))
            .toList();
    return List.of(body(changes.subList(0, 1)), body(changes.subList(1, 5)), body(changes));
  }

  private static byte[] body(List<Change> changes) {
    ByteBuffer sealed = new AuditBlock(7, 8, 9, 10, changes).seal(HashChainLink.START).bytes();
    byte[] body = new byte[sealed.limit() - 4 - HashChainLink.BYTES];
    sealed.get(4, body);
    return body;
  }
}
