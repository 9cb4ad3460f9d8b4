package io.seatkeeper.server.api.shop.changes;

import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.webhook.WebhookClient;
import io.seatkeeper.server.webhook.WebhookUrlPolicy;

/** The change feed and webhooks. */
public final class ChangesFeature extends ApiFeature {
  private static final long RESEAL_MILLIS = 1000;

  private final WebhookEndpoints webhooks;
  private final ChangeFeed feed;

  public ChangesFeature(ApiContext context, WebhookUrlPolicy webhookUrlPolicy) {
    feed =
        new ChangeFeed(
            context.shards(),
            context.readModel(),
            new DocumentChangeSource.FeedDocuments(
                context.catalogue(), context.events(), context.cells().moves()),
            new ChangeMapper(context.archive(), context.auditLog(), context.cells().moves()));
    ChangeEndpoints changes =
        new ChangeEndpoints(
            new MergedChangeFeed(context.cells(), feed, context.homes()),
            context.events(),
            context.time());
    onClose(changes::close);
    addRoutes(changes.routes());
    WebhookClient webhookClient = new WebhookClient(webhookUrlPolicy, context.time());
    onClose(webhookClient::close);
    WebhookStore store =
        new WebhookStore(
            context.keyring(), context.stores(), context.time(), webhookClient, context.cells());
    webhooks = new WebhookEndpoints(store, feed, webhookUrlPolicy, context.time());
    addRoutes(webhooks.routes());
    if (!context.cells().directory().isPrimary()) {
      context.dispatcher().addListener((_, command) -> webhooks.beforeCopy(command));
    } else {
      schedule(
          scheduler ->
              PeriodicTask.every(
                  scheduler,
                  RESEAL_MILLIS,
                  "reseal-webhooks",
                  () -> {
                    if (context.catalogue().isLedHere()) {
                      store.resealAll();
                    }
                  }));
    }
    WebhookDispatcher dispatcher =
        new WebhookDispatcher(
            store,
            feed,
            context.catalogue(),
            context.workers(),
            context.background().newDeliveryShare("webhook"),
            context.metrics(),
            context.time());
    onClose(dispatcher::close);
    schedule(dispatcher::start);
    addMoveParticipant(feed);
    addMoveParticipant(dispatcher);
  }

  public void copyWebhooksToLive(String test, String liveWorkspace) throws InterruptedException {
    webhooks.copyToLive(test, liveWorkspace);
  }

  /** The end of this cell's feed. */
  public String latestCursor() {
    return feed.latestCursor().encode();
  }
}
