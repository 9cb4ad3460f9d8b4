package io.seatkeeper.server.api;

import io.seatkeeper.server.api.admin.analytics.AnalyticsFeature;
import io.seatkeeper.server.api.admin.archive.ArchiveFeature;
import io.seatkeeper.server.api.admin.cells.CellsFeature;
import io.seatkeeper.server.api.admin.cells.GlobalDataReplicator;
import io.seatkeeper.server.api.admin.events.EventsFeature;
import io.seatkeeper.server.api.admin.health.NodeCondition;
import io.seatkeeper.server.api.admin.idempotency.PersonalFields;
import io.seatkeeper.server.api.admin.imports.ListImportsFeature;
import io.seatkeeper.server.api.admin.kinds.StoredData;
import io.seatkeeper.server.api.admin.moves.CellMover;
import io.seatkeeper.server.api.admin.moves.MovesFeature;
import io.seatkeeper.server.api.admin.overview.OverviewFeature;
import io.seatkeeper.server.api.admin.restore.RestoreFeature;
import io.seatkeeper.server.api.admin.runs.RunsFeature;
import io.seatkeeper.server.api.admin.seatsio.SeatsioFeature;
import io.seatkeeper.server.api.admin.setup.IntegrationFileSettings;
import io.seatkeeper.server.api.admin.setup.SetupFeature;
import io.seatkeeper.server.api.admin.signing.SigningKeysFeature;
import io.seatkeeper.server.api.admin.staff.StaffFeature;
import io.seatkeeper.server.api.inventory.appearance.AppearanceFeature;
import io.seatkeeper.server.api.inventory.charts.ChartsFeature;
import io.seatkeeper.server.api.inventory.prices.PricesFeature;
import io.seatkeeper.server.api.inventory.salesrules.SalesRulesFeature;
import io.seatkeeper.server.api.inventory.seats.SeatsFeature;
import io.seatkeeper.server.api.inventory.shows.DraftPosters;
import io.seatkeeper.server.api.inventory.shows.EventDetailsFeature;
import io.seatkeeper.server.api.inventory.shows.EventListingCache;
import io.seatkeeper.server.api.inventory.texts.CustomTextStore;
import io.seatkeeper.server.api.inventory.texts.CustomTextsFeature;
import io.seatkeeper.server.api.inventory.waitingroom.WaitingRoomFeature;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.baskets.BasketsFeature;
import io.seatkeeper.server.api.shop.buyers.BuyersFeature;
import io.seatkeeper.server.api.shop.changes.ChangesFeature;
import io.seatkeeper.server.api.shop.checkout.CheckoutFeature;
import io.seatkeeper.server.api.shop.mails.MailsFeature;
import io.seatkeeper.server.api.shop.messages.MessagesFeature;
import io.seatkeeper.server.api.shop.orders.OrdersFeature;
import io.seatkeeper.server.api.shop.payments.PaymentMethods;
import io.seatkeeper.server.api.shop.payments.PaymentsFeature;
import io.seatkeeper.server.api.shop.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.shop.resale.ResaleFeature;
import io.seatkeeper.server.api.shop.rescheduling.ReschedulingFeature;
import io.seatkeeper.server.api.shop.settlements.SettlementsFeature;
import io.seatkeeper.server.api.shop.tickets.TicketsFeature;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.ticketing.appearance.PageTheme;
import io.seatkeeper.server.ticketing.page.PageTexts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Creates the features in dependency order, and passes each the services of earlier ones. */
final class FeatureGraph {

  private final EventDetailsFeature details;
  private final AppearanceFeature appearance;
  private final MovesFeature moves;
  private final CellsFeature cells;
  private final CustomTextsFeature texts;
  private final PaymentsFeature payments;
  private final PersonalFields personalFields;
  private final SetupFeature setup;
  private final SigningKeysFeature signingKeys;
  private final List<ApiFeature> features = new ArrayList<>();

  FeatureGraph(
      ApiContext context,
      ApiKeyCache keys,
      NodeCondition condition,
      IntegrationFileSettings fileSettings,
      Duration handover) {
    // The inventory layer.
    SalesRulesFeature salesRules = register(new SalesRulesFeature(context));
    SeatsFeature seats =
        register(
            new SeatsFeature(
                context,
                salesRules.codeValidator(),
                salesRules.saleRequests(),
                salesRules.onlineSale()));
    ChartsFeature charts = register(new ChartsFeature(context));
    details =
        register(
            new EventDetailsFeature(
                context, salesRules.promoCodes(), salesRules.onlineSale(), StoredData.KINDS));
    PricesFeature prices =
        register(new PricesFeature(context, salesRules.promoCodes(), salesRules.codeValidator()));
    texts = register(new CustomTextsFeature(context));
    PageTexts pageTexts = texts.texts().pageTexts();
    appearance = register(new AppearanceFeature(context, details.profiles(), pageTexts));
    register(
        new WaitingRoomFeature(
            context,
            salesRules.promoCodes(),
            details.cancellations(),
            details.profiles(),
            pageTexts,
            fileSettings.webhooks()));

    // The shop layer.
    OrdersFeature orders =
        register(
            new OrdersFeature(
                context,
                salesRules.codeValidator(),
                details.eventDetails(),
                seats.holds(),
                seats.tokens()));
    BasketsFeature baskets =
        register(
            new BasketsFeature(context, orders.orders(), orders.operations(), orders.opener()));
    personalFields = new PersonalFields(orders.orders(), baskets::ordersOf);
    ReceiptsFeature receipts =
        register(
            new ReceiptsFeature(
                context, details.eventDetails(), pageTexts, orders.orders(), orders.retention()));
    TicketsFeature tickets =
        register(
            new TicketsFeature(
                context,
                details.eventDetails(),
                details.cancellations(),
                details.profiles(),
                pageTexts,
                orders.orders()));
    CheckoutFeature checkout =
        register(
            new CheckoutFeature(
                context,
                salesRules.checkoutSettings(),
                details.eventDetails(),
                details.profiles(),
                pageTexts,
                orders.orders(),
                orders.retention(),
                receipts.sellers(),
                tickets.holders()));
    payments =
        register(
            new PaymentsFeature(
                context,
                salesRules.checkoutSettings(),
                salesRules.onlineSale(),
                details.eventDetails(),
                details.cancellations(),
                orders.orders(),
                orders.paymentOrders(),
                orders.paymentProcessor(),
                orders.operations(),
                orders.requiredDetails(),
                receipts.sellers(),
                checkout.checkoutGuard(),
                tickets.resalePolicy()));
    register(
        new SettlementsFeature(
            context,
            details.profiles(),
            pageTexts,
            receipts.receipts(),
            receipts.paidOrders(),
            payments.tills()));

    ChangesFeature changes = register(new ChangesFeature(context, fileSettings.webhooks()));
    MailsFeature mails =
        register(
            new MailsFeature(
                context,
                details.eventDetails(),
                details.cancellations(),
                details.profiles(),
                pageTexts,
                orders.orders(),
                orders.orderSearch(),
                orders.unpaidSearch(),
                orders.retention(),
                receipts.sellers(),
                payments.paymentMethods(),
                tickets.places(),
                tickets.tickets(),
                keys,
                handover));
    register(
        new MessagesFeature(
            context,
            mails.notifications(),
            mails.messages(),
            mails.contactMails(),
            details.cancellations()));
    ReschedulingFeature rescheduling =
        register(
            new ReschedulingFeature(
                context,
                details.eventDetails(),
                details.cancellations(),
                details.runs(),
                orders.orders(),
                orders.operations(),
                payments.paymentMethods(),
                mails.notifications()));
    ResaleFeature resale =
        register(
            new ResaleFeature(
                context,
                details.eventDetails(),
                details.cancellations(),
                pageTexts,
                orders.orders(),
                orders.operations(),
                orders.retention(),
                payments.paymentMethods(),
                payments.disputes(),
                tickets.places(),
                tickets.scans(),
                tickets.tickets(),
                tickets.resalePolicy(),
                tickets.ticketAccess(),
                tickets.holders(),
                mails.notifications(),
                mails.mailGuard(),
                mails.messages(),
                mails.contactMails(),
                checkout.checkoutGuard(),
                salesRules.promoCodes()));
    BuyersFeature buyers =
        register(
            new BuyersFeature(
                context,
                orders.orders(),
                orders.retention(),
                receipts.receipts(),
                tickets.scans(),
                mails.notifications(),
                mails.mailGuard(),
                mails.linkRecovery(),
                checkout.checkoutForm(),
                checkout.checkoutGuard(),
                checkout.consents(),
                details.eventDetails(),
                resale::resendTickets,
                payments.disputes()));

    // The admin layer.
    cells = register(new CellsFeature(context, keys, StoredData.KINDS));
    register(
        new ListImportsFeature(
            context,
            salesRules.promoCodes(),
            charts.importLimiter(),
            charts.importAnswers(),
            details.eventDetails(),
            orders.orders(),
            orders.operations(),
            orders.retention(),
            tickets.barcodes(),
            mails.notifications(),
            buyers.reissuer(),
            checkout.checkoutGuard()));
    EventsFeature events =
        register(
            new EventsFeature(
                context,
                salesRules.saleBodies(),
                salesRules.promoCodes(),
                salesRules.checkoutSettings(),
                salesRules.onlineSale(),
                details.eventDetails(),
                details.cancellations(),
                details.pictures(),
                details.profiles(),
                details.listings(),
                orders.orders(),
                orders.requiredDetails(),
                receipts.taxes(),
                receipts.sellers(),
                receipts.wordingArchive(),
                tickets.resalePolicy(),
                payments.tills(),
                StoredData.KINDS,
                cells.homeAssigner(),
                charts.chartUpdater(),
                details.runs(),
                rescheduling.rescheduler()));
    register(
        new OverviewFeature(
            context.events(),
            features.stream().flatMap(feature -> feature.routes().stream()).toList()));
    register(
        new RunsFeature(
            context,
            details.eventDetails(),
            details.cancellations(),
            salesRules.promoCodes(),
            prices.prices(),
            receipts.taxes(),
            checkout.endpoints(),
            events.index(),
            details.runs(),
            rescheduling.rescheduler()));
    register(new ArchiveFeature(context, details.eventDetails(), StoredData.KINDS));
    register(
        new AnalyticsFeature(context, details.eventDetails(), payments.tills(), tickets.scans()));
    register(
        new SeatsioFeature(
            context,
            charts.charts(),
            charts.drawings(),
            charts.chartDetails(),
            events.deletedDocuments(),
            events.deleter(),
            charts.chartUpdater(),
            cells.homeAssigner(),
            cells.replicator()));
    setup =
        register(
            new SetupFeature(
                context,
                pageTexts,
                details.profiles(),
                orders.orders(),
                orders.operations(),
                receipts.taxes(),
                events.copier(),
                events.deletedDocuments(),
                keys,
                fileSettings,
                changes::copyWebhooksToLive,
                StoredData.KINDS,
                cells.replicator()));
    register(
        new RestoreFeature(
            context,
            orders.orders(),
            orders.paymentOrders(),
            orders.paymentProcessor(),
            mails.notifications(),
            mails.abandonedMails(),
            resale.discardedTransfers(),
            details.eventDetails(),
            rescheduling.rescheduler(),
            details.runs(),
            charts.chartUpdater(),
            details.cancellations(),
            events.deleter(),
            events.deletedDocuments()));
    StaffFeature staff =
        register(new StaffFeature(context, details.profiles(), pageTexts, keys, mails.mailGuard()));
    signingKeys = register(new SigningKeysFeature(context, keys, cells.replicator()));
    register(new NodeFeature(context, keys, condition, staff.login()));
    moves =
        register(
            new MovesFeature(
                context,
                StoredData.KINDS,
                features.stream().flatMap(feature -> feature.moveParticipants().stream()).toList(),
                cells.replicator(),
                changes::latestCursor));
  }

  private <T extends ApiFeature> T register(T feature) {
    features.add(feature);
    return feature;
  }

  List<ApiFeature> features() {
    return List.copyOf(features);
  }

  PersonalFields personalFields() {
    return personalFields;
  }

  SetupFeature setup() {
    return setup;
  }

  SigningKeysFeature signingKeys() {
    return signingKeys;
  }

  PageTheme pageTheme() {
    return appearance.pageTheme();
  }

  DraftPosters draftPosters() {
    return details.draftPosters();
  }

  EventListingCache listings() {
    return details.listings();
  }

  CustomTextStore texts() {
    return texts.texts();
  }

  PaymentMethods paymentMethods() {
    return payments.paymentMethods();
  }

  GlobalDataReplicator replicator() {
    return cells.replicator();
  }

  CellMover cellMover() {
    return moves.mover();
  }
}
