package io.seatkeeper.testbed.load;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Parses the responses of one protocol. A thread reuses one instance for all its responses, because
 * tens of thousands arrive per second.
 */
public interface ResponseParser {
  /** Room for the rest of an answer that begins so. */
  ByteBuffer startWith(byte[] begun);

  /** What there is of an answer that is not complete. */
  byte[] soFar();

  /**
   * Whether all of the answer is there.
   *
   * @throws IOException when it is none, is too long, or is followed by another
   */
  boolean complete() throws IOException;
}
