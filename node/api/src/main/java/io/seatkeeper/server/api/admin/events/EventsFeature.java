package io.seatkeeper.server.api.admin.events;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.admin.cells.HomeAssigner;
import io.seatkeeper.server.api.admin.reconciliation.PendingSaleBlocks;
import io.seatkeeper.server.api.inventory.charts.EventChartUpdater;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.SetupListener;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.salesrules.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.api.inventory.salesrules.OnlineSaleGate;
import io.seatkeeper.server.api.inventory.salesrules.PromoCodeStore;
import io.seatkeeper.server.api.inventory.salesrules.SaleBodies;
import io.seatkeeper.server.api.inventory.shows.CopyPlanner;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.EventListingCache;
import io.seatkeeper.server.api.inventory.shows.OrganiserProfileStore;
import io.seatkeeper.server.api.inventory.shows.PictureStore;
import io.seatkeeper.server.api.inventory.shows.RunSchedule;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.payments.TillStore;
import io.seatkeeper.server.api.shop.receipts.ReceiptWordingArchive;
import io.seatkeeper.server.api.shop.receipts.SellerEndpoints;
import io.seatkeeper.server.api.shop.receipts.TaxStore;
import io.seatkeeper.server.api.shop.rescheduling.EventRescheduler;
import io.seatkeeper.server.api.shop.tickets.ResalePolicy;
import io.seatkeeper.server.lifecycle.DataKinds;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.AskedOfBuyers;

/** The routes for events as a whole, including the data that other features attach to them. */
public final class EventsFeature extends ApiFeature {
  private final EventCopier copier;
  private final EventIndex index;
  private final DeletedEventDocuments deletedDocuments;
  private final EventDeleter deleter;

  public EventsFeature(
      ApiContext context,
      SaleBodies saleBodies,
      PromoCodeStore promoCodes,
      DocumentStore<CheckoutSettings> checkoutSettings,
      OnlineSaleGate onlineSale,
      EventDetailsStore eventDetails,
      EventCancellationStore cancellations,
      PictureStore pictures,
      OrganiserProfileStore profiles,
      EventListingCache listings,
      OrderService orders,
      DocumentStore<AskedOfBuyers> requiredDetails,
      TaxStore taxes,
      SellerEndpoints sellers,
      ReceiptWordingArchive wordingArchive,
      ResalePolicy resale,
      TillStore tills,
      DataKinds kinds,
      HomeAssigner homeAssigner,
      EventChartUpdater chartUpdater,
      RunSchedule runs,
      EventRescheduler rescheduler) {
    ShardRouter shards = context.shards();
    EventDirectory events = context.events();
    CommandDispatcher dispatcher = context.dispatcher();
    SetupListener setups = context.setupListener();
    deletedDocuments = new DeletedEventDocuments(shards, events, dispatcher, tills, kinds);
    schedule(deletedDocuments::start);
    dispatcher.addListener(new DocumentQuota(kinds));
    EventEndpoints endpoints =
        new EventEndpoints(
            shards,
            events,
            dispatcher,
            setups,
            context.metrics().doubleSaleDetector(),
            deletedDocuments,
            requiredDetails,
            eventDetails,
            cancellations,
            chartUpdater,
            homeAssigner);
    addRoutes(endpoints.routes());
    index = new EventIndex(shards, context.readModel(), eventDetails);
    addRoutes(new EventListEndpoints(index, endpoints, context.time()).routes());
    deleter = new EventDeleter(dispatcher, eventDetails, context.time());
    PendingSaleBlocks blocks =
        new PendingSaleBlocks(shards.catalogue(), context.restores(), dispatcher);
    addRoutes(
        new DeletionEndpoints(
                shards, events, dispatcher, eventDetails, deletedDocuments, blocks, deleter)
            .routes());
    addRoutes(new SaleEndpoints(events, dispatcher, saleBodies, eventDetails).routes());
    copier =
        new EventCopier(
            new EventShardAssigner(shards, events, dispatcher, setups),
            dispatcher,
            setups,
            eventDetails,
            promoCodes,
            taxes,
            context.stores(),
            kinds,
            new CopyPlanner(events, eventDetails, runs),
            rescheduler,
            context.time());
    addRoutes(
        new EventDetailsEndpoints(
                events,
                eventDetails,
                cancellations,
                pictures,
                profiles,
                listings,
                checkoutSettings,
                onlineSale,
                sellers,
                copier,
                rescheduler,
                resale,
                context.time())
            .routes());
    addRoutes(
        new RebookingOptions(shards, orders, eventDetails, cancellations, context.time()).route());
    addRoutes(
        new UnusedChartVersionsEndpoint(
                context.shards(), context.dispatcher(), wordingArchive, context.cells())
            .route());
    addRoutes(new ReportEndpoint(context.archive()).routes());
    addRoutes(new AuditEndpoint(events, shards).routes());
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
