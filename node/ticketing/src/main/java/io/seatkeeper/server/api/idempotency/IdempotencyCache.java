package io.seatkeeper.server.api.idempotency;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.workspace.PlacementGroupNameCheck;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.RequestFingerprint;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Endpoint;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.requests.Route.Replay;
import io.seatkeeper.server.route.SeatsioWire;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.placement.LookedUpHome;
import io.seatkeeper.server.state.readmodel.DocumentMirror;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replays the first response to a request that is retried with the same idempotency key, on any
 * node and without running the endpoint again. Responses are stored as documents in the catalogue,
 * or for a step of a purchase in the event's shard (ADR 0056).
 */
public final class IdempotencyCache {

  public static final DocumentKind<Bytes> KIND =
      new DocumentKind<>(
          "response/",
          Bytes.class,
          Bytes.EMPTY,
          DocumentOwner.Group.IN_NAME,
          Location.CELL,
          OnGoLive.SKIP,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private static final Logger LOG = LoggerFactory.getLogger(IdempotencyCache.class);
  private static final Duration CATCH_UP = Duration.ofSeconds(2);
  private static final long EVICT_EVERY_MILLIS = 10_000;
  private static final int EVICTED_AT_ONCE = 200;

  /** A fifth of the catalogue's document limit, and an eighth of its byte limit. */
  static final Bounds BOUNDS = new Bounds(20_000, 32 << 20);

  record Bounds(int responses, long bytes) {}

  private final ShardRouter shards;
  private final CellMoves moves;
  private final EventDirectory events;
  private final CommandDispatcher dispatcher;
  private final TimeSource time;
  private final Shard catalogue;
  private final Keyring keyring;
  private final PersonalFields personalFields;

  public IdempotencyCache(
      ShardRouter shards,
      EventDirectory events,
      CommandDispatcher dispatcher,
      TimeSource time,
      CellMoves moves,
      Keyring keyring,
      PersonalFields personalFields) {
    this.personalFields = personalFields;
    this.keyring = keyring;
    this.moves = moves;
    this.shards = shards;
    this.events = events;
    this.dispatcher = dispatcher;
    this.time = time;
    this.catalogue = shards.catalogue();
  }

  /**
   * The storage location of a response.
   *
   * @param secret the encryption key
   */
  private record Slot(Shard shard, String workspace, String name, Bytes secret) {}

  /**
   * The result of a cache lookup.
   *
   * @param first null if the request is new
   * @param slot null if its response cannot be stored
   */
  private record Lookup(@Nullable ApiResponse first, @Nullable Slot slot) {
    static final Lookup BYPASS = new Lookup(null, null);
  }

  /** The routes with the cache in front of those that use it. */
  public List<Route> wrapRoutes(List<Route> routes) {
    return routes.stream()
        .map(route ->
            switch (route.replay()) {
              case BY_ENDPOINT -> route;
              case CACHED ->
                  wrapRoute(route, (exchange, first) -> exchange.respond(markReplayed(first)));
              case CURRENT_STATE -> {
                Endpoint getEndpoint = findGetEndpoint(route, routes);
                yield wrapRoute(route, (exchange, _) -> replayCurrentState(exchange, getEndpoint));
              }
            })
        .toList();
  }

  private static Endpoint findGetEndpoint(Route change, List<Route> routes) {
    return routes.stream()
        .filter(other ->
            other.method().equals(HttpMethod.GET) && other.template().equals(change.template()))
        .findFirst()
        .orElseThrow()
        .endpoint();
  }

  private static void replayCurrentState(Exchange exchange, Endpoint getEndpoint) {
    exchange.interceptResponse(response -> exchange.respond(markReplayed(response)));
    getEndpoint.handle(exchange);
  }

  private Route wrapRoute(Route route, BiConsumer<Exchange, ApiResponse> replay) {
    return route.withEndpoint(exchange -> {
      Credential caller = exchange.credentialOrNull();
      // Browsers share one public key, so their idempotency keys are no names of requests.
      if (caller == null || !caller.secret() || exchange.header("idempotency-key") == null) {
        route.endpoint().handle(exchange);
        return;
      }
      exchange.offload(
          // A body that cannot be digested is for the endpoint to reject.
          () ->
              exchange.body().isReadable(route.maxBodyBytes())
                  ? lookUp(exchange, caller, route)
                  : Lookup.BYPASS,
          lookup -> {
            if (lookup.first != null) {
              replay.accept(exchange, lookup.first);
              return;
            }
            Slot slot = lookup.slot;
            if (slot != null) {
              exchange.interceptResponse(response ->
                  exchange.offloadUnlimited(() -> store(slot, route, response), exchange::respond));
            }
            route.endpoint().handle(exchange);
          });
    });
  }

  private Shard shardFor(Exchange exchange, Route route) {
    EventMetadata event =
        route.replay() == Replay.CURRENT_STATE
            ? events.findOrNull(WorkspaceScope.of(exchange), exchange.param("event"))
            : null;
    return event == null ? catalogue : event.shard();
  }

  private Lookup lookUp(Exchange exchange, Credential caller, Route route)
      throws IOException, GeneralSecurityException, InterruptedException {
    Shard shard = shardFor(exchange, route);
    String event = eventOf(exchange, route);
    boolean current = catchUp(shard);
    String group = EventDirectory.groupOf(EventDirectory.keyOf(event));
    RequestFingerprint keys = exchange.keys().fingerprint();
    long incarnation = catalogue.status().incarnation();
    List<Slot> slots = new ArrayList<>(List.of(slotOf(keys, caller, shard, "", incarnation)));
    if (PlacementGroupNameCheck.checkGroup(group) == null) {
      // Named after its group, a response moves with it to another cell.
      slots.addFirst(slotOf(keys, caller, shard, group + ".", incarnation));
      CellMove move = moves.find(group);
      for (long formerIncarnation : move == null ? List.<Long>of() : move.origin().incarnations()) {
        slots.add(slotOf(keys, caller, shard, group + ".", formerIncarnation));
      }
    }
    ApiResponse first = null;
    for (Slot slot : slots) {
      first = first == null ? read(slot) : first;
    }
    if (first != null && route.replay() == Replay.CACHED) {
      first = personalFields.refill(route, first, exchange);
    }
    return new Lookup(first, current ? slots.getFirst() : null);
  }

  /** A role sees only its own responses, and a restored cluster none of the lost history. */
  private static Slot slotOf(
      RequestFingerprint keys, Credential caller, Shard shard, String prefix, long incarnation) {
    String context = caller.retryHash() + " " + caller.role() + " " + incarnation;

    return new Slot(
        shard,
        caller.workspace(),
        KIND.prefix()
            + prefix
            + HexFormat.of().formatHex(keys.deriveSecret(context + " name"), 0, 16),
        Bytes.copyOf(keys.deriveSecret(context + " secret")));
  }

  private @Nullable ApiResponse read(Slot slot) throws IOException, GeneralSecurityException {
    // A response stays where it is when its event moves to another shard.
    StoredDocument document =
        shards.shards().stream()
            .flatMap(shard ->
                shard.read(view -> Stream.ofNullable(view.document(slot.workspace, slot.name))))
            .max(Comparator.comparingLong(StoredDocument::storedWallMillis))
            .orElse(null);
    byte[] ciphertext =
        document == null || document.storedWallMillis() < expiryCutoffMillis()
            ? null
            : keyring.open(document.bytes().toArray());
    return ciphertext == null ? null : EncryptedResponse.decrypt(ciphertext, slot.secret.toArray());
  }

  /** Events on other shards go on selling while the catalogue has no leader. */
  private static boolean catchUp(Shard shard) throws InterruptedException {
    try {
      shard.awaitLatest(CATCH_UP).get();
      return true;
    } catch (ExecutionException _) {
      return false;
    }
  }

  private long expiryCutoffMillis() {
    return time.millis() - catalogue.read(ShardView::requestWindowMillis);
  }

  /** The request has taken effect, so the response is returned even if it cannot be stored. */
  private ApiResponse store(Slot slot, Route route, ApiResponse response)
      throws IOException, GeneralSecurityException, InterruptedException {
    ApiResponse storedResponse =
        route.replay() == Replay.CACHED
            ? withoutPersonalData(route, response)
            : ApiResponse.empty(response.status());
    byte[] ciphertext = EncryptedResponse.encrypt(storedResponse, slot.secret.toArray());
    try {
      // Somebody who has a backup may guess a request and its idempotency key.
      Bytes sealedBytes = Bytes.copyOf(keyring.seal(ciphertext));
      dispatcher.submit(
          slot.shard,
          Request.unkeyed(
              new StoreDocument(
                  slot.workspace, slot.name, DocumentCommand.ANY_REVISION, sealedBytes)));
    } catch (ProblemException | ShardException e) {
      LOG.warn("The response of {} was not cached: {}", route.template(), e.getMessage());
    }
    return response;
  }

  /** An earlier release would replay an order without its metadata. */
  private ApiResponse withoutPersonalData(Route route, ApiResponse response) {
    return VersionedFeature.RETENTION_REVIEW.isEnabledAt(catalogue.read(ShardView::featureVersion))
        ? personalFields.remove(route, response)
        : response;
  }

  private static ApiResponse markReplayed(ApiResponse first) {
    ApiResponse response = first.replaceHeader(CommandDispatcher.REPEATED_HEADER, "true");
    return first.headers().contains(SeatsioWire.KEY_STATUS)
        ? response.replaceHeader(SeatsioWire.KEY_STATUS, "replayed")
        : response;
  }

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, EVICT_EVERY_MILLIS, "idempotency-cache", this::evict);
  }

  private void evict() {
    shards.shards().stream().filter(Shard::isLedHere).forEach(this::evictFrom);
  }

  private void evictFrom(Shard shard) {
    List<StoredDocument> documents = DocumentMirror.listResident(shard, KIND.prefix());
    for (List<StoredDocument> batch :
        selectForEviction(documents, expiryCutoffMillis(), BOUNDS).stream()
            .gather(Gatherers.windowFixed(EVICTED_AT_ONCE))
            .toList()) {
      // What fails is still there in the next round.
      batch.stream()
          .map(document ->
              new RemoveDocument(document.workspace(), document.name(), document.revision()))
          .map(remove -> shard.submit(Request.unkeyed(remove)).handle((_, _) -> true))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  /** The responses that have expired, and the oldest of those that exceed the bounds. */
  static List<StoredDocument> selectForEviction(
      List<StoredDocument> documents, long oldestWallMillis, Bounds bounds) {
    List<StoredDocument> newestFirst =
        documents.stream()
            .sorted(
                Comparator.comparingLong(StoredDocument::storedWallMillis)
                    .thenComparingLong(StoredDocument::revision)
                    .reversed())
            .toList();
    int keptCount = 0;
    long bytes = 0;
    for (StoredDocument document : newestFirst) {
      bytes += document.bytes().length();
      if (keptCount == bounds.responses
          || bytes > bounds.bytes
          || document.storedWallMillis() < oldestWallMillis) {
        break;
      }
      keptCount++;
    }
    return newestFirst.subList(keptCount, newestFirst.size());
  }

  /** The event by which a request is routed; empty for none. */
  private String eventOf(Exchange exchange, Route route) throws InterruptedException {
    try {
      return switch (route.cells()) {
        case CellRouting.Home home -> home.events().apply(exchange).stream().findFirst().orElse("");
        case LookedUpHome home when !shards.cells().isEmpty() -> home.lookup().findEvent(exchange);
        default -> "";
      };
    } catch (ProblemException e) {
      if (e.problem().status() >= 500) {
        throw e;
      }
      // It is for the endpoint to reject.
      return "";
    }
  }
}
