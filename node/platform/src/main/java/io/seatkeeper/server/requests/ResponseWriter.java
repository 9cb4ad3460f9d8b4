package io.seatkeeper.server.requests;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.seatkeeper.server.auth.SessionCookie;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.route.CacheHeaders;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.route.SeatsioWire;
import io.vertx.core.Context;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.impl.headers.Http1xHeaders;
import io.vertx.core.net.HostAndPort;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Writes responses and problems, with the headers that all of them carry. */
public final class ResponseWriter {
  private static final String PROBLEM = "application/problem+json";

  /** Says that this node has decided a change itself: load balancers send the next ones here. */
  public static final CharSequence LEADER = HttpHeaders.createOptimized("seatkeeper-leader");

  private static final CharSequence TRUE = HttpHeaders.createOptimized("true");
  private static final CharSequence NOSNIFF = HttpHeaders.createOptimized("nosniff");
  private static final CharSequence CONTENT_TYPE_OPTIONS =
      HttpHeaders.createOptimized("x-content-type-options");
  private static final CharSequence NEVER = HttpHeaders.createOptimized(CacheHeaders.NEVER);
  private static final CharSequence EXPOSE =
      HttpHeaders.createOptimized("access-control-expose-headers");
  private static final CharSequence EXPOSED =
      HttpHeaders.createOptimized("seatkeeper-token, retry-after, etag, x-request-id");
  private static final String VARY = "vary";
  private static final String CACHE_CONTROL = "cache-control";
  public static final CharSequence HSTS = HttpHeaders.createOptimized("strict-transport-security");

  /** Without subdomains, which may be other services of the owner. */
  private static final CharSequence ONE_YEAR = HttpHeaders.createOptimized("max-age=31536000");

  private static final String ALLOW_ORIGIN = "access-control-allow-origin";
  private static final String ACCEPTED =
      "authorization, content-type, idempotency-key, if-none-match, last-event-id,"
          + " seatkeeper-order-key, seatkeeper-token, x-request-id, traceparent, tracestate";
  private static final long LINGER_MILLIS = TimeUnit.SECONDS.toMillis(2);
  private static final long DISCARD_BYTES = 512L * 1024 * 1024;

  private static final CharSequence PROBLEM_TYPE = HttpHeaders.createOptimized(PROBLEM);

  /** Is replaced by the request's ID, which has no characters that JSON would escape. */
  private static final String REQUEST_ID_MARK = "$id";

  /** The bodies of overload rejections by their Retry-After, serialised once. */
  private static final List<String> REJECTIONS =
      IntStream.rangeClosed(1, RetryAfterSpreader.MAX_SECONDS)
          .mapToObj(ResponseWriter::overloadBody)
          .toList();

  private final AllowedOrigins origins;

  public ResponseWriter(AllowedOrigins origins) {
    this.origins = origins;
  }

  /** The response to a CORS preflight request. */
  public static ApiResponse preflight(RouteTable.Match match) {
    boolean forBrowsers =
        match.routes().values().stream().anyMatch(route -> route.access() != RouteAccess.SECRET);
    ApiResponse apiResponse =
        ApiResponse.empty(204).withHeader("allow", match.allowedMethods() + ", OPTIONS");
    return forBrowsers
        ? apiResponse
            .withHeader("access-control-allow-methods", match.allowedMethods())
            .withHeader("access-control-allow-headers", ACCEPTED)
            .withHeader("access-control-max-age", "86400")
        : apiResponse;
  }

  /** Sends {@code 100 Continue} if the caller expects it and the route takes a body. */
  public static void continueIfExpected(HttpServerRequest request, boolean takesBody) {
    if (expectsContinue(request) && takesBody) {
      request.response().writeContinue();
    }
  }

  /**
   * Whether the caller waits for {@code 100 Continue} before it sends the body.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it expects something else
   */
  public static boolean expectsContinue(HttpServerRequest request) {
    String expectation = request.getHeader(HttpHeaders.EXPECT);
    if (expectation == null) {
      return false;
    }
    if (!expectation.equalsIgnoreCase("100-continue")) {
      throw Problem.of(
              ProblemCode.EXPECTATION_UNKNOWN,
              "The only supported value for Expect is 100-continue. Remove the header.")
          .withField("Expect")
          .toException();
    }
    return true;
  }

  public void respond(Exchange exchange, ApiResponse apiResponse) {
    HttpServerResponse response = exchange.request().response();
    if (response.closed() || response.ended()) {
      return;
    }
    response.setStatusCode(apiResponse.status());
    setCommonHeaders(exchange);
    MultiMap headers = response.headers();
    for (int index = 0; index < apiResponse.headers().size(); index += 2) {
      applyHeader(apiResponse.headers().get(index), apiResponse.headers().get(index + 1), headers);
    }
    end(exchange.request(), apiResponse.contentType(), apiResponse.body());
  }

  private static void applyHeader(String name, String value, MultiMap headers) {
    switch (name) {
      case VARY -> headers.add(name, value);
      case CACHE_CONTROL -> headers.set(name, CacheHeaders.inFull(value));
      case ALLOW_ORIGIN -> {
        // The response no longer depends on the origin.
        headers.remove(VARY);
        headers.set(name, value);
      }
      default -> headers.set(name, value);
    }
  }

  public void writeProblem(Exchange exchange, Problem problem) {
    HttpServerResponse response = exchange.request().response();
    if (response.closed() || response.ended()) {
      return;
    }
    setCommonHeaders(exchange);
    writeProblem(exchange.request(), problem.withRequestId(exchange.requestId()));
  }

  /** Stores the request's ID in its headers, so that every hop uses the same one. */
  public static void assignRequestId(HttpServerRequest request) {
    request.headers().set(RequestId.HEADER, RequestId.of(request));
  }

  /** Responds to a request that has no {@link Exchange}, as in a gateway. */
  public void respond(HttpServerRequest request, ApiResponse apiResponse) {
    HttpServerResponse response = request.response();
    if (response.closed() || response.ended()) {
      return;
    }
    response.setStatusCode(apiResponse.status());
    setCommonHeaders(request, RequestId.of(request), true);
    for (int index = 0; index < apiResponse.headers().size(); index += 2) {
      response
          .headers()
          .set(apiResponse.headers().get(index), apiResponse.headers().get(index + 1));
    }
    end(request, apiResponse.contentType(), apiResponse.body());
  }

  /** Rejects a request that has no {@link Exchange}, as in a gateway. */
  public void reject(HttpServerRequest request, Problem problem) {
    HttpServerResponse response = request.response();
    if (response.closed() || response.ended()) {
      return;
    }
    String requestId = RequestId.of(request);
    setCommonHeaders(request, requestId, true);
    writeProblem(request, problem.withRequestId(requestId));
  }

  /** Builds the 503 response for a new purchase that is rejected before it reaches Vert.x. */
  public FullHttpResponse overloadResponse(HttpRequest request, int seconds) {
    String requestId = RequestId.of(request.headers().get(RequestId.HEADER));
    byte[] body = REJECTIONS.get(seconds - 1).replace(REQUEST_ID_MARK, requestId).getBytes(UTF_8);
    Http1xHeaders headers = Http1xHeaders.httpHeaders();
    setCommonHeaders(headers, requestId, true, request.headers().get(HttpHeaders.ORIGIN));
    headers.set(HttpHeaders.RETRY_AFTER, Integer.toString(seconds));
    headers.set(HttpHeaders.CONTENT_TYPE, PROBLEM_TYPE);
    headers.set(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length));
    return new DefaultFullHttpResponse(
        HttpVersion.HTTP_1_1,
        HttpResponseStatus.SERVICE_UNAVAILABLE,
        Unpooled.wrappedBuffer(body),
        headers,
        EmptyHttpHeaders.INSTANCE);
  }

  /** Tells a browser that has used HTTPS to stay on it (ADR 0082). */
  public static void putHsts(HttpServerRequest request) {
    if (needsHsts(SessionCookie.isHttps(request), request.authority())) {
      request.response().putHeader(HSTS, ONE_YEAR);
    }
  }

  /** The same for a request that Vert.x has not received. */
  public static void putHsts(HttpRequest request, boolean encrypted, FullHttpResponse response) {
    String host = request.headers().get(HttpHeaders.HOST);
    if (needsHsts(
        SessionCookie.isHttps(request.headers()::get, encrypted),
        host == null ? null : HostAndPort.parseAuthority(host, -1))) {
      response.headers().set(HSTS, ONE_YEAR);
    }
  }

  /** HSTS covers all ports of a host, so it would break every other server on localhost. */
  private static boolean needsHsts(boolean https, @Nullable HostAndPort authority) {
    return https && authority != null && !OwnOrigin.isLocalhost(authority);
  }

  private static String overloadBody(int seconds) {
    Problem problem =
        RetryAfterSpreader.overloadError(seconds).problem().withRequestId(REQUEST_ID_MARK);
    return new String(problem.toJson(), UTF_8);
  }

  /** Sets the headers of every response; a response's own replace them. */
  public void setCommonHeaders(Exchange exchange) {
    Route route = exchange.routeOrNull();
    boolean forBrowsers = route == null || route.access() != RouteAccess.SECRET;
    setCommonHeaders(exchange.request(), exchange.requestId(), forBrowsers);
    if (exchange.progress().isLedLocally()) {
      exchange.request().response().headers().set(LEADER, TRUE);
    }
  }

  private void setCommonHeaders(HttpServerRequest request, String requestId, boolean forBrowsers) {
    String origin = request.getHeader(HttpHeaders.ORIGIN);
    setCommonHeaders(request.response().headers(), requestId, forBrowsers, origin);
  }

  private void setCommonHeaders(
      MultiMap headers, String requestId, boolean forBrowsers, @Nullable String origin) {
    headers.set(CONTENT_TYPE_OPTIONS, NOSNIFF);
    headers.set(RequestId.HEADER, requestId);
    headers.set(HttpHeaders.CACHE_CONTROL, NEVER);
    if (forBrowsers) {
      origins.permit(origin, headers);
      headers.set(EXPOSE, EXPOSED);
    }
  }

  /**
   * Rejects an invalid HTTP request. The response is written at once, but the connection lingers
   * and discards input: closing it with unread bytes would reset it, and the caller would see a
   * broken pipe instead of the response.
   */
  public void rejectMalformed(HttpServerRequest request) {
    HttpServerResponse response = request.response();
    if (response.closed()) {
      return;
    }
    Buffer body = prepareProblem(request, decodingProblem(request));
    RequestAborter.announceClose(request);
    response.headers().set(HttpHeaders.CONTENT_TYPE, PROBLEM);
    response.headers().set(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()));
    var _ = request.method().equals(HttpMethod.HEAD) ? response.writeHead() : response.write(body);
    schedule(LINGER_MILLIS, () -> RequestAborter.stopReading(request));
  }

  private static Problem decodingProblem(HttpServerRequest request) {
    Throwable cause = request.decoderResult().cause();
    return switch (cause == null ? "" : cause.getClass().getSimpleName()) {
      case "TooLongHttpLineException" ->
          Problem.of(
              ProblemCode.REQUEST_LINE_TOO_LONG,
              "The request line is too long. Shorten the path and the query.");
      case "TooLongHttpHeaderException" ->
          Problem.of(
              ProblemCode.HEADERS_TOO_LARGE, "The headers are too large. Send fewer of them.");
      default -> Problem.of(ProblemCode.REQUEST_MALFORMED, "This is not a valid HTTP request.");
    };
  }

  private static void writeProblem(HttpServerRequest request, Problem problem) {
    Buffer body = prepareProblem(request, problem);
    if (SeatsioWire.isSeatsioPath(request.path())) {
      request.response().setStatusCode(SeatsioWire.errorStatus(problem));
      end(request, ApiResponse.JSON, Buffer.buffer(SeatsioWire.errorBody(problem)));
    } else {
      end(request, PROBLEM, body);
    }
  }

  /** Sets a problem's status and headers, and returns its body. */
  private static Buffer prepareProblem(HttpServerRequest request, Problem problem) {
    HttpServerResponse response = request.response();
    response.setStatusCode(problem.status());
    MultiMap headers = response.headers();
    if (problem.retryAfterSeconds() != null) {
      headers.set(HttpHeaders.RETRY_AFTER, Integer.toString(problem.retryAfterSeconds()));
    }
    if (problem.allow() != null) {
      headers.set(HttpHeaders.ALLOW, problem.allow());
    }
    if (problem.status() == 401) {
      headers.set("www-authenticate", "Bearer");
    }
    return Buffer.buffer(problem.toJson());
  }

  private static void end(HttpServerRequest request, String contentType, Buffer body) {
    HttpServerResponse response = request.response();
    if (!contentType.isEmpty()) {
      response.headers().set(HttpHeaders.CONTENT_TYPE, contentType);
    }
    if (RequestAborter.shouldAbort(request)) {
      RequestAborter.announceClose(request);
      discardBody(request);
    }
    if (request.method().equals(HttpMethod.HEAD)) {
      response.headers().set(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()));
      response.end();
    } else if (body.length() == 0) {
      response.end();
    } else {
      response.end(body);
    }
  }

  /**
   * Discards the rest of a rejected body for a while, so that the caller can read the response
   * before the connection closes.
   */
  private static void discardBody(HttpServerRequest request) {
    long[] discardedBytes = {0};
    request.exceptionHandler(_ -> {});
    request.handler(chunk -> {
      discardedBytes[0] += chunk.length();
      if (discardedBytes[0] > DISCARD_BYTES) {
        RequestAborter.stopReading(request);
      }
    });
    request.endHandler(_ -> RequestAborter.stopReading(request));
    request.resume();
    schedule(LINGER_MILLIS, () -> RequestAborter.stopReading(request));
  }

  private static void schedule(long millis, Runnable task) {
    Context context = Vertx.currentContext();
    if (context == null) {
      throw new IllegalStateException("responses must be written on an event loop");
    }
    context.owner().setTimer(millis, _ -> task.run());
  }
}
