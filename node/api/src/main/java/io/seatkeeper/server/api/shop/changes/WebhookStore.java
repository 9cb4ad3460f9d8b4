package io.seatkeeper.server.api.shop.changes;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.Versioned;
import io.seatkeeper.server.api.inventory.documents.DocumentStores;
import io.seatkeeper.server.api.shop.changes.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.api.shop.changes.WebhookProgress.Parcel;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.auth.HoldTokenSigner;
import io.seatkeeper.server.cell.CellCall;
import io.seatkeeper.server.cell.CellCall.Empty;
import io.seatkeeper.server.cell.Cells;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
import io.seatkeeper.server.lifecycle.Location;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.webhook.WebhookClient;
import io.seatkeeper.server.webhook.WebhookSecret;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores the webhooks of all workspaces and their progress, as two documents under each webhook's
 * name.
 */
public final class WebhookStore {

  public static final DocumentKind<Hook> WEBHOOKS =
      new DocumentKind<>(
          "webhook/",
          Hook.class,
          Hook.NONE,
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.CUSTOM,
          OnRestore.CUSTOM,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  public static final DocumentKind<WebhookProgress> DELIVERIES =
      new DocumentKind<>(
          "deliveries/",
          WebhookProgress.class,
          WebhookProgress.NONE,
          new DocumentOwner.Workspace(),
          Location.CELL,
          OnGoLive.SKIP,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.ESSENTIAL);

  private final TimeSource time;
  private final CellCall<Pause, Empty> pause;
  private final Shard catalogue;
  private final WebhookClient webhookClient;
  final DocumentStore<Hook> hooks;
  final DocumentStore<WebhookProgress> progress;

  /**
   * A stored webhook.
   *
   * @param salt makes its secret unique, even if it reuses the name of an earlier webhook
   * @param previous the secret before the last rotation; null if there was none
   */
  @io.avaje.jsonb.Json
  record Hook(
      String url,
      List<String> types,
      List<String> events,
      boolean paused,
      String salt,
      @Nullable PreviousSecret previous) {
    static final Hook NONE = new Hook("", List.of(), List.of(), true, "", null);

    /** The previous secret, while it still signs. */
    Optional<PreviousSecret> validPreviousSecret(long nowMillis) {
      return Optional.ofNullable(previous).filter(secret -> nowMillis < secret.untilMillis);
    }
  }

  /** A replaced secret, which also signs for a while so that the receiver can switch over. */
  @io.avaje.jsonb.Json
  record PreviousSecret(String salt, long untilMillis) {}

  WebhookStore(
      Shard catalogue,
      DocumentStores stores,
      TimeSource time,
      WebhookClient webhookClient,
      Cells cells) {
    this.catalogue = catalogue;
    this.time = time;
    this.webhookClient = webhookClient;
    this.hooks = stores.of(WEBHOOKS);
    this.progress = stores.of(DELIVERIES);
    this.pause = cells.define("pause-webhook", Pause.class, Empty.class, this::pauseUnlessChanged);
  }

  /** Derived from the workspace's secret, so that no further secret has to be stored. */
  WebhookSecret deriveSecret(String workspace, Hook hook) {
    WorkspaceView view =
        catalogue.read(ShardView::workspaces).stream()
            .filter(each -> each.workspace().equals(workspace))
            .findFirst()
            .orElseThrow();
    HoldTokenSigner signer = new HoldTokenSigner(workspace, view.tokenSecret().toArray());
    Function<String, byte[]> derived = salt -> signer.deriveSecret("webhook " + salt);
    byte[] current = derived.apply(hook.salt());
    return hook.validPreviousSecret(time.millis())
        .map(previous -> new WebhookSecret(current, derived.apply(previous.salt)))
        .orElseGet(() -> new WebhookSecret(current));
  }

  /** Pauses a webhook, unless somebody has changed it since it was read. */
  void pause(Versioned<Hook> kept) throws InterruptedException {
    var _ = pause.onPrimary(new Pause(kept.workspace(), kept.name(), kept.record()));
  }

  @io.avaje.jsonb.Json
  record Pause(String workspace, String name, Hook hook) {}

  private Empty pauseUnlessChanged(Pause request) throws InterruptedException {
    Versioned<Hook> kept = hooks.get(request.workspace, request.name);
    Hook hook = kept.record();
    if (!hook.equals(request.hook)) {
      return new Empty();
    }
    Hook paused = new Hook(hook.url, hook.types, hook.events, true, hook.salt, hook.previous);
    var _ =
        OrderOperations.tryRun(
            () -> hooks.store(kept.workspace(), kept.name(), kept.revision(), paused),
            Rejection.PAPER_CHANGED);
    return new Empty();
  }

  Parcel attemptDelivery(Hook hook, WebhookSecret secret, Parcel parcel)
      throws InterruptedException {
    byte[] body = Json.type(WorkspaceChange.class).toJsonBytes(parcel.change());
    return parcel.afterAttempt(
        webhookClient.send(hook.url(), secret, parcel.change().id(), body), time.millis());
  }

  /**
   * Updates a webhook's progress, retrying after concurrent updates.
   *
   * @param change returns an equal value to store nothing
   */
  void updateProgress(Versioned<Hook> hook, UnaryOperator<WebhookProgress> change)
      throws InterruptedException {
    while (true) {
      Versioned<WebhookProgress> kept = progress.get(hook.workspace(), hook.name());
      WebhookProgress next = change.apply(kept.record());
      if (kept.revision() == 0 || next.equals(kept.record())) {
        return;
      }
      try {
        progress.store(hook.workspace(), hook.name(), kept.revision(), next);
        return;
      } catch (ProblemException rejected) {
        if (!rejected.problem().is(Rejection.PAPER_CHANGED)) {
          throw rejected;
        }
      }
    }
  }
}
