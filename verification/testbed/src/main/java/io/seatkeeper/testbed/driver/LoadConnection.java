package io.seatkeeper.testbed.driver;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * A keep-alive connection with one request in flight. A thread either blocks on it, or serves
 * thousands through a selector, so that one core can send more requests than another can serve.
 */
public final class LoadConnection implements AutoCloseable {
  private static final byte[] NOTHING = {};

  private final SocketChannel channel;
  private byte[] partialResponse = NOTHING;

  private LoadConnection(SocketChannel channel) {
    this.channel = channel;
  }

  /** Connects. A timeout of 0 means none. */
  public static LoadConnection open(InetSocketAddress to, int timeoutMillis)
      throws NotSentException {
    SocketChannel channel = null;
    try {
      channel = SocketChannel.open();
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      channel.socket().connect(to, timeoutMillis);
      return new LoadConnection(channel);
    } catch (IOException e) {
      if (channel != null) {
        new LoadConnection(channel).close();
      }
      throw new NotSentException("no connection to " + to + ": " + e.getMessage(), e);
    }
  }

  /**
   * Sends a request, and blocks until the parser has the whole response.
   *
   * @throws SocketTimeoutException if the server is silent for that long
   * @throws IOException if the connection breaks: the server may or may not have acted
   */
  public void exchange(ByteBuffer request, ResponseParser parser, int timeoutMillis)
      throws IOException {
    while (request.hasRemaining()) {
      channel.write(request);
    }
    // Only the socket's stream can time out.
    channel.socket().setSoTimeout(timeoutMillis);
    InputStream input = channel.socket().getInputStream();
    parser.resume(NOTHING);
    do {
      ByteBuffer buffer = parser.buffer();
      int offset = buffer.arrayOffset() + buffer.position();
      int count = requireOpen(input.read(buffer.array(), offset, buffer.remaining()));
      buffer.position(buffer.position() + count);
    } while (!parser.isComplete());
  }

  /** False if the server has closed an idle connection, or has sent bytes without a request. */
  public boolean isStillOpen() {
    try {
      channel.configureBlocking(false);
      int count = channel.read(ByteBuffer.allocate(1));
      channel.configureBlocking(true);
      return count == 0;
    } catch (IOException _) {
      return false;
    }
  }

  /** Stops blocking. The selector reports when {@link #read} has something to read. */
  void register(Selector selector, Object attachment) throws IOException {
    channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, attachment);
  }

  /** Sends a request that fits the socket's buffer, which is empty: the last response was read. */
  void send(ByteBuffer request) throws IOException {
    channel.write(request);
    if (request.hasRemaining()) {
      throw new IOException("the connection does not take a whole request");
    }
  }

  /** Returns whether the response is complete. A thread's connections share the parser. */
  boolean read(ResponseParser parser) throws IOException {
    parser.resume(partialResponse);
    requireOpen(channel.read(parser.buffer()));
    boolean complete = parser.isComplete();
    partialResponse = complete ? NOTHING : parser.receivedBytes();
    return complete;
  }

  private static int requireOpen(int bytesRead) throws EOFException {
    if (bytesRead < 0) {
      throw new EOFException("the server has closed the connection");
    }
    return bytesRead;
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
