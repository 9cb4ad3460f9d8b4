package io.seatkeeper.core.state;

import java.util.Arrays;

/** A compact sequential encoding of numbers and strings; small values take one byte. */
final class PackedNumbers {
  private static final int LONGEST_NUMBER = 10;

  private byte[] bytes;
  private int end;

  PackedNumbers() {
    this(new byte[64], 0);
  }

  private PackedNumbers(byte[] bytes, int end) {
    this.bytes = bytes;
    this.end = end;
  }

  int end() {
    return end;
  }

  /** Adds a number; those near zero take the fewest bytes. */
  void add(long number) {
    addBits((number << 1) ^ (number >> 63));
  }

  /** Adds a fixed-width number, for uniformly distributed values. */
  void addLong(long number) {
    makeRoom(Long.BYTES);
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      bytes[end++] = (byte) (number >>> shift);
    }
  }

  void add(String text) {
    addBits(text.length());
    for (int at = 0; at < text.length(); at++) {
      addBits(text.charAt(at));
    }
  }

  /** Appends a byte range of another buffer. */
  void add(PackedNumbers others, int from, int to) {
    makeRoom(to - from);
    System.arraycopy(others.bytes, from, bytes, end, to - from);
    end += to - from;
  }

  private void addBits(long number) {
    makeRoom(LONGEST_NUMBER);
    long left = number;
    while ((left & ~0x7FL) != 0) {
      bytes[end++] = (byte) (left | 0x80);
      left >>>= 7;
    }
    bytes[end++] = (byte) left;
  }

  private void makeRoom(int more) {
    if (end + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, end + more));
    }
  }

  /** A copy without spare capacity. */
  PackedNumbers copy() {
    return new PackedNumbers(Arrays.copyOf(bytes, end), end);
  }

  Reader from(int place) {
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

    int at() {
      return at;
    }

    long number() {
      long bits = bits();
      return (bits >>> 1) ^ -(bits & 1);
    }

    int integer() {
      return (int) number();
    }

    long longNumber() {
      long number = 0;
      for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
        number |= (bytes[at++] & 0xFFL) << shift;
      }
      return number;
    }

    String text() {
      char[] text = new char[(int) bits()];
      for (int character = 0; character < text.length; character++) {
        text[character] = (char) bits();
      }
      return new String(text);
    }

    private long bits() {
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
