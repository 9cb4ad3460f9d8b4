package io.seatkeeper.server.payment.processing;

import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.pacing.PaymentSlots;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders whose payment must be checked, kept until their provider responds: nothing else may ever
 * check an order that ended long ago.
 */
final class PendingPaymentChecks implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PendingPaymentChecks.class);
  private static final int MAX_PENDING = 10_000;
  private static final long PAUSE_MILLIS = 1_000;

  /** Caps the backoff at about nine minutes. */
  private static final int MAX_DOUBLINGS = 9;

  /** About a day, with this backoff. */
  private static final int MAX_FAILURES = 180;

  private final Checker checker;

  /** One permit for each notification since the order was last checked. */
  private final Map<OrderName, Semaphore> hints = new ConcurrentHashMap<>();

  private final PaymentSlots slots;
  private volatile boolean closed;

  @FunctionalInterface
  interface Checker {
    /** Checks a payment, and returns whether its status is known. An exception counts as false. */
    boolean check(OrderName order) throws InterruptedException;
  }

  PendingPaymentChecks(Checker checker, PaymentSlots slots) {
    this.slots = slots;
    this.checker = checker;
  }

  /** Keeps an order until its payment has been checked. Returns immediately. */
  void add(OrderName order) {
    if (!closed && hints.compute(order, this::signalOrStart) == null) {
      LOG.warn(
          "Too many payment checks are pending to add {}; check with the provider whether a refund"
              + " is due",
          order);
    }
  }

  private @Nullable Semaphore signalOrStart(OrderName order, @Nullable Semaphore signal) {
    if (signal != null) {
      signal.release();
      return signal;
    }
    if (hints.size() >= MAX_PENDING) {
      return null;
    }
    Semaphore first = new Semaphore(1);
    Thread.ofVirtual().name("payment-notice").start(() -> checkUntilKnown(order, first));
    return first;
  }

  private void checkUntilKnown(OrderName order, Semaphore hint) {
    try {
      int failures = 0;
      while (failures < MAX_FAILURES) {
        long pauseMillis = PAUSE_MILLIS << Math.min(failures, MAX_DOUBLINGS);
        boolean hinted = hint.tryAcquire(pauseMillis, TimeUnit.MILLISECONDS);
        if (closed) {
          return;
        }
        hint.drainPermits();
        if (!tryCheck(order)) {
          failures = hinted ? 1 : failures + 1;
        } else if (hints.computeIfPresent(order, (_, signal) -> keepIfSignalled(signal)) == null) {
          return;
        }
      }
      LOG.warn(
          "The payment status of {} has been unknown for a day; check with the provider whether a"
              + " refund is due",
          order);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    hints.remove(order, hint);
  }

  /** Keeps the order for another check if a notification arrived during the last one. */
  private static @Nullable Semaphore keepIfSignalled(Semaphore hint) {
    return hint.availablePermits() > 0 ? hint : null;
  }

  private boolean tryCheck(OrderName order) throws InterruptedException {
    slots.acquire();
    try {
      return checker.check(order);
    } catch (RuntimeException e) {
      LOG.debug("Could not check the payment of {}; will retry: {}", order, e.toString());
      return false;
    } finally {
      slots.release();
    }
  }

  @Override
  public void close() {
    closed = true;
    hints.values().forEach(Semaphore::release);
  }
}
