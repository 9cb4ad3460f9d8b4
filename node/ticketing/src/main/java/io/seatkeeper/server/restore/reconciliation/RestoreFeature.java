package io.seatkeeper.server.restore.reconciliation;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.events.rescheduling.ReschedulingFeature;
import io.seatkeeper.server.events.seatingcharts.ChartsFeature;
import io.seatkeeper.server.events.wiring.EventsFeature;
import io.seatkeeper.server.mail.wiring.MailsFeature;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.restore.records.LaterEventChanges;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.tickets.resale.ResaleFeature;

/** The routes, tasks and metrics of a restored cluster. */
public final class RestoreFeature extends ApiFeature {
  public RestoreFeature(
      ApiContext context,
      ChartsFeature charts,
      EventDetailsFeature details,
      OrdersFeature orders,
      MailsFeature mails,
      ReschedulingFeature rescheduling,
      ResaleFeature resale,
      EventsFeature events,
      Restores restores,
      AbandonedMails abandonedMails) {
    DocumentStore<LaterEventChanges> changeStore = context.stores().of(LaterEventChanges.KIND);
    context.dispatcher().addListener(new StoppedSaleGuard(changeStore));
    PendingEventChanges eventChanges =
        new PendingEventChanges(
            changeStore,
            context.events(),
            context.dispatcher(),
            restores.laterSales(),
            details.store(),
            rescheduling.rescheduler(),
            new LaterStarts(changeStore, details.runs()),
            charts.chartUpdater(),
            details.cancellations(),
            events.deleter(),
            events.deletedDocuments(),
            abandonedMails,
            mails.notifications());
    addRoutes(
        new RestoreEndpoints(
                context.catalogue(),
                restores,
                context.dispatcher(),
                new PendingSales(
                    context.shards(),
                    context.events(),
                    restores,
                    context.dispatcher(),
                    orders.service(),
                    mails.notifications(),
                    abandonedMails,
                    new DiscardedTransfers(context.personalData(), resale.transfers()),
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
                        .mapToLong(workspace ->
                            restores.laterSales().listPending(workspace.workspace()).count())
                        .sum()
                    + context.catalogue().read(LaterEventChanges::countIn));
    schedule(
        new RestoredAttemptSweep(
                context.catalogue(),
                restores,
                context.payments().providers(),
                orders.service(),
                orders.paymentOrders(),
                orders.paymentProcessor())
            ::start);
    addMoveParticipant(restores.laterSales());
  }
}
