package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.server.budget.ConcurrencyBudget;
import io.seatkeeper.server.cellcalls.CellResponses;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.livefeed.LiveFeed;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.ResponseWriter;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.server.requests.bodies.BodyBuffer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a node's requests on to other cells, as a gateway would: with failover, a preference for
 * leaders, and shared live feeds. Requests are handled on their event loop.
 */
public final class CellProxy implements AutoCloseable {
  /**
   * Names the cell that a request is meant for, because another cell may have taken over an
   * address.
   */
  public static final String TARGET_HEADER = "seatkeeper-cell";

  private static final long TIMEOUT_MILLIS = GatewayConfig.DEFAULT_TIMEOUT_MILLIS;

  private final Vertx vertx;
  private final TimeSource time;
  private final boolean tls;
  private final HttpBounds bounds;
  private final TrustedProxies proxies;
  private final ResponseWriter writer;
  private final Map<TrafficClass, HttpClient> clients;
  private final HttpClient healthClient;
  private final ConcurrencyBudget watchers;
  private final ConcurrencyBudget bodyKibibytes;
  private final Map<Integer, Link> links = new ConcurrentHashMap<>();
  private final Map<Thread, FeedMultiplexer> feedsByLoop = new ConcurrentHashMap<>();
  private final Map<HttpServerRequest, Context> openFeeds = new ConcurrentHashMap<>();

  /** Each cell has its own budget, so that a slow one does not block the others. */
  private record Link(DataNodes nodes, ConcurrencyBudget requests) {}

  /**
   * A request whose body has been read.
   *
   * @param body null for none
   */
  public record Received(HttpServerRequest request, @Nullable Buffer body, boolean gzip) {}

  /** One cell's complete response. */
  public record Part(int status, MultiMap headers, Buffer body) {}

  /**
   * @param certificates null for plain text
   */
  public CellProxy(
      Vertx vertx,
      @Nullable PeerCertificates certificates,
      HttpBounds bounds,
      TrustedProxies proxies,
      AllowedOrigins origins,
      TimeSource time) {
    this.vertx = vertx;
    this.time = time;
    this.tls = certificates != null;
    this.bounds = bounds;
    this.proxies = proxies;
    this.writer = new ResponseWriter(origins);
    UpstreamClients factory = new UpstreamClients(vertx, certificates);
    this.clients = factory.createPools(TIMEOUT_MILLIS, bounds.watchers());
    this.healthClient = factory.createForHealthChecks();
    this.watchers = new ConcurrencyBudget(bounds.watchers());
    this.bodyKibibytes = new ConcurrencyBudget(Math.toIntExact(bounds.bodyBytes() / 1024L));
  }

  /** Sets the cells that may be contacted, and checks the health of their nodes from now on. */
  public void setCells(List<Cell> cells) {
    cells.forEach(this::linkTo);
    links.forEach((number, link) ->
        link.nodes.setAddresses(
            cells.stream()
                .filter(cell -> cell.number() == number)
                .flatMap(cell -> cell.addresses().stream())
                .toList()));
  }

  private Link linkTo(Cell cell) {
    return links.computeIfAbsent(
        cell.number(),
        _ -> {
          DataNodes nodes = new DataNodes(List.of(), time);
          nodes.startPolling(vertx, healthClient, tls);
          return new Link(nodes, new ConcurrencyBudget(bounds.requestsInProgress()));
        });
  }

  /** Streams a cell's response to the client, and reports its status. */
  public void forward(Cell cell, Received received, IntConsumer onStatus) {
    HttpServerRequest request = received.request;
    TrafficClass trafficClass = TrafficClass.of(request);
    boolean feed = trafficClass == TrafficClass.FEEDS;
    boolean priority =
        feed || (trafficClass == TrafficClass.REQUESTS && !request.method().equals(HttpMethod.GET));
    ConcurrencyBudget budget = feed ? watchers : linkTo(cell).requests;
    int size = received.body == null ? 0 : received.body.length() / 1024;
    boolean admitted = budget.tryAcquire(1, priority);
    if (!admitted || !bodyKibibytes.tryAcquire(size)) {
      budget.release(admitted ? 1 : 0);
      Problem problem = Problems.overloaded(1);
      onStatus.accept(problem.status());
      writer.reject(request, problem);
      return;
    }
    if (feed) {
      openFeeds.put(request, vertx.getOrCreateContext());
    }
    FeedMultiplexer feeds =
        feedsByLoop.computeIfAbsent(Thread.currentThread(), _ -> new FeedMultiplexer(vertx, time));
    new ForwardedRequest(
            new Target(cell, received.gzip),
            feeds,
            request,
            received.body,
            new ForwardedRequest.CompletionListener() {
              @Override
              public void onResponse(int status) {
                onStatus.accept(status);
              }

              @Override
              public void onEnded() {
                openFeeds.remove(request);
                budget.release(1);
                bodyKibibytes.release(size);
              }
            })
        .start();
  }

  /** Fetches a cell's part of a merged response. Fails if none of its nodes responds. */
  public Future<Part> fetch(Cell cell, Received received) {
    return fetch(new Target(cell, received.gzip), received, new HashSet<>());
  }

  private Future<Part> fetch(Target target, Received received, Set<DataNode> triedNodes) {
    DataNode node = target.nodes().chooseLeastBusy(TrafficClass.REQUESTS, triedNodes);
    if (node == null) {
      return Future.failedFuture(target.unavailable().toException());
    }
    triedNodes.add(node);
    return send(target, node, tls, received)
        .transform(result ->
            result.failed()
                    || (result.result().status == 503
                        && ForwardedRequest.shouldRetryElsewhere(result.result().body))
                ? fetch(target, received, triedNodes)
                : Future.succeededFuture(result.result()));
  }

  /** Fetches this cell's part from this node's loopback port. */
  public Future<Part> fetchOwn(Cell ownCell, int port, Received received) {
    DataNode node = new DataNode(InetAddress.getLoopbackAddress().getHostAddress() + ":" + port);
    return send(new Target(ownCell, received.gzip), node, false, received)
        .recover(_ -> Future.failedFuture(Cells.unavailable(ownCell).toException()));
  }

  private Future<Part> send(Target target, DataNode node, boolean encrypted, Received received) {
    HttpServerRequest request = received.request;
    HttpMethod method =
        request.method().equals(HttpMethod.HEAD) ? HttpMethod.GET : request.method();
    TrafficClass trafficClass =
        TrafficClass.of(request) == TrafficClass.BULK ? TrafficClass.BULK : TrafficClass.REQUESTS;
    return target
        .client(trafficClass)
        .request(
            node.requestOptions(method, request.uri(), encrypted)
                .setConnectTimeout(TIMEOUT_MILLIS)
                .setIdleTimeout(trafficClass.timeoutMillis(TIMEOUT_MILLIS)))
        .compose(pending -> {
          pending.exceptionHandler(_ -> {});
          target.setForwardedHeaders(request, pending);
          pending
              .headers()
              .remove(HttpHeaders.ACCEPT_ENCODING)
              .set(CellResponses.PART_HEADER, "yes");
          long timer =
              vertx.setPeriodic(
                  ForwardedRequest.CHECK_MILLIS,
                  _ -> {
                    if (node.isDown()) {
                      var _ = pending.reset();
                    }
                  });
          return (received.body == null ? pending.send() : pending.send(received.body))
              .compose(response ->
                  response
                      .body()
                      .map(body -> new Part(response.statusCode(), response.headers(), body)))
              .onComplete(_ -> vertx.cancelTimer(timer));
        });
  }

  /** Ends the live feeds, so that their clients reconnect elsewhere. */
  @Override
  public void close() {
    FeedMultiplexer.endAll(openFeeds);
    setCells(List.of());
  }

  private final class Target implements Upstream {
    private final Cell cell;
    private final boolean gzip;

    Target(Cell cell, boolean gzip) {
      this.cell = cell;
      this.gzip = gzip;
    }

    @Override
    public DataNodes nodes() {
      return linkTo(cell).nodes;
    }

    @Override
    public HttpClient client(TrafficClass trafficClass) {
      return Objects.requireNonNull(clients.get(trafficClass));
    }

    @Override
    public boolean tls() {
      return tls;
    }

    @Override
    public long timeoutMillis() {
      return TIMEOUT_MILLIS;
    }

    @Override
    public Vertx vertx() {
      return vertx;
    }

    @Override
    public void setForwardedHeaders(HttpServerRequest request, HttpClientRequest upstreamRequest) {
      ForwardedHeaders.copy(request.headers(), upstreamRequest.headers());
      ForwardedHeaders.identifyClient(request, proxies, upstreamRequest);
      upstreamRequest.putHeader(TARGET_HEADER, cell.cluster().toString());
      if (gzip) {
        upstreamRequest.putHeader(HttpHeaders.CONTENT_ENCODING, BodyBuffer.GZIP);
      }
      if (TrafficClass.of(request) == TrafficClass.FEEDS) {
        upstreamRequest.putHeader(LiveFeed.SHARED, "yes");
      }
    }

    @Override
    public Problem unavailable() {
      return Cells.unavailable(cell);
    }

    @Override
    public void reject(HttpServerRequest request, Problem problem) {
      writer.reject(request, problem);
    }
  }
}
