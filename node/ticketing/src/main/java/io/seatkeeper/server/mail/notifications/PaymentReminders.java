package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.orders.search.UnpaidOrderSearch;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailState;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.pending.PendingDecisions;
import java.time.Duration;
import java.time.Instant;

/** Reminds buyers a day before their reservation expires, and again if it was extended. */
public final class PaymentReminders {
  private static final long INTERVAL_MILLIS = Duration.ofMinutes(15).toMillis();
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  private final Shard catalogue;
  private final PersonalDataStore personalData;
  private final EventDirectory events;
  private final TimeSource time;
  private final UnpaidOrderSearch unpaidSearch;
  private final PendingDecisions decisions;
  private final NotificationService notifications;

  public PaymentReminders(
      Shard catalogue,
      PersonalDataStore personalData,
      EventDirectory events,
      TimeSource time,
      UnpaidOrderSearch unpaidSearch,
      PendingDecisions decisions,
      NotificationService notifications) {
    this.decisions = decisions;
    this.catalogue = catalogue;
    this.personalData = personalData;
    this.events = events;
    this.time = time;
    this.unpaidSearch = unpaidSearch;
    this.notifications = notifications;
  }

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(
        scheduler, INTERVAL_MILLIS, "payment-reminders", this::queueDueReminders);
  }

  private void queueDueReminders() throws InterruptedException {
    if (!personalData.isLeader() || !notifications.isMailEnabled()) {
      return;
    }
    long now = time.millis();
    for (WorkspaceView workspaceView : catalogue.read(ShardView::workspaces)) {
      for (OrderKey order :
          unpaidSearch.dueBetween(workspaceView.workspace(), now, now + DAY_MILLIS)) {
        if (decisions.isPending(workspaceView.workspace(), order.group(), order.reference())) {
          // After the restore point, it may have been paid, or its deadline moved with the event.
          continue;
        }
        StoredBuyer record =
            personalData.fences().isFenced(order.group())
                ? null
                : personalData.buyer(workspaceView.workspace(), order.group(), order.reference());
        EventMetadata event =
            record == null
                ? null
                : events.findOrNull(
                    WorkspaceScope.of(workspaceView.workspace()), record.buyer().event());
        if (record != null && event != null && needsReminder(record.buyer(), now)) {
          notifications.queueNext(event.workspace(), record, MailKinds.PAYMENT_REMINDER);
        }
      }
    }
  }

  /** A buyer who got the payment details within the last day needs none. */
  private static boolean needsReminder(Buyer buyer, long nowMillis) {
    BuyerMail details = buyer.latestMail(MailKinds.RESERVATION);
    BuyerMail reminder = buyer.latestMail(MailKinds.PAYMENT_REMINDER);
    return details != null
        && details.state() == MailState.SENT
        && Instant.parse(details.at()).toEpochMilli() < nowMillis - DAY_MILLIS
        && (reminder == null || Instant.parse(reminder.at()).isBefore(Instant.parse(details.at())));
  }
}
