package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.load.ResponseParser;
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

  /** Makes a new connection ready; it still waits for answers. */
  default void greet(SocketChannel channel) throws IOException {
    // Most protocols begin with the first request.
  }

  /** What a client must ask first, once; null for nothing. */
  default @Nullable ByteBuffer enter() {
    return null;
  }

  /** What the client got for that. */
  default void entered(BenchClient benchClient) throws IOException {
    throw new IllegalStateException("nobody has to enter");
  }

  /** Holds the shopper's two seats. */
  ByteBuffer hold(BenchVenueLayout layout, BenchClient benchClient);

  /** Holds the best two seats there are. */
  ByteBuffer holdBest(BenchVenueLayout layout, BenchClient benchClient);

  /** Releases the shopper's two seats. */
  ByteBuffer release(BenchVenueLayout layout, BenchClient benchClient);

  /** Asks for something that costs the system next to nothing. */
  ByteBuffer look();

  /** Whether the answer says that the system has no time now: nothing was done. */
  default boolean turnedAway() {
    return false;
  }

  /**
   * Whether the answer says that it was done, and not that the seats are gone.
   *
   * @throws IOException when it says anything else
   */
  boolean granted() throws IOException;

  /**
   * Gives a shopper the seats that the answer names, the best ones.
   *
   * @throws IOException when it names none
   */
  void takeBest(BenchClient benchClient) throws IOException;
}
