package io.seatkeeper.server.api;

import io.seatkeeper.server.accounting.receipts.ReceiptsFeature;
import io.seatkeeper.server.accounting.settlements.SettlementsFeature;
import io.seatkeeper.server.accounting.sqlsnapshot.AnalyticsFeature;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.api.idempotency.PersonalFields;
import io.seatkeeper.server.api.kinds.StoredData;
import io.seatkeeper.server.appearance.AppearanceFeature;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.cells.CellsFeature;
import io.seatkeeper.server.cluster.status.NodeCondition;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.events.archive.ArchiveFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.events.drafts.DraftPosters;
import io.seatkeeper.server.events.overview.OverviewFeature;
import io.seatkeeper.server.events.pictures.PicturesFeature;
import io.seatkeeper.server.events.rescheduling.ReschedulingFeature;
import io.seatkeeper.server.events.runs.RunsFeature;
import io.seatkeeper.server.events.seatingcharts.ChartsFeature;
import io.seatkeeper.server.events.wiring.EventsFeature;
import io.seatkeeper.server.imports.guests.ListImportsFeature;
import io.seatkeeper.server.mail.bulkmessages.MessagesFeature;
import io.seatkeeper.server.mail.wiring.MailsFeature;
import io.seatkeeper.server.moves.cells.MovesFeature;
import io.seatkeeper.server.orders.baskets.BasketsFeature;
import io.seatkeeper.server.orders.checkout.CheckoutFeature;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.pages.listing.ListingFeature;
import io.seatkeeper.server.payment.routes.PaymentsFeature;
import io.seatkeeper.server.personaldata.buyers.BuyersFeature;
import io.seatkeeper.server.restore.reconciliation.AbandonedMails;
import io.seatkeeper.server.restore.reconciliation.PendingSaleBlocks;
import io.seatkeeper.server.restore.reconciliation.RestoreFeature;
import io.seatkeeper.server.restore.records.LaterEventChangeStore;
import io.seatkeeper.server.restore.records.LaterEventChanges;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.sales.prices.PricesFeature;
import io.seatkeeper.server.sales.schedule.SaleScheduleFeature;
import io.seatkeeper.server.sales.seats.SeatsFeature;
import io.seatkeeper.server.sales.seatsio.SeatsioFeature;
import io.seatkeeper.server.sales.waitingroom.WaitingRoomFeature;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.placement.HomeAssignment;
import io.seatkeeper.server.state.placement.WorkspacePropagation;
import io.seatkeeper.server.tickets.resale.ResaleFeature;
import io.seatkeeper.server.tickets.wiring.TicketsFeature;
import io.seatkeeper.server.translations.custom.CustomTextsFeature;
import io.seatkeeper.server.webhooks.ChangesFeature;
import io.seatkeeper.server.workspace.connections.IntegrationFileSettings;
import io.seatkeeper.server.workspace.connections.SetupFeature;
import io.seatkeeper.server.workspace.signingkeys.SigningKeysFeature;
import io.seatkeeper.server.workspace.staff.StaffFeature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Creates the features in dependency order, and passes each the earlier ones that it needs. */
final class FeatureGraph {

  final ListingFeature listing;
  final DraftPosters draftPosters;
  final AppearanceFeature appearance;
  final MovesFeature moves;
  final CellsFeature cells;
  final CustomTextsFeature texts;
  final OrdersFeature orders;
  final PaymentsFeature payments;
  final PersonalFields personalFields;
  final SetupFeature setup;
  final SigningKeysFeature signingKeys;
  private final List<ApiFeature> features = new ArrayList<>();

  FeatureGraph(
      ApiContext context,
      Restores restores,
      ApiKeyCache keys,
      NodeCondition condition,
      IntegrationFileSettings fileSettings,
      Duration handover) {
    DataKinds kinds = StoredData.KINDS;
    DocumentStore<LaterEventChanges> undecided = context.stores().of(LaterEventChanges.KIND);
    var details = register(new EventDetailsFeature(context, new LaterEventChangeStore(undecided)));
    register(new SaleScheduleFeature(context, details));
    var prices = register(new PricesFeature(context));
    var seats = register(new SeatsFeature(context, prices));
    var charts = register(new ChartsFeature(context));
    var pictures = register(new PicturesFeature(context, kinds));
    texts = register(new CustomTextsFeature(context));
    appearance = register(new AppearanceFeature(context, pictures, texts));
    listing = register(new ListingFeature(context, prices, seats, details, appearance));
    draftPosters =
        new DraftPosters(
            context.catalogue(),
            context.events(),
            context.orderIndex(),
            listing.listings(),
            appearance.profiles(),
            context.cells());
    register(
        new WaitingRoomFeature(
            context, prices, details, texts, appearance, fileSettings.webhooks()));

    orders = register(new OrdersFeature(context, prices, seats, details));
    var baskets = register(new BasketsFeature(context, orders));
    personalFields = new PersonalFields(orders.service(), baskets::ordersOf);
    var receipts = register(new ReceiptsFeature(context, details, texts, orders));
    var tickets = register(new TicketsFeature(context, details, texts, appearance, orders));
    var checkout =
        register(
            new CheckoutFeature(context, details, texts, appearance, orders, receipts, tickets));
    payments =
        register(new PaymentsFeature(context, seats, details, orders, receipts, tickets, checkout));
    register(new SettlementsFeature(context, texts, appearance, orders, receipts, payments));
    var changes = register(new ChangesFeature(context, fileSettings.webhooks()));

    var mailHolds = new AbandonedMails(restores, undecided, context.personalData(), context.time());
    var mails =
        register(
            new MailsFeature(
                context,
                details,
                texts,
                appearance,
                orders,
                receipts,
                tickets,
                payments,
                mailHolds,
                keys,
                handover));
    register(new MessagesFeature(context, details, mails));
    var rescheduling = register(new ReschedulingFeature(context, details, orders, payments, mails));
    var resale =
        register(
            new ResaleFeature(
                context, prices, details, texts, orders, tickets, checkout, payments, mails));
    var buyers =
        register(
            new BuyersFeature(
                context, details, orders, receipts, tickets, checkout, payments, mails, resale));

    cells = register(new CellsFeature(context, buyers, keys, kinds, restores));
    HomeAssignment homes = cells.homeAssigner();
    WorkspacePropagation propagation = cells.replicator();
    register(
        new ListImportsFeature(
            context, prices, charts, details, orders, tickets, checkout, mails, buyers));
    var blocks = new PendingSaleBlocks(context.catalogue(), restores, context.dispatcher());
    var events =
        register(
            new EventsFeature(
                context,
                prices,
                seats,
                charts,
                details,
                pictures,
                appearance,
                listing,
                orders,
                receipts,
                tickets,
                checkout,
                payments,
                rescheduling,
                kinds,
                blocks,
                homes));
    register(
        new OverviewFeature(
            context.events(),
            features.stream().flatMap(feature -> feature.routes().stream()).toList()));
    register(new RunsFeature(context, prices, details, receipts, checkout, rescheduling, events));
    register(new ArchiveFeature(context, details, kinds));
    register(new AnalyticsFeature(context, details, tickets, payments));
    register(new SeatsioFeature(context, charts, events, homes, propagation));

    setup =
        register(
            new SetupFeature(
                context,
                texts,
                appearance,
                orders,
                receipts,
                events,
                keys,
                fileSettings,
                changes::copyWebhooksToLive,
                kinds,
                propagation));
    register(
        new RestoreFeature(
            context,
            charts,
            details,
            orders,
            mails,
            rescheduling,
            resale,
            events,
            restores,
            mailHolds));
    var staff = register(new StaffFeature(context, texts, appearance, mails, keys));
    signingKeys = register(new SigningKeysFeature(context, keys, propagation));
    register(new NodeFeature(context, staff, keys, condition, restores));
    moves =
        register(
            new MovesFeature(context, kinds, features, cells.replicator(), changes::latestCursor));
  }

  private <T extends ApiFeature> T register(T feature) {
    features.add(feature);
    return feature;
  }

  List<ApiFeature> features() {
    return List.copyOf(features);
  }
}
