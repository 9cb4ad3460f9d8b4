package io.seatkeeper.testbed.http;

import io.seatkeeper.testbed.driver.NotSentException;
import java.io.IOException;

/** The transport for requests to the nodes of one cluster. */
@FunctionalInterface
public interface ClusterTransport {
  /**
   * Sends, and reads the response. Where a node cannot be reached the others are tried at once.
   *
   * @throws NotSentException when no node can be reached
   * @throws IOException when the connection broke: the node may or may not have acted
   */
  TimedResponse exchange(LoadHttpRequest request) throws IOException, InterruptedException;

  /**
   * A response and the time since its request went out, in nanoseconds.
   *
   * @param wireNanos without the wait for a connection
   */
  record TimedResponse(LoadHttpResponse response, long wireNanos) {}
}
