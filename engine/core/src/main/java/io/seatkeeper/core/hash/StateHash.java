package io.seatkeeper.core.hash;

/**
 * A 64-bit fingerprint of a shard's whole state, updated incrementally.
 *
 * <p>It is the wrapping sum of one well-mixed term per element of the state, so it depends on
 * neither insertion order nor storage location. {@code StateHashTerms} defines the terms; {@code
 * FullStateHash} lists what is covered and recomputes the sum.
 */
public final class StateHash {
  private long sum;

  public long value() {
    return sum;
  }

  public void set(long value) {
    sum = value;
  }

  public void add(long term) {
    sum += term;
  }

  public void remove(long term) {
    sum -= term;
  }

  public void replace(long before, long after) {
    sum += after - before;
  }

  /**
   * A bijection of 64-bit numbers in which every bit of the input touches every bit of the output.
   */
  public static long mix(long value) {
    long bits = value;
    bits = (bits ^ (bits >>> 32)) * 0xD6E8FEB86659FD93L;
    bits = (bits ^ (bits >>> 32)) * 0xD6E8FEB86659FD93L;
    return bits ^ (bits >>> 32);
  }

  /** Cheaply adds a value to an order-dependent hash. The result must be mixed at the end. */
  public static long fold(long hash, long value) {
    long bits = (hash ^ value) * 0x9E3779B97F4A7C15L;
    return bits ^ (bits >>> 32);
  }

  /** The hash of a text; the same on every machine. */
  public static long of(String text) {
    long hash = text.length();
    for (int i = 0; i < text.length(); i++) {
      hash = fold(hash, text.charAt(i));
    }
    return mix(hash);
  }
}
