package io.seatkeeper.core.codec;

import io.seatkeeper.core.codec.format.UnreadableException;
import java.util.List;

/** Reads columns of numbers from protobuf messages. */
final class ProtobufColumnReader {
  private ProtobufColumnReader() {}

  static int[] toIntArray(List<Integer> column) {
    int[] numbers = new int[column.size()];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = column.get(i);
    }
    return numbers;
  }

  static long[] toLongArray(List<Long> column) {
    long[] numbers = new long[column.size()];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = column.get(i);
    }
    return numbers;
  }

  /**
   * Checks the length of a column.
   *
   * @throws UnreadableException when it is longer or shorter
   */
  static void requireSize(String column, int size, int expected) {
    if (size != expected) {
      throw new UnreadableException(
          "a column of " + column + " has " + size + " values, not " + expected);
    }
  }
}
