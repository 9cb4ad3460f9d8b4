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
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore.StoredBuyer;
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
  private static final long INTERVAL_MILLIS = 1000;
  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

  /** A round reads every buyer of the event, so a larger audience is read less often. */
  private static final long PAUSE_NANOS_PER_RECIPIENT = Duration.ofMillis(1).toNanos() / 2;

  private final PersonalDataStore personalData;
  private final EventDirectory events;
  private final TimeSource time;
  private final DocumentStore<Stored> store;
  private final NotificationService notifications;
  private final ContactMails contacts;
  private final EventCancellationStore cancellations;
  private long pausedUntilNanos;

  MessageDeliveryTask(
      PersonalDataStore personalData,
      EventDirectory events,
      TimeSource time,
      DocumentStore<Stored> store,
      NotificationService notifications,
      ContactMails contacts,
      EventCancellationStore cancellations) {
    this.personalData = personalData;
    this.events = events;
    this.time = time;
    this.store = store;
    this.notifications = notifications;
    this.contacts = contacts;
    this.cancellations = cancellations;
    this.pausedUntilNanos = time.nanos();
  }

  ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, INTERVAL_MILLIS, "messages", this::runRound);
  }

  Delivery progress(EventMetadata event, Message message) {
    Delivery result = message.result();
    return result != null ? result : countDeliveries(audience(event, message), message);
  }

  /** The addresses that get a message, each once. */
  record Audience(List<StoredBuyer> buyers, List<ContactMails.Holder> holders) {
    int size() {
      return buyers.size() + holders.size();
    }

    /** The emails of a kind that were queued so far. */
    Stream<BuyerMail> mails(String kind) {
      return Stream.concat(
          buyers.stream().flatMap(kept -> Stream.ofNullable(kept.buyer().latestMail(kind))),
          holders.stream().flatMap(holder -> Stream.ofNullable(holder.last())));
    }
  }

  private Audience audience(EventMetadata event, Message message) {
    return audience(event, message.mailKind(), message.createdMillis());
  }

  Audience audience(EventMetadata event, String kind, long untilWallMillis) {
    List<StoredBuyer> buyers =
        notifications.messageRecipients(
            event, kind, untilWallMillis, cancellations.cancelledAtMillis(event));
    return new Audience(
        buyers, contacts.nonBuyerHolders(event, kind, buyers.stream().map(StoredBuyer::buyer)));
  }

  private static Delivery countDeliveries(Audience audience, Message message) {
    List<String> states = audience.mails(message.mailKind()).map(BuyerMail::state).toList();
    int sent = Collections.frequency(states, BuyerMail.SENT);
    return new Delivery(
        audience.size(),
        sent,
        states.size() - sent - Collections.frequency(states, BuyerMail.WAITING));
  }

  private void runRound() throws InterruptedException {
    if (!personalData.isLeader()
        || !notifications.isMailEnabled()
        || time.nanos() - pausedUntilNanos < 0) {
      return;
    }
    long recipients = 0;
    for (DocumentStore.Versioned<Stored> stored : store.list()) {
      for (Message message : stored.record().messages()) {
        EventMetadata event =
            message.result() == null
                    && !personalData.fences().isFenced(EventDirectory.groupOf(stored.name()))
                ? events.findOrNull(WorkspaceScope.of(stored.workspace()), stored.name())
                : null;
        recipients += event == null ? 0 : deliver(event, message);
      }
    }
    pausedUntilNanos = time.nanos() + recipients * PAUSE_NANOS_PER_RECIPIENT;
  }

  private int deliver(EventMetadata event, Message message) throws InterruptedException {
    Audience audience = audience(event, message);
    long allowance = remainingHourlyQuota(audience, message);
    List<StoredBuyer> buyers =
        audience.buyers.stream()
            .filter(kept -> kept.buyer().latestMail(message.mailKind()) == null)
            .limit(allowance)
            .toList();
    notifications.queueForBuyers(event, buyers, message.mailKind());
    notifications.queueForHolders(
        audience.holders.stream()
            .filter(holder -> holder.last() == null)
            .limit(allowance - buyers.size())
            .toList(),
        time.millis());
    Delivery delivery = countDeliveries(audience, message);
    if (delivery.sent() + delivery.failed() == delivery.recipients()) {
      store.update(
          event.workspace(),
          event.key(),
          before ->
              new Stored(
                  before.messages().stream()
                      .map(
                          each -> each.id().equals(message.id()) ? each.withResult(delivery) : each)
                      .toList()));
    }
    return audience.size();
  }

  /**
   * The emails that may be queued now: the hourly limit, less those waiting or sent in the last
   * hour.
   */
  private long remainingHourlyQuota(Audience audience, Message message) {
    if (message.perHour() == 0) {
      return Long.MAX_VALUE;
    }
    long hourAgo = time.millis() - HOUR_MILLIS;
    long recent =
        audience
            .mails(message.mailKind())
            .filter(
                mail ->
                    mail.state().equals(BuyerMail.WAITING)
                        || Instant.parse(mail.at()).toEpochMilli() > hourAgo)
            .count();
    return Math.max(0, message.perHour() - recent);
  }
}
