package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.load.NonBlockingConnectionPool;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Closed-loop load from the calling thread: a client starts the next purchase when it has finished
 * one. A step's latency includes its retries and the wait for a pooled connection.
 */
final class PurchaseLoad implements AutoCloseable, NonBlockingConnectionPool.Listener<Purchase> {
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(1);
  private static final int HISTOGRAM_DIGITS = 3;

  private final PurchaseProtocol protocol;
  private final int clients;
  private final NonBlockingConnectionPool<Purchase> connections;
  private final Queue<Purchase> ready = new ArrayDeque<>();
  private Iterator<Purchase> unstarted = Collections.emptyIterator();
  private List<PurchaseStep> steps = List.of();
  private Map<PurchaseStep, Histogram> micros = Map.of();
  private long progressNanos;
  private @Nullable IOException failure;

  PurchaseLoad(PurchaseTarget target, int clients) throws IOException {
    this.protocol = target.protocol();
    this.clients = clients;
    this.connections =
        new NonBlockingConnectionPool<>(
            List.of(target.address()), protocol::greet, protocol.parser(), this);
    try {
      connections.open(Math.min(clients, target.maxConnections()));
    } catch (IOException e) {
      connections.close();
      throw e;
    }
  }

  /**
   * Takes each purchase through some steps.
   *
   * @return each step's latencies in microseconds
   * @throws IOException if a step fails
   */
  Map<PurchaseStep, Histogram> run(List<Purchase> purchases, List<PurchaseStep> wanted)
      throws IOException {
    steps = wanted;
    unstarted = purchases.iterator();
    micros = new EnumMap<>(PurchaseStep.class);
    progressNanos = System.nanoTime();
    for (int client = 0; client < clients; client++) {
      startNext();
    }
    while (!ready.isEmpty() || connections.busy() > 0) {
      send();
      connections.hear();
      if (failure != null) {
        throw failure;
      }
      if (System.nanoTime() - progressNanos > STEP_TIMEOUT.toNanos()) {
        throw new IOException("No step was completed for " + STEP_TIMEOUT.toSeconds() + " s.");
      }
    }
    return micros;
  }

  private void startNext() {
    if (unstarted.hasNext()) {
      start(unstarted.next(), 0);
    }
  }

  private void start(Purchase purchase, int step) {
    purchase.step = step;
    purchase.responses = 0;
    purchase.stepBeganNanos = System.nanoTime();
    ready.add(purchase);
  }

  private void send() {
    while (!ready.isEmpty() && connections.anyIdle()) {
      Purchase purchase = ready.remove();
      connections.ask(purchase, protocol.request(steps.get(purchase.step), purchase));
    }
  }

  @Override
  public void answered(Purchase purchase) {
    PurchaseStep step = steps.get(purchase.step);
    try {
      if (protocol.isDone(step, purchase)) {
        finish(step, purchase);
      } else {
        purchase.responses++;
        ready.add(purchase);
      }
      send();
    } catch (IOException e) {
      failure = e;
    }
  }

  private void finish(PurchaseStep step, Purchase purchase) {
    progressNanos = System.nanoTime();
    micros
        .computeIfAbsent(step, _ -> new Histogram(HISTOGRAM_DIGITS))
        .recordValue(TimeUnit.NANOSECONDS.toMicros(progressNanos - purchase.stepBeganNanos));
    if (purchase.step + 1 < steps.size()) {
      start(purchase, purchase.step + 1);
    } else {
      startNext();
    }
  }

  /** A proxy closes idle connections. The request is repeated with its idempotency key. */
  @Override
  public void lost(Purchase purchase) {
    ready.add(purchase);
  }

  @Override
  public void close() {
    connections.close();
  }
}
