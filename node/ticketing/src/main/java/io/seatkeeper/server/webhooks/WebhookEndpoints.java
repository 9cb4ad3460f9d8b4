package io.seatkeeper.server.webhooks;

import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.webhooks.WebhookBodies.Delivery;
import io.seatkeeper.server.webhooks.WebhookBodies.NewWebhook;
import io.seatkeeper.server.webhooks.WebhookBodies.Redelivery;
import io.seatkeeper.server.webhooks.WebhookBodies.RotatedSecret;
import io.seatkeeper.server.webhooks.WebhookBodies.SecretRotation;
import io.seatkeeper.server.webhooks.WebhookBodies.Webhook;
import io.seatkeeper.server.webhooks.WebhookBodies.WebhookList;
import io.seatkeeper.server.webhooks.WebhookProgress.Parcel;
import io.seatkeeper.server.webhooks.WebhookStore.Hook;
import io.seatkeeper.server.webhooks.WebhookStore.PreviousSecret;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.ChangeData;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.webhooks.changefeed.ChangeFeed;
import io.seatkeeper.server.webhooks.changefeed.ChangeTypeFilter;
import io.seatkeeper.server.webhooks.client.WebhookUrlPolicy;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Endpoints that create, read, test and delete webhooks, and rotate their secrets. */
record WebhookEndpoints(
    WebhookStore store, ChangeFeed feed, WebhookUrlPolicy webhookUrlPolicy, TimeSource time) {
  private static final int OVERLAP_HOURS = 24;
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");
  private static final int MAX_WEBHOOKS = 20;
  private static final String WEBHOOK_PATH = "/v1/webhooks/{webhook}";

  /** The tolerated clock skew between nodes. */
  private static final long CLOCK_SKEW_MILLIS = Duration.ofHours(1).toMillis();

  List<Route> routes() {
    return List.of(
        Route.read("/v1/webhooks", WORKSPACE, SECRET)
            .routedTo(CellRouting.merging(WebhookList.class, WebhookEndpoints::mergeLists))
            .returning(200, WebhookList.class)
            .handle(this::list),
        Route.put(WEBHOOK_PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(NewWebhook.class)
            .returning(200, Webhook.class)
            .handle(this::set),
        Route.delete(WEBHOOK_PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .returning(204)
            .handle(this::remove),
        Route.post(WEBHOOK_PATH + "/secret-rotations", WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(SecretRotation.class)
            .returning(200, RotatedSecret.class)
            .handle(this::rotateSecret),
        Route.postUnkeyed(WEBHOOK_PATH + "/deliveries", WORKSPACE, SECRET)
            .routedTo(new CellRouting.Conditional(WebhookEndpoints::routeDelivery))
            .replaying(Route.Replay.CACHED)
            .accepting(Redelivery.class)
            .returning(200, Delivery.class)
            .handle(this::redeliverOrTest));
  }

  private ApiResponse list(Exchange exchange) {
    List<Webhook> webhooks =
        store.hooks.list(exchange.credential().workspace()).values().stream()
            .map(this::toWebhookBody)
            .toList();
    return ApiResponse.json(200, new WebhookList(webhooks));
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    NewWebhook body = exchange.body(NewWebhook.class);
    String workspace = exchange.credential().workspace();
    String name = webhookName(exchange);
    List<String> types = Objects.requireNonNullElse(body.types(), List.of());
    ChangeTypeFilter.parse(
        types, sentence -> Problem.of(ProblemCode.VALUE_INVALID, sentence).withPointer("/types"));
    String url = validateUrl(body.url());
    Map<String, Versioned<Hook>> hooks = store.hooks.list(workspace);
    Versioned<Hook> before = hooks.get(name);
    if (before == null) {
      if (hooks.size() >= MAX_WEBHOOKS) {
        throw Problem.of(
                ProblemCode.VALUE_INVALID,
                "A workspace can have at most " + MAX_WEBHOOKS + " webhooks. Delete one first.")
            .toException();
      }
      resetProgress(workspace, name);
    }
    Hook hook =
        new Hook(
            url,
            types,
            Objects.requireNonNullElse(body.events(), List.of()),
            Boolean.TRUE.equals(body.paused()),
            before == null ? store.newSalt() : before.record().salt(),
            before == null ? null : before.record().previous());
    Reply reply = store.hooks.store(workspace, name, before == null ? 0 : before.revision(), hook);
    if (before != null && (before.record().paused() || !before.record().url().equals(url))) {
      store.updateProgress(before, WebhookProgress::withoutThrottle);
    }
    return CommandDispatcher.withCausalToken(
        ApiResponse.json(200, toWebhookBody(store.hooks.get(workspace, name))), reply);
  }

  private ApiResponse rotateSecret(Exchange exchange) throws InterruptedException {
    int hours =
        Objects.requireNonNullElse(
            exchange.body(SecretRotation.class).overlapHours(), OVERLAP_HOURS);
    String workspace = exchange.credential().workspace();
    Versioned<Hook> storedHook = store.hooks.get(workspace, webhookName(exchange));
    if (storedHook.revision() == 0) {
      throw Problem.of(
              ProblemCode.WEBHOOK_UNKNOWN, "Unknown webhook. Use one that GET /v1/webhooks lists.")
          .toException();
    }
    Hook before = storedHook.record();
    // A lost secret signs nothing, so it has no overlap.
    long untilMillis =
        time.millis() + (store.hasSecret(before) ? Duration.ofHours(hours).toMillis() : 0);
    Hook newHook =
        new Hook(
            before.url(),
            before.types(),
            before.events(),
            before.paused(),
            store.newSalt(),
            new PreviousSecret(before.salt(), untilMillis));
    Reply reply = store.hooks.store(workspace, storedHook.name(), storedHook.revision(), newHook);
    RotatedSecret response =
        new RotatedSecret(
            store.deriveSecret(workspace, newHook).text(),
            Instant.ofEpochMilli(untilMillis).toString());
    return CommandDispatcher.withCausalToken(ApiResponse.json(200, response), reply);
  }

  private void resetProgress(String workspace, String name) throws InterruptedException {
    WebhookProgress progress =
        WebhookProgress.startingAt(feed.latestCursor(), time.millis() - CLOCK_SKEW_MILLIS);
    store.progress.store(workspace, name, DocumentCommand.ANY_REVISION, progress);
  }

  /** Copies are paused: they have new secrets, which their shops do not know yet. */
  void copyToLive(String test, String liveWorkspace) throws InterruptedException {
    for (Versioned<Hook> storedHook : store.hooks.list(test).values()) {
      Hook hook = storedHook.record();
      resetProgress(liveWorkspace, storedHook.name());
      Hook copy = new Hook(hook.url(), hook.types(), hook.events(), true, store.newSalt(), null);
      store.hooks.store(liveWorkspace, storedHook.name(), DocumentCommand.ANY_REVISION, copy);
    }
  }

  private String validateUrl(String url) {
    try {
      URI uri = WebhookUrlPolicy.parseUrl(url);
      webhookUrlPolicy.resolve(uri);
      return uri.toString();
    } catch (WebhookUrlPolicy.RejectedUrlException e) {
      throw Problems.invalidValue("/url", String.valueOf(e.getMessage()));
    }
  }

  private static String webhookName(Exchange exchange) {
    String name = exchange.param("webhook");
    if (!NAME.matcher(name).matches()) {
      throw Problems.invalidPathParameter(
          "webhook",
          "A webhook name must be 1 to 32 lower-case letters, digits and hyphens, such as"
              + " shop.");
    }
    return name;
  }

  private ApiResponse remove(Exchange exchange) throws InterruptedException {
    String workspace = exchange.credential().workspace();
    store.hooks.delete(workspace, webhookName(exchange));
    store.progress.delete(workspace, webhookName(exchange));
    return ApiResponse.empty(204);
  }

  private ApiResponse redeliverOrTest(Exchange exchange) throws InterruptedException {
    String id = exchange.body(Redelivery.class).change();
    Versioned<Hook> hook =
        store.hooks.get(exchange.credential().workspace(), webhookName(exchange));
    Optional<Parcel> parcel =
        id == null
            ? Optional.of(Parcel.of(testChange()))
            : deliveriesOf(hook).stream().filter(item -> item.change().id().equals(id)).findFirst();
    if (hook.revision() == 0 || parcel.isEmpty()) {
      throw Problem.of(
              ProblemCode.WEBHOOK_UNKNOWN,
              "Unknown webhook or delivery. Use one that GET /v1/webhooks lists. For older changes,"
                  + " use GET /v1/changes.")
          .toException();
    }
    Parcel attempt =
        store.attemptDelivery(
            hook.record(), store.deriveSecret(hook.workspace(), hook.record()), parcel.get());
    if (id != null) {
      store.updateProgress(
          hook, now -> now.afterRound(List.of(attempt), now.cursor(), now.deferred()));
    }
    return ApiResponse.json(200, toDeliveryBody(attempt, id != null && attempt.isPending()));
  }

  private WorkspaceChange testChange() {
    return new WorkspaceChange(
        "chg_t" + UUID.randomUUID(),
        "test",
        time.instant().toString(),
        new ChangeData("", null, null, null, null, null, null, null, null));
  }

  private List<Parcel> deliveriesOf(Versioned<Hook> hook) {
    return store.progress.get(hook.workspace(), hook.name()).record().parcels();
  }

  private Webhook toWebhookBody(Versioned<Hook> storedHook) {
    Hook hook = storedHook.record();
    List<Delivery> deliveries =
        deliveriesOf(storedHook).reversed().stream()
            .map(parcel -> toDeliveryBody(parcel, parcel.isPending()))
            .toList();
    return new Webhook(
        storedHook.name(),
        hook.url(),
        hook.types(),
        hook.events(),
        hook.paused(),
        store.hasSecret(hook) ? store.deriveSecret(storedHook.workspace(), hook).text() : "",
        hook.validPreviousSecret(time.millis())
            .filter(_ -> store.hasSecret(hook))
            .map(previous -> Instant.ofEpochMilli(previous.untilMillis()).toString())
            .orElse(null),
        deliveries);
  }

  private static Delivery toDeliveryBody(Parcel parcel, boolean waits) {
    return new Delivery(
        parcel.change(),
        parcel.isDelivered() ? "delivered" : waits ? "waiting" : "given-up",
        parcel.attempts(),
        parcel.status(),
        parcel.fault(),
        Instant.ofEpochMilli(parcel.triedMillis()).toString(),
        waits ? Instant.ofEpochMilli(parcel.nextMillis()).toString() : null);
  }

  /**
   * Each cell delivers its own changes, so its progress starts and ends with its copy of a webhook.
   */
  @Nullable Rejected beforeCopy(Command command) throws InterruptedException {
    if (command instanceof DocumentCommand document
        && WebhookStore.WEBHOOKS.matches(document.name())) {
      String name = WebhookStore.WEBHOOKS.stripPrefix(document.name());
      Versioned<Hook> before = store.hooks.get(document.workspace(), name);
      if (command instanceof RemoveDocument) {
        store.progress.delete(document.workspace(), name);
      } else if (before.revision() == 0) {
        resetProgress(document.workspace(), name);
      } else {
        store.updateProgress(before, WebhookProgress::withoutThrottle);
      }
    }
    return null;
  }

  private static WebhookList mergeLists(List<WebhookList> lists) {
    return new WebhookList(
        lists.getFirst().items().stream()
            .map(hook ->
                new Webhook(
                    hook.name(),
                    hook.url(),
                    hook.types(),
                    hook.events(),
                    hook.paused(),
                    hook.secret(),
                    hook.previousSecretExpiresAt(),
                    lists.stream()
                        .flatMap(list -> list.items().stream())
                        .filter(webhook -> webhook.name().equals(hook.name()))
                        .flatMap(webhook -> webhook.deliveries().stream())
                        .sorted(
                            Comparator.comparing((Delivery delivery) ->
                                    Instant.parse(delivery.change().timestamp()))
                                .reversed())
                        .toList()))
            .toList());
  }

  /** Only the cell that has a delivery repeats it. A test is sent once. */
  private static CellRouting routeDelivery(Exchange exchange) {
    return exchange.body(Redelivery.class).change() == null
        ? CellRouting.Fixed.PRIMARY
        : new CellRouting.Merged((_, responses) ->
            ApiResponse.json(
                200, responses.parseOnly(Delivery.class, ProblemCode.WEBHOOK_UNKNOWN)));
  }
}
