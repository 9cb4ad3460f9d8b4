package io.seatkeeper.server.api.events;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.context.CommandDispatcher;
import io.seatkeeper.server.api.context.EventDirectory;
import io.seatkeeper.server.api.context.SetupListener;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.payments.TillStore;
import io.seatkeeper.server.api.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.salesrules.SalesRulesFeature;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.api.tickets.ResalePolicy;
import io.seatkeeper.server.lifecycle.DataKinds;

/** The routes for events as a whole, including the data that other features attach to them. */
public final class EventsFeature extends ApiFeature {
  public final EventCopier copier;
  public final DeletedEventDocuments deleted;

  public EventsFeature(
      ApiContext context,
      SalesRulesFeature terms,
      EventDetailsFeature shows,
      OrdersFeature feature,
      ReceiptsFeature receipts,
      ResalePolicy resale,
      TillStore tills,
      DataKinds kinds) {
    ShardRouter shards = context.shards();
    EventDirectory events = context.events();
    CommandDispatcher dispatcher = context.dispatcher();
    SetupListener setups = context.setups();
    deleted = new DeletedEventDocuments(shards, events, dispatcher, tills, kinds);
    schedule(deleted::start);
    dispatcher.listen(new DocumentQuota(kinds));
    EventEndpoints endpoints =
        new EventEndpoints(
            shards,
            events,
            dispatcher,
            setups,
            context.metrics().witness(),
            deleted,
            feature.asked,
            shows);
    addRoutes(endpoints.routes());
    addRoutes(
        new EventListEndpoints(new EventIndex(context, shows.book), endpoints, context.time())
            .routes());
    addRoutes(
        new DeletionEndpoints(shards, events, dispatcher, shows.book, deleted, context.time())
            .routes());
    addRoutes(new SaleEndpoints(events, dispatcher, terms.sales).routes());
    copier =
        new EventCopier(
            new EventShardAssigner(shards, events, dispatcher, setups),
            dispatcher,
            setups,
            shows.book,
            terms.codes,
            receipts.taxes,
            context.stores(),
            kinds);
    addRoutes(
        new EventDetailsEndpoints(
                events, shows, terms, receipts.sellers, copier, resale, context.time())
            .routes());
    addRoutes(
        new RebookingOptions(shards, feature.orders, shows.book, shows.calledOff, context.time())
            .route());
    addRoutes(new UnusedChartVersionsEndpoint(context, receipts).route());
    addRoutes(new ReportEndpoint(context.archive()).routes());
    addRoutes(new AuditEndpoint(events, shards).routes());
  }
}
