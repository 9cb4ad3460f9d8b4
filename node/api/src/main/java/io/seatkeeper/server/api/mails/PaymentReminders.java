package io.seatkeeper.server.api.mails;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.context.WorkspaceScope;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
import io.seatkeeper.server.ticketing.personaldata.BuyerMail;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore.Kept;
import java.time.Duration;
import java.time.Instant;

/** Reminds buyers a day before their reservation expires, and again if it was extended. */
final class PaymentReminders {
  private static final long EVERY_MILLIS = Duration.ofMinutes(15).toMillis();
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  private final ApiContext context;
  private final OrdersFeature orders;
  private final NotificationService service;

  PaymentReminders(ApiContext context, OrdersFeature orders, NotificationService service) {
    this.context = context;
    this.orders = orders;
    this.service = service;
  }

  ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, EVERY_MILLIS, "payment-reminders", this::round);
  }

  private void round() throws InterruptedException {
    if (!context.personalData().isLeader() || !service.sends()) {
      return;
    }
    long now = context.time().millis();
    for (WorkspaceView each : context.catalogue().read(ShardView::workspaces)) {
      for (OrderKey order : orders.unpaid.dueBetween(each.workspace(), now, now + DAY_MILLIS)) {
        Kept kept =
            context.personalData().buyer(each.workspace(), order.group(), order.reference());
        EventMetadata event =
            kept == null
                ? null
                : context
                    .events()
                    .findOrNull(WorkspaceScope.of(each.workspace()), kept.buyer().event());
        if (kept != null && event != null && needsReminder(kept.buyer(), now)) {
          service.queueNext(event.workspace(), kept, NotificationService.PAYMENT_REMINDER);
        }
      }
    }
  }

  /** Whoever got the payment details within the last day needs none. */
  private static boolean needsReminder(Buyer buyer, long nowMillis) {
    BuyerMail details = buyer.mail(NotificationService.RESERVATION);
    BuyerMail reminder = buyer.mail(NotificationService.PAYMENT_REMINDER);
    return details != null
        && details.state().equals(BuyerMail.SENT)
        && Instant.parse(details.at()).toEpochMilli() < nowMillis - DAY_MILLIS
        && (reminder == null || Instant.parse(reminder.at()).isBefore(Instant.parse(details.at())));
  }
}
