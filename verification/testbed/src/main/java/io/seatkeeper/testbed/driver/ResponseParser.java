package io.seatkeeper.testbed.driver;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Parses the responses of one protocol. A thread reuses one instance for all its responses, because
 * tens of thousands arrive per second.
 */
public interface ResponseParser {
  /** Resets the buffer to a partial response, and returns it for reading the rest. */
  ByteBuffer resumeBuffer(byte[] begun);

  byte[] receivedBytes();

  /**
   * Whether the whole response has arrived.
   *
   * @throws IOException if it is malformed, too long, or followed by another
   */
  boolean isComplete() throws IOException;
}
