package io.seatkeeper.server.requests;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.Session;
import io.seatkeeper.server.auth.SessionCookie;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.route.RouteAccess;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/** The unverified API key or session cookie of a request. */
public sealed interface PresentedCredential {

  /** Returns the credential if it is cached and valid; does not block. */
  @Nullable Credential authenticate(ApiKeyCache keys, TimeSource time);

  /** The error for an unrecognised credential. */
  RuntimeException unrecognisedError(ApiKeyCache keys);

  /**
   * Extracts a request's credential; null if it has none. An API key or an order key takes
   * precedence over a cookie.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when a key is malformed, or a cookie
   *     comes from another site's page to a route that needs a key
   */
  static @Nullable PresentedCredential fromRequest(Exchange exchange, Route route) {
    HttpServerRequest request = exchange.request();
    boolean tolerant = route.access() == RouteAccess.TOLERANT;
    String key =
        tolerant ? RequestValidator.apiKeyOrNull(request) : RequestValidator.parseApiKey(request);
    if (key != null) {
      return new Key(key);
    }
    String cookie = SessionCookie.read(request);
    if (cookie == null) {
      return null;
    }
    if (route.access().needsKey()) {
      SessionCookie.rejectCrossOrigin(request);
      return new Cookie(cookie, request);
    }
    boolean asStranger =
        exchange.linkKey() != null
            || SessionCookie.isCrossOrigin(request)
            || (!SessionCookie.isReadRequest(request)
                && request.getHeader(SessionCookie.CSRF) == null);
    return asStranger ? null : new OptionalCookie(cookie, route, request);
  }

  /** A workspace key. */
  record Key(String text) implements PresentedCredential {
    @Override
    public @Nullable Credential authenticate(ApiKeyCache keys, TimeSource time) {
      return keys.lookUp(text);
    }

    @Override
    public RuntimeException unrecognisedError(ApiKeyCache keys) {
      return RequestValidator.keyUnknown(keys, text);
    }
  }

  /** A session cookie. Writes also need the session's CSRF token. */
  record Cookie(String text, HttpServerRequest request) implements PresentedCredential {
    @Override
    public @Nullable Credential authenticate(ApiKeyCache keys, TimeSource time) {
      Session session = keys.verifySession(text, time.millis());
      if (session == null) {
        return null;
      }
      if (!passesCsrfCheck(session, request)) {
        throw Problem.of(
                ProblemCode.CSRF_TOKEN_WRONG,
                "A write authenticated by a session cookie needs the Seatkeeper-Csrf header with"
                    + " the token from GET /admin/session. Reload the page.")
            .withField("Seatkeeper-Csrf")
            .toException();
      }
      return session.credential();
    }

    /** Whether a request only reads, or carries the session's CSRF token. */
    private static boolean passesCsrfCheck(Session session, HttpServerRequest request) {
      String header = request.getHeader(SessionCookie.CSRF);
      return SessionCookie.isReadRequest(request)
          || (header != null
              && MessageDigest.isEqual(
                  header.getBytes(StandardCharsets.UTF_8),
                  session.csrf().getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public RuntimeException unrecognisedError(ApiKeyCache keys) {
      return Problem.of(
              ProblemCode.SESSION_UNKNOWN,
              "The session has ended, or was started elsewhere. Log in again at /admin.")
          .withField("Cookie")
          .toException();
    }
  }

  /**
   * A session cookie on a route that allows anonymous callers. An unusable one is ignored, so that
   * being logged in never reduces access.
   */
  record OptionalCookie(String text, Route route, HttpServerRequest request)
      implements PresentedCredential {
    @Override
    public @Nullable Credential authenticate(ApiKeyCache keys, TimeSource time) {
      Session session = keys.verifySession(text, time.millis());
      return session != null
              && Cookie.passesCsrfCheck(session, request)
              && RequestValidator.permits(route, request, session.credential())
          ? session.credential()
          : null;
    }

    @Override
    public RuntimeException unrecognisedError(ApiKeyCache keys) {
      throw new IllegalStateException("an invalid session is anonymous on this route");
    }
  }
}
