package io.seatkeeper.testbed.driver;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking keep-alive connection that reads one response at a time. Thousands share one
 * thread, so that one core can send more requests than another can serve.
 */
final class NonBlockingConnection<P> implements AutoCloseable {
  private static final byte[] NOTHING = {};

  private final SocketChannel channel;

  private byte[] partialResponse = NOTHING;

  private @Nullable P client;

  private NonBlockingConnection(SocketChannel channel) {
    this.channel = channel;
  }

  /** Connects, and has a selector tell when a response comes: the connection is its attachment. */
  static <P> NonBlockingConnection<P> open(InetSocketAddress to, Selector selector)
      throws IOException {
    SocketChannel channel = SocketChannel.open(to);
    try {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      channel.configureBlocking(false);
      NonBlockingConnection<P> connection = new NonBlockingConnection<>(channel);
      channel.register(selector, SelectionKey.OP_READ, connection);
      return connection;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * Sends a request. It is smaller than the connection's buffer, which is empty: the last response
   * was read.
   */
  void send(ByteBuffer request, P asking) throws IOException {
    client = asking;
    channel.write(request);
    if (request.hasRemaining()) {
      throw new IOException("the connection does not take a whole request");
    }
  }

  /** Returns whether the response is complete. The parser belongs to one thread. */
  boolean read(ResponseParser parser) throws IOException {
    if (channel.read(parser.resumeBuffer(partialResponse)) < 0) {
      throw new EOFException("the server has closed the connection");
    }
    if (parser.isComplete()) {
      partialResponse = NOTHING;
      return true;
    }
    partialResponse = parser.receivedBytes();
    return false;
  }

  @Nullable P detachClient() {
    P waited = client;
    client = null;
    return waited;
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException _) {
      // Nothing is lost: whoever closes a connection has no more use for it.
    }
  }
}
