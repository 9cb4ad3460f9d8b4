package io.seatkeeper.server.events.wiring;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.accounting.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.appearance.AppearanceFeature;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.events.deletion.DeletedEventDocuments;
import io.seatkeeper.server.events.deletion.DeletionEndpoints;
import io.seatkeeper.server.events.deletion.EventDeleter;
import io.seatkeeper.server.events.deletion.UndeleteListener;
import io.seatkeeper.server.events.deletion.UnusedChartVersionsEndpoint;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.events.editing.CopyPlanner;
import io.seatkeeper.server.events.editing.EventCopier;
import io.seatkeeper.server.events.editing.EventDetailsEndpoints;
import io.seatkeeper.server.events.editing.EventEndpoints;
import io.seatkeeper.server.events.editing.RebookingOptions;
import io.seatkeeper.server.events.pictures.PicturesFeature;
import io.seatkeeper.server.events.reports.AuditEndpoint;
import io.seatkeeper.server.events.reports.ReportEndpoint;
import io.seatkeeper.server.events.rescheduling.ReschedulingFeature;
import io.seatkeeper.server.events.search.EventIndex;
import io.seatkeeper.server.events.search.EventListEndpoints;
import io.seatkeeper.server.events.seatingcharts.ChartsFeature;
import io.seatkeeper.server.orders.checkout.CheckoutFeature;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.pages.listing.ListingFeature;
import io.seatkeeper.server.payment.routes.PaymentsFeature;
import io.seatkeeper.server.sales.prices.PricesFeature;
import io.seatkeeper.server.sales.seats.SeatsFeature;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.commands.SetupListener;
import io.seatkeeper.server.state.documents.DocumentQuota;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.placement.EventShardAssigner;
import io.seatkeeper.server.state.placement.HomeAssignment;
import io.seatkeeper.server.tickets.wiring.TicketsFeature;

/** The routes for events as a whole, including the data that other features attach to them. */
public final class EventsFeature extends ApiFeature {
  private final EventCopier copier;
  private final EventIndex index;
  private final DeletedEventDocuments deletedDocuments;
  private final EventDeleter deleter;

  public EventsFeature(
      ApiContext context,
      PricesFeature prices,
      SeatsFeature seats,
      ChartsFeature charts,
      EventDetailsFeature details,
      PicturesFeature pictures,
      AppearanceFeature appearance,
      ListingFeature listing,
      OrdersFeature orders,
      ReceiptsFeature receipts,
      TicketsFeature tickets,
      CheckoutFeature checkout,
      PaymentsFeature payments,
      ReschedulingFeature rescheduling,
      DataKinds kinds,
      UndeleteListener undeleteListener,
      HomeAssignment homeAssigner) {
    ShardRouter shards = context.shards();
    EventDirectory directory = context.events();
    CommandDispatcher dispatcher = context.dispatcher();
    SetupListener setups = context.setupListener();
    deletedDocuments =
        new DeletedEventDocuments(shards, directory, dispatcher, payments.tills(), kinds);
    schedule(deletedDocuments::start);
    dispatcher.addListener(new DocumentQuota(kinds));
    EventEndpoints endpoints =
        new EventEndpoints(
            shards,
            directory,
            dispatcher,
            setups,
            context.metrics().doubleSaleDetector(),
            deletedDocuments,
            orders.requiredDetails(),
            details.store(),
            details.cancellations(),
            charts.chartUpdater(),
            homeAssigner);
    addRoutes(endpoints.routes());
    index = new EventIndex(shards, context.readModel(), details.store());
    addRoutes(new EventListEndpoints(index, endpoints, context.time()).routes());
    deleter = new EventDeleter(dispatcher, details.store(), context.time());
    addRoutes(
        new DeletionEndpoints(
                shards,
                directory,
                dispatcher,
                details.store(),
                deletedDocuments,
                undeleteListener,
                deleter)
            .routes());

    copier =
        new EventCopier(
            new EventShardAssigner(shards, directory, dispatcher, setups),
            dispatcher,
            setups,
            details.store(),
            prices.promoCodes(),
            receipts.taxes(),
            context.stores(),
            kinds,
            new CopyPlanner(directory, details.store(), details.runs()),
            rescheduling.rescheduler(),
            context.time());
    addRoutes(
        new EventDetailsEndpoints(
                directory,
                details.store(),
                details.cancellations(),
                pictures.store(),
                appearance.profiles(),
                listing.listings(),
                checkout.settings(),
                seats.onlineSale(),
                receipts.sellers(),
                copier,
                rescheduling.rescheduler(),
                tickets.resalePolicy(),
                context.time())
            .routes());
    addRoutes(
        new RebookingOptions(
                shards, orders.service(), details.store(), details.cancellations(), context.time())
            .route());
    addRoutes(
        new UnusedChartVersionsEndpoint(
                context.shards(), context.dispatcher(), receipts.wordingArchive(), context.cells())
            .route());
    addRoutes(new ReportEndpoint(context.archive()).routes());
    addRoutes(new AuditEndpoint(directory, shards).routes());
  }

  public EventCopier copier() {
    return copier;
  }

  public DeletedEventDocuments deletedDocuments() {
    return deletedDocuments;
  }

  public EventDeleter deleter() {
    return deleter;
  }

  public EventIndex index() {
    return index;
  }
}
