package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.UndecidedEvents;
import io.seatkeeper.server.mail.notifications.MailRequests.Reminder;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.watch.EventVisit;
import io.seatkeeper.server.state.watch.EventWatcher;
import io.seatkeeper.server.state.watch.Triggers;
import io.seatkeeper.server.tickets.OrderEventDetails.EventDescription;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sends buyers a reminder some hours before their event, if the organiser has enabled it. */
public final class EventReminders {

  public static final DocumentKind<Reminder> OVERRIDES =
      new DocumentKind<>(
          "reminder/",
          Reminder.class,
          new Reminder(0),
          new DocumentOwner.EventKey(OnNewDate.COPY, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  private static final PersonalDataKind<Reminder> KIND =
      PersonalDataStore.RULES.withType(Reminder.class);
  private static final String KEY = "reminder";

  private final TimeSource time;
  private final EventDirectory events;
  private final Shard catalogue;
  private final DocumentStore<Show> details;
  private final EventCancellationStore cancellations;
  private final UndecidedEvents undecided;
  private final PersonalDataStore personalData;
  private final EventNotifications notifications;
  private final DocumentStore<Reminder> overrides;
  private final EventWatcher<Window> watcher;

  /** The time in which an event's buyers are reminded. */
  private record Window(Instant opens, Instant eventStarts) {}

  /**
   * @param overrides per-event overrides of the workspace's setting, by event key
   */
  public EventReminders(
      EventDirectory events,
      ShardRouter shards,
      DocumentStore<Show> details,
      EventCancellationStore cancellations,
      UndecidedEvents undecided,
      PersonalDataStore personalData,
      NotificationService notifications,
      DocumentStore<Reminder> overrides,
      TimeSource time) {
    this.events = events;
    this.catalogue = shards.catalogue();
    this.details = details;
    this.cancellations = cancellations;
    this.undecided = undecided;
    this.personalData = personalData;
    this.notifications = notifications.forEvents();
    this.overrides = overrides;
    this.time = time;
    this.watcher =
        EventWatcher.onPersonalDataLeader(
            "reminders",
            shards,
            personalData,
            time,
            Triggers.of(
                    EventDetailsStore.KIND,
                    EventCancellationStore.KIND,
                    undecided.kind(),
                    OVERRIDES)
                .withRecords(PersonalDataStore.ORDER)
                .withOrders(),
            this::remindIfDue);
  }

  /** Returns the workspace's lead time for reminders; 0 if they are off. */
  int leadHours(String workspace) {
    PersonalDataRecord record = personalData.record(workspace, KIND, KEY);
    return record == null ? 0 : KIND.parse(record).hours();
  }

  void setLeadHours(String workspace, Reminder reminder) throws InterruptedException {
    personalData.store(
        workspace, KIND, KEY, PersonalDataChange.ANY_REVISION, Long.MAX_VALUE, reminder);
  }

  /** Returns an event's override, or else the workspace's setting. */
  int leadHours(EventMetadata metadata) {
    DocumentStore.Versioned<Reminder> setting = overrides.get(metadata.workspace(), metadata.key());
    return setting.revision() == 0 ? leadHours(metadata.workspace()) : setting.record().hours();
  }

  boolean hasOverride(EventMetadata metadata) {
    return overrides.get(metadata.workspace(), metadata.key()).revision() != 0;
  }

  void setLeadHours(EventMetadata metadata, Reminder reminder) throws InterruptedException {
    overrides.store(metadata.workspace(), metadata.key(), DocumentCommand.ANY_REVISION, reminder);
  }

  void removeOverride(EventMetadata metadata) throws InterruptedException {
    overrides.delete(metadata.workspace(), metadata.key());
  }

  /** Queues reminders for the events that start soon, once per start time. */
  public void queueDueReminders() throws InterruptedException {
    watcher.resetIfChanged(
        catalogue.read(ShardView::workspaces).stream()
            .map(workspace -> leadHours(workspace.workspace()))
            .toList());
    watcher.runRound();
  }

  /** Stops watching events until reminders are queued again. */
  public void pause() {
    watcher.reset();
  }

  private @Nullable Window remindIfDue(EventVisit visit, @Nullable Window remindedWindow)
      throws InterruptedException {
    String text = details.getResident(visit.workspace(), visit.key()).startsAt();
    Instant starts = text == null ? null : OffsetDateTime.parse(text).toInstant();
    Instant now = time.instant();
    if (starts == null
        || !starts.isAfter(now)
        || undecided.isInDoubt(visit.workspace(), visit.key())
        || cancellations.find(visit.workspace(), visit.key()) != null) {
      return null;
    }
    EventMetadata event = visit.findIn(events);
    Window window = new Window(starts.minus(Duration.ofHours(leadHours(event))), starts);
    if (now.isBefore(window.opens)) {
      visit.repeatAt(window.opens);
      return null;
    }
    long number = window.eventStarts.getEpochSecond();
    Predicate<Buyer> filter = buyer -> hadTicketsBefore(window.opens, buyer);
    if (!window.equals(remindedWindow)
        || visit.changedOrders().stream()
            .anyMatch(order -> notifications.mayNeedReminder(event, order, number, filter))) {
      notifications.queueForEvent(event, MailKinds.REMINDER, number, filter);
    }
    return window;
  }

  /** Whether a queued reminder is still due: the event may have been moved while it waited. */
  public static boolean isForStartOf(EventDescription event, long number) {
    String starts = event.show().startsAt();
    return starts != null && OffsetDateTime.parse(starts).toEpochSecond() == number;
  }

  /** A buyer who has just received the tickets needs no reminder. */
  private static boolean hadTicketsBefore(Instant moment, Buyer buyer) {
    BuyerMail tickets = buyer.latestMail(MailKinds.TICKETS);
    return tickets == null || Instant.parse(tickets.at()).isBefore(moment);
  }
}
