package io.seatkeeper.server.webhooks;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.webhooks.changefeed.ChangeEndpoints;
import io.seatkeeper.server.webhooks.changefeed.ChangeFeed;
import io.seatkeeper.server.webhooks.changefeed.ChangeMapper;
import io.seatkeeper.server.webhooks.changefeed.DocumentChangeSource;
import io.seatkeeper.server.webhooks.changefeed.MergedChangeFeed;
import io.seatkeeper.server.webhooks.client.WebhookClient;
import io.seatkeeper.server.webhooks.client.WebhookUrlPolicy;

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
    if (!context.cells().keepsSharedData()) {
      context.dispatcher().addListener((_, command) -> webhooks.beforeCopy(command));
    } else {
      scheduleEvery(
          RESEAL_MILLIS,
          "reseal-webhooks",
          () -> {
            if (context.catalogue().isLedHere()) {
              store.resealAll();
            }
          });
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
