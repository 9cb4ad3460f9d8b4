package io.seatkeeper.server.sales.waitingroom;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.appearance.AppearanceFeature;
import io.seatkeeper.server.events.cancellation.store.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.metrics.CommandRates;
import io.seatkeeper.server.sales.prices.PricesFeature;
import io.seatkeeper.server.sales.waitingroom.admission.WaitingRoomTask;
import io.seatkeeper.server.sales.waitingroom.draw.DrandClient;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.translations.custom.CustomTextsFeature;
import io.seatkeeper.server.webhooks.client.WebhookClient;
import io.seatkeeper.server.webhooks.client.WebhookUrlPolicy;
import java.util.function.IntFunction;

/** Waiting rooms. */
public final class WaitingRoomFeature extends ApiFeature {
  /** A hold that takes longer is too slow. */
  private static final int GOAL_MICROS = 300_000;

  public WaitingRoomFeature(
      ApiContext context,
      PricesFeature prices,
      EventDetailsFeature details,
      CustomTextsFeature texts,
      AppearanceFeature appearance,
      WebhookUrlPolicy webhookUrlPolicy) {
    QueueSigningKeys keys =
        new QueueSigningKeys(context.events(), context.keyring(), context.time());
    QueueSupplementalSettingsStore store = new QueueSupplementalSettingsStore(context.stores());
    QueueJoinBatcher batcher =
        new QueueJoinBatcher(
            (event, command) -> submitCommand(context, event, command),
            keys::signReceipt,
            context.time());
    onClose(batcher::close);
    RecentJoins recentJoins = new RecentJoins(context.time());
    scheduleEvery(RecentJoins.BEFORE_MILLIS, "recent-slips", recentJoins::evictExpired);
    WebhookClient webhookClient = new WebhookClient(webhookUrlPolicy, context.time());
    onClose(webhookClient::close);
    RegistrationLinkSender links =
        new RegistrationLinkSender(
            context.mail(),
            context.events(),
            context.workers(),
            context.time(),
            webhookClient,
            keys,
            texts.pageTexts(),
            appearance.profiles());
    context.workers().registerHandler(RegistrationLinkSender.KIND, links::sendForPeer);
    onClose(links::close);

    QueueStatusCache cache =
        new QueueStatusCache(
            context.events(),
            event -> {
              CalledOff off = details.cancellations().find(event.workspace(), event.key());
              return new QueueBodies.CatalogueData(
                  prices.promoCodes().get(event).hidden(),
                  store.get(event),
                  off == null ? null : off.note());
            },
            keys,
            context.time());
    addRoutes(
        new QueueEndpoints(
                cache,
                context.dispatcher(),
                context.leases(),
                context.signedBuyers(),
                context.time())
            .routes());
    addRoutes(
        new QueueJoinEndpoint(cache, batcher, recentJoins, context.signedBuyers(), context.time())
            .route());
    addRoutes(
        new WaitingRoomEndpoints(
                context.events(),
                context.dispatcher(),
                context.leases(),
                store,
                webhookUrlPolicy,
                context.time())
            .routes());
    addRoutes(
        new QueueRegistrationEndpoints(
                context.events(),
                context.proxies(),
                context.origins(),
                context.time(),
                details.cancellations(),
                store,
                keys,
                links,
                webhookUrlPolicy)
            .routes());
    addRoutes(new QueueDrawEndpoints(context.events(), keys, context.time()).routes());

    WaitingRoomTask rooms =
        new WaitingRoomTask(
            context.shards(),
            () -> meetsLatencyGoal(context.metrics().commandRates()),
            new DrandClient(webhookClient, context.time()),
            context.time());
    onStart(rooms::start);
    onClose(rooms::close);
  }

  private static Outcome submitCommand(
      ApiContext context, String eventKey, IntFunction<RoomCommand> command)
      throws InterruptedException {
    EventMetadata event = context.events().find(WorkspaceScope.any(), eventKey);
    return context
        .dispatcher()
        .submit(event, at -> Request.unkeyed(command.apply(at.number())))
        .outcome();
  }

  /** Whether nearly all commands of the last second were answered in time. */
  private static boolean meetsLatencyGoal(CommandRates rates) {
    return rates.series(1).p99Micros().getFirst() <= GOAL_MICROS;
  }
}
