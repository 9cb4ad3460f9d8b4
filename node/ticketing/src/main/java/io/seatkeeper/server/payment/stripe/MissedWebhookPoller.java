package io.seatkeeper.server.payment.stripe;

import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.PermissionException;
import com.stripe.exception.StripeException;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Lookout;
import io.seatkeeper.server.payment.PaymentProvider.Listening;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls for events that no webhook delivered: there may be no webhook, or a node may have died
 * after accepting one. For payments it reads only the events that Stripe could not deliver; for
 * refunds and disputes it reads all, because they are few.
 */
final class MissedWebhookPoller {
  private static final Logger LOG = LoggerFactory.getLogger(MissedWebhookPoller.class);

  /**
   * The interval at which all events are read again: handling one may have been impossible before.
   */
  private static final long RESCAN_NANOS = Duration.ofDays(1).toNanos();

  private static final int MAX_PAGES = 100;

  /** Long enough for few reads, and short enough to alert in time if the key is rejected. */
  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(15);

  private final Scheduler scheduler;
  private final TimeSource time;
  private final StripeApiClient client;
  private final StripeEvents events;
  private final PollSchedule pollSchedule;
  private final Reader payments;
  private final Reader refundsAndDisputes;
  private boolean forbidden;

  MissedWebhookPoller(
      StripeApiClient client,
      StripeEvents events,
      Duration every,
      Supplier<Lookout> lookout,
      Scheduler scheduler) {
    this.scheduler = scheduler;
    this.time = scheduler.time();
    this.client = client;
    this.events = events;
    this.payments = new Reader(StripeEvents.PAYMENT_TYPES, true);
    this.refundsAndDisputes = new Reader(StripeEvents.RARE_TYPES, false);
    this.pollSchedule = new PollSchedule(every, IDLE_INTERVAL, lookout, time);
  }

  /** Polls now and then periodically, until the handle is closed. */
  Listening start() {
    ScheduledTask task =
        scheduler.newTask(pollSchedule::pollInterval, "stripe-events", this::pollIfDue);
    task.startNow();
    return PollSchedule.stopHandle(task);
  }

  private void pollIfDue() throws InterruptedException {
    if (pollSchedule.tryBegin()) {
      boolean rareDone = refundsAndDisputes.read();
      // A node that starts may not know its orders yet.
      pollSchedule.recordResult(payments.read() && rareDone);
    }
  }

  /** Reads the events of some types, resuming after the last one handled. */
  private final class Reader {
    private final Collection<String> types;
    private final boolean undelivered;
    private String lastEventId = "";
    private long beganNanos = time.nanos();

    private Reader(Collection<String> types, boolean undelivered) {
      this.types = types;
      this.undelivered = undelivered;
    }

    /** Returns false if a retry is needed. */
    private boolean read() throws InterruptedException {
      try {
        if (time.nanos() - beganNanos > RESCAN_NANOS) {
          lastEventId = "";
          beganNanos = time.nanos();
        }
        return handleEvents(lastEventId.isEmpty() ? fetchAll() : fetchNewer());
      } catch (PermissionException e) {
        warnOnce(e);
        return true;
      } catch (InvalidRequestException e) {
        // The last one was forgotten meanwhile.
        lastEventId = "";
        LOG.info(
            "Could not resume reading Stripe events; starting from the beginning: {}", e.getCode());
      } catch (StripeException | RuntimeException e) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        LOG.info("Could not read Stripe events; will retry: {}", e.toString());
      }
      return false;
    }

    /** Handles events, oldest first. Those after a failed one are retried with it. */
    private boolean handleEvents(List<StripeFields> batch) throws InterruptedException {
      boolean done = true;
      for (StripeFields event : batch.reversed()) {
        try {
          events.handle(event);
          lastEventId = done ? event.text("id") : lastEventId;
        } catch (StripeException | RuntimeException e) {
          if (Thread.interrupted()) {
            throw new InterruptedException();
          }
          done = false;
          LOG.info(
              "Could not process Stripe event {}; will retry: {}", event.text("id"), e.toString());
        }
      }
      return done;
    }

    /** Returns all events, newest first. */
    private List<StripeFields> fetchAll() throws StripeException, InterruptedException {
      List<StripeFields> events = new ArrayList<>();
      StripeFields page;
      String before = "";
      int pages = 0;
      do {
        page = client.listEvents(types, undelivered, "", before);
        events.addAll(page.objects("data"));
        before = events.isEmpty() ? "" : events.getLast().text("id");
      } while (page.isTrue("has_more") && ++pages < MAX_PAGES);
      return events;
    }

    /** Returns the events after the last one handled, newest first. */
    private List<StripeFields> fetchNewer() throws StripeException, InterruptedException {
      List<StripeFields> events = new ArrayList<>();
      StripeFields page;
      String after = lastEventId;
      int pages = 0;
      do {
        page = client.listEvents(types, undelivered, after, "");
        events.addAll(0, page.objects("data"));
        after = events.isEmpty() ? after : events.getFirst().text("id");
      } while (page.isTrue("has_more") && ++pages < MAX_PAGES);
      return events;
    }
  }

  private void warnOnce(PermissionException e) {
    if (!forbidden) {
      forbidden = true;
      LOG.warn(
          "The Stripe key is not permitted to read events, so failed refunds and disputes may go"
              + " unnoticed. Give it read access to Events: {}",
          e.getMessage());
    }
  }
}
