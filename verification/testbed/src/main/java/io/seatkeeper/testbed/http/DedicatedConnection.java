package io.seatkeeper.testbed.http;

import io.seatkeeper.testbed.driver.LoadConnection;
import io.seatkeeper.testbed.driver.NotSentException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One keep-alive connection to a cluster, opened on first use and used by one caller at a time.
 *
 * <p>It has a preferred node. While that node is being avoided, it uses the next healthy one, and
 * switches back afterwards.
 */
public final class DedicatedConnection implements ClusterTransport, AutoCloseable {
  /** The usual time for which a node may be silent. */
  public static final int RESPONSE_MILLIS = 15_000;

  /** Unused for longer, it may have been closed by the server, which is no failure. */
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ClusterNodes nodes;
  private final int home;
  private final int connectMillis;
  private final int responseMillis;
  private @Nullable LoadConnection connection;
  private @Nullable NodeEndpointHealth node;
  private long generation;
  private long usedNanos;

  /**
   * Connects on first use.
   *
   * @param home the index of the preferred node
   */
  public DedicatedConnection(ClusterNodes nodes, int home, int connectMillis, int responseMillis) {
    this.nodes = nodes;
    this.home = home;
    this.connectMillis = connectMillis;
    this.responseMillis = responseMillis;
  }

  @Override
  public TimedResponse exchange(LoadHttpRequest request) throws IOException {
    long sentNanos = System.nanoTime();
    LoadConnection open = connect();
    NodeEndpointHealth to = node();
    RawHttpResponse parser = new RawHttpResponse();
    LoadHttpResponse response = null;
    boolean silent = false;
    try {
      open.exchange(request.encode(to.commonHeaders()), parser, responseMillis);
      response = parser.copy();
      to.recordSuccess();
    } catch (SocketTimeoutException e) {
      silent = true;
      to.recordTimeout(generation, sentNanos);
      throw e;
    } finally {
      if (response == null && !silent) {
        to.recordFailure(generation);
      }
      if (response == null || parser.closesConnection()) {
        close();
      }
    }
    usedNanos = System.nanoTime();
    return new TimedResponse(response, usedNanos - sentNanos);
  }

  /** The connection, opened to the first of the nodes that can be reached. */
  private LoadConnection connect() throws NotSentException {
    List<NodeEndpointHealth> candidates = nodes.inPreferenceOrder(home);
    LoadConnection open = connection;
    if (open != null) {
      boolean right = node == candidates.getFirst() && generation == node().generation();
      if (right && (System.nanoTime() - usedNanos < FRESH_NANOS || open.isStillOpen())) {
        return open;
      }
      close();
    }
    NotSentException failure = null;
    for (NodeEndpointHealth health : candidates) {
      long current = health.generation();
      long startNanos = System.nanoTime();
      try {
        LoadConnection opened = LoadConnection.open(health.address(), connectMillis);
        connection = opened;
        node = health;
        generation = current;
        return opened;
      } catch (NotSentException e) {
        if (e.getCause() instanceof SocketTimeoutException) {
          health.recordTimeout(current, startNanos);
        } else {
          health.recordFailure(current);
        }
        failure = e;
      }
    }
    if (failure == null) {
      throw new IllegalStateException("a cluster has nodes");
    }
    throw failure;
  }

  private NodeEndpointHealth node() {
    if (node == null) {
      throw new IllegalStateException("a connection leads to a node");
    }
    return node;
  }

  @Override
  public void close() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }
}
