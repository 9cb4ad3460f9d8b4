package io.seatkeeper.server.workspace.apikeys;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.ALLOWED_IN_QUARANTINE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.AddKey;
import io.seatkeeper.core.command.Command.RevokeKey;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.idempotency.RequestRandomness;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.KeyRoleNames;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.keys.BuyerSecrets;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.Workspaces;
import io.seatkeeper.server.workspace.apikeys.KeyResponses.AccessKey;
import io.seatkeeper.server.workspace.apikeys.KeyResponses.AccessKeys;
import io.seatkeeper.server.workspace.apikeys.KeyResponses.NewAccessKey;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Endpoints that manage a workspace's API keys. Several can be valid at once, so a key can be
 * rotated during a sale.
 */
public record KeyEndpoints(
    ShardRouter shards, CommandDispatcher dispatcher, ApiKeyCache keys, Keyring keyring) {
  /** The names of revoked keys, by their hashes. */
  public static final DocumentKind<Bytes> REVOKED =
      new DocumentKind<>(
          "revoked/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.Workspace(),
          Location.CELL,
          OnGoLive.SKIP_KEYS,
          OnRestore.KEEP_LATEST,
          Archiving.NEVER,
          QuotaClass.ESSENTIAL);

  private static final Logger LOG = LoggerFactory.getLogger(KeyEndpoints.class);
  private static final String SECRET = "secret";
  private static final String PUBLIC = "public";

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/keys", WORKSPACE, RouteAccess.SECRET)
            .routedTo(PRIMARY)
            .allowing(READER, BOX_OFFICE)
            .returning(200, AccessKeys.class)
            .handle(this::list),
        Route.post("/v1/keys", WORKSPACE, RouteAccess.SECRET)
            .routedTo(PRIMARY)
            .with(RETURNS_TOKEN, ALLOWED_IN_QUARANTINE)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(KeyRequests.NewKey.class)
            .returning(201, NewAccessKey.class)
            .handle(this::add),
        Route.delete("/v1/keys/{name}", WORKSPACE, RouteAccess.SECRET)
            .routedTo(PRIMARY)
            .with(RETURNS_TOKEN, ALLOWED_IN_QUARANTINE)
            .returning(204)
            .handle(this::revoke));
  }

  private ApiResponse list(Exchange exchange) {
    Credential caller = exchange.credential();
    List<AccessKey> items =
        workspaceOf(caller).keys().stream().map(key -> describe(key, caller)).toList();
    return ApiResponse.json(200, new AccessKeys(items));
  }

  private static AccessKey describe(WorkspaceKey key, Credential caller) {
    return new AccessKey(
        key.name(),
        key.secret() ? SECRET : PUBLIC,
        key.addedWallMillis() == 0 ? null : Instant.ofEpochMilli(key.addedWallMillis()).toString(),
        key.hash().equals(caller.keyHash()),
        key.secret() ? KeyRoleNames.nameOf(key.role()) : null);
  }

  private WorkspaceView workspaceOf(Credential caller) {
    return shards.catalogue().read(view -> Workspaces.find(view, caller.workspace()));
  }

  /** A retry returns the same key, but never brings it back once it is revoked. */
  private ApiResponse add(Exchange exchange) throws InterruptedException {
    KeyRequests.NewKey request = exchange.body(KeyRequests.NewKey.class);
    boolean secret = isSecret(request);
    KeyRole role = KeyRoleNames.parse(request.role());
    if (!secret && role != KeyRole.OWNER) {
      throw Problems.invalidValue("/role", "Only secret keys have a role. Omit role or kind.");
    }
    WorkspaceView workspace = workspaceOf(exchange.credential());
    RequestKey requestKey = exchange.keys().privateRequestKey();
    byte[] random =
        new RequestRandomness(shards.catalogue(), dispatcher, keyring).of(exchange).apply("key");
    String key = WorkspaceKeys.formatKey(workspace.mode(), secret, random);
    String hash = WorkspaceKeys.storedHash(key, keyring.stored().seals());
    ApiResponse response =
        ApiResponse.json(201, new NewAccessKey(request.name(), secret ? SECRET : PUBLIC, key))
            .withHeader("cache-control", "no-store");
    if (isRevoked(workspace, hash)) {
      return response;
    }
    AddKey command = new AddKey(workspace.workspace(), request.name(), secret, hash, role);
    Reply reply = submitAndRefresh(new Request(command, requestKey));
    if (workspaceOf(exchange.credential()).keys().stream()
        .noneMatch(other -> other.hash().equals(hash))) {
      // The log remembers an earlier attempt, whose key this one could not learn.
      throw Problem.of(Rejection.KEY_EXISTS, request.name()).toException();
    }
    if (keyring.lacksBuyerSecret(hash)) {
      String sealedHash = keyring.seal(WorkspaceKeys.hash(key));
      submitAndRefresh(
          Request.unkeyed(BuyerSecrets.storeCommand(workspace.workspace(), hash, sealedHash)));
    }
    return CommandDispatcher.withCausalToken(response, reply);
  }

  private boolean isRevoked(WorkspaceView workspace, String hash) {
    String document = REVOKED.prefix() + hash;
    return shards.catalogue().read(view -> view.document(workspace.workspace(), document)) != null;
  }

  private static boolean isSecret(KeyRequests.NewKey request) {
    String kind = request.kind() == null ? SECRET : request.kind();
    if (!kind.equals(SECRET) && !kind.equals(PUBLIC)) {
      throw Problems.invalidValue("/kind", "The key's kind must be secret or public.");
    }
    return kind.equals(SECRET);
  }

  private ApiResponse revoke(Exchange exchange) throws InterruptedException {
    WorkspaceView workspace = workspaceOf(exchange.credential());
    String name = exchange.param("name");
    for (WorkspaceKey key : workspace.keys()) {
      if (key.name().equals(name)) {
        recordRevocation(workspace, key);
      }
    }
    RevokeKey command = new RevokeKey(workspace.workspace(), name);
    return CommandDispatcher.withCausalToken(
        ApiResponse.empty(204), submitAndRefresh(Request.unkeyed(command)));
  }

  private void recordRevocation(WorkspaceView workspace, WorkspaceKey key)
      throws InterruptedException {
    Bytes name = Bytes.copyOf(key.name().getBytes(UTF_8));
    StoreDocument document =
        new StoreDocument(
            workspace.workspace(), REVOKED.prefix() + key.hash(), StoreDocument.ANY_REVISION, name);
    try {
      submitAndRefresh(Request.unkeyed(document));
    } catch (ProblemException e) {
      // Old feature versions have no documents. The key must be revoked regardless.
      LOG.warn("Could not record the revocation of key {}; revoking it anyway", key.name(), e);
    }
  }

  /** This node's key cache is current on return; other nodes follow shortly. */
  private Reply submitAndRefresh(Request request) throws InterruptedException {
    Reply reply = dispatcher.submit(shards.catalogue(), request);
    keys.refresh();
    return reply;
  }
}
