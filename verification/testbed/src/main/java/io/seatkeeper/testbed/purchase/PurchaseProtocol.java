package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.driver.Transport;
import java.io.IOException;

/**
 * Encodes a purchase's requests and checks the responses. For one thread.
 *
 * @param <R> a request
 */
interface PurchaseProtocol<R> {
  Transport<R> transport();

  /** It must be sent before the next one is encoded. */
  R encodeRequest(PurchaseStep step, Purchase purchase);

  /**
   * Reads the last response.
   *
   * @return false if the step needs another request
   * @throws IOException if the step has failed
   */
  boolean isDone(PurchaseStep step, Purchase purchase) throws IOException;
}
