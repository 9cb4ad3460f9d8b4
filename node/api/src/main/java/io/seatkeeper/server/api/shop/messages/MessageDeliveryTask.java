package io.seatkeeper.server.api.shop.messages;

import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.shop.mails.ContactMails;
import io.seatkeeper.server.api.shop.mails.EventMessages.Delivery;
import io.seatkeeper.server.api.shop.mails.EventMessages.Message;
import io.seatkeeper.server.api.shop.mails.EventMessages.Stored;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.ticketing.personaldata.BuyerMail;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore.Kept;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Queues the emails of unfinished messages, on the leader of the personal data log. Each buyer's
 * record notes the message, so another node resumes without gaps or repeats.
 */
final class MessageDeliveryTask {
  private static final long EVERY_MILLIS = 1000;
  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

  /** A round reads every buyer of the event, so a larger audience is read less often. */
  private static final long PAUSE_NANOS_PER_RECIPIENT = Duration.ofMillis(1).toNanos() / 2;

  private final PersonalDataStore personalData;
  private final EventDirectory events;
  private final TimeSource time;
  private final DocumentStore<Stored> store;
  private final NotificationService service;
  private final ContactMails contacts;
  private final EventCancellationStore cancellations;
  private long pausedUntilNanos;

  MessageDeliveryTask(
      PersonalDataStore personalData,
      EventDirectory events,
      TimeSource time,
      DocumentStore<Stored> store,
      NotificationService service,
      ContactMails contacts,
      EventCancellationStore cancellations) {
    this.personalData = personalData;
    this.events = events;
    this.time = time;
    this.store = store;
    this.service = service;
    this.contacts = contacts;
    this.cancellations = cancellations;
    this.pausedUntilNanos = time.nanos();
  }

  ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, EVERY_MILLIS, "messages", this::round);
  }

  Delivery progress(EventMetadata event, Message message) {
    Delivery result = message.result();
    return result != null ? result : count(audience(event, message), message);
  }

  /** The addresses that get a message, each once. */
  record Audience(List<Kept> buyers, List<ContactMails.Holder> holders) {
    int size() {
      return buyers.size() + holders.size();
    }

    /** The emails of a kind that were queued so far. */
    Stream<BuyerMail> mails(String kind) {
      return Stream.concat(
          buyers.stream().flatMap(kept -> Stream.ofNullable(kept.buyer().mail(kind))),
          holders.stream().flatMap(holder -> Stream.ofNullable(holder.last())));
    }
  }

  private Audience audience(EventMetadata event, Message message) {
    return audience(event, message.kind(), message.createdMillis());
  }

  Audience audience(EventMetadata event, String kind, long untilWallMillis) {
    List<Kept> buyers =
        service.audience(event, kind, untilWallMillis, cancellations.wallMillis(event));
    return new Audience(buyers, contacts.holders(event, kind, buyers.stream().map(Kept::buyer)));
  }

  private static Delivery count(Audience audience, Message message) {
    List<String> states = audience.mails(message.kind()).map(BuyerMail::state).toList();
    int sent = Collections.frequency(states, BuyerMail.SENT);
    return new Delivery(
        audience.size(),
        sent,
        states.size() - sent - Collections.frequency(states, BuyerMail.WAITING));
  }

  private void round() throws InterruptedException {
    if (!personalData.isLeader() || !service.sends() || time.nanos() - pausedUntilNanos < 0) {
      return;
    }
    long recipients = 0;
    for (DocumentStore.Kept<Stored> stored : store.all()) {
      for (Message message : stored.record().messages()) {
        EventMetadata event =
            message.result() == null
                ? events.findOrNull(WorkspaceScope.of(stored.workspace()), stored.name())
                : null;
        recipients += event == null ? 0 : deliver(event, message);
      }
    }
    pausedUntilNanos = time.nanos() + recipients * PAUSE_NANOS_PER_RECIPIENT;
  }

  private int deliver(EventMetadata event, Message message) throws InterruptedException {
    Audience audience = audience(event, message);
    long allowance = allowance(audience, message);
    List<Kept> buyers =
        audience.buyers.stream()
            .filter(kept -> kept.buyer().mail(message.kind()) == null)
            .limit(allowance)
            .toList();
    service.queue(event, buyers, message.kind());
    service.queue(
        audience.holders.stream()
            .filter(holder -> holder.last() == null)
            .limit(allowance - buyers.size())
            .toList(),
        time.millis());
    Delivery delivery = count(audience, message);
    if (delivery.sent() + delivery.failed() == delivery.recipients()) {
      store.change(
          event.workspace(),
          event.key(),
          before ->
              new Stored(
                  before.messages().stream()
                      .map(each -> each.id().equals(message.id()) ? each.finished(delivery) : each)
                      .toList()));
    }
    return audience.size();
  }

  /**
   * The emails that may be queued now: the hourly limit, less those waiting or sent in the last
   * hour.
   */
  private long allowance(Audience audience, Message message) {
    if (message.perHour() == 0) {
      return Long.MAX_VALUE;
    }
    long hourAgo = time.millis() - HOUR_MILLIS;
    long recent =
        audience
            .mails(message.kind())
            .filter(
                mail ->
                    mail.state().equals(BuyerMail.WAITING)
                        || Instant.parse(mail.at()).toEpochMilli() > hourAgo)
            .count();
    return Math.max(0, message.perHour() - recent);
  }
}
