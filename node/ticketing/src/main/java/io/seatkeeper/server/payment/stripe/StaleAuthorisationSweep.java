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
import io.seatkeeper.server.payment.stripe.PaymentStatusCache.Known;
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
  private static final Duration WHEN_IDLE = Duration.ofHours(1);

  /** A search may find a payment hours late. */
  private static final Duration LOOKS_BACK = Duration.ofDays(1);

  private final Scheduler scheduler;
  private final TimeSource time;
  private final StripeApiClient client;
  private final PaymentStatusCache known;
  private final Duration every;
  private final Supplier<Lookout> lookout;
  private long nextListNanos;

  StaleAuthorisationSweep(
      StripeApiClient client,
      PaymentStatusCache known,
      Duration every,
      Supplier<Lookout> lookout,
      Scheduler scheduler) {
    this.scheduler = scheduler;
    this.time = scheduler.time();
    this.client = client;
    this.known = known;
    this.every = every;
    this.lookout = lookout;
    this.nextListNanos = time.nanos();
  }

  /** Reports orders with an uncaptured authorisation to a listener, until the handle is closed. */
  Listening tell(Consumer<OrderName> listener) {
    PollSchedule pollSchedule = new PollSchedule(every, WHEN_IDLE, lookout, time);
    long firstNanos = time.nanos() + every.toNanos();
    return PollSchedule.stopping(
        scheduler.every(
            pollSchedule.pollInterval(),
            "stripe-sweep",
            () -> {
              if (time.nanos() - firstNanos >= 0 && pollSchedule.tryBegin()) {
                look(listener);
              }
            }));
  }

  private void look(Consumer<OrderName> listener) throws InterruptedException {
    try {
      Instant since = time.instant().minus(LOOKS_BACK);
      try {
        client.reserved().forEach(intent -> tellReserved(listener, intent));
        client.differencesTaken(since).forEach(intent -> tellDifference(listener, intent));
      } catch (InvalidRequestException _) {
        list(listener, since);
      }
    } catch (StripeException | RuntimeException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      LOG.info("Could not check Stripe for stale authorisations; will retry: {}", e.toString());
    }
  }

  /** For accounts without search, as in India. It reads every payment, so it runs only hourly. */
  private void list(Consumer<OrderName> listener, Instant since)
      throws StripeException, InterruptedException {
    if (time.nanos() - nextListNanos < 0) {
      return;
    }
    for (PaymentIntent intent : client.paymentsSince(since)) {
      if ("requires_capture".equals(intent.getStatus())) {
        tellReserved(listener, intent);
      } else if ("succeeded".equals(intent.getStatus())) {
        tellDifference(listener, intent);
      }
    }
    nextListNanos = time.nanos() + WHEN_IDLE.toNanos();
  }

  private void tellReserved(Consumer<OrderName> listener, PaymentIntent intent) {
    OrderName name = nameOf(intent);
    if (name != null) {
      Known its = known.of(name);
      tell(listener, name, intent, its == null || !(its.standing() instanceof Authorised));
    }
  }

  private void tellDifference(Consumer<OrderName> listener, PaymentIntent intent) {
    OrderName name = nameOf(intent);
    if (name != null && !name.difference().isEmpty()) {
      tell(listener, name, intent, known.of(name) == null);
    }
  }

  /** The order that a payment is for; null for one of another shop. */
  static @Nullable OrderName nameOf(PaymentIntent intent) {
    Map<String, String> names = intent.getMetadata();
    String event = names == null ? null : names.get(StripeApiClient.EVENT);
    String order = names == null ? null : names.get(StripeApiClient.ORDER);
    return event == null || order == null
        ? null
        : new OrderName(event, order, names.getOrDefault(StripeApiClient.DIFFERENCE, ""));
  }

  private void tell(
      Consumer<OrderName> listener, OrderName order, PaymentIntent intent, boolean doubted) {
    if (doubted) {
      known.doubt(order, intent.getId());
    }
    listener.accept(order);
  }
}
