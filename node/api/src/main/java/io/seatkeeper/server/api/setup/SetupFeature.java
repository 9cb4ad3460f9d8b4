package io.seatkeeper.server.api.setup;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.events.EventsFeature;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.api.texts.CustomTextsFeature;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.certificate.CertificateRenewer;
import io.seatkeeper.server.lifecycle.DataKinds;
import io.seatkeeper.server.scheduling.PeriodicTask;

/** The owner's connections, and going live. */
public final class SetupFeature extends ApiFeature {
  private static final long EVERY_MILLIS = 500;

  public final CertificateRenewer certificates;

  /** Takes something to the live workspace that cannot be copied as it is. */
  @FunctionalInterface
  public interface CarryOver {
    void carry(String trial, String live) throws InterruptedException;
  }

  /**
   * @param keys is told of the real workspace
   */
  public SetupFeature(
      ApiContext context,
      CustomTextsFeature texts,
      EventDetailsFeature shows,
      OrdersFeature orders,
      ReceiptsFeature receipts,
      EventsFeature events,
      ApiKeyCache keys,
      IntegrationFileSettings outside,
      CarryOver webhooks,
      DataKinds kinds) {
    IntegrationSettingsStore store = new IntegrationSettingsStore(context, outside);
    certificates = new CertificateRenewer(outside.acme(), store, context.time());
    GoLiveEndpoint endpoint =
        new GoLiveEndpoint(
            context,
            keys,
            new GoLiveEventMover(context, events, orders, receipts.taxes),
            webhooks,
            kinds);
    addRoutes(new IntegrationSettingsEndpoints(context, store, certificates, endpoint).routes());
    addRoutes(new MailAndStripeProbe(context, texts.texts.pages(), shows.profiles).routes());
    addRoutes(endpoint.route());
    store.refresh();
    schedule(
        scheduler -> PeriodicTask.every(scheduler, EVERY_MILLIS, "connections", store::refresh));
    schedule(
        scheduler ->
            PeriodicTask.every(scheduler, EVERY_MILLIS, "certificate", certificates::look));
  }

  /** Whether a test workspace has handed its events over to the live one. Not for event loops. */
  public static boolean hasGoneLive(Shard catalogue, String workspace) {
    return GoLiveEndpoint.isDone(catalogue, workspace);
  }
}
