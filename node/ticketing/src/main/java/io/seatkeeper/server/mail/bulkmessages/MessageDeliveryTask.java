package io.seatkeeper.server.mail.bulkmessages;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.mail.notifications.ContactMails;
import io.seatkeeper.server.mail.notifications.EventMessages;
import io.seatkeeper.server.mail.notifications.EventMessages.Delivery;
import io.seatkeeper.server.mail.notifications.EventMessages.Message;
import io.seatkeeper.server.mail.notifications.EventMessages.Stored;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.MailState;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.watch.EventVisit;
import io.seatkeeper.server.state.watch.EventWatcher;
import io.seatkeeper.server.state.watch.Triggers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Queues the emails of unfinished messages, on the leader of the personal data log. Each buyer's
 * record notes the message, so another node resumes without gaps or repeats.
 */
final class MessageDeliveryTask {
  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

  /** A larger audience is read less often. */
  private static final int RECIPIENTS_PER_MILLI = 2;

  /** How long somebody who joins an audience may go unnoticed while its emails wait. */
  private static final long CHANGE_DELAY_MILLIS = Duration.ofMinutes(1).toMillis();

  private final PersonalDataStore personalData;
  private final ShardRouter shards;
  private final EventDirectory events;
  private final TimeSource time;
  private final DocumentStore<Stored> store;
  private final NotificationService notifications;
  private final ContactMails contacts;
  private final EventCancellationStore cancellations;
  private final MailOutbox outbox;

  /**
   * The last reading of an unfinished message's audience.
   *
   * @param pausedUntil the earliest time of the next reading, in wall milliseconds like the others
   * @param quotaAt when more emails can be queued; {@link Long#MAX_VALUE} if all are
   * @param waiting the orders whose emails may still be in the outbox
   */
  private record Reading(long pausedUntil, long quotaAt, Deque<String> waiting) {}

  MessageDeliveryTask(
      PersonalDataStore personalData,
      EventDirectory events,
      TimeSource time,
      DocumentStore<Stored> store,
      NotificationService notifications,
      ContactMails contacts,
      EventCancellationStore cancellations,
      ShardRouter shards) {
    this.shards = shards;
    this.personalData = personalData;
    this.events = events;
    this.time = time;
    this.store = store;
    this.notifications = notifications;
    this.contacts = contacts;
    this.cancellations = cancellations;
    this.outbox = new MailOutbox(personalData, time);
  }

  ScheduledTask start(Scheduler scheduler) {
    EventWatcher<Map<String, Reading>> watcher =
        EventWatcher.onPersonalDataLeader(
            "messages",
            shards,
            personalData,
            time,
            Triggers.of(EventMessages.MESSAGES, EventCancellationStore.KIND)
                .withRecords(PersonalDataStore.ORDER, TicketRecipientStore.KIND, MailOutbox.UNSENT)
                .withOrders(),
            this::deliverMessages);
    return PeriodicTask.every(
        scheduler,
        EventWatcher.ROUND_MILLIS,
        "messages",
        () -> {
          if (notifications.isMailEnabled()) {
            watcher.runRound();
          } else {
            watcher.reset();
          }
        });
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
          buyers.stream().flatMap(record -> Stream.ofNullable(record.buyer().latestMail(kind))),
          holders.stream().flatMap(holder -> Stream.ofNullable(holder.last())));
    }
  }

  private Audience audience(EventMetadata event, Message message) {
    return audience(event, message.mailKind(), message.createdMillis());
  }

  Audience audience(EventMetadata event, String kind, long untilWallMillis) {
    List<StoredBuyer> buyers =
        notifications
            .messageRecipients()
            .find(event, kind, untilWallMillis, cancellations.cancelledAtMillis(event));
    return new Audience(
        buyers, contacts.nonBuyerHolders(event, kind, buyers.stream().map(StoredBuyer::buyer)));
  }

  private static Delivery countDeliveries(Audience audience, Message message) {
    List<MailState> states = audience.mails(message.mailKind()).map(BuyerMail::state).toList();
    int sentCount = Collections.frequency(states, MailState.SENT);
    return new Delivery(
        audience.size(),
        sentCount,
        states.size() - sentCount - Collections.frequency(states, MailState.WAITING));
  }

  /** Returns the readings by message; null if no message is unfinished. */
  private @Nullable Map<String, Reading> deliverMessages(
      EventVisit visit, @Nullable Map<String, Reading> before) throws InterruptedException {
    List<Message> unfinishedMessages =
        store.getResident(visit.workspace(), visit.key()).messages().stream()
            .filter(message -> message.result() == null)
            .toList();
    long dueMillis = Long.MAX_VALUE;
    for (Message message : unfinishedMessages) {
      Reading last = before == null ? null : before.get(message.id());
      dueMillis = Math.min(dueMillis, last == null ? 0 : nextReadingMillis(visit, message, last));
    }
    if (unfinishedMessages.isEmpty()) {
      return null;
    }
    if (dueMillis > time.millis()) {
      visit.repeatAt(dueMillis);
      return before;
    }
    Map<String, Reading> readings = new HashMap<>();
    // All at once: otherwise the deadline of one would look like a change to the others.
    for (Message message : unfinishedMessages) {
      Reading reading = deliver(visit.findIn(events), message);
      readings.put(message.id(), reading);
      if (reading.quotaAt != Long.MAX_VALUE) {
        visit.repeatAt(Math.max(reading.pausedUntil, reading.quotaAt));
      }
    }
    return readings;
  }

  /** When to read an audience again, given that something has changed. */
  private long nextReadingMillis(EventVisit visit, Message message, Reading last) {
    while (!last.waiting.isEmpty()
        && !outbox.isQueued(
            visit.workspace(), visit.group(), message.mailKind(), last.waiting.getFirst())) {
      last.waiting.removeFirst();
    }
    boolean mayBeFinished = last.quotaAt == Long.MAX_VALUE && last.waiting.isEmpty();
    return mayBeFinished
        ? last.pausedUntil
        : Math.clamp(last.quotaAt, last.pausedUntil, last.pausedUntil + CHANGE_DELAY_MILLIS);
  }

  private Reading deliver(EventMetadata event, Message message) throws InterruptedException {
    Audience audience = audience(event, message);
    long now = time.millis();
    LongSummaryStatistics recentStats = recentMails(audience, message, now);
    long allowance =
        message.perHour() == 0
            ? Long.MAX_VALUE
            : Math.max(0, message.perHour() - recentStats.getCount());
    List<StoredBuyer> buyers =
        audience.buyers.stream()
            .filter(record -> record.buyer().latestMail(message.mailKind()) == null)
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
                      .map(other ->
                          other.id().equals(message.id()) ? other.withResult(delivery) : other)
                      .toList()));
    }
    boolean allQueued = audience.mails(message.mailKind()).count() == audience.size();
    // A batch may have been left out, so queueing is followed by another reading.
    long quotaAt = allowance > 0 ? now : recentStats.getMin() + HOUR_MILLIS;
    return new Reading(
        time.millis() + audience.size() / RECIPIENTS_PER_MILLI,
        allQueued ? Long.MAX_VALUE : quotaAt,
        audience.buyers.stream()
            .map(record -> record.buyer().order())
            .collect(Collectors.toCollection(ArrayDeque::new)));
  }

  /**
   * The times of the emails that count towards the hourly limit. Waiting ones count as sent now.
   */
  private static LongSummaryStatistics recentMails(Audience audience, Message message, long now) {
    return audience
        .mails(message.mailKind())
        .mapToLong(mail ->
            mail.state() == MailState.WAITING ? now : Instant.parse(mail.at()).toEpochMilli())
        .filter(at -> at > now - HOUR_MILLIS)
        .summaryStatistics();
  }
}
