package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.driver.Transport;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The client protocol of a benchmarked system: encodes requests and interprets the last response.
 * Single-threaded; each request must be sent before the next is encoded.
 *
 * @param <R> a request
 */
interface BenchProtocol<R> {
  Transport<R> transport();

  /** Returns the request that each client sends first, once; null for none. */
  default @Nullable R encodeTokenRequest(BenchClient benchClient) {
    return null;
  }

  default void readHoldToken(BenchClient benchClient) throws IOException {
    throw new IllegalStateException("nobody has to enter");
  }

  R encodeHold(BenchClient benchClient);

  R encodeRelease(BenchClient benchClient);

  /** Whether the request was shed without effect. */
  default boolean isOverloaded() {
    return false;
  }

  /**
   * Returns true on success, and false if the seats are taken.
   *
   * @throws IOException on any other response
   */
  boolean isGranted() throws IOException;
}
