package io.seatkeeper.replication.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Reads the framing of a Raft log segment: {@code RaftLog1}, then for each entry its length as a
 * variable-length integer, its bytes (term, then index first), and the CRC32C of both.
 */
final class LogEntryScanner {
  static final byte[] HEADER = "RaftLog1".getBytes(US_ASCII);

  private static final int SECTOR_BYTES = 512;
  private static final int MAX_LENGTH_BYTES = 5;
  private static final int CHECKSUM_BYTES = 4;
  private static final long MAX_FOLLOWING = 1_000_000;
  private static final int TERM_TAG = 8;
  private static final int INDEX_TAG = 16;

  private final byte[] bytes;
  private int position = HEADER.length;
  private int contentStart;
  private int contentEnd;

  LogEntryScanner(byte[] bytes) {
    this.bytes = bytes;
  }

  boolean hasHeader() {
    return bytes.length >= HEADER.length
        && Arrays.equals(bytes, 0, HEADER.length, HEADER, 0, HEADER.length);
  }

  /** Whether the header is only partly there, and nothing else is. */
  boolean hasTornHeader() {
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] != 0 && (i >= HEADER.length || bytes[i] != HEADER[i])) {
        return false;
      }
    }
    return !hasHeader();
  }

  /** The offset of the next entry. */
  int position() {
    return position;
  }

  /** Steps over the entry at the position if it is whole and has the index. */
  boolean nextEntry(long index) {
    if (!isIntact(position) || indexOf(contentStart, contentEnd) != index) {
      return false;
    }
    position = contentEnd + CHECKSUM_BYTES;
    return true;
  }

  /** The bytes of the entry that was stepped over last. */
  byte[] content() {
    return Arrays.copyOfRange(bytes, contentStart, contentEnd);
  }

  /** Whether nothing but zeros follows. */
  boolean isAtEnd() {
    return lastNonZero() < position;
  }

  /**
   * Whether what follows can be an entry whose writing was cut short. It is the last one, and a
   * sector of it, or what the entry has of a sector, never reached the disk and is still zero. If
   * an entry is complete or others follow, its bytes were changed after they were written.
   *
   * @param index the entry's index
   */
  boolean isTorn(long index) {
    int last = lastNonZero();
    for (int candidate = position + 1; candidate <= last; candidate++) {
      if (beginsLaterEntry(candidate, index) && isIntact(candidate)) {
        return false;
      }
    }
    // An entry that begins with a sector's last byte loses only that byte with the sector, which
    // must not be taken for a changed length.
    return isZeroToSectorEnd(position) || (!isIntactWithOtherLength() && hasEmptySector());
  }

  /**
   * Steps over an entry that is whole but for its first or last byte, if that is all it has of a
   * sector that may never have reached the disk. Puts the byte back into the array: the checksum
   * says which it was.
   */
  boolean nextEntryWithByteRestored(long index) {
    if (sectorEnd(position) == position + 1 && nextEntryWithByteRestored(index, position)) {
      return true;
    }
    if (!readLength(position)) {
      return false;
    }
    int last = contentEnd + CHECKSUM_BYTES - 1;
    return last % SECTOR_BYTES == 0 && nextEntryWithByteRestored(index, last);
  }

  private boolean nextEntryWithByteRestored(long index, int at) {
    if (at >= bytes.length || !isZeroToSectorEnd(at)) {
      return false;
    }
    int start = position;
    for (int value = 1; value < 256; value++) {
      bytes[at] = (byte) value;
      if (nextEntry(index) && isReadable()) {
        return true;
      }
      position = start;
    }
    bytes[at] = 0;
    return false;
  }

  private boolean isReadable() {
    try {
      return LogEntryProto.parseFrom(content()).getTerm() > 0;
    } catch (InvalidProtocolBufferException _) {
      return false;
    }
  }

  /** Whether the first fields are those of an entry that may follow; cheap. */
  private boolean beginsLaterEntry(int at, long index) {
    if (bytes[at] == 0 || !readLength(at) || contentEnd > bytes.length - CHECKSUM_BYTES) {
      return false;
    }
    long foundIndex = indexOf(contentStart, contentEnd);
    return bytes[contentStart] == TERM_TAG
        && foundIndex > index
        && foundIndex - index <= MAX_FOLLOWING;
  }

  /** Whether one changed byte in the length explains why the entry is incomplete. */
  private boolean isIntactWithOtherLength() {
    for (int place = position; place < position + MAX_LENGTH_BYTES; place++) {
      if (place >= bytes.length) {
        return false;
      }
      byte original = bytes[place];
      try {
        for (int other = 0; other < 256; other++) {
          bytes[place] = (byte) other;
          if (other != (original & 0xff) && isIntact(position)) {
            return true;
          }
        }
      } finally {
        bytes[place] = original;
      }
    }
    return false;
  }

  /** Whether the entry at the position lacks a sector, or the part of one that it covers. */
  private boolean hasEmptySector() {
    if (!readLength(position) || contentEnd + CHECKSUM_BYTES > bytes.length) {
      return true;
    }
    int end = contentEnd + CHECKSUM_BYTES;
    for (int from = position; from < end; ) {
      int to = Math.min(end, sectorEnd(from));
      if (isZero(from, to)) {
        return true;
      }
      from = to;
    }
    return false;
  }

  private boolean isZeroToSectorEnd(int from) {
    return isZero(from, Math.min(bytes.length, sectorEnd(from)));
  }

  private static int sectorEnd(int at) {
    return (at / SECTOR_BYTES + 1) * SECTOR_BYTES;
  }

  private boolean isIntact(int at) {
    if (at >= bytes.length || bytes[at] == 0 || !readLength(at)) {
      return false;
    }
    if (contentEnd > bytes.length - CHECKSUM_BYTES) {
      return false;
    }
    if (indexOf(contentStart, contentEnd) < 0) {
      return false;
    }
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, at, contentEnd - at);
    return (int) checksum.getValue() == ByteBuffer.wrap(bytes).getInt(contentEnd);
  }

  /** Reads a length and notes where the content is; false when it is none. */
  private boolean readLength(int at) {
    long length = 0;
    for (int i = 0; i < MAX_LENGTH_BYTES && at + i < bytes.length; i++) {
      int part = bytes[at + i];
      length |= (long) (part & 0x7f) << (7 * i);
      if (part >= 0) {
        contentStart = at + i + 1;
        if (length <= 0 || length > Integer.MAX_VALUE - contentStart - CHECKSUM_BYTES) {
          return false;
        }
        contentEnd = contentStart + (int) length;
        return true;
      }
    }
    return false;
  }

  /** The index in an entry's first fields, or -1 when it does not begin like an entry. */
  private long indexOf(int from, int to) {
    int at = from;
    if (at < to && bytes[at] == TERM_TAG) {
      at++;
      while (at < to && bytes[at] < 0) {
        at++;
      }
      at++;
    }
    if (at >= to || at >= bytes.length) {
      return -1;
    }
    if (bytes[at] != INDEX_TAG) {
      return 0;
    }
    long index = 0;
    int shift = 0;
    for (at++; at < to && at < bytes.length && shift < 64; at++, shift += 7) {
      index |= (long) (bytes[at] & 0x7f) << shift;
      if (bytes[at] >= 0) {
        return index;
      }
    }
    return -1;
  }

  private int lastNonZero() {
    int last = bytes.length - 1;
    while (last >= 0 && bytes[last] == 0) {
      last--;
    }
    return last;
  }

  private boolean isZero(int from, int to) {
    for (int i = from; i < to; i++) {
      if (bytes[i] != 0) {
        return false;
      }
    }
    return true;
  }
}
