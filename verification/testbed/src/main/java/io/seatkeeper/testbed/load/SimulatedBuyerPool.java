package io.seatkeeper.testbed.load;

import com.sun.management.UnixOperatingSystemMXBean;
import io.seatkeeper.testbed.http.ClusterNodes;
import io.seatkeeper.testbed.http.ConnectionPool;
import io.seatkeeper.testbed.http.DedicatedConnection;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The simulated buyers of a run. Each has a dedicated connection, like a browser, or they share a
 * pool.
 */
final class SimulatedBuyerPool implements AutoCloseable {
  /** Longer than a new connection waits in a node's full queue, which is no sign of its loss. */
  private static final int CONNECT_MILLIS = 10_000;

  /** Bounded by the ephemeral ports of one address. */
  private static final int MAX_TO_ONE_NODE = 20_000;

  private static final long GOING_HOME_MILLIS = BuyerRetryPolicy.PATIENT.timeoutMillis() + 30_000;

  private final OnSaleOptions options;
  private final ClusterNodes nodes;
  private final @Nullable ConnectionPool shared;
  private final List<Thread> fans = new ArrayList<>();

  SimulatedBuyerPool(OnSaleOptions options) {
    this.options = options;
    this.nodes = new ClusterNodes(options.urls(), options.secretKey());
    // A pool of that size would hand each request another, long idle connection.
    this.shared =
        options.connections() == OnSaleOptions.ONE_EACH || options.connections() >= options.fans()
            ? null
            : new ConnectionPool(options.urls(), options.secretKey(), options.connections());
  }

  /**
   * Returns the limit on dedicated connections. Nodes on this machine probably have the same file
   * descriptor limit.
   */
  static int maxConnections(int nodes) {
    long max = (long) MAX_TO_ONE_NODE * nodes;
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
      max = Math.min(max, unix.getMaxFileDescriptorCount() * 3 / 4);
    }
    return Math.clamp(max, 1, Integer.MAX_VALUE);
  }

  void startBuyers(ShoppingLoop.Sale sale, String run) {
    for (int number = 1; number <= options.fans(); number++) {
      int fan = number;
      fans.add(Thread.ofVirtual().name("fan " + fan).start(() -> runBuyer(fan, sale, run)));
    }
  }

  private void runBuyer(int number, ShoppingLoop.Sale sale, String run) {
    long seed = options.seed() + number;
    if (shared != null) {
      new ShoppingLoop(number, run, options.event(), sale, shared, seed).run();
      return;
    }
    try (DedicatedConnection connection =
        new DedicatedConnection(
            nodes,
            number % options.urls().size(),
            CONNECT_MILLIS,
            DedicatedConnection.RESPONSE_MILLIS)) {
      new ShoppingLoop(number, run, options.event(), sale, connection, seed).run();
    }
  }

  /** Waits, with a timeout, for all buyers to finish after the pacer has closed. */
  void awaitBuyers() throws InterruptedException {
    long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(GOING_HOME_MILLIS);
    for (Thread fan : fans) {
      fan.join(Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime())));
      fan.interrupt();
    }
  }

  @Override
  public void close() {
    if (shared != null) {
      shared.close();
    }
  }
}
