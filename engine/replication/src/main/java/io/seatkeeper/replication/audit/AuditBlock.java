package io.seatkeeper.replication.audit;

import io.seatkeeper.core.codec.ChangeCodec;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.outcome.Change;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The changes that one log entry made to one event.
 *
 * <pre>
 * length of what follows, without the link   4 bytes
 * log index, log time, wall time             8 + 8 + 8 bytes
 * version before the first change            8 bytes
 * number of changes                          4 bytes
 * changes: length, bytes                     4 bytes + length
 * link                                       32 bytes
 * </pre>
 */
record AuditBlock(
    long index, long logMillis, long wallMillis, long versionBefore, List<Change> changes) {
  private static final int FIXED_BYTES = 36;
  private static final int VERSION_OFFSET = 24;
  private static final int LENGTH_BYTES = 4;

  /** The block's bytes, sealed after {@code previous}. */
  SealedBlock seal(HashChainLink previous) {
    List<byte[]> records = new ArrayList<>(changes.size());
    int length = FIXED_BYTES;
    for (Change change : changes) {
      byte[] bytes = ChangeCodec.encode(change);
      records.add(bytes);
      length += 4 + bytes.length;
    }
    ByteBuffer block = ByteBuffer.allocate(4 + length + HashChainLink.BYTES);
    block.putInt(length);
    block.putLong(index).putLong(logMillis).putLong(wallMillis).putLong(versionBefore);
    block.putInt(changes.size());
    for (byte[] bytes : records) {
      block.putInt(bytes.length).put(bytes);
    }
    HashChainLink link = previous.nextLink(block.duplicate().flip());
    link.write(block);
    return new SealedBlock(block.flip(), link, lastVersion());
  }

  /** The event's version after the last change. */
  long lastVersion() {
    return changes.isEmpty() ? versionBefore : changes.getLast().eventVersion();
  }

  record SealedBlock(ByteBuffer bytes, HashChainLink link, long lastVersion) {}

  /** Whether all changes of the blocks before this one are at or before a version or log index. */
  static boolean startsAtOrBefore(ByteBuffer body, long version, long index) {
    return body.remaining() >= FIXED_BYTES
        && (body.getLong(body.position()) <= index
            || body.getLong(body.position() + VERSION_OFFSET) <= version);
  }

  /**
   * Reads what follows the length, without the link.
   *
   * @throws UnreadableException when it is no block
   */
  static AuditBlock read(ByteBuffer body) {
    if (body.remaining() < FIXED_BYTES) {
      throw new UnreadableException("a block of " + body.remaining() + " bytes is truncated");
    }
    long index = body.getLong();
    long logMillis = body.getLong();
    long wallMillis = body.getLong();
    long versionBefore = body.getLong();
    int count = body.getInt();
    if (count < 0 || count > body.remaining() / LENGTH_BYTES) {
      throw new UnreadableException(
          "a block with room for " + body.remaining() + " bytes cannot have " + count + " changes");
    }
    List<Change> changes = new ArrayList<>(count);
    for (int change = 0; change < count; change++) {
      int length = body.remaining() < LENGTH_BYTES ? -1 : body.getInt();
      if (length < 0 || length > body.remaining()) {
        throw new UnreadableException("a block ends within change " + change);
      }
      changes.add(ChangeCodec.decode(body.array(), body.arrayOffset() + body.position(), length));
      body.position(body.position() + length);
    }
    if (body.hasRemaining()) {
      throw new UnreadableException("a block has trailing bytes after its last change");
    }
    return new AuditBlock(index, logMillis, wallMillis, versionBefore, changes);
  }
}
