package io.seatkeeper.server.webhooks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.keys.Hmac;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.webhooks.WebhookProgress.Parcel;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.webhooks.client.WebhookClient;
import io.seatkeeper.server.webhooks.client.WebhookSecret;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javax.crypto.spec.SecretKeySpec;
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
  private final Keyring keyring;
  private final WebhookClient webhookClient;
  final DocumentStore<Hook> hooks;
  final DocumentStore<WebhookProgress> progress;

  /**
   * A stored webhook.
   *
   * @param salt the sealed, random source of its secret
   * @param previous the secret before the last rotation; null if there was none
   */
  @io.avaje.jsonb.Json
  public record Hook(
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
      Keyring keyring,
      DocumentStores stores,
      TimeSource time,
      WebhookClient webhookClient,
      Cells cells) {
    this.keyring = keyring;
    this.time = time;
    this.webhookClient = webhookClient;
    this.hooks = stores.of(WEBHOOKS);
    this.progress = stores.of(DELIVERIES);
    this.pause = cells.define("pause-webhook", Pause.class, Empty.class, this::pauseUnlessChanged);
  }

  String newSalt() {
    return keyring.seal(UUID.randomUUID().toString());
  }

  /** False after a restore without the sealing key, until the secret is rotated. */
  boolean hasSecret(Hook hook) {
    return keyring.open(hook.salt()) != null;
  }

  /** The secret of a webhook that {@linkplain #hasSecret has one}. */
  WebhookSecret deriveSecret(String workspace, Hook hook) {
    SecretKeySpec key = Hmac.key(keyring.of(workspace).salt());
    Function<String, byte[]> deriver = salt -> Hmac.sign(key, ("webhook " + salt).getBytes(UTF_8));
    String salt = keyring.open(hook.salt());
    if (salt == null) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "The webhook's secret was lost in a restore without the sealing key. Rotate it.")
          .toException();
    }
    return hook.validPreviousSecret(time.millis())
        .map(previous -> keyring.open(previous.salt))
        .map(previous -> new WebhookSecret(deriver.apply(salt), deriver.apply(previous)))
        .orElseGet(() -> new WebhookSecret(deriver.apply(salt)));
  }

  /** Each webhook's stored source of its secret, by name. */
  public static Map<String, String> storedSecrets(ShardView catalogue, String workspace) {
    Map<String, String> secrets = new TreeMap<>();
    for (StoredDocument document :
        catalogue.indexes().residentDocuments(workspace, WEBHOOKS.prefix())) {
      secrets.put(
          WEBHOOKS.stripPrefix(document.name()),
          Json.lenientType(Hook.class).fromJson(document.bytes().toArray()).salt());
    }
    return secrets;
  }

  /** Seals what was stored under an earlier feature version. */
  void resealAll() throws InterruptedException {
    for (Versioned<Hook> storedHook : hooks.list()) {
      hooks.replace(
          storedHook.workspace(),
          storedHook.name(),
          hook ->
              new Hook(
                  hook.url,
                  hook.types,
                  hook.events,
                  hook.paused,
                  keyring.reseal(hook.salt),
                  hook.previous));
    }
  }

  /** Pauses a webhook, unless somebody has changed it since it was read. */
  void pause(Versioned<Hook> document) throws InterruptedException {
    var _ = pause.onPrimary(new Pause(document.workspace(), document.name(), document.record()));
  }

  @io.avaje.jsonb.Json
  record Pause(String workspace, String name, Hook hook) {}

  private Empty pauseUnlessChanged(Pause request) throws InterruptedException {
    Versioned<Hook> current = hooks.get(request.workspace, request.name);
    Hook hook = current.record();
    if (!hook.equals(request.hook)) {
      return new Empty();
    }
    Hook pausedHook = new Hook(hook.url, hook.types, hook.events, true, hook.salt, hook.previous);
    var _ =
        CommandDispatcher.tryRun(
            () -> hooks.store(current.workspace(), current.name(), current.revision(), pausedHook),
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
    boolean isDone = false;
    while (!isDone) {
      isDone =
          CommandDispatcher.tryRun(
              () -> progress.replace(hook.workspace(), hook.name(), change),
              Rejection.PAPER_CHANGED);
    }
  }
}
