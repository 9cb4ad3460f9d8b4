package io.seatkeeper.testbed.driver;

import io.seatkeeper.testbed.driver.NonBlockingConnectionPool.Listener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;

/** Sends encoded requests from the calling thread, and leaves each response in the parser. */
public record SocketTransport(ResponseParser parser) implements Transport<ByteBuffer> {

  @Override
  public <C> Connections<C> open(
      List<InetSocketAddress> addresses,
      int count,
      Function<C, ByteBuffer> requests,
      Listener<C> listener)
      throws IOException {
    NonBlockingConnectionPool<C> pool =
        new NonBlockingConnectionPool<>(addresses, parser, listener);
    try {
      pool.open(count);
    } catch (IOException e) {
      pool.close();
      throw e;
    }
    return new Sockets<>(pool, requests);
  }

  private record Sockets<C>(NonBlockingConnectionPool<C> pool, Function<C, ByteBuffer> requests)
      implements Connections<C> {
    @Override
    public boolean anyIdle() {
      return pool.anyIdle();
    }

    @Override
    public boolean anyBusy() {
      return pool.busyCount() > 0;
    }

    @Override
    public void send(C client) {
      pool.send(client, requests.apply(client));
    }

    @Override
    public void poll() throws IOException {
      pool.poll();
    }

    @Override
    public void close() {
      pool.close();
    }
  }
}
