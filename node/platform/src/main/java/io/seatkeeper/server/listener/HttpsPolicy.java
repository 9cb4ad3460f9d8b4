package io.seatkeeper.server.listener;

import io.seatkeeper.server.auth.SessionCookie;
import io.seatkeeper.server.overload.AdmissionQueue;
import io.seatkeeper.server.pipeline.RequestListener;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.seatkeeper.server.requests.OwnOrigin;
import io.seatkeeper.server.requests.RequestValidator;
import io.seatkeeper.server.requests.ResponseWriter;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.server.route.SeatsioWire;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps clients on HTTPS (ADR 0082): it adds HSTS to responses, and rejects secrets that have
 * crossed a network in plain text although HTTPS was available.
 *
 * @param next receives all other requests
 * @param isOperatorKey whether a key is the one with which {@code admin} commands call this node
 */
public record HttpsPolicy(
    RequestListener next,
    HttpsAddress https,
    TrustedProxies proxies,
    Predicate<String> isOperatorKey,
    ResponseWriter writer)
    implements RequestListener {
  private static final String BOX_OFFICE = "/admin";

  /** The paths at which a session counts. Browsers send its cookie with every page and file. */
  private static final List<String> SESSION_PATHS = List.of("/v1/", "/seatsio/", "/metrics");

  @Override
  public Handler<HttpServerRequest> handlerFor(EventLoopMailbox loop) {
    Handler<HttpServerRequest> handler = next.handlerFor(loop);
    return request -> {
      ResponseWriter.putHsts(request);
      String origin = request.isSSL() ? null : requiredOrigin(request);
      if (origin == null) {
        handler.handle(request);
      } else {
        sendToHttps(request, origin);
      }
    };
  }

  /** The HTTPS origin that a plain request should have used; null if it may be served. */
  private @Nullable String requiredOrigin(HttpServerRequest request) {
    HostAndPort authority = request.authority();
    String origin =
        https.originFor(
            authority == null ? request.localAddress().hostAddress() : authority.host());
    return origin != null && isConfidential(request) && !isTrusted(request) ? origin : null;
  }

  private static boolean isConfidential(HttpServerRequest request) {
    String path = String.valueOf(request.path());
    return path.equals(BOX_OFFICE)
        || path.startsWith(BOX_OFFICE + "/")
        || request.headers().getAll(HttpHeaders.AUTHORIZATION).stream()
            .anyMatch(header -> SeatsioWire.asBearer(header).contains(" sk_"))
        || (SessionCookie.read(request) != null
            && SESSION_PATHS.stream().anyMatch(path::startsWith));
  }

  private boolean isTrusted(HttpServerRequest request) {
    if (OwnOrigin.isFromLoopback(request)
        || proxies.peer(request.connection()) != TrustedProxies.Peer.STRANGER) {
      return true;
    }
    // A node that listens on one network address is called there by its own machine's commands.
    String key = RequestValidator.apiKeyOrNull(request);
    return key != null
        && request.localAddress().hostAddress().equals(request.remoteAddress().hostAddress())
        && isOperatorKey.test(key);
  }

  /** Redirects the box office's page, so that nobody types a password into it. */
  private void sendToHttps(HttpServerRequest request, String origin) {
    if (request.method().equals(HttpMethod.GET)
        && String.valueOf(request.path()).startsWith(BOX_OFFICE)
        && String.valueOf(request.getHeader(HttpHeaders.ACCEPT)).contains("text/html")) {
      writer.respond(
          request, ApiResponse.empty(307).withHeader("location", origin + request.path()));
      return;
    }
    writer.reject(
        request,
        Problem.of(
            ProblemCode.HTTPS_REQUIRED,
            "Secret keys, sessions and passwords must be sent to "
                + origin
                + ". Nothing was executed. Replace any that have crossed an untrusted network, and"
                + " list your own proxies in http.trusted-proxies."));
  }

  @Override
  public void timeOutRequests(EventLoopMailbox loop) {
    next.timeOutRequests(loop);
  }

  @Override
  public @Nullable AdmissionQueue newAdmissionQueue(EventLoopMailbox loop) {
    return next.newAdmissionQueue(loop);
  }

  @Override
  public void rejectMalformed(HttpServerRequest request) {
    ResponseWriter.putHsts(request);
    next.rejectMalformed(request);
  }
}
