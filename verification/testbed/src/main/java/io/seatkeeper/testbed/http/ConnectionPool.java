package io.seatkeeper.testbed.http;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/**
 * A bounded pool of keep-alive connections, spread over the nodes of one cluster. Connections are
 * lent in turn, to one exchange at a time, so a retry most likely goes to another node.
 */
public final class ConnectionPool implements ClusterTransport, AutoCloseable {
  static final int CONNECT_MILLIS = 2_000;

  private final Semaphore permits;

  /** Has at least as many connections as there are permits. */
  private final ConcurrentLinkedQueue<DedicatedConnection> unused = new ConcurrentLinkedQueue<>();

  public ConnectionPool(URI url, String key, int size) {
    this(List.of(url), key, size);
  }

  /**
   * A pool without connections yet.
   *
   * @param urls the nodes, {@code http://host:port} each, at least one
   * @param key the API key, sent with every request; empty for none
   * @throws IllegalArgumentException when a URL is of another form
   */
  public ConnectionPool(List<URI> urls, String key, int size) {
    ClusterNodes nodes = new ClusterNodes(urls, key);
    this.permits = new Semaphore(size, true);
    for (int number = 0; number < size; number++) {
      unused.add(
          new DedicatedConnection(
              nodes, number % urls.size(), CONNECT_MILLIS, DedicatedConnection.RESPONSE_MILLIS));
    }
  }

  /** Waits for a connection first. */
  @Override
  public TimedResponse exchange(LoadHttpRequest request) throws IOException, InterruptedException {
    permits.acquire();
    DedicatedConnection connection = unused.remove();
    try {
      return connection.exchange(request);
    } finally {
      unused.add(connection);
      permits.release();
    }
  }

  /** Closes the connections that nobody uses now. */
  @Override
  public void close() {
    int freePermits = permits.drainPermits();
    for (int closedCount = 0; closedCount < freePermits; closedCount++) {
      DedicatedConnection connection = unused.remove();
      connection.close();
      unused.add(connection);
    }
    permits.release(freePermits);
  }
}
