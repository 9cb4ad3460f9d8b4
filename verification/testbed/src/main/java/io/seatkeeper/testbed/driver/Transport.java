package io.seatkeeper.testbed.driver;

import io.seatkeeper.testbed.driver.NonBlockingConnectionPool.Listener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Function;

/**
 * Carries the requests of a {@link ClosedLoopDriver}.
 *
 * @param <R> a request
 */
public interface Transport<R> {

  /** Opens connections, spread over the addresses. */
  <C> Connections<C> open(
      List<InetSocketAddress> addresses, int count, Function<C, R> requests, Listener<C> listener)
      throws IOException;

  /**
   * Connections with one request in flight on each. They belong to the thread that opened them, and
   * call the listener only while that thread is in {@link #poll}.
   *
   * @param <C> the state of one client
   */
  interface Connections<C> extends AutoCloseable {
    boolean anyIdle();

    boolean anyBusy();

    /** Sends the client's next request. A connection must be idle. */
    void send(C client);

    /** Handles responses, waiting up to a millisecond for one, or longer if none is idle. */
    void poll() throws IOException;

    /** The CPU time of the transport's own threads. */
    default long cpuNanos() {
      return 0;
    }

    @Override
    void close();
  }
}
