package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.driver.ResponseParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * The client protocol of a benchmarked system: encodes requests and interprets the last response.
 * Single-threaded; each request must be sent before the next is encoded.
 */
interface BenchProtocol {
  ResponseParser parser();

  /** Prepares a new connection, which is still blocking. */
  default void handshake(SocketChannel channel) throws IOException {
    // Most protocols begin with the first request.
  }

  /** Returns the request that each client sends first, once; null for none. */
  default @Nullable ByteBuffer encodeTokenRequest() {
    return null;
  }

  default void readHoldToken(BenchClient benchClient) throws IOException {
    throw new IllegalStateException("nobody has to enter");
  }

  ByteBuffer encodeHold(BenchVenueLayout layout, BenchClient benchClient);

  ByteBuffer encodeHoldBest(BenchVenueLayout layout, BenchClient benchClient);

  ByteBuffer encodeRelease(BenchVenueLayout layout, BenchClient benchClient);

  /** Encodes a request that costs the system almost nothing. */
  ByteBuffer encodePing();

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

  void readBestSeats(BenchClient benchClient) throws IOException;
}
