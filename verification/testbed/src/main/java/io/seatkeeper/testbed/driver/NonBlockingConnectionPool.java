package io.seatkeeper.testbed.driver;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Thousands of connections served by one thread. They are kept open and shared, as by a reverse
 * proxy: a buyer has a connection only until the response arrives.
 *
 * @param <P> who asks
 */
public final class NonBlockingConnectionPool<P> implements AutoCloseable {
  private final List<InetSocketAddress> addresses;
  private final Selector selector;
  private final ResponseParser parser;
  private final Listener<P> listener;
  private final Deque<NonBlockingConnection<P>> idle = new ArrayDeque<>();
  private final Set<NonBlockingConnection<P>> broken = new LinkedHashSet<>();
  private int opened;
  private int count;

  public interface Listener<P> {
    /**
     * Called when a response is complete. A request sent from here uses the same connection.
     *
     * @throws IOException if the response is unexpected
     */
    void onResponse(P client) throws IOException;

    /** The connection broke: the server may or may not have acted. */
    void onConnectionLost(P client) throws IOException;
  }

  public NonBlockingConnectionPool(
      InetSocketAddress address, ResponseParser parser, Listener<P> listener) throws IOException {
    this(List.of(address), parser, listener);
  }

  /** Creates a pool whose connections go to the addresses in turn. */
  public NonBlockingConnectionPool(
      List<InetSocketAddress> addresses, ResponseParser parser, Listener<P> listener)
      throws IOException {
    this.addresses = List.copyOf(addresses);
    this.parser = parser;
    this.listener = listener;
    this.selector = Selector.open();
  }

  public void open(int more) throws IOException {
    for (int number = 0; number < more; number++) {
      idle.add(openOne());
      count++;
    }
  }

  private NonBlockingConnection<P> openOne() throws IOException {
    return NonBlockingConnection.open(addresses.get(opened++ % addresses.size()), selector);
  }

  public boolean anyIdle() {
    return !idle.isEmpty();
  }

  public int size() {
    return count;
  }

  public int busyCount() {
    return count - idle.size();
  }

  /** Sends a request over a connection that is idle. */
  public void send(P client, ByteBuffer request) {
    NonBlockingConnection<P> connection = idle.remove();
    try {
      connection.send(request, client);
    } catch (IOException _) {
      broken.add(connection);
    }
  }

  /**
   * Handles available responses, waiting up to a millisecond for one.
   *
   * @throws IOException if a broken connection cannot be replaced
   */
  public void poll() throws IOException {
    selector.select(this::readResponse, 1);
    for (NonBlockingConnection<P> connection : broken) {
      connection.close();
      idle.add(openOne());
      P client = connection.detachClient();
      if (client != null) {
        listener.onConnectionLost(client);
      }
    }
    broken.clear();
  }

  @SuppressWarnings("unchecked") // only this puts attachments there
  private void readResponse(SelectionKey key) {
    NonBlockingConnection<P> connection = (NonBlockingConnection<P>) key.attachment();
    try {
      if (!connection.read(parser)) {
        return;
      }
      P client = connection.detachClient();
      if (client == null) {
        throw new IOException("an answer to nobody");
      }
      idle.addFirst(connection);
      listener.onResponse(client);
      if (idle.peekFirst() == connection) {
        // All take their turns: the node closes what is not used for long.
        idle.addLast(idle.removeFirst());
      }
    } catch (IOException _) {
      idle.remove(connection);
      broken.add(connection);
    }
  }

  @Override
  public void close() {
    for (SelectionKey key : selector.keys()) {
      if (key.attachment() instanceof NonBlockingConnection<?> connection) {
        connection.close();
      }
    }
    try {
      selector.close();
    } catch (IOException _) {
      // Nothing is lost: nobody asks any more.
    }
  }
}
