package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.driver.ClosedLoopDriver;
import io.seatkeeper.testbed.driver.ProcessorTime;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Generates load on one system from the calling thread. In closed-loop mode each client sends its
 * next request as soon as it has a response; in open-loop mode the clients send at a fixed total
 * rate, whatever the system does.
 *
 * <p>If there are fewer connections than clients, clients queue for one in FIFO order, and the wait
 * counts towards latency.
 */
final class ComparisonLoadGenerator implements ClosedLoopDriver.Workload<BenchClient> {
  /** Not measured: the time until all clients are active. */
  private static final long RAMP_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private final BenchProtocol<?> protocol;
  private final ClosedLoopDriver<BenchClient> driver;
  private final Deque<BenchClient> idle = new ArrayDeque<>();

  /** The open-loop request rate; 0 for a closed loop. */
  private final double perSecond;

  private long startNanos;
  private long scheduled;
  private boolean draining;

  record Window(ClosedLoopDriver.Measurement load, LogEntryCost entry) {}

  private <R> ComparisonLoadGenerator(
      BenchmarkedSystem system, BenchProtocol<R> protocol, int clients, double perSecond)
      throws IOException {
    this.protocol = protocol;
    this.perSecond = perSecond;
    this.driver =
        new ClosedLoopDriver<>(
            system.kind().toString(),
            system.addresses(),
            system.connectionCount(clients),
            protocol.transport(),
            client -> client.nextRequest(protocol),
            this);
  }

  /** Measures one window, with clients numbered from {@code firstNumber}. */
  static Window measure(
      BenchmarkedSystem system,
      BenchWorkload workload,
      int clients,
      long firstNumber,
      long seconds,
      double perSecond)
      throws IOException, InterruptedException {
    ComparisonLoadGenerator generator =
        new ComparisonLoadGenerator(system, system.newProtocol(), clients, perSecond);
    try (ClosedLoopDriver<BenchClient> _ = generator.driver) {
      for (int client = 0; client < clients; client++) {
        generator.idle.add(new BenchClient(firstNumber + client, workload));
      }
      return generator.run(system, seconds);
    }
  }

  private Window run(BenchmarkedSystem system, long seconds)
      throws IOException, InterruptedException {
    ProcessorTime serverTime = new ProcessorTime(system.processes());
    LogEntryCost.Meter entries = new LogEntryCost.Meter(system);
    startNanos = System.nanoTime();
    driver.runUntil(startNanos + RAMP_NANOS);
    ClosedLoopDriver.Measurement load = driver.measure(seconds, serverTime);
    releaseAllSeats();
    if (load.perSecond() == 0) {
      throw new IOException("no request was answered");
    }
    return new Window(load, entries.read(load.serverMicros()));
  }

  private void releaseAllSeats() throws IOException {
    draining = true;
    idle.forEach(driver::enqueue);
    driver.removeQueuedIf(client -> !client.hasHold());
    driver.drain();
  }

  /** A request that is due while all clients are busy is late, which counts towards latency. */
  @Override
  public void enqueueDue(long nowNanos) {
    while (!idle.isEmpty()) {
      long dueNanos = perSecond == 0 ? nowNanos : startNanos + (long) (scheduled * 1e9 / perSecond);
      if (dueNanos - nowNanos > 0) {
        return;
      }
      scheduled++;
      enqueue(idle.remove(), dueNanos);
    }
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
    if (draining ? client.hasHold() : perSecond == 0) {
      enqueue(client, nowNanos);
      driver.sendQueued();
    } else {
      idle.add(client);
    }
  }
}
