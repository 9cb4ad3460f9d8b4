package io.seatkeeper.server.payment;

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
  private static final int MOST = 10_000;
  private static final int MAX_AT_ONCE = 64;
  private static final long PAUSE_MILLIS = 1_000;

  /** Caps the backoff at about nine minutes. */
  private static final int MAX_DOUBLINGS = 9;

  /** About a day, with this backoff. */
  private static final int MAX_SILENCES = 180;

  private final Look look;

  /** One permit for each notification since the order was last checked. */
  private final Map<OrderName, Semaphore> hints = new ConcurrentHashMap<>();

  private final Semaphore looking = new Semaphore(MAX_AT_ONCE, true);
  private volatile boolean closed;

  @FunctionalInterface
  interface Look {
    /** Checks a payment, and returns whether its status is known. An exception counts as false. */
    boolean after(OrderName order) throws InterruptedException;
  }

  PendingPaymentChecks(Look look) {
    this.look = look;
  }

  /** Keeps an order until its payment has been checked. Returns immediately. */
  void take(OrderName order) {
    if (!closed && hints.compute(order, this::hinted) == null) {
      LOG.warn(
          "Too many payment checks are pending to add {}; check with the provider whether a refund"
              + " is due",
          order);
    }
  }

  private @Nullable Semaphore hinted(OrderName order, @Nullable Semaphore known) {
    if (known != null) {
      known.release();
      return known;
    }
    if (hints.size() >= MOST) {
      return null;
    }
    Semaphore first = new Semaphore(1);
    Thread.ofVirtual().name("payment-notice").start(() -> keep(order, first));
    return first;
  }

  private void keep(OrderName order, Semaphore hint) {
    try {
      int silences = 0;
      while (silences < MAX_SILENCES) {
        long pauseMillis = PAUSE_MILLIS << Math.min(silences, MAX_DOUBLINGS);
        boolean hinted = hint.tryAcquire(pauseMillis, TimeUnit.MILLISECONDS);
        if (closed) {
          return;
        }
        hint.drainPermits();
        if (!isHeard(order)) {
          silences = hinted ? 1 : silences + 1;
        } else if (hints.computeIfPresent(order, (_, own) -> unlessSilent(own)) == null) {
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
  private static @Nullable Semaphore unlessSilent(Semaphore hint) {
    return hint.availablePermits() > 0 ? hint : null;
  }

  private boolean isHeard(OrderName order) throws InterruptedException {
    looking.acquire();
    try {
      return look.after(order);
    } catch (RuntimeException e) {
      LOG.debug("Could not check the payment of {}; will retry: {}", order, e.toString());
      return false;
    } finally {
      looking.release();
    }
  }

  @Override
  public void close() {
    closed = true;
    hints.values().forEach(Semaphore::release);
  }
}
