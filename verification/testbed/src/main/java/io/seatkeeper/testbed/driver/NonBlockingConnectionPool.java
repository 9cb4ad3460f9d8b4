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
import org.jspecify.annotations.Nullable;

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
  private final Deque<Slot<P>> idle = new ArrayDeque<>();
  private final Set<Slot<P>> broken = new LinkedHashSet<>();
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

  private Slot<P> openOne() throws IOException {
    Slot<P> slot = new Slot<>(LoadConnection.open(addresses.get(opened++ % addresses.size()), 0));
    slot.connection.register(selector, slot);
    return slot;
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
    Slot<P> slot = idle.remove();
    try {
      slot.client = client;
      slot.connection.send(request);
    } catch (IOException _) {
      broken.add(slot);
    }
  }

  /**
   * Handles available responses, waiting up to a millisecond for one.
   *
   * @throws IOException if a broken connection cannot be replaced
   */
  public void poll() throws IOException {
    selector.select(this::readResponse, 1);
    for (Slot<P> slot : broken) {
      slot.connection.close();
      idle.add(openOne());
      P client = slot.detachClient();
      if (client != null) {
        listener.onConnectionLost(client);
      }
    }
    broken.clear();
  }

  @SuppressWarnings("unchecked") // only this puts attachments there
  private void readResponse(SelectionKey key) {
    Slot<P> slot = (Slot<P>) key.attachment();
    try {
      if (!slot.connection.read(parser)) {
        return;
      }
      P client = slot.detachClient();
      if (client == null) {
        throw new IOException("an answer to nobody");
      }
      idle.addFirst(slot);
      listener.onResponse(client);
      if (idle.peekFirst() == slot) {
        // All take their turns: the node closes what is not used for long.
        idle.addLast(idle.removeFirst());
      }
    } catch (IOException _) {
      idle.remove(slot);
      broken.add(slot);
    }
  }

  @Override
  public void close() {
    for (SelectionKey key : selector.keys()) {
      if (key.attachment() instanceof Slot<?> slot) {
        slot.connection.close();
      }
    }
    try {
      selector.close();
    } catch (IOException _) {
      // Nothing is lost: nobody asks any more.
    }
  }

  /** A connection, and the client that waits for its response. */
  private static final class Slot<P> {
    final LoadConnection connection;
    @Nullable P client;

    Slot(LoadConnection connection) {
      this.connection = connection;
    }

    @Nullable P detachClient() {
      P waiting = client;
      client = null;
      return waiting;
    }
  }
}
