package io.seatkeeper.server.workspace.connections;

import io.seatkeeper.server.accounting.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.appearance.AppearanceFeature;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.certificate.CertificateRenewer;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.events.wiring.EventsFeature;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.payment.method.EnabledMethods;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.placement.WorkspacePropagation;
import io.seatkeeper.server.translations.custom.CustomTextsFeature;
import io.seatkeeper.server.workspace.golive.GoLiveEndpoint;
import io.seatkeeper.server.workspace.golive.GoLiveEventMover;
import io.seatkeeper.server.workspace.golive.GoLiveSteps;

/** The owner's connections, and going live. */
public final class SetupFeature extends ApiFeature {
  private static final long EVERY_MILLIS = 500;

  private final CertificateRenewer certificates;

  /**
   * @param keys refreshed after going live
   */
  public SetupFeature(
      ApiContext context,
      CustomTextsFeature texts,
      AppearanceFeature appearance,
      OrdersFeature orders,
      ReceiptsFeature receipts,
      EventsFeature events,
      ApiKeyCache keys,
      IntegrationFileSettings fileSettings,
      GoLiveEndpoint.CarryOver webhooks,
      DataKinds kinds,
      WorkspacePropagation propagation) {
    IntegrationSettingsStore store =
        new IntegrationSettingsStore(
            context.catalogue(),
            context.payments(),
            context.mail(),
            context.events(),
            context.decisions(),
            context.stores(),
            context.keyring(),
            context.scheduler(),
            fileSettings,
            context.cells().keepsSharedData());
    certificates = new CertificateRenewer(fileSettings.acme(), store, context.time());
    GoLiveEndpoint endpoint =
        new GoLiveEndpoint(
            context.catalogue(),
            context.dispatcher(),
            context.stores(),
            keys,
            context.keyring(),
            context.time(),
            new GoLiveSteps(
                context.cells(),
                context.catalogue(),
                context.personalData(),
                context.dispatcher(),
                kinds,
                new GoLiveEventMover(
                    context.shards(),
                    context.events(),
                    context.archive(),
                    context.dispatcher(),
                    events.copier(),
                    events.deletedDocuments(),
                    orders.service(),
                    orders.operations(),
                    receipts.taxes()),
                propagation,
                context.time()),
            webhooks);
    addRoutes(
        new IntegrationSettingsEndpoints(
                context.payments(),
                context.mail(),
                context.pageSale(),
                context.time(),
                store,
                certificates,
                endpoint)
            .routes());
    addRoutes(
        new MailAndStripeProbe(
                context.payments(), context.mail(), texts.pageTexts(), appearance.profiles())
            .routes());
    DocumentStore<EnabledMethods> methods = context.stores().of(EnabledMethods.KIND);
    MerchantAccountMonitor monitor =
        new MerchantAccountMonitor(
            store,
            methods,
            context.payments().providers(),
            context.mail()::pagesUrl,
            context.cells(),
            context.time());
    addRoutes(new EnabledMethodEndpoints(methods, monitor).routes());
    addRoutes(endpoint.route());
    store.refresh();
    scheduleEvery(EVERY_MILLIS, "connections", store::refresh);
    scheduleEvery(EVERY_MILLIS, "reseal-connections", store::resealAll);
    scheduleEvery(EVERY_MILLIS, "certificate", certificates::renewIfDue);
    scheduleEvery(EVERY_MILLIS, "merchant-account", monitor::checkIfDue);
    scheduleEvery(EVERY_MILLIS, "rejected-payments", monitor::checkAfterRejections);
  }

  public CertificateRenewer certificates() {
    return certificates;
  }
}
