package io.seatkeeper.replication.personaldata;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * How much personal data a cell accepts. Each of its nodes holds all records in memory.
 *
 * @param bytes the size of all records' contents
 */
public record PersonalDataLimits(long records, long bytes) {
  /** Applies until a log entry sets others. Replaying old logs depends on these values. */
  static final PersonalDataLimits DEFAULT = new PersonalDataLimits(2_000_000, 256L << 20);

  private static final long HEAP_STEP_BYTES = 256L << 20;

  /**
   * Besides its content, a record was measured to take 370 bytes, or 470 without compressed
   * pointers. Its email address adds about 60. So data at both limits takes 30 to 40 % of the heap.
   */
  private static final PersonalDataLimits PER_STEP = new PersonalDataLimits(125_000, 32L << 20);

  public static PersonalDataLimits forHeap(long heapBytes) {
    long steps = heapBytes / HEAP_STEP_BYTES;
    return new PersonalDataLimits(
        Math.max(DEFAULT.records, steps * PER_STEP.records),
        Math.max(DEFAULT.bytes, steps * PER_STEP.bytes));
  }

  static PersonalDataLimits readFrom(DataInput from) throws IOException {
    return new PersonalDataLimits(from.readLong(), from.readLong());
  }

  void writeTo(DataOutput to) throws IOException {
    to.writeLong(records);
    to.writeLong(bytes);
  }
}
