package io.seatkeeper.server.exchange;

import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.budget.BodyBudget;
import io.seatkeeper.server.budget.ConcurrencyBudget;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.seatsio.SeatsioWire;
import io.seatkeeper.server.telemetry.CurrentTrace;
import io.seatkeeper.server.telemetry.RequestTrace;
import io.seatkeeper.server.telemetry.Tracing;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * The pipeline for all requests: admission, routing, keys, headers, body and causal token, in that
 * order, then the endpoint. The first stage that rejects a request sends the response.
 */
public final class RequestPipeline implements RequestListener {
  private static final int SCRAPES = 16;

  /** Delay before a 429 response; shorter than its {@code Retry-After}. */
  private static final long LATE_MILLIS = 250;

  /** The header that carries causal tokens, in responses and in reads. */
  public static final CharSequence SEATKEEPER_TOKEN =
      HttpHeaders.createOptimized("seatkeeper-token");

  private final TimeSource time;
  private final RouteTable table;
  private final ApiKeyCache keys;
  private final ShardRouter shards;
  private final CausalReads causes;
  private final MetricRegistry metricRegistry;
  private final HttpBounds bounds;
  private final Supplier<String> pages;
  private final @Nullable Handler<HttpServerRequest> otherPaths;
  private final ConcurrencyBudget inProgress;
  private final ConcurrencyBudget joining;
  private final BodyBudget bodyBytes;
  private final ConcurrencyBudget blocking;
  private final ConcurrencyBudget scrapes = new ConcurrencyBudget(SCRAPES);
  private final ResponseWriter writer;
  private final RateLimiter rateLimiter;
  private final AdmissionController admissionController;
  private final Tracing tracing;
  private final TroubledRequests troubled;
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
      TimeSource time) {
    this.time = time;
    this.table = table;
    this.keys = keys;
    this.shards = shards;
    this.causes = new CausalReads(shards, Duration.ofMillis(bounds.causalMillis()));
    this.metricRegistry = metricRegistry;
    this.bounds = bounds;
    this.writer = new ResponseWriter(origins);
    this.rateLimiter = new RateLimiter(limits, keys, time);
    this.tracing = tracing;
    this.troubled = troubled;
    this.pages = pages;
    this.otherPaths = otherPaths;
    this.inProgress = new ConcurrencyBudget(bounds.requestsInProgress());
    this.joining = new ConcurrencyBudget(bounds.joinsWaiting());
    this.bodyBytes = new BodyBudget(bounds.bodyBytes());
    this.blocking = new ConcurrencyBudget(bounds.blockingRequests());
    metricRegistry.gauge("http.in.progress", "Requests in progress", inProgress::used);
    metricRegistry.gauge(
        "http.joining", "Queue join requests in progress", joining::used);
    metricRegistry.gauge("http.blocking", "Requests on virtual threads", blocking::used);
    this.admissionController = new AdmissionController(limits.admission(), metricRegistry);
    metricRegistry.refusals("rate-limit", rateLimiter::refused);
    metricRegistry.refusals("requests-in-progress", inProgress::refused);
    metricRegistry.refusals("joins-waiting", joining::refused);
    metricRegistry.refusals("blocking-requests", blocking::refused);
    metricRegistry.refusals("body-bytes", bodyBytes::refused);
  }

  @Override
  public Handler<HttpServerRequest> on(EventLoopMailbox loop) {
    return request -> begin(new Exchange(this, loop, request));
  }

  @Override
  public void sweep(EventLoopMailbox loop) {
    loop.giveUpBodies(EventLoopMailbox.nanos() - Duration.ofMillis(bounds.bodyMillis()).toNanos());
  }

  @Override
  public @Nullable AdmissionQueue doorway(EventLoopMailbox loop) {
    return admissionController.doorway(loop, writer);
  }

  /** Rejects new requests; those in progress complete. */
  public void drain() {
    draining = true;
  }

  public List<Route> routes() {
    return table.routes();
  }

  @Override
  public void malformed(HttpServerRequest request) {
    writer.malformed(request);
  }

  private void begin(Exchange exchange) {
    if (isSupervision(exchange.request().path())) {
      inProgress.takeAnyway(1);
    } else if (!inProgress.take(1)) {
      Problem problem = Problems.overloaded(1);
      count(exchange, problem.status(), problem.code());
      writer.problem(exchange, problem);
      return;
    }
    attempt(exchange, () -> route(exchange));
  }

  private void route(Exchange exchange) {
    HttpServerRequest request = exchange.request();
    RouteTable.Match match = table.match(request.path());
    if (match.routes().isEmpty() && otherPaths != null && !isApi(request.path())) {
      inProgress.giveBack(1);
      otherPaths.handle(request);
      return;
    }
    if (draining) {
      throw Problem.of(
              ProblemCode.UNAVAILABLE,
              "The node is shutting down. Nothing was executed: use another node, or retry"
                  + " shortly.")
          .thrown();
    }
    if (request.method().equals(HttpMethod.OPTIONS) && !match.routes().isEmpty()) {
      exchange.answer(ResponseWriter.preflight(match));
      return;
    }
    Route found = RequestValidator.route(match, request);
    Route route = request.isSSL() ? found.overTls() : found;
    exchange.routed(route, match.values(), RequestValidator.query(route, request.query()));
    if (isApi(request.path()) && !inProgress.leavesRoom(route.goesFirst())) {
      throw Problems.overloaded(1).thrown();
    }
    if (isApi(request.path())) {
      trace(exchange, route);
    }
    if (route.isOpen()) {
      if (isApi(request.path()) || route.bodyBytes() > 0) {
        rateLimiter.pass(exchange, route.step(), null);
      }
      readBody(exchange, route);
    } else {
      authenticate(exchange, route);
    }
  }

  private void trace(Exchange exchange, Route route) {
    exchange
        .progress()
        .traced(
            tracing.began(
                exchange::header,
                route.method().name(),
                route.template(),
                exchange::requestId,
                exchange.progress().beganNanos()));
  }

  private void authenticate(Exchange exchange, Route route) {
    PresentedCredential presentedCredential = PresentedCredential.by(exchange, route);
    if (presentedCredential == null) {
      rateLimiter.pass(exchange, route.step(), null);
      if (route.access().needsKey()) {
        throw RequestValidator.keyMissing();
      }
      readBody(exchange, route);
      return;
    }
    Credential known = presentedCredential.known(keys, time);
    if (known != null || !keys.mayHaveMore()) {
      authenticated(exchange, route, presentedCredential, known);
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
          attempt(exchange, () -> authenticated(exchange, route, again, again.known(keys, time)));
        });
  }

  private void authenticated(
      Exchange exchange,
      Route route,
      PresentedCredential presentedCredential,
      @Nullable Credential credential) {
    rateLimiter.pass(exchange, route.step(), credential);
    if (credential != null) {
      RequestValidator.permitSimulation(exchange.request(), credential);
      if (!RequestValidator.isIdle(route, credential)) {
        RequestValidator.permit(route, credential);
        exchange.authenticated(credential, presentedCredential);
      }
    } else if (route.access() != RouteAccess.TOLERANT
        && !(presentedCredential instanceof PresentedCredential.Pass)) {
      throw presentedCredential.unknown(keys);
    }
    admissionController.approach(exchange, route.step());
    readBody(exchange, route);
  }

  boolean isValid(PresentedCredential presentedCredential) {
    keys.refresh();
    return presentedCredential.known(keys, time) != null;
  }

  String pagesFor(HttpServerRequest request) {
    String said = pages.get();
    return said.isEmpty() ? OwnOrigin.of(request) : said;
  }

  /** Verifies a hold token, and counts the request against its buyer. */
  HoldToken holdToken(Exchange exchange, String text) {
    Credential credential = exchange.credential();
    HoldToken token = credential.tokens().verify(text);
    rateLimiter.pass(exchange, token, credential);
    admissionController.sawToken(exchange, token, shards);
    return token;
  }

  private void readBody(Exchange exchange, Route route) {
    exchange.keyed(RequestValidator.idempotencyKey(route, exchange.request()));
    RequestValidator.body(route, exchange.request());
    ResponseWriter.expectation(exchange.request(), route.bodyBytes() > 0);
    if (route.bodyBytes() == 0) {
      causes.await(exchange, route);
      return;
    }
    new BodyReader(
            exchange,
            route.body().compressed()
                ? BodyBuffer.packed(exchange.request(), route.bodyBytes(), bodyBytes)
                : new BodyBuffer(route.bodyBytes(), bodyBytes),
            pieces -> {
              exchange.received(pieces);
              attempt(exchange, () -> handle(exchange, route));
            })
        .start();
  }

  private void handle(Exchange exchange, Route route) {
    if (route.begins()) {
      admissionController.enter(exchange);
    }
    route.endpoint().handle(exchange);
  }

  <T> void offload(Exchange exchange, Callable<T> work, Consumer<T> then) {
    boolean supervision = isSupervision(exchange.request().path());
    ConcurrencyBudget places = supervision ? scrapes : blocking;
    Route route = exchange.routeOrNull();
    if (places.take(1, supervision || (route != null && route.goesFirst()))) {
      offload(exchange, places, work, then);
    } else {
      exchange.refuse(Problems.overloaded(1));
    }
  }

  <T> void finish(Exchange exchange, Callable<T> work, Consumer<T> then) {
    blocking.takeAnyway(1);
    offload(exchange, blocking, work, then);
  }

  private static <T> void offload(
      Exchange exchange, ConcurrencyBudget places, Callable<T> work, Consumer<T> then) {
    String requestId = exchange.requestId();
    CommandTrace trace = exchange.trace();
    Credential credential = exchange.credentialOrNull();
    Thread.ofVirtual()
        .start(
            () -> {
              MDC.put(RequestId.FIELD, requestId);
              Runnable next;
              try {
                T result = CurrentApiKey.call(credential, () -> CurrentTrace.call(trace, work));
                next = () -> attempt(exchange, () -> then.accept(result));
              } catch (Exception e) {
                next = () -> exchange.refuse(e);
              } catch (Error e) {
                next = () -> exchange.refuse(e);
              } finally {
                places.giveBack(1);
              }
              Runnable answering = next;
              exchange.loop().post(() -> answer(exchange, answering));
            });
  }

  /** Resets the response on an error such as lack of memory, so that the caller does not wait. */
  private static void answer(Exchange exchange, Runnable answering) {
    try {
      answering.run();
    } catch (Error e) {
      exchange.request().response().reset();
      throw e;
    }
  }

  /** Moves a request to the budget for queue joins, so that it takes no capacity from buyers. */
  boolean waitsToJoin() {
    if (!joining.take(1)) {
      return false;
    }
    inProgress.giveBack(1);
    return true;
  }

  void write(Exchange exchange, ApiResponse response) {
    leave(exchange, response.status(), "");
    writer.answer(exchange, response);
  }

  void write(Exchange exchange, Problem problem) {
    leave(exchange, problem.status(), problem.code());
    if (exchange.progress().isAnsweredLate()) {
      exchange.loop().later(LATE_MILLIS, () -> writer.problem(exchange, problem));
    } else {
      writer.problem(exchange, problem);
    }
  }

  void opened(Exchange exchange) {
    leave(exchange, 200, "");
    writer.usualHeaders(exchange);
  }

  private void leave(Exchange exchange, int status, String code) {
    (exchange.progress().isJoining() ? joining : inProgress).giveBack(1);
    admissionController.leave(exchange);
    count(exchange, status, code);
    RequestTrace trace = exchange.progress().traceOrNull();
    if (trace != null) {
      trace.answered(status, code);
    }
  }

  private void count(Exchange exchange, int status, String code) {
    Route route = exchange.routeOrNull();
    metricRegistry.answered(
        route == null ? "none" : route.template(),
        route == null ? "none" : exchange.request().method().name(),
        status,
        EventLoopMailbox.nanos() - exchange.progress().beganNanos());
    if (!exchange.progress().isAskedToWait()) {
      troubled.answered(exchange, status, code);
    }
  }

  static void attempt(Exchange exchange, Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      exchange.refuse(e);
    }
  }

  /**
   * Whether the path is a health check or a metrics scrape. These are served under any load, or a
   * supervisor would kill a node that is merely busy.
   */
  public static boolean isSupervision(@Nullable String path) {
    return path != null && (path.startsWith("/health/") || path.equals("/metrics"));
  }

  private static boolean isApi(@Nullable String path) {
    return path == null || path.startsWith("/v1") || SeatsioWire.has(path);
  }
}
