package io.seatkeeper.testbed.peers;

import io.seatkeeper.testbed.load.OpenConnections;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Clients of one system, all on the thread that calls: each asks again as soon as it is answered,
 * or all of them together ask so often a second, whatever the system does.
 *
 * <p>Where there are fewer connections than clients, they wait in line for one, first come, first
 * served; this wait counts.
 */
final class PeerLoad implements AutoCloseable, OpenConnections.Listener<Shopper> {
  /** At the start of a window, when not all clients are under way. */
  private static final long RAMP_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long LONGEST_MICROS = TimeUnit.MINUTES.toMicros(1);

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final Peer peer;
  private final Dialect dialect;
  private final ProcessorTime processorTime;
  private final OpenConnections<Shopper> connections;
  private final Deque<Shopper> line = new ArrayDeque<>();
  private final Deque<Shopper> resting = new ArrayDeque<>();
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
      EntryCost entry) {}

  private PeerLoad(Peer peer, double perSecond) throws IOException {
    this.peer = peer;
    this.dialect = peer.dialect();
    this.perSecond = perSecond;
    this.processorTime = new ProcessorTime(peer.processes());
    this.connections = new OpenConnections<>(peer.addresses(), dialect::greet, dialect, this);
  }

  /**
   * Measures for a while.
   *
   * @param firstNumber numbers the clients, from there on
   * @param perSecond requests that come on schedule; 0 for as many as are answered
   * @throws IOException when the system does something else than it is asked for
   */
  static Window measure(
      Peer peer, Work work, int clients, long firstNumber, long seconds, double perSecond)
      throws IOException, InterruptedException {
    try (PeerLoad load = new PeerLoad(peer, perSecond)) {
      load.connections.open(peer.connections(clients));
      for (int client = 0; client < clients; client++) {
        load.resting.add(new Shopper(firstNumber + client, work, load.dialect));
      }
      return load.run(TimeUnit.SECONDS.toNanos(seconds));
    }
  }

  private Window run(long nanos) throws IOException, InterruptedException {
    EntryCost.Meter entries = new EntryCost.Meter(peer);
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
    Shopper shopper = resting.remove();
    shopper.wantedNanos = nanos;
    line.add(shopper);
  }

  private void askInTurn() {
    while (!line.isEmpty() && connections.anyIdle()) {
      Shopper shopper = line.remove();
      connections.ask(shopper, shopper.ask());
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
    line.removeIf(shopper -> !shopper.holds());
    resting.removeIf(shopper -> !shopper.holds());
    while (connections.busy() > 0 || !line.isEmpty() || !resting.isEmpty()) {
      if (System.nanoTime() - giveUpNanos > 0) {
        throw new IOException(peer.kind() + " did not answer for 30 s");
      }
      moveAll(System.nanoTime());
      askInTurn();
      hear();
    }
  }

  @Override
  public void answered(Shopper shopper) {
    long nowNanos = System.nanoTime();
    try {
      if (!shopper.hear()) {
        // Its request is the same one still: it goes on counting.
        line.add(shopper);
        return;
      }
    } catch (IOException e) {
      failure = e;
    }
    if (counting) {
      requests++;
      long taken = TimeUnit.NANOSECONDS.toMicros(nowNanos - shopper.wantedNanos);
      micros.recordValue(Math.clamp(taken, 0, LONGEST_MICROS));
    }
    if (leaving && !shopper.holds()) {
      return;
    }
    resting.add(shopper);
    if (perSecond == 0) {
      wantsToAsk(nowNanos);
      askInTurn();
    }
  }

  @Override
  public void lost(Shopper shopper) {
    failure = new IOException(peer.kind() + " has closed a connection");
  }

  @Override
  public void close() {
    connections.close();
  }
}
