package io.seatkeeper.testbed.driver;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of many clients from the calling thread, one at a time per client. If there
 * are fewer connections than clients, clients queue for one in FIFO order.
 *
 * @param <C> the state of one client
 */
public final class ClosedLoopDriver<C>
    implements AutoCloseable, NonBlockingConnectionPool.Listener<C> {
  private static final long DRAIN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long MAX_LATENCY_MICROS = TimeUnit.MINUTES.toMicros(1);

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final String serverName;
  private final Workload<C> workload;
  private final Transport.Connections<C> pool;
  private final Deque<C> queued = new ArrayDeque<>();
  private final Histogram micros = new Histogram(MAX_LATENCY_MICROS, 3);
  private boolean measuring;

  private @Nullable IOException failure;

  /** The behaviour of the clients. */
  public interface Workload<C> {
    /** Handles the transport's current response. An exception ends the run. */
    void onResponse(C client) throws IOException;

    /** Whether a request is repeated when its connection breaks. Otherwise the run fails. */
    default boolean retriesLostRequests() {
      return false;
    }
  }

  /**
   * The results of a measurement window.
   *
   * @param serverMicros the servers' CPU time per request, which other programs on the machine
   *     affect less than the other figures
   * @param loadMicros the load generator's CPU time per request
   */
  public record Measurement(
      double perSecond,
      double p50Millis,
      double p99Millis,
      double serverMicros,
      double loadMicros) {}

  /** Opens the connections, spread over the addresses. */
  public <R> ClosedLoopDriver(
      String serverName,
      List<InetSocketAddress> addresses,
      int connections,
      Transport<R> transport,
      Function<C, R> requests,
      Workload<C> workload)
      throws IOException {
    this.serverName = serverName;
    this.workload = workload;
    this.pool = transport.open(addresses, connections, requests, this);
  }

  public void enqueue(C client) {
    queued.add(client);
  }

  public void removeQueuedIf(Predicate<C> filter) {
    queued.removeIf(filter);
  }

  /** Bypasses the queue. A connection must be idle. */
  public void sendNow(C client) {
    pool.send(client);
  }

  public void sendQueued() {
    while (!queued.isEmpty() && pool.anyIdle()) {
      sendNow(queued.remove());
    }
  }

  public boolean hasPendingRequests() {
    return !queued.isEmpty() || pool.anyBusy();
  }

  /** Sends queued requests and handles responses, waiting briefly for one. */
  public void poll() throws IOException {
    sendQueued();
    pool.poll();
    if (failure != null) {
      throw failure;
    }
  }

  public void runUntil(long endNanos) throws IOException {
    while (System.nanoTime() - endNanos < 0) {
      poll();
    }
  }

  /** Runs for one window. The requests that count are those passed to {@link #recordLatency}. */
  public Measurement measure(long seconds, ProcessorTime serverTime) throws IOException {
    micros.reset();
    serverTime.begin();
    long loadNanos = loadCpuNanos();
    measuring = true;
    long startNanos = System.nanoTime();
    runUntil(startNanos + TimeUnit.SECONDS.toNanos(seconds));
    measuring = false;
    double elapsedNanos = System.nanoTime() - startNanos;
    loadNanos = loadCpuNanos() - loadNanos;
    double serverNanos = serverTime.sinceBegin().toNanos();
    long requests = micros.getTotalCount();
    return new Measurement(
        requests / elapsedNanos * 1e9,
        micros.getValueAtPercentile(50) / 1000.0,
        micros.getValueAtPercentile(99) / 1000.0,
        serverNanos / 1000 / Math.max(1, requests),
        loadNanos / 1000.0 / Math.max(1, requests));
  }

  private long loadCpuNanos() {
    return threads.getCurrentThreadCpuTime() + pool.cpuNanos();
  }

  /** Does nothing outside a window. */
  public void recordLatency(long nanos) {
    if (measuring) {
      micros.recordValue(Math.clamp(TimeUnit.NANOSECONDS.toMicros(nanos), 0, MAX_LATENCY_MICROS));
    }
  }

  /** Runs until no request is pending. */
  public void drain() throws IOException {
    long startNanos = System.nanoTime();
    while (hasPendingRequests()) {
      if (System.nanoTime() - startNanos > DRAIN_TIMEOUT_NANOS) {
        throw new IOException(serverName + " did not answer for 30 s");
      }
      poll();
    }
  }

  @Override
  public void onResponse(C client) {
    try {
      workload.onResponse(client);
    } catch (IOException e) {
      // The pool would take it for a broken connection.
      failure = e;
    }
  }

  @Override
  public void onConnectionLost(C client) {
    if (workload.retriesLostRequests()) {
      enqueue(client);
    } else {
      failure = new IOException(serverName + " has closed a connection");
    }
  }

  @Override
  public void close() {
    pool.close();
  }
}
