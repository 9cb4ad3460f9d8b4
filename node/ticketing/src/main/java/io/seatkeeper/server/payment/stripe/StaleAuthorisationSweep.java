package io.seatkeeper.server.payment.stripe;

import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Lookout;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider.Listening;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.stripe.PaymentStatusCache.CachedPayment;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds authorisations that were neither captured nor voided, as when the requesting node died
 * before the response arrived. In a healthy system it finds almost nothing.
 */
final class StaleAuthorisationSweep {
  private static final Logger LOG = LoggerFactory.getLogger(StaleAuthorisationSweep.class);

  /** Long, because an authorisation expires by itself after a few days. */
  private static final Duration IDLE_INTERVAL = Duration.ofHours(1);

  /** A search may find a payment hours late. */
  private static final Duration LOOKBACK = Duration.ofDays(1);

  private final Scheduler scheduler;
  private final TimeSource time;
  private final StripeApiClient client;
  private final PaymentStatusCache cache;
  private final Duration interval;
  private final Supplier<Lookout> lookout;
  private long nextListNanos;

  StaleAuthorisationSweep(
      StripeApiClient client,
      PaymentStatusCache cache,
      Duration interval,
      Supplier<Lookout> lookout,
      Scheduler scheduler) {
    this.scheduler = scheduler;
    this.time = scheduler.time();
    this.client = client;
    this.cache = cache;
    this.interval = interval;
    this.lookout = lookout;
    this.nextListNanos = time.nanos();
  }

  /** Reports orders with an uncaptured authorisation to a listener, until the handle is closed. */
  Listening start(Consumer<OrderName> listener) {
    PollSchedule pollSchedule = new PollSchedule(interval, IDLE_INTERVAL, lookout, time);
    long firstNanos = time.nanos() + interval.toNanos();
    return PollSchedule.stopHandle(
        scheduler.every(
            pollSchedule.pollInterval(),
            "stripe-sweep",
            () -> {
              if (time.nanos() - firstNanos >= 0 && pollSchedule.tryBegin()) {
                sweep(listener);
              }
            }));
  }

  private void sweep(Consumer<OrderName> listener) throws InterruptedException {
    try {
      Instant since = time.instant().minus(LOOKBACK);
      try {
        client.searchUncaptured().forEach(intent -> reportAuthorised(listener, intent));
        client.searchPaidDifferences(since).forEach(intent -> reportDifference(listener, intent));
      } catch (InvalidRequestException _) {
        sweepWithoutSearch(listener, since);
      }
    } catch (StripeException | RuntimeException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      LOG.info("Could not check Stripe for stale authorisations; will retry: {}", e.toString());
    }
  }

  /** For accounts without search, as in India. It reads every payment, so it runs only hourly. */
  private void sweepWithoutSearch(Consumer<OrderName> listener, Instant since)
      throws StripeException, InterruptedException {
    if (time.nanos() - nextListNanos < 0) {
      return;
    }
    for (PaymentIntent intent : client.paymentsSince(since)) {
      if ("requires_capture".equals(intent.getStatus())) {
        reportAuthorised(listener, intent);
      } else if ("succeeded".equals(intent.getStatus())) {
        reportDifference(listener, intent);
      }
    }
    nextListNanos = time.nanos() + IDLE_INTERVAL.toNanos();
  }

  private void reportAuthorised(Consumer<OrderName> listener, PaymentIntent intent) {
    OrderName name = orderNameOf(intent);
    if (name != null) {
      CachedPayment entry = cache.get(name);
      notifyListener(
          listener, name, intent, entry == null || !(entry.standing() instanceof Authorised));
    }
  }

  private void reportDifference(Consumer<OrderName> listener, PaymentIntent intent) {
    OrderName name = orderNameOf(intent);
    if (name != null && !name.difference().isEmpty()) {
      notifyListener(listener, name, intent, cache.get(name) == null);
    }
  }

  /** The order that a payment is for; null for one of another shop. */
  static @Nullable OrderName orderNameOf(PaymentIntent intent) {
    Map<String, String> names = intent.getMetadata();
    String event = names == null ? null : names.get(StripeApiClient.EVENT);
    String order = names == null ? null : names.get(StripeApiClient.ORDER);
    return event == null || order == null
        ? null
        : new OrderName(event, order, names.getOrDefault(StripeApiClient.DIFFERENCE, ""));
  }

  private void notifyListener(
      Consumer<OrderName> listener, OrderName order, PaymentIntent intent, boolean stale) {
    if (stale) {
      cache.invalidate(order, intent.getId());
    }
    listener.accept(order);
  }
}
