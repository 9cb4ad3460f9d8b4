package io.seatkeeper.server.api.restore;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.mails.MailsFeature;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.quarantine.Restores;

/** The routes and metrics of a restored cluster. */
public final class RestoreFeature extends ApiFeature {
  public RestoreFeature(ApiContext context, OrdersFeature orders, MailsFeature mails) {
    Restores restores = context.restores();
    addRoutes(
        new RestoreEndpoints(context, new PendingSales(context, orders.orders, mails)).routes());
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
            "Sales after the restore point that are neither applied nor discarded",
            () ->
                context.catalogue().read(ShardView::workspaces).stream()
                    .mapToLong(each -> restores.laterSales().pending(each.workspace()).count())
                    .sum());
  }
}
