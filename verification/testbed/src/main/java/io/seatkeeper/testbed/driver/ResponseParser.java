package io.seatkeeper.testbed.driver;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Parses the responses of one protocol. A thread reuses one instance for all its responses, because
 * tens of thousands arrive per second.
 */
public interface ResponseParser {
  /** Starts over with the bytes of a response that have arrived so far. */
  void resume(byte[] received);

  /** A heap buffer, positioned behind the received bytes and with room for more. */
  ByteBuffer buffer();

  byte[] receivedBytes();

  /**
   * Whether the whole response has arrived.
   *
   * @throws IOException if it is malformed, too long, or followed by another
   */
  boolean isComplete() throws IOException;
}
