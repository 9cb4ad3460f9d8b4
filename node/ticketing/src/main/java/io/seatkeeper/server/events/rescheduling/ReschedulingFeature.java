package io.seatkeeper.server.events.rescheduling;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.mail.wiring.MailsFeature;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.payment.routes.PaymentsFeature;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.watch.EventWatcher;
import io.seatkeeper.server.state.watch.Triggers;

/** The service that changes events' details, and the task that follows up on it. */
public final class ReschedulingFeature extends ApiFeature {
  private final EventRescheduler rescheduler;

  public ReschedulingFeature(
      ApiContext context,
      EventDetailsFeature details,
      OrdersFeature orders,
      PaymentsFeature payments,
      MailsFeature mails) {
    DocumentStore<PendingFollowUp> followUps = context.stores().of(PendingFollowUp.KIND);
    rescheduler =
        new EventRescheduler(
            details.store().documents(),
            followUps,
            details.runs(),
            new TierMover(context.dispatcher(), context.time()),
            context.time());
    FollowUpTask task =
        new FollowUpTask(
            context.events(),
            details.store().documents(),
            followUps,
            details.cancellations(),
            rescheduler,
            new DeadlineMover(
                orders.service(),
                orders.operations(),
                payments.paymentMethods(),
                details.store(),
                context.decisions(),
                context.time()),
            mails.notifications(),
            context.time());
    schedule(scheduler ->
        EventWatcher.onPersonalDataLeader(
                "rescheduling",
                context.shards(),
                context.personalData(),
                context.time(),
                Triggers.of(PendingFollowUp.KIND, EventDetailsStore.KIND),
                (visit, _) -> {
                  task.visit(visit);
                  return null;
                })
            .start(scheduler));
  }

  public EventRescheduler rescheduler() {
    return rescheduler;
  }
}
