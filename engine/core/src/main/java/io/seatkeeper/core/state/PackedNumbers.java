package io.seatkeeper.core.state;

import java.util.Arrays;

/** A compact sequential encoding of numbers and strings; small values take one byte. */
final class PackedNumbers {
  private static final int MAX_VARINT_BYTES = 10;

  private byte[] bytes;
  private int end;

  PackedNumbers() {
    this(new byte[64], 0);
  }

  private PackedNumbers(byte[] bytes, int end) {
    this.bytes = bytes;
    this.end = end;
  }

  int endOffset() {
    return end;
  }

  /** Adds a number; those near zero take the fewest bytes. */
  void add(long number) {
    addVarint((number << 1) ^ (number >> 63));
  }

  /** Adds a fixed-width number, for uniformly distributed values. */
  void addLong(long number) {
    ensureCapacity(Long.BYTES);
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      bytes[end++] = (byte) (number >>> shift);
    }
  }

  void add(String text) {
    addVarint(text.length());
    for (int i = 0; i < text.length(); i++) {
      addVarint(text.charAt(i));
    }
  }

  /** Appends a byte range of another buffer. */
  void add(PackedNumbers others, int from, int to) {
    ensureCapacity(to - from);
    System.arraycopy(others.bytes, from, bytes, end, to - from);
    end += to - from;
  }

  private void addVarint(long number) {
    ensureCapacity(MAX_VARINT_BYTES);
    long left = number;
    while ((left & ~0x7FL) != 0) {
      bytes[end++] = (byte) (left | 0x80);
      left >>>= 7;
    }
    bytes[end++] = (byte) left;
  }

  private void ensureCapacity(int extraBytes) {
    if (end + extraBytes > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, end + extraBytes));
    }
  }

  /** A copy without spare capacity. */
  PackedNumbers copy() {
    return new PackedNumbers(Arrays.copyOf(bytes, end), end);
  }

  Reader readerAt(int place) {
    return new Reader(bytes, place);
  }

  /** Gives the numbers in the order in which they were added. */
  static final class Reader {
    private final byte[] bytes;
    private int at;

    private Reader(byte[] bytes, int at) {
      this.bytes = bytes;
      this.at = at;
    }

    int offset() {
      return at;
    }

    long readNumber() {
      long bits = readVarint();
      return (bits >>> 1) ^ -(bits & 1);
    }

    int readInt() {
      return (int) readNumber();
    }

    long readFixedLong() {
      long number = 0;
      for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
        number |= (bytes[at++] & 0xFFL) << shift;
      }
      return number;
    }

    String readString() {
      char[] text = new char[(int) readVarint()];
      for (int character = 0; character < text.length; character++) {
        text[character] = (char) readVarint();
      }
      return new String(text);
    }

    private long readVarint() {
      long bits = 0;
      int shift = 0;
      byte next = bytes[at++];
      while (next < 0) {
        bits |= (next & 0x7FL) << shift;
        shift += 7;
        next = bytes[at++];
      }
      return bits | (long) next << shift;
    }
  }
}
