package io.seatkeeper.server.api.admin.restore;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.api.admin.events.DeletedEventDocuments;
import io.seatkeeper.server.api.admin.events.EventDeleter;
import io.seatkeeper.server.api.admin.reconciliation.LaterStarts;
import io.seatkeeper.server.api.admin.reconciliation.StoppedSaleGuard;
import io.seatkeeper.server.api.inventory.charts.EventChartUpdater;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.quarantine.Restores;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.RunSchedule;
import io.seatkeeper.server.api.inventory.undecided.LaterEventChanges;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.mails.AbandonedMails;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.resale.DiscardedTransfers;
import io.seatkeeper.server.api.shop.rescheduling.EventRescheduler;
import io.seatkeeper.server.payment.PaymentOrderAccess;
import io.seatkeeper.server.payment.PaymentProcessor;

/** The routes, tasks and metrics of a restored cluster. */
public final class RestoreFeature extends ApiFeature {
  public RestoreFeature(
      ApiContext context,
      OrderService orders,
      PaymentOrderAccess paymentOrders,
      PaymentProcessor payments,
      NotificationService notifications,
      AbandonedMails abandonedMails,
      DiscardedTransfers transfers,
      EventDetailsStore eventDetails,
      EventRescheduler rescheduler,
      RunSchedule runs,
      EventChartUpdater charts,
      EventCancellationStore cancellations,
      EventDeleter deleter,
      DeletedEventDocuments deletedDocuments) {
    Restores restores = context.restores();
    DocumentStore<LaterEventChanges> undecided = context.stores().of(LaterEventChanges.KIND);
    context.dispatcher().addListener(new StoppedSaleGuard(undecided));
    PendingEventChanges eventChanges =
        new PendingEventChanges(
            undecided,
            context.events(),
            context.dispatcher(),
            restores.laterSales(),
            eventDetails,
            rescheduler,
            new LaterStarts(undecided, runs),
            charts,
            cancellations,
            deleter,
            deletedDocuments,
            notifications);
    addRoutes(
        new RestoreEndpoints(
                context.catalogue(),
                context.restores(),
                context.dispatcher(),
                new PendingSales(
                    context.shards(),
                    context.events(),
                    context.restores(),
                    context.dispatcher(),
                    orders,
                    notifications,
                    abandonedMails,
                    transfers,
                    eventChanges),
                eventChanges)
            .routes());
    context
        .metrics()
        .gauge(
            "quarantined",
            "1 while a restored cluster has not been promoted",
            () -> restores.wasQuarantined() ? 1 : 0);
    context
        .metrics()
        .gauge(
            "later.sales.pending",
            "Sales and changes of events after the restore point that are neither applied nor"
                + " discarded",
            () ->
                context.catalogue().read(ShardView::workspaces).stream()
                        .mapToLong(
                            each -> restores.laterSales().listPending(each.workspace()).count())
                        .sum()
                    + context.catalogue().read(LaterEventChanges::countIn));
    schedule(
        new RestoredAttemptSweep(
                context.catalogue(),
                restores,
                context.payments().providers(),
                orders,
                paymentOrders,
                payments)
            ::start);
    addMoveParticipant(context.restores().laterSales());
  }
}
