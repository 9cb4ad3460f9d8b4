package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.exchange.Admission;
import io.seatkeeper.server.exchange.AnnouncedBody;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.BodyBudget;
import io.seatkeeper.server.exchange.Budget;
import io.seatkeeper.server.exchange.ClientConnection;
import io.seatkeeper.server.exchange.Doorway;
import io.seatkeeper.server.exchange.GatheredBody;
import io.seatkeeper.server.exchange.Loop;
import io.seatkeeper.server.exchange.MeasuredAdmission;
import io.seatkeeper.server.exchange.MeasuredAdmission.Ended;
import io.seatkeeper.server.exchange.Reception;
import io.seatkeeper.server.exchange.TrustedProxies;
import io.seatkeeper.server.exchange.Writer;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.live.LiveFeed;
import io.seatkeeper.server.metrics.Meters;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.HostAndPort;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Where requests come in at a gateway: its own health and meters are answered here, and what is too
 * much is refused here; everything else is forwarded.
 */
final class Edge implements Reception {
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
  private static final String FIGURES = "/figures";
  private static final int KEY_UNKNOWN = 401;
  private static final int TOO_MANY = 429;
  private static final int UNAVAILABLE = 503;

  /** The route of what is refused here, as meters have it. */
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
  private final Map<Traffic, HttpClient> clients;
  private final Meters meters;
  private final Writer writer;
  private final Admission admission;
  private final @Nullable MeasuredAdmission measured;
  private final Budget inProgress;
  private final Budget joining;
  private final BodyBudget bodyBytes;
  private final Budget watchers;
  private final Map<HttpServerRequest, Context> open = new ConcurrentHashMap<>();
  private final LongAdder retries = new LongAdder();
  private volatile boolean stopping;
  private volatile boolean draining;

  Edge(
      GatewayConfig config,
      Vertx vertx,
      DataNodes nodes,
      Map<Traffic, HttpClient> clients,
      Meters meters,
      TimeSource time) {
    this.time = time;
    this.config = config;
    this.vertx = vertx;
    this.nodes = nodes;
    this.clients = clients;
    this.meters = meters;
    this.writer = new Writer(config.origins());
    this.admission = new Admission(config.admission());
    this.measured = MeasuredAdmission.unlessLimited(config.admission());
    this.inProgress = new Budget(config.bounds().requestsInProgress());
    this.joining = new Budget(config.bounds().joinsWaiting());
    this.bodyBytes = new BodyBudget(config.bounds().bodyBytes());
    this.watchers = new Budget(config.watchers());
    meters.gauge("live", "0 while the process ends itself", () -> 1);
    meters.gauge("gateway.nodes.ready", "Data nodes that take requests", nodes::ready);
    meters.gauge("gateway.nodes", "Data nodes it was told of", nodes.all()::size);
    meters.gauge(
        "gateway.retries", "Requests sent to another data node after one was lost", retries::sum);
    meters.gauge("watchers", "Connections that watch an event", watchers::used);
    meters.gauge("http.in.progress", "Requests begun and not answered", inProgress::used);
    meters.gauge("http.joining", "People who wait for their place in a line", joining::used);
    MeasuredAdmission.watch(meters, admission, measured);
    meters.refusals("requests-in-progress", inProgress::refused);
    meters.refusals("joins-waiting", joining::refused);
    meters.refusals("body-bytes", bodyBytes::refused);
    meters.refusals("watchers", watchers::refused);
  }

  @Override
  public Handler<HttpServerRequest> on(Loop loop) {
    Here here = new Here(loop, new Feeds(vertx, time));
    return request -> begin(here, request);
  }

  /** What belongs to one event loop. */
  private record Here(Loop loop, Feeds feeds) {}

  @Override
  public void sweep(Loop loop) {
    // Bodies have timers of their own.
  }

  @Override
  public @Nullable Doorway doorway(Loop loop) {
    return Doorway.unlessLimited(
        loop, measured, writer, nanos -> meters.answered(NO_ROUTE, "POST", UNAVAILABLE, nanos));
  }

  @Override
  public void malformed(HttpServerRequest request) {
    writer.malformed(request);
  }

  /** Says from now on that it is not ready. */
  void stop() {
    stopping = true;
  }

  /** Refuses requests from now on and ends live feeds, whose watchers come back elsewhere. */
  void drain() {
    draining = true;
    open.forEach(
        (request, loop) ->
            loop.runOnContext(
                _ -> {
                  HttpServerResponse feed = request.response();
                  if (!feed.ended() && !feed.closed()) {
                    var _ = feed.end();
                  }
                }));
  }

  private void begin(Here here, HttpServerRequest request) {
    Writer.identify(request);
    String path = request.path();
    switch (path == null ? "" : path) {
      case "/health/live" -> answer(request, health("live", true));
      case "/health/ready" -> answer(request, health("ready", isServing()));
      case "/health/serving" -> answer(request, health("serving", isServing()));
      case "/metrics" -> scrape(request);
      default -> {
        long beganNanos = Loop.nanos();
        try {
          admit(here, request, beganNanos);
        } catch (RuntimeException e) {
          refuseHere(request, Problems.of(e), beganNanos);
        }
      }
    }
  }

  private boolean isServing() {
    return !stopping && nodes.ready() > 0;
  }

  private static Answer health(String word, boolean well) {
    Answer answer =
        Answer.json(
            well ? 200 : 503,
            Json.write(
                64,
                json -> {
                  json.beginObject();
                  json.name(word);
                  json.value(well);
                  json.name("role");
                  json.value("gateway");
                  json.endObject();
                }));
    return well ? answer : answer.with("retry-after", "1");
  }

  /** The HTTPS port is for visitors, and a gateway knows no keys to tell others by. */
  private void scrape(HttpServerRequest request) {
    if (request.isSSL()) {
      refuse(
          request,
          Problem.of(
              ProblemCode.PATH_UNKNOWN,
              "A gateway shows its meters on its plain port only. Ask there."));
      return;
    }
    vertx
        .executeBlocking(meters::scrape)
        .onSuccess(
            text -> answer(request, Answer.of(200, PROMETHEUS, Buffer.buffer(text).getBytes())))
        .onFailure(failure -> refuse(request, Problems.of(failure)));
  }

  private void answer(HttpServerRequest request, Answer answer) {
    writer.answer(request, answer);
  }

  private void admit(Here here, HttpServerRequest request, long beganNanos) {
    if (draining) {
      throw Problem.of(
              ProblemCode.UNAVAILABLE,
              "The gateway is shutting down. Nothing was executed: ask another one, or ask again"
                  + " shortly.")
          .thrown();
    }
    if (!METHODS.contains(request.method())) {
      throw methodUnknown().thrown();
    }
    boolean asksFirst = Writer.asksFirst(request);
    Traffic traffic = Traffic.of(request);
    boolean feed = traffic == Traffic.FEEDS;
    Budget places =
        switch (traffic) {
          case FEEDS -> watchers;
          case JOINS -> joining;
          case REQUESTS, BEGINNINGS -> inProgress;
        };
    boolean first = traffic == Traffic.REQUESTS && !request.method().equals(HttpMethod.GET);
    if (!places.take(1, feed || first || traffic == Traffic.JOINS)) {
      throw Problems.overloaded(feed ? 5 : 1).thrown();
    }
    if (!AnnouncedBody.mayCome(request)) {
      forward(here, request, null, () -> places.giveBack(1));
      return;
    }
    BodyCollector body = new BodyCollector(request, bodyBytes);
    Runnable release =
        () -> {
          places.giveBack(1);
          body.release();
        };
    body.collect(
        vertx,
        config.bounds().bodyMillis(),
        whole -> forward(here, request, whole, release),
        problem -> {
          release.run();
          refuseHere(request, problem, beganNanos);
        },
        release);
    if (asksFirst) {
      request.response().writeContinue();
    }
  }

  private static Problem methodUnknown() {
    String methods = METHODS.stream().map(HttpMethod::name).collect(Collectors.joining(", "));
    return Problem.of(
            ProblemCode.METHOD_NOT_ALLOWED,
            "Nothing here takes this method. Use one of: " + methods + ".")
        .allowing(methods);
  }

  /** Sends a request on that is here in whole; one that begins a purchase only if it is let in. */
  private void forward(
      Here here, HttpServerRequest request, @Nullable Buffer body, Runnable release) {
    long beganNanos = Loop.nanos();
    long waitedNanos = here.loop().behindNanos(beganNanos);
    Traffic traffic = Traffic.of(request);
    boolean begins = traffic == Traffic.BEGINNINGS;
    if (begins) {
      try {
        admission.pass(beganNanos);
        if (measured != null) {
          measured.enter(beganNanos);
        }
      } catch (ProblemException e) {
        release.run();
        refuseHere(request, e.problem(), beganNanos);
        return;
      }
    }
    if (traffic == Traffic.FEEDS) {
      open.put(request, vertx.getOrCreateContext());
    }
    new Forwarding(
            this,
            here.feeds(),
            request,
            body,
            new Forwarding.Ending() {
              private boolean begun;
              private boolean turnedAway;

              @Override
              public void answered(int status) {
                long nanos = Loop.nanos() - beganNanos;
                meters.answered("forwarded", method(request), status, nanos);
                begun = isWork(status);
                turnedAway = status == UNAVAILABLE;
              }

              @Override
              public void ended() {
                open.remove(request);
                release.run();
                if (begins && !begun) {
                  admission.giveBack();
                }
                if (begins && measured != null) {
                  measured.leave(
                      beganNanos,
                      Loop.nanos(),
                      waitedNanos,
                      turnedAway ? Ended.TURNED_AWAY : begun ? Ended.ANSWERED : Ended.WITHOUT_WORK);
                }
              }
            })
        .start();
  }

  /**
   * Whether a data node had work with a request. What it refuses at its door, for a missing key or
   * because the address asks too often, must not use up what is let in here: keys and limits are
   * the data nodes' to know.
   */
  private static boolean isWork(int status) {
    return status != KEY_UNKNOWN && status != TOO_MANY;
  }

  /** The method as meters have it, which keep what they were told once: no caller's own words. */
  private static String method(HttpServerRequest request) {
    return METHODS.contains(request.method()) ? request.method().name() : "other";
  }

  /** What traffic is forwarded over: no sort takes another one's connections. */
  HttpClient client(Traffic traffic) {
    return Objects.requireNonNull(clients.get(traffic));
  }

  /** Gives a forwarded request its headers: the caller's, who that is, and what only we know. */
  void headers(HttpServerRequest request, HttpClientRequest forwarded) {
    Headers.copy(request.headers(), forwarded.headers());
    if (BodyCollector.packs(request)) {
      forwarded.putHeader(HttpHeaders.CONTENT_ENCODING, GatheredBody.PACKED);
    }
    String path = String.valueOf(request.path());
    if (Traffic.of(request) == Traffic.FEEDS) {
      forwarded.putHeader(LiveFeed.SHARED, "yes");
    } else if (path.endsWith(FIGURES)) {
      String feed = path.substring(0, path.length() - FIGURES.length()) + "/changes";
      long watching = open.keySet().stream().filter(each -> feed.equals(each.path())).count();
      forwarded.putHeader(LiveFeed.WATCHING, Long.toString(watching));
    }
    HostAndPort host = request.authority();
    if (host != null) {
      forwarded.authority(host);
    }
    ClientConnection client = config.proxies().connection(request);
    if (client != null) {
      forwarded.headers().set("x-forwarded-for", client.address().getHostAddress());
      if (client.port() > 0) {
        forwarded.headers().set(TrustedProxies.CLIENT_PORT, Integer.toString(client.port()));
      }
    }
    String protocol = request.getHeader("x-forwarded-proto");
    forwarded
        .headers()
        .set("x-forwarded-proto", "https".equalsIgnoreCase(protocol) ? "https" : "http");
  }

  /** Refuses what no data node has seen, and counts it as nodes do. */
  private void refuseHere(HttpServerRequest request, Problem problem, long beganNanos) {
    meters.answered(NO_ROUTE, method(request), problem.status(), Loop.nanos() - beganNanos);
    refuse(request, problem);
  }

  void refuse(HttpServerRequest request, Problem problem) {
    writer.refuse(request, problem);
  }

  void retried() {
    retries.increment();
  }

  DataNodes nodes() {
    return nodes;
  }

  boolean tls() {
    return config.tls() != null;
  }

  long answerMillis() {
    return config.answerMillis();
  }

  Vertx vertx() {
    return vertx;
  }
}
