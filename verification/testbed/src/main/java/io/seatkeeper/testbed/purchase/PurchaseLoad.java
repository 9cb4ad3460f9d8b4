package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.driver.ClosedLoopDriver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Closed-loop load from the calling thread: a client starts the next purchase when it has finished
 * one. A step's latency includes its retries and the wait for a pooled connection.
 */
final class PurchaseLoad implements AutoCloseable, ClosedLoopDriver.Workload<Purchase> {
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(1);
  private static final int HISTOGRAM_DIGITS = 3;

  private final PurchaseProtocol<?> protocol;
  private final int clients;
  private final ClosedLoopDriver<Purchase> driver;
  private Iterator<Purchase> unstarted = Collections.emptyIterator();
  private List<PurchaseStep> steps = List.of();
  private Map<PurchaseStep, Histogram> micros = Map.of();
  private long progressNanos;
  private Runnable onFinished = () -> {};

  PurchaseLoad(PurchaseTarget target, int clients) throws IOException {
    this(
        target.system().toString(),
        target.address(),
        target.protocol(),
        clients,
        Math.min(clients, target.maxConnections()));
  }

  <R> PurchaseLoad(
      String name,
      InetSocketAddress address,
      PurchaseProtocol<R> protocol,
      int clients,
      int connections)
      throws IOException {
    this.protocol = protocol;
    this.clients = clients;
    this.driver =
        new ClosedLoopDriver<>(
            name,
            List.of(address),
            connections,
            protocol.transport(),
            purchase -> protocol.encodeRequest(steps.get(purchase.step), purchase),
            this);
  }

  /**
   * Takes each purchase through some steps.
   *
   * @return each step's latencies in microseconds
   * @throws IOException if a step fails
   */
  Map<PurchaseStep, Histogram> run(List<Purchase> purchases, List<PurchaseStep> newSteps)
      throws IOException {
    steps = newSteps;
    unstarted = purchases.iterator();
    micros = new EnumMap<>(PurchaseStep.class);
    progressNanos = System.nanoTime();
    for (int client = 0; client < clients; client++) {
      startNext();
    }
    while (driver.hasPendingRequests()) {
      driver.poll();
      if (System.nanoTime() - progressNanos > STEP_TIMEOUT.toNanos()) {
        throw new IOException("No step was completed for " + STEP_TIMEOUT.toSeconds() + " s.");
      }
    }
    return micros;
  }

  /** Sets what runs on the load's thread whenever a purchase has taken its last step. */
  void setFinishedListener(Runnable listener) {
    onFinished = listener;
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
    driver.enqueue(purchase);
  }

  @Override
  public void onResponse(Purchase purchase) throws IOException {
    PurchaseStep step = steps.get(purchase.step);
    if (protocol.isDone(step, purchase)) {
      finish(step, purchase);
    } else {
      purchase.responses++;
      driver.enqueue(purchase);
    }
    driver.sendQueued();
  }

  private void finish(PurchaseStep step, Purchase purchase) {
    purchase.request = null;
    progressNanos = System.nanoTime();
    micros
        .computeIfAbsent(step, _ -> new Histogram(HISTOGRAM_DIGITS))
        .recordValue(TimeUnit.NANOSECONDS.toMicros(progressNanos - purchase.stepBeganNanos));
    if (purchase.step + 1 < steps.size()) {
      start(purchase, purchase.step + 1);
    } else {
      onFinished.run();
      startNext();
    }
  }

  /** A proxy closes idle connections. The request is repeated with its idempotency key. */
  @Override
  public boolean retriesLostRequests() {
    return true;
  }

  @Override
  public void close() {
    driver.close();
  }
}
