package io.seatkeeper.server.workspace.apikeys;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.DOOR;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.LOCAL;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.ALLOWED_IN_QUARANTINE;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.FailedAttemptLimiter;
import io.seatkeeper.server.auth.KeyRoleNames;
import io.seatkeeper.server.auth.RevokedSessions;
import io.seatkeeper.server.auth.Session;
import io.seatkeeper.server.auth.SessionCookie;
import io.seatkeeper.server.auth.StaffGrants;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.workspace.apikeys.KeyResponses.LoggedIn;
import io.seatkeeper.server.workspace.golive.GoLiveEndpoint;
import io.seatkeeper.server.workspace.staff.StaffLogin;
import io.vertx.core.http.HttpServerRequest;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Endpoints for logging in to the box office: a secret key or a password is exchanged for a session
 * cookie.
 */
public final class SessionEndpoints {
  private static final Logger LOG = LoggerFactory.getLogger(SessionEndpoints.class);
  private static final String PATH = "/admin/session";
  private static final String SET_COOKIE = "set-cookie";

  private final TimeSource time;
  private final Cells cells;
  private final Shard catalogue;
  private final CommandDispatcher dispatcher;
  private final ApiKeyCache keys;
  private final StaffLogin staffLogin;
  private final TrustedProxies proxies;
  private final FailedAttemptLimiter limiter = new FailedAttemptLimiter();
  private final SecureRandom random = new SecureRandom();

  /**
   * Creates the endpoints.
   *
   * @param catalogue stores the revoked sessions
   */
  public SessionEndpoints(
      Shard catalogue,
      CommandDispatcher dispatcher,
      ApiKeyCache keys,
      StaffLogin staffLogin,
      TrustedProxies proxies,
      TimeSource time,
      Cells cells) {
    this.cells = cells;
    this.catalogue = catalogue;
    this.dispatcher = dispatcher;
    this.keys = keys;
    this.staffLogin = staffLogin;
    this.proxies = proxies;
    this.time = time;
  }

  public List<Route> routes() {
    return List.of(
        Route.postUnkeyed(PATH, WORKSPACE, OPEN)
            // Every cell has the keys, but only the primary cell has the staff accounts.
            .routedTo(
                new CellRouting.Conditional(exchange ->
                    exchange.body(KeyRequests.LogIn.class).secretKey() == null ? PRIMARY : LOCAL))
            .with(ALLOWED_IN_QUARANTINE)
            .accepting(KeyRequests.LogIn.class)
            .returning(200, LoggedIn.class)
            .handle(this::logIn),
        Route.get(PATH, WORKSPACE, SECRET)
            .routedTo(LOCAL)
            .allowing(READER, DOOR, BOX_OFFICE)
            .returning(200, LoggedIn.class)
            .handle(this::read),
        Route.delete(PATH, WORKSPACE, SECRET)
            .routedTo(CellRouting.Fixed.PRIMARY_IF_REACHABLE)
            .allowing(READER, DOOR, BOX_OFFICE)
            .with(ALLOWED_IN_QUARANTINE)
            .replaying(Route.Replay.BY_ENDPOINT)
            .returning(204)
            .handle(this::logOut));
  }

  private ApiResponse logIn(Exchange exchange) throws InterruptedException {
    HttpServerRequest request = exchange.request();
    SessionCookie.rejectCrossOrigin(request);
    KeyRequests.LogIn body = exchange.body(KeyRequests.LogIn.class);
    String key = body.secretKey();
    String mail = body.mail();
    String password = body.password();
    Credential credential;
    if (key != null) {
      credential = authenticateKey(request, key);
    } else if (mail != null && password != null) {
      credential = staffLogin.logIn(exchange, mail, password, body.code());
    } else {
      throw Problems.missingField("/secretKey", "Provide secretKey, or mail and password.");
    }
    Session session = keys.startSession(credential, random, time.millis());
    return sessionResponse(credential, session)
        .withHeader(
            SET_COOKIE,
            SessionCookie.loginHeader(request, session, ApiKeyCache.SESSION_LIFETIME.toSeconds()));
  }

  private Credential authenticateKey(HttpServerRequest request, String key) {
    String address = clientNetwork(request);
    int waitSeconds = limiter.waitSeconds(address, time.nanos());
    if (waitSeconds > 0) {
      throw Problem.of(
              ProblemCode.TOO_MANY_REQUESTS,
              "Too many invalid keys from your IP address. Check the key and try again in "
                  + waitSeconds
                  + " seconds.")
          .retryAfter(waitSeconds)
          .toException();
    }
    Credential credential = findCredential(key.strip());
    if (credential == null) {
      limiter.recordFailure(address, time.nanos());
      throw Problem.of(
              ProblemCode.KEY_UNKNOWN, "Unknown or revoked key. Secret keys begin with sk_.")
          .withPointer("/secretKey")
          .toException();
    }
    if (!credential.secret()) {
      throw Problem.of(
              ProblemCode.SECRET_KEY_NEEDED,
              "This is a public key. Log in to the box office with a secret key, which begins with"
                  + " sk_.")
          .withPointer("/secretKey")
          .toException();
    }
    return credential;
  }

  /** The rate limit key: an IPv4 address, or the /64 prefix of an IPv6 address. */
  private String clientNetwork(HttpServerRequest request) {
    InetAddress address = proxies.client(request);
    byte[] bytes = address == null ? new byte[0] : address.getAddress();
    return HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, Long.BYTES));
  }

  private @Nullable Credential findCredential(String key) {
    if (!WorkspaceKeys.isKey(key)) {
      return null;
    }
    Credential credential = keys.lookUp(key);
    if (credential == null && keys.mayBeStale()) {
      keys.refresh();
      return keys.lookUp(key);
    }
    return credential;
  }

  private ApiResponse read(Exchange exchange) {
    String cookie = SessionCookie.read(exchange.request());
    Session session = cookie == null ? null : keys.verifySession(cookie, time.millis());
    return sessionResponse(exchange.credential(), session);
  }

  private ApiResponse logOut(Exchange exchange) throws InterruptedException {
    String cookie = SessionCookie.read(exchange.request());
    Session session = cookie == null ? null : keys.verifySession(cookie, time.millis());
    if (session != null) {
      revokeSession(session);
    }
    return ApiResponse.empty(204)
        .withHeader(SET_COOKIE, SessionCookie.logoutHeader(exchange.request()));
  }

  /** Invalidates all copies of the session's cookie, on every node. */
  private void revokeSession(Session session) throws InterruptedException {
    String workspace = session.credential().workspace();
    boolean done = false;
    while (!done) {
      StoredDocument document =
          catalogue.read(view -> view.document(workspace, RevokedSessions.DOCUMENT));
      Bytes content = RevokedSessions.of(document).withSession(session, time.millis());
      long revision = document == null ? 0 : document.revision();
      StoreDocument store =
          new StoreDocument(workspace, RevokedSessions.DOCUMENT, revision, content);
      try {
        dispatcher.submit(catalogue, Request.unkeyed(store));
        done = true;
      } catch (ProblemException e) {
        // Retry after a concurrent logout.
        done = !e.problem().is(Rejection.PAPER_CHANGED);
        if (done) {
          LOG.warn(
              "Could not revoke a session; copies of its cookie stay valid until it expires", e);
        }
      }
    }
    keys.refresh();
  }

  private ApiResponse sessionResponse(Credential credential, @Nullable Session session) {
    long remaining = session == null ? 0 : Math.max(0, session.untilMillis() - time.millis());
    return ApiResponse.json(
        200,
        new LoggedIn(
            credential.workspace(),
            credential.mode().name().toLowerCase(Locale.ROOT),
            session == null ? "" : session.csrf(),
            remaining,
            KeyRoleNames.nameOf(credential.role()),
            StaffGrants.accountOf(credential),
            GoLiveEndpoint.isDone(catalogue, credential.workspace()) ? Boolean.TRUE : null,
            cells.regions()));
  }
}
