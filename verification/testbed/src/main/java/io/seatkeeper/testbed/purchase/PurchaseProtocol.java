package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.driver.ResponseParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** Encodes a purchase's requests and checks the responses. For one thread. */
interface PurchaseProtocol {
  ResponseParser parser();

  /** Makes a new connection ready; it is still blocking. */
  void handshake(SocketChannel channel) throws IOException;

  /** It must be sent before the next one is encoded. */
  ByteBuffer encodeRequest(PurchaseStep step, Purchase purchase);

  /**
   * Reads the last response.
   *
   * @return false if the step needs another request
   * @throws IOException if the step has failed
   */
  boolean isDone(PurchaseStep step, Purchase purchase) throws IOException;
}
