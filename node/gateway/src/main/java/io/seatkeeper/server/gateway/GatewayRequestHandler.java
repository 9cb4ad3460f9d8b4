package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.budget.BodyBudget;
import io.seatkeeper.server.budget.ConcurrencyBudget;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.livefeed.LiveFeed;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.overload.AdaptiveAdmission;
import io.seatkeeper.server.overload.AdaptiveAdmission.Completion;
import io.seatkeeper.server.overload.AdmissionQueue;
import io.seatkeeper.server.overload.FixedRateAdmission;
import io.seatkeeper.server.pipeline.RequestListener;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.seatkeeper.server.requests.ResponseWriter;
import io.seatkeeper.server.requests.bodies.BodyBuffer;
import io.seatkeeper.server.requests.bodies.BodyHeaders;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Handles a gateway's requests: serves its own health checks, rejects requests over its limits, and
 * forwards everything else.
 */
final class GatewayRequestHandler implements RequestListener, Upstream {
  private static final String FIGURES = "/figures";
  private static final int KEY_UNKNOWN = 401;
  private static final int TOO_MANY = 429;
  private static final int UNAVAILABLE = 503;

  /** The route label in metrics for requests that the gateway rejects. */
  private static final String NO_ROUTE = "none";

  private static final List<HttpMethod> METHODS =
      List.of(
          HttpMethod.GET,
          HttpMethod.HEAD,
          HttpMethod.OPTIONS,
          HttpMethod.POST,
          HttpMethod.PUT,
          HttpMethod.PATCH,
          HttpMethod.DELETE);

  private final TimeSource time;
  private final GatewayConfig config;
  private final Vertx vertx;
  private final DataNodes nodes;
  private final Map<TrafficClass, HttpClient> clients;
  private final MetricRegistry metricRegistry;
  private final ResponseWriter writer;
  private final FixedRateAdmission admission;
  private final @Nullable AdaptiveAdmission adaptiveAdmission;
  private final ConcurrencyBudget inProgress;
  private final ConcurrencyBudget joining;
  private final BodyBudget bodyBytes;
  private final ConcurrencyBudget watchers;
  private final Map<HttpServerRequest, Context> openFeeds = new ConcurrentHashMap<>();
  private final LongAdder retries = new LongAdder();
  private volatile boolean stopping;
  private volatile boolean draining;

  GatewayRequestHandler(
      GatewayConfig config,
      Vertx vertx,
      DataNodes nodes,
      Map<TrafficClass, HttpClient> clients,
      MetricRegistry metricRegistry,
      TimeSource time) {
    this.time = time;
    this.config = config;
    this.vertx = vertx;
    this.nodes = nodes;
    this.clients = clients;
    this.metricRegistry = metricRegistry;
    this.writer = new ResponseWriter(config.origins());
    this.admission = new FixedRateAdmission(config.admission());
    this.adaptiveAdmission = AdaptiveAdmission.createUnlessFixedRate(config.admission());
    this.inProgress = new ConcurrencyBudget(config.bounds().requestsInProgress());
    this.joining = new ConcurrencyBudget(config.bounds().joinsWaiting());
    this.bodyBytes = new BodyBudget(config.bounds().bodyBytes());
    this.watchers = new ConcurrencyBudget(config.watchers());
    metricRegistry.gauge("live", "1 while the gateway is running", () -> 1);
    metricRegistry.gauge("gateway.nodes.ready", "Data nodes that are ready", nodes::readyCount);
    metricRegistry.gauge("gateway.nodes", "Configured data nodes", nodes.all()::size);
    metricRegistry.gauge(
        "gateway.retries", "Requests sent to another data node after one was lost", retries::sum);
    metricRegistry.gauge("watchers", "Open live feed connections", watchers::used);
    metricRegistry.gauge("http.in.progress", "Requests in progress", inProgress::used);
    metricRegistry.gauge("http.joining", "Queue join requests in progress", joining::used);
    AdaptiveAdmission.registerMetrics(metricRegistry, admission, adaptiveAdmission);
    metricRegistry.rejectionCounter("requests-in-progress", inProgress::rejections);
    metricRegistry.rejectionCounter("joins-waiting", joining::rejections);
    metricRegistry.rejectionCounter("body-bytes", bodyBytes::rejections);
    metricRegistry.rejectionCounter("watchers", watchers::rejections);
  }

  @Override
  public Handler<HttpServerRequest> handlerFor(EventLoopMailbox loop) {
    LoopState loopState = new LoopState(loop, new FeedMultiplexer(vertx, time));
    return request -> handleRequest(loopState, request);
  }

  /** The state of one event loop. */
  private record LoopState(EventLoopMailbox loop, FeedMultiplexer feeds) {}

  @Override
  public void timeOutRequests(EventLoopMailbox loop) {
    // Bodies have timers of their own.
  }

  @Override
  public @Nullable AdmissionQueue newAdmissionQueue(EventLoopMailbox loop) {
    return AdmissionQueue.createUnlessFixedRate(
        loop,
        adaptiveAdmission,
        writer,
        (_, nanos) -> metricRegistry.recordResponse(NO_ROUTE, "POST", UNAVAILABLE, nanos),
        () -> true);
  }

  @Override
  public void rejectMalformed(HttpServerRequest request) {
    writer.rejectMalformed(request);
  }

  /** Fails readiness checks from now on. */
  void markNotReady() {
    stopping = true;
  }

  /** Rejects new requests and ends live feeds, whose watchers reconnect elsewhere. */
  void drain() {
    draining = true;
    FeedMultiplexer.endAll(openFeeds);
  }

  private void handleRequest(LoopState loopState, HttpServerRequest request) {
    ResponseWriter.assignRequestId(request);
    String path = request.path();
    switch (path == null ? "" : path) {
      case "/health/live" -> respond(request, health("live", true));
      case "/health/ready" -> respond(request, health("ready", isServing()));
      case "/health/serving" -> respond(request, health("serving", isServing()));
      case "/metrics" -> rejectScrape(request);
      default -> {
        long beganNanos = EventLoopMailbox.nanos();
        try {
          admit(loopState, request, beganNanos);
        } catch (RuntimeException e) {
          rejectAndRecord(request, Problems.of(e), beganNanos);
        }
      }
    }
  }

  private boolean isServing() {
    return !stopping && nodes.readyCount() > 0;
  }

  private static ApiResponse health(String word, boolean healthy) {
    ApiResponse response =
        ApiResponse.json(
            healthy ? 200 : 503,
            Json.write(
                64,
                json -> {
                  json.beginObject();
                  json.name(word);
                  json.value(healthy);
                  json.name("role");
                  json.value("gateway");
                  json.endObject();
                }));
    return healthy ? response : response.withHeader("retry-after", "1");
  }

  /** These ports are public, and a gateway has no keys with which to authenticate operators. */
  private void rejectScrape(HttpServerRequest request) {
    reject(
        request,
        Problem.of(
            ProblemCode.PATH_UNKNOWN,
            "A gateway serves metrics only at its metrics.address. Use that port."));
  }

  private void respond(HttpServerRequest request, ApiResponse response) {
    writer.respond(request, response);
  }

  private void admit(LoopState loopState, HttpServerRequest request, long beganNanos) {
    if (draining) {
      throw Problem.of(
              ProblemCode.UNAVAILABLE,
              "The gateway is shutting down. Nothing was executed: use another gateway, or retry"
                  + " shortly.")
          .toException();
    }
    if (!METHODS.contains(request.method())) {
      throw methodUnknown().toException();
    }
    boolean expectsContinue = ResponseWriter.expectsContinue(request);
    TrafficClass trafficClass = TrafficClass.of(request);
    boolean feed = trafficClass == TrafficClass.FEEDS;
    ConcurrencyBudget places =
        switch (trafficClass) {
          case FEEDS -> watchers;
          case JOINS -> joining;
          case REQUESTS, BEGINNINGS, BULK -> inProgress;
        };
    boolean first =
        trafficClass == TrafficClass.REQUESTS && !request.method().equals(HttpMethod.GET);
    if (!places.tryAcquire(1, feed || first || trafficClass == TrafficClass.JOINS)) {
      throw Problems.overloaded(feed ? 5 : 1).toException();
    }
    if (!BodyHeaders.mayHaveBody(request)) {
      forward(loopState, request, null, () -> places.release(1));
      return;
    }
    BodyCollector body = new BodyCollector(request, bodyBytes);
    Runnable release =
        () -> {
          places.release(1);
          body.release();
        };
    body.collect(
        vertx,
        config.bounds().bodyMillis(),
        bytes -> forward(loopState, request, bytes, release),
        problem -> {
          release.run();
          rejectAndRecord(request, problem, beganNanos);
        },
        release);
    if (expectsContinue) {
      request.response().writeContinue();
    }
  }

  private static Problem methodUnknown() {
    String methods = METHODS.stream().map(HttpMethod::name).collect(Collectors.joining(", "));
    return Problem.of(
            ProblemCode.METHOD_NOT_ALLOWED,
            "This method is not supported. Use one of: " + methods + ".")
        .withAllowedMethods(methods);
  }

  /** Forwards a fully received request. One that starts a purchase must first be admitted. */
  private void forward(
      LoopState loopState, HttpServerRequest request, @Nullable Buffer body, Runnable release) {
    long beganNanos = EventLoopMailbox.nanos();
    long waitedNanos = loopState.loop().lagNanos(beganNanos);
    TrafficClass trafficClass = TrafficClass.of(request);
    boolean begins = trafficClass == TrafficClass.BEGINNINGS;
    if (begins) {
      try {
        admission.admit(beganNanos);
        if (adaptiveAdmission != null) {
          adaptiveAdmission.acquire(beganNanos);
        }
      } catch (ProblemException e) {
        release.run();
        rejectAndRecord(request, e.problem(), beganNanos);
        return;
      }
    }
    if (trafficClass == TrafficClass.FEEDS) {
      openFeeds.put(request, vertx.getOrCreateContext());
    }
    new ForwardedRequest(
            this,
            loopState.feeds(),
            request,
            body,
            new ForwardedRequest.CompletionListener() {
              private boolean consumedAdmission;
              private boolean turnedAway;

              @Override
              public void onResponse(int status) {
                long nanos = EventLoopMailbox.nanos() - beganNanos;
                metricRegistry.recordResponse("forwarded", methodLabel(request), status, nanos);
                consumedAdmission = consumesAdmission(status);
                turnedAway = status == UNAVAILABLE;
              }

              @Override
              public void onEnded() {
                openFeeds.remove(request);
                release.run();
                if (begins && !consumedAdmission) {
                  admission.returnPermit();
                }
                if (begins && adaptiveAdmission != null) {
                  adaptiveAdmission.release(
                      beganNanos,
                      EventLoopMailbox.nanos(),
                      waitedNanos,
                      turnedAway
                          ? Completion.REJECTED
                          : consumedAdmission ? Completion.SERVED : Completion.WITHOUT_WORK);
                }
              }
            })
        .start();
  }

  /**
   * Only data nodes know keys and rate limits, so requests that they reject for these must not use
   * up the gateway's admissions.
   */
  private static boolean consumesAdmission(int status) {
    return status != KEY_UNKNOWN && status != TOO_MANY;
  }

  /** Metrics keep every label value, so clients must not choose it. */
  private static String methodLabel(HttpServerRequest request) {
    return METHODS.contains(request.method()) ? request.method().name() : "other";
  }

  /** Each traffic class has its own connection pool. */
  @Override
  public HttpClient client(TrafficClass trafficClass) {
    return Objects.requireNonNull(clients.get(trafficClass));
  }

  /** Copies the client's headers, and adds its address and the gateway's own headers. */
  @Override
  public void setForwardedHeaders(HttpServerRequest request, HttpClientRequest upstreamRequest) {
    ForwardedHeaders.copy(request.headers(), upstreamRequest.headers());
    if (BodyCollector.shouldCompress(request)) {
      upstreamRequest.putHeader(HttpHeaders.CONTENT_ENCODING, BodyBuffer.GZIP);
    }
    String path = String.valueOf(request.path());
    if (TrafficClass.of(request) == TrafficClass.FEEDS) {
      upstreamRequest.putHeader(LiveFeed.SHARED, "yes");
    } else if (path.endsWith(FIGURES)) {
      String feed = path.substring(0, path.length() - FIGURES.length()) + "/changes";
      long watcherCount =
          openFeeds.keySet().stream().filter(other -> feed.equals(other.path())).count();
      upstreamRequest.putHeader(LiveFeed.WATCHING, Long.toString(watcherCount));
    }
    ForwardedHeaders.identifyClient(request, config.proxies(), upstreamRequest);
  }

  /** Rejects a request without forwarding it, and records it in metrics as data nodes do. */
  private void rejectAndRecord(HttpServerRequest request, Problem problem, long beganNanos) {
    metricRegistry.recordResponse(
        NO_ROUTE, methodLabel(request), problem.status(), EventLoopMailbox.nanos() - beganNanos);
    reject(request, problem);
  }

  @Override
  public void reject(HttpServerRequest request, Problem problem) {
    writer.reject(request, problem);
  }

  @Override
  public void countRetry() {
    retries.increment();
  }

  @Override
  public DataNodes nodes() {
    return nodes;
  }

  @Override
  public boolean tls() {
    return config.tls() != null;
  }

  @Override
  public long timeoutMillis() {
    return config.timeoutMillis();
  }

  @Override
  public Vertx vertx() {
    return vertx;
  }

  @Override
  public Problem unavailable() {
    return Problem.of(
        ProblemCode.UNAVAILABLE,
        "This gateway cannot reach any data node. Nothing was executed: retry shortly.");
  }
}
