package io.seatkeeper.server.pipeline;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.budget.BodyBudget;
import io.seatkeeper.server.budget.ConcurrencyBudget;
import io.seatkeeper.server.cellcalls.HoldTokenOrigin;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.overload.AdmissionController;
import io.seatkeeper.server.overload.AdmissionQueue;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.ratelimits.RateLimiter;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.BodyReader;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.ExchangeHost;
import io.seatkeeper.server.requests.OwnOrigin;
import io.seatkeeper.server.requests.PresentedCredential;
import io.seatkeeper.server.requests.RequestValidator;
import io.seatkeeper.server.requests.ResponseWriter;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.requests.RouteTable;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.server.requests.bodies.BodyBuffer;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.route.SeatsioWire;
import io.seatkeeper.server.telemetry.RequestTrace;
import io.seatkeeper.server.telemetry.Tracing;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The pipeline for all requests: admission, routing, keys, headers, body and causal token, in that
 * order, then the endpoint. The first stage that rejects a request sends the response.
 */
public final class RequestPipeline implements RequestListener, ExchangeHost {
  /** Delay before a 429 response; shorter than its {@code Retry-After}. */
  private static final long REJECTION_DELAY_MILLIS = 250;

  /** The header that carries causal tokens, in responses and in reads. */
  public static final CharSequence SEATKEEPER_TOKEN =
      HttpHeaders.createOptimized("seatkeeper-token");

  private final TimeSource time;
  private final HoldTokenOrigin tokenOrigin;
  private final RouteTable table;
  private final ApiKeyCache keys;
  private final ShardRouter shards;
  private final CausalReads causalReads;
  private final MetricRegistry metricRegistry;
  private final HttpBounds bounds;
  private final Supplier<String> pages;
  private final @Nullable Handler<HttpServerRequest> otherPaths;
  private final ConcurrencyBudget inProgress;
  private final ConcurrencyBudget joining;
  private final BodyBudget bodyBytes;
  private final RequestOffloader offloader;
  private final ResponseWriter writer;
  private final RateLimiter rateLimiter;
  private final TrustedProxies proxies;
  private final AdmissionController admissionController;
  private final Tracing tracing;
  private final TroubledRequests troubled;
  private final LongAdder writes = new LongAdder();
  private volatile boolean draining;

  /**
   * Creates the pipeline.
   *
   * @param pages the pages' public origin; empty to use each request's own
   * @param otherPaths handles the paths outside the table, such as the pages' files; null for none
   */
  public RequestPipeline(
      RouteTable table,
      ApiKeyCache keys,
      ShardRouter shards,
      MetricRegistry metricRegistry,
      HttpBounds bounds,
      RateLimits limits,
      AllowedOrigins origins,
      Tracing tracing,
      TroubledRequests troubled,
      Supplier<String> pages,
      @Nullable Handler<HttpServerRequest> otherPaths,
      TimeSource time,
      Runnable onOverload) {
    this.time = time;
    this.table = table;
    this.keys = keys;
    this.shards = shards;
    this.tokenOrigin = new HoldTokenOrigin(shards, time);
    this.causalReads = new CausalReads(shards, Duration.ofMillis(bounds.causalMillis()));
    this.metricRegistry = metricRegistry;
    this.bounds = bounds;
    this.writer = new ResponseWriter(origins);
    this.rateLimiter = new RateLimiter(limits, keys, time);
    this.proxies = limits.proxies();
    this.tracing = tracing;
    this.troubled = troubled;
    this.pages = pages;
    this.otherPaths = otherPaths;
    this.inProgress = new ConcurrencyBudget(bounds.requestsInProgress());
    this.joining = new ConcurrencyBudget(bounds.joinsWaiting());
    this.bodyBytes = new BodyBudget(bounds.bodyBytes());
    this.offloader = new RequestOffloader(bounds.blockingRequests(), metricRegistry);
    metricRegistry.gauge("http.in.progress", "Requests in progress", inProgress::used);
    metricRegistry.gauge("http.joining", "Queue join requests in progress", joining::used);
    this.admissionController =
        new AdmissionController(limits.admission(), metricRegistry, onOverload);
    metricRegistry.rejectionCounter("rate-limit", rateLimiter::rejections);
    metricRegistry.rejectionCounter("requests-in-progress", inProgress::rejections);
    metricRegistry.rejectionCounter("joins-waiting", joining::rejections);
    metricRegistry.rejectionCounter("body-bytes", bodyBytes::rejections);
  }

  @Override
  public Handler<HttpServerRequest> handlerFor(EventLoopMailbox loop) {
    return request -> acceptRequest(new Exchange(this, loop, request));
  }

  @Override
  public void timeOutRequests(EventLoopMailbox loop) {
    loop.timeOutBodies(EventLoopMailbox.nanos() - Duration.ofMillis(bounds.bodyMillis()).toNanos());
  }

  @Override
  public @Nullable AdmissionQueue newAdmissionQueue(EventLoopMailbox loop) {
    // The other half is left for reads, and for the payments of those who are admitted.
    return admissionController.newQueue(loop, writer, offloader::isLessThanHalfFull);
  }

  /** Rejects new requests; those in progress complete. */
  public void drain() {
    draining = true;
  }

  public List<Route> routes() {
    return table.routes();
  }

  @Override
  public void rejectMalformed(HttpServerRequest request) {
    writer.rejectMalformed(request);
  }

  /** The POST requests so far, whatever their outcome. */
  public long writeCount() {
    return writes.sum();
  }

  private void acceptRequest(Exchange exchange) {
    if (exchange.request().method().equals(HttpMethod.POST)) {
      writes.increment();
    }
    if (isMonitoringPath(exchange.request().path())) {
      inProgress.forceAcquire(1);
    } else if (!inProgress.tryAcquire(1)) {
      Problem problem = Problems.overloaded(1);
      recordResponse(exchange, problem.status(), problem.code());
      writer.writeProblem(exchange, problem);
      return;
    }
    runOrReject(exchange, () -> route(exchange));
  }

  private void route(Exchange exchange) {
    HttpServerRequest request = exchange.request();
    RouteTable.Match match = table.match(request.path());
    if (match.routes().isEmpty() && otherPaths != null && !isApi(request.path())) {
      inProgress.release(1);
      otherPaths.handle(request);
      return;
    }
    if (draining) {
      throw Problem.of(
              ProblemCode.UNAVAILABLE,
              "The node is shutting down. Nothing was executed: use another node, or retry"
                  + " shortly.")
          .toException();
    }
    if (request.method().equals(HttpMethod.OPTIONS) && !match.routes().isEmpty()) {
      exchange.respond(ResponseWriter.preflight(match));
      return;
    }
    Route matchedRoute = RequestValidator.requireRoute(match, request);
    Route route =
        matchedRoute.access() == RouteAccess.INSIDE && !isInside(request)
            ? matchedRoute.requiringSecretKey(keys)
            : matchedRoute;
    exchange.setRoute(route, match.values(), RequestValidator.parseQuery(route, request.query()));
    if (isApi(request.path()) && !inProgress.hasHeadroom(route.hasPriority())) {
      throw Problems.overloaded(1).toException();
    }
    if (isApi(request.path())) {
      startTrace(exchange, route);
    }
    if (route.isOpen()) {
      if (isApi(request.path()) || route.maxBodyBytes() > 0) {
        rateLimiter.enforce(exchange, route.step(), null);
      }
      readBody(exchange, route);
    } else {
      authenticate(exchange, route);
    }
  }

  /** A proxy on this machine can hide itself, so a live node trusts nobody for being local. */
  private boolean isInside(HttpServerRequest request) {
    return !request.isSSL() && proxies.isDirectFromThisMachine(request) && keys.hasOnlyTestMode();
  }

  private void startTrace(Exchange exchange, Route route) {
    exchange
        .progress()
        .setTrace(
            tracing.startIfSampled(
                exchange::header,
                route.method().name(),
                route.template(),
                exchange::requestId,
                exchange.progress().beganNanos()));
  }

  private void authenticate(Exchange exchange, Route route) {
    PresentedCredential presentedCredential = PresentedCredential.fromRequest(exchange, route);
    if (presentedCredential == null) {
      rateLimiter.enforce(exchange, route.step(), null);
      if (route.access().needsKey()) {
        throw RequestValidator.keyMissing();
      }
      readBody(exchange, route);
      return;
    }
    Credential credential = presentedCredential.authenticate(keys, time);
    if (credential != null || !keys.mayBeStale()) {
      authorise(exchange, route, presentedCredential, credential);
      return;
    }
    exchange.request().pause();
    offload(
        exchange,
        () -> {
          keys.refresh();
          return presentedCredential;
        },
        again -> {
          exchange.request().resume();
          runOrReject(
              exchange, () -> authorise(exchange, route, again, again.authenticate(keys, time)));
        });
  }

  private void authorise(
      Exchange exchange,
      Route route,
      PresentedCredential presentedCredential,
      @Nullable Credential credential) {
    rateLimiter.enforce(exchange, route.step(), credential);
    if (credential != null) {
      RequestValidator.rejectLiveSimulation(exchange.request(), credential);
      if (!RequestValidator.shouldIgnoreKey(route, credential)) {
        RequestValidator.requirePermission(route, credential);
        exchange.setCredential(credential, presentedCredential);
      }
    } else if (route.access() != RouteAccess.TOLERANT
        && !(presentedCredential instanceof PresentedCredential.OptionalCookie)) {
      throw presentedCredential.unrecognisedError(keys);
    }
    admissionController.checkCapacity(exchange, route.step());
    readBody(exchange, route);
  }

  @Override
  public boolean isCredentialValid(PresentedCredential presentedCredential) {
    keys.refresh();
    return presentedCredential.authenticate(keys, time) != null;
  }

  @Override
  public String pagesOrigin(HttpServerRequest request) {
    String origin = pages.get();
    return origin.isEmpty() ? OwnOrigin.of(request) : origin;
  }

  @Override
  public HoldToken verifyHoldToken(Exchange exchange, String text) {
    Credential credential = exchange.credential();
    HoldToken token = tokenOrigin.toLocal(credential.tokens().verify(text));
    rateLimiter.enforce(exchange, token, credential);
    admissionController.recordTokenAge(exchange, token, shards);
    return token;
  }

  @Override
  public void countNewToken(Exchange exchange, HoldToken token) {
    rateLimiter.enforceNewToken(exchange, token, exchange.credential());
  }

  private void readBody(Exchange exchange, Route route) {
    exchange.setIdempotencyKey(RequestValidator.idempotencyKey(route, exchange.request()));
    RequestValidator.checkBodyHeaders(route, exchange.request());
    ResponseWriter.continueIfExpected(exchange.request(), route.maxBodyBytes() > 0);
    if (route.maxBodyBytes() == 0) {
      causalReads.handleWhenCaughtUp(exchange, route);
      return;
    }
    new BodyReader(
            exchange,
            route.body().compressed()
                ? BodyBuffer.compressed(exchange.request(), route.maxBodyBytes(), bodyBytes)
                : new BodyBuffer(route.maxBodyBytes(), bodyBytes),
            pieces -> {
              exchange.setBody(pieces);
              runOrReject(exchange, () -> handle(exchange, route));
            })
        .start();
  }

  private void handle(Exchange exchange, Route route) {
    if (route.beginsPurchase()) {
      admissionController.admit(exchange);
    }
    route.endpoint().handle(exchange);
  }

  @Override
  public <T> void offload(Exchange exchange, Callable<T> work, Consumer<T> callback) {
    offloader.offload(exchange, work, callback);
  }

  @Override
  public <T> void offloadUnlimited(Exchange exchange, Callable<T> work, Consumer<T> callback) {
    offloader.offloadUnlimited(exchange, work, callback);
  }

  @Override
  public boolean tryCountAsQueueJoin() {
    if (!joining.tryAcquire(1)) {
      return false;
    }
    inProgress.release(1);
    return true;
  }

  @Override
  public void writeResponse(Exchange exchange, ApiResponse response) {
    completeRequest(exchange, response.status(), "");
    writer.respond(exchange, response);
  }

  @Override
  public void writeResponse(Exchange exchange, Problem problem) {
    completeRequest(exchange, problem.status(), problem.code());
    if (exchange.progress().isRejectionDelayed()) {
      exchange
          .loop()
          .schedule(REJECTION_DELAY_MILLIS, () -> writer.writeProblem(exchange, problem));
    } else {
      writer.writeProblem(exchange, problem);
    }
  }

  @Override
  public void onStreamStarted(Exchange exchange) {
    completeRequest(exchange, 200, "");
    writer.setCommonHeaders(exchange);
  }

  @Override
  public IntConsumer onProxied(Exchange exchange) {
    releaseCapacity(exchange);
    return status -> recordCompletion(exchange, status, "");
  }

  private void completeRequest(Exchange exchange, int status, String code) {
    releaseCapacity(exchange);
    recordCompletion(exchange, status, code);
  }

  private void releaseCapacity(Exchange exchange) {
    (exchange.progress().isQueueJoin() ? joining : inProgress).release(1);
    admissionController.release(exchange);
  }

  private void recordCompletion(Exchange exchange, int status, String code) {
    recordResponse(exchange, status, code);
    RequestTrace trace = exchange.progress().traceOrNull();
    if (trace != null) {
      trace.end(status, code);
    }
  }

  private void recordResponse(Exchange exchange, int status, String code) {
    Route route = exchange.routeOrNull();
    metricRegistry.recordResponse(
        route == null ? "none" : route.template(),
        route == null ? "none" : exchange.request().method().name(),
        status,
        EventLoopMailbox.nanos() - exchange.progress().beganNanos());
    if (!exchange.progress().isAdmissionDenied()) {
      troubled.onResponse(exchange, status, code);
    }
  }

  static void runOrReject(Exchange exchange, Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      exchange.reject(e);
    }
  }

  /**
   * Whether the path is a health check or a metrics scrape. These are served under any load, or a
   * supervisor would kill a node that is merely busy.
   */
  public static boolean isMonitoringPath(@Nullable String path) {
    return path != null && (path.startsWith("/health/") || path.equals("/metrics"));
  }

  private static boolean isApi(@Nullable String path) {
    return path == null || path.startsWith("/v1") || SeatsioWire.isSeatsioPath(path);
  }
}
