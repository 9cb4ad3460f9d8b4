package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.driver.ClosedLoopDriver;
import io.seatkeeper.testbed.driver.ProcessorTime;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Generates load on one system from the calling thread. Each client sends its next request as soon
 * as it has a response.
 *
 * <p>If there are fewer connections than clients, clients queue for one in FIFO order, and the wait
 * counts towards latency.
 */
final class ComparisonLoadGenerator implements ClosedLoopDriver.Workload<BenchClient> {
  /** Not measured: the time until all clients are active. */
  private static final long RAMP_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private final BenchProtocol<?> protocol;
  private final ClosedLoopDriver<BenchClient> driver;

  private boolean draining;

  record Window(ClosedLoopDriver.Measurement load, LogEntryCost entry) {}

  private <R> ComparisonLoadGenerator(
      BenchmarkedSystem system, BenchProtocol<R> protocol, int clients) throws IOException {
    this.protocol = protocol;
    this.driver =
        new ClosedLoopDriver<>(
            system.kind().toString(),
            system.addresses(),
            Math.min(clients, system.maxConnections()),
            protocol.transport(),
            client -> client.nextRequest(protocol),
            this);
  }

  /** Measures one window, with clients numbered from {@code firstNumber}. */
  static Window measure(BenchmarkedSystem system, int clients, long firstNumber, long seconds)
      throws IOException, InterruptedException {
    ComparisonLoadGenerator generator =
        new ComparisonLoadGenerator(system, system.protocols().get(), clients);
    try (ClosedLoopDriver<BenchClient> _ = generator.driver) {
      for (int client = 0; client < clients; client++) {
        generator.enqueue(new BenchClient(firstNumber + client), System.nanoTime());
      }
      return generator.run(system, seconds);
    }
  }

  private Window run(BenchmarkedSystem system, long seconds)
      throws IOException, InterruptedException {
    ProcessorTime serverTime = new ProcessorTime(system.processes());
    LogEntryCost.Meter entries = new LogEntryCost.Meter(system);
    driver.runUntil(System.nanoTime() + RAMP_NANOS);
    ClosedLoopDriver.Measurement load = driver.measure(seconds, serverTime);
    releaseAllSeats();
    if (load.perSecond() == 0) {
      throw new IOException("no request was answered");
    }
    return new Window(load, entries.read(load.serverMicros()));
  }

  private void releaseAllSeats() throws IOException {
    draining = true;
    driver.removeQueuedIf(client -> !client.hasHold());
    driver.drain();
  }

  private void enqueue(BenchClient client, long dueNanos) {
    client.dueNanos = dueNanos;
    driver.enqueue(client);
  }

  @Override
  public void onResponse(BenchClient client) throws IOException {
    long nowNanos = System.nanoTime();
    if (!client.handleResponse(protocol)) {
      // The retry counts towards the same request's latency.
      driver.enqueue(client);
      return;
    }
    driver.recordLatency(nowNanos - client.dueNanos);
    if (!draining || client.hasHold()) {
      enqueue(client, nowNanos);
      driver.sendQueued();
    }
  }
}
