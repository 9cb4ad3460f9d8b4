package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.harness.ProcessorTime;
import io.seatkeeper.testbed.load.NonBlockingConnectionPool;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Generates load on one system from the calling thread. In closed-loop mode each client sends its
 * next request as soon as it has a response; in open-loop mode the clients send at a fixed total
 * rate, whatever the system does.
 *
 * <p>If there are fewer connections than clients, clients queue for one in FIFO order, and the wait
 * counts towards latency.
 */
final class ComparisonLoadGenerator
    implements AutoCloseable, NonBlockingConnectionPool.Listener<BenchClient> {
  /** At the start of a window, when not all clients are under way. */
  private static final long RAMP_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long LONGEST_MICROS = TimeUnit.MINUTES.toMicros(1);

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final BenchmarkedSystem benchmarkedSystem;
  private final BenchProtocol dialect;
  private final ProcessorTime processorTime;
  private final NonBlockingConnectionPool<BenchClient> connections;
  private final Deque<BenchClient> line = new ArrayDeque<>();
  private final Deque<BenchClient> resting = new ArrayDeque<>();
  private final Histogram micros = new Histogram(LONGEST_MICROS, 3);

  /** Requests a second that come on schedule; 0 when each answer is followed by a request. */
  private final double perSecond;

  private boolean counting;
  private boolean leaving;
  private long due;
  private long requests;
  private @Nullable IOException failure;

  /**
   * What was measured in a window.
   *
   * @param serverMicros processor time of the system for each request
   * @param loadMicros processor time of this thread for each request
   */
  record Window(
      double perSecond,
      double p50Millis,
      double p99Millis,
      double serverMicros,
      double loadMicros,
      LogEntryCost entry) {}

  private ComparisonLoadGenerator(BenchmarkedSystem benchmarkedSystem, double perSecond)
      throws IOException {
    this.benchmarkedSystem = benchmarkedSystem;
    this.dialect = benchmarkedSystem.dialect();
    this.perSecond = perSecond;
    this.processorTime = new ProcessorTime(benchmarkedSystem.processes());
    this.connections =
        new NonBlockingConnectionPool<>(
            benchmarkedSystem.addresses(), dialect::greet, dialect, this);
  }

  /**
   * Measures for a while.
   *
   * @param firstNumber numbers the clients, from there on
   * @param perSecond requests that come on schedule; 0 for as many as are answered
   * @throws IOException when the system does something else than it is asked for
   */
  static Window measure(
      BenchmarkedSystem benchmarkedSystem,
      BenchWorkload workload,
      int clients,
      long firstNumber,
      long seconds,
      double perSecond)
      throws IOException, InterruptedException {
    try (ComparisonLoadGenerator generator =
        new ComparisonLoadGenerator(benchmarkedSystem, perSecond)) {
      generator.connections.open(benchmarkedSystem.connections(clients));
      for (int client = 0; client < clients; client++) {
        generator.resting.add(new BenchClient(firstNumber + client, workload, generator.dialect));
      }
      return generator.run(TimeUnit.SECONDS.toNanos(seconds));
    }
  }

  private Window run(long nanos) throws IOException, InterruptedException {
    LogEntryCost.Meter entries = new LogEntryCost.Meter(benchmarkedSystem);
    long startNanos = System.nanoTime();
    ask(startNanos, startNanos + RAMP_NANOS);
    // Begins to count while all are under way.
    processorTime.begin();
    long loadNanos = threads.getCurrentThreadCpuTime();
    counting = true;
    long countNanos = System.nanoTime();
    ask(startNanos, countNanos + nanos);
    counting = false;
    double took = System.nanoTime() - countNanos;
    loadNanos = threads.getCurrentThreadCpuTime() - loadNanos;
    double serverNanos = processorTime.sinceBegin().toNanos();
    settle();
    if (requests == 0) {
      throw new IOException("no request was answered");
    }
    double serverMicros = serverNanos / 1000 / requests;
    return new Window(
        requests / took * 1e9,
        micros.getValueAtPercentile(50) / 1000.0,
        micros.getValueAtPercentile(99) / 1000.0,
        serverMicros,
        loadNanos / 1000.0 / requests,
        entries.read(serverMicros));
  }

  private void ask(long startNanos, long endNanos) throws IOException {
    long nowNanos = System.nanoTime();
    while (nowNanos - endNanos < 0) {
      if (perSecond == 0) {
        moveAll(nowNanos);
      } else {
        moveDue(startNanos, nowNanos);
      }
      askInTurn();
      hear();
      nowNanos = System.nanoTime();
    }
  }

  private void moveAll(long nowNanos) {
    while (!resting.isEmpty()) {
      wantsToAsk(nowNanos);
    }
  }

  /** A request that is due while all clients wait for answers is late, and that counts. */
  private void moveDue(long startNanos, long nowNanos) {
    while (!resting.isEmpty()) {
      long dueNanos = startNanos + (long) (due * 1e9 / perSecond);
      if (dueNanos - nowNanos > 0) {
        return;
      }
      due++;
      wantsToAsk(dueNanos);
    }
  }

  private void wantsToAsk(long nanos) {
    BenchClient benchClient = resting.remove();
    benchClient.wantedNanos = nanos;
    line.add(benchClient);
  }

  private void askInTurn() {
    while (!line.isEmpty() && connections.anyIdle()) {
      BenchClient benchClient = line.remove();
      connections.ask(benchClient, benchClient.ask());
    }
  }

  private void hear() throws IOException {
    connections.hear();
    if (failure != null) {
      throw failure;
    }
  }

  /** Has all seats released: the next window finds the house as this one did. */
  private void settle() throws IOException {
    leaving = true;
    long giveUpNanos = System.nanoTime() + SETTLE_NANOS;
    line.removeIf(benchClient -> !benchClient.holds());
    resting.removeIf(benchClient -> !benchClient.holds());
    while (connections.busy() > 0 || !line.isEmpty() || !resting.isEmpty()) {
      if (System.nanoTime() - giveUpNanos > 0) {
        throw new IOException(benchmarkedSystem.kind() + " did not answer for 30 s");
      }
      moveAll(System.nanoTime());
      askInTurn();
      hear();
    }
  }

  @Override
  public void answered(BenchClient benchClient) {
    long nowNanos = System.nanoTime();
    try {
      if (!benchClient.hear()) {
        // Its request is the same one still: it goes on counting.
        line.add(benchClient);
        return;
      }
    } catch (IOException e) {
      failure = e;
    }
    if (counting) {
      requests++;
      long taken = TimeUnit.NANOSECONDS.toMicros(nowNanos - benchClient.wantedNanos);
      micros.recordValue(Math.clamp(taken, 0, LONGEST_MICROS));
    }
    if (leaving && !benchClient.holds()) {
      return;
    }
    resting.add(benchClient);
    if (perSecond == 0) {
      wantsToAsk(nowNanos);
      askInTurn();
    }
  }

  @Override
  public void lost(BenchClient benchClient) {
    failure = new IOException(benchmarkedSystem.kind() + " has closed a connection");
  }

  @Override
  public void close() {
    connections.close();
  }
}
