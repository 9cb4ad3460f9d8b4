package io.seatkeeper.testbed.load;

import java.nio.ByteBuffer;

/**
 * Writes numbers with leading zeros, which HTTP allows, so that a request's length is known in
 * advance.
 */
public final class PaddedNumber {
  private PaddedNumber() {}

  public static void write(ByteBuffer buffer, long number, int digits) {
    int end = buffer.position() + digits;
    long left = number;
    for (int digit = 1; digit <= digits; digit++) {
      buffer.put(end - digit, (byte) ('0' + left % 10));
      left /= 10;
    }
    buffer.position(end);
  }
}
