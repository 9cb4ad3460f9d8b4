package io.seatkeeper.server.http;

import io.seatkeeper.replication.backup.ContinuousBackup;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.Api;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.openapi.OpenApiEndpoints;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.cells.routing.CellRouter;
import io.seatkeeper.server.cluster.backups.BackupEndpoints;
import io.seatkeeper.server.cluster.status.ClusterEndpoints;
import io.seatkeeper.server.cluster.status.NodeReporter;
import io.seatkeeper.server.cluster.status.WarmUpControl;
import io.seatkeeper.server.cluster.status.WarmUpEndpoints;
import io.seatkeeper.server.events.drafts.DraftGuard;
import io.seatkeeper.server.events.drafts.PreviewLinkEndpoint;
import io.seatkeeper.server.events.drafts.PreviewTokens;
import io.seatkeeper.server.events.reports.EventStatisticsEndpoint;
import io.seatkeeper.server.listener.ConnectionLimits;
import io.seatkeeper.server.listener.HttpsAddress;
import io.seatkeeper.server.listener.HttpsPolicy;
import io.seatkeeper.server.listener.HttpsSettings;
import io.seatkeeper.server.listener.Listeners;
import io.seatkeeper.server.listener.MetricsPort;
import io.seatkeeper.server.livefeed.EncodedSeatMapCache;
import io.seatkeeper.server.livefeed.LiveFeed;
import io.seatkeeper.server.livefeed.LiveFeedLimits;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.moves.cells.CellMover;
import io.seatkeeper.server.pages.PageHandler;
import io.seatkeeper.server.pages.embed.EmbedHandler;
import io.seatkeeper.server.payment.pacing.LimitSharing;
import io.seatkeeper.server.payment.pacing.ProviderLimitExchange;
import io.seatkeeper.server.pipeline.RequestPipeline;
import io.seatkeeper.server.pipeline.TroubledRequests;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.ResponseWriter;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.requests.RouteTable;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.sales.seats.LiveEndpoints;
import io.seatkeeper.server.sales.waitingroom.ShopRedirectPasses;
import io.seatkeeper.server.telemetry.Tracing;
import io.seatkeeper.server.workspace.connections.IntegrationFileSettings;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the API, the live feed and the pages behind the listeners, and closes them in order.
 */
final class HttpStack implements AutoCloseable {

  /** Longer than it takes to send an email to a responsive server. */
  private static final Duration MAIL_HANDOVER = Duration.ofSeconds(20);

  private final Api api;
  private final CellPort cellPort;
  private final ExecutorService liveThreads = Executors.newVirtualThreadPerTaskExecutor();
  private final LiveFeed feed;
  private final PageHandler page;
  private final RequestPipeline pipeline;
  private final TlsPorts ports;
  private final Listeners listeners;
  private final AcmeHttpsPorts https;
  private final MetricsPort metricsPort;
  private final ClusterEndpoints cluster;
  private final WarmUpEndpoints warmUp;
  private final ProviderLimitExchange providerLimits;
  private volatile @Nullable String pageCookie;

  HttpStack(
      ServerConfig config,
      Node node,
      ApiContext context,
      Restores restores,
      ApiKeyCache keys,
      IntegrationFileSettings integrations,
      DrainState drain,
      Supplier<@Nullable ContinuousBackup> backup,
      Tracing tracing,
      CellPort cellPort)
      throws IOException {
    this.cellPort = cellPort;
    TimeSource time = context.time();
    MetricRegistry metricRegistry = context.metrics();
    RateLimits limits = cellPort.limits();
    Duration handover = node.cluster().isPresent() ? MAIL_HANDOVER : Duration.ZERO;
    this.api = new Api(context, restores, keys, drain, integrations, handover);
    metricRegistry.setEventLookup(api::eventNumber);
    EncodedSeatMapCache cache = new EncodedSeatMapCache(node.router(), liveThreads, time);
    this.feed =
        new LiveFeed(
            node.router(),
            cache,
            liveThreads,
            LiveFeedLimits.DEFAULT.withWatchers(config.bounds().watchers()),
            api.announcements(),
            time);
    ServerMetrics.register(feed.counters(), metricRegistry);
    List<Route> routes = new ArrayList<>(api.routes());
    routes.addAll(new LiveEndpoints(cache, feed, liveThreads, time).routes());
    PreviewTokens previews = new PreviewTokens(context.keyring(), time);
    routes.add(new PreviewLinkEndpoint(api.events(), previews).route());
    DraftGuard drafts = new DraftGuard(api.events(), api.draftPosters(), keys, previews, time);
    node.router().subscribe(_ -> metricRegistry.eventRates());
    node.router().subscribe(_ -> metricRegistry.doubleSaleDetector());
    routes.addAll(
        new EventStatisticsEndpoint(
                api.events(), metricRegistry, feed::watchers, api::isPaymentProviderDown, time)
            .routes());
    this.warmUp = new WarmUpEndpoints(node, api.events(), context.cells(), metricRegistry, time);
    this.providerLimits =
        new ProviderLimitExchange(
            new LimitSharing(context.payments().providers()::rateLimit),
            node.cluster().map(ClusterParticipant::adminClient).orElse(null),
            context.cells(),
            time);
    this.cluster =
        new ClusterEndpoints(
            new NodeReporter(
                node,
                config.node().dataDirectory(),
                drain::isDraining,
                () -> feed.counters().watchers(),
                time),
            metricRegistry,
            config.telemetry().alertmanager(),
            drain.standaloneDrain(),
            time,
            context.cells(),
            warmUp,
            providerLimits);
    Stream.of(cluster.routes(), warmUp.routes(), new BackupEndpoints(node, backup).routes())
        .flatMap(List::stream)
        .forEach(route -> routes.add(route.withScopeCheck(keys)));
    this.page =
        new PageHandler(
            config.origins(),
            drafts::pageAccess,
            api::pageKey,
            api::hasWaitingRoom,
            new ShopRedirectPasses(api.events(), keys, time),
            api.listings(),
            api.texts().pageTexts(),
            context.pageSale(),
            context.mail()::isEnabled,
            // Sealed secrets come with the same feature version, and this copy does not block.
            () -> context.keyring().stored().seals(),
            api::pageTheme);
    CellRouter router =
        new CellRouter(context.cells(), context.homes(), api.replicator(), cellPort, time);
    routes.replaceAll(route -> router.wrapRoute(drafts.wrapRoute(route)));
    this.pipeline =
        new RequestPipeline(
            new RouteTable(new OpenApiEndpoints(routes).allRoutes()),
            keys,
            node.router(),
            metricRegistry,
            config.bounds(),
            limits,
            config.origins(),
            tracing,
            new TroubledRequests(config.telemetry().slowRequestMillis()),
            context.mail()::pagesUrl,
            pageHandler(
                config,
                router.wrapPages(
                    new EmbedHandler(page, api.listings(), api.texts().pageTexts(), api::pageTheme),
                    new ResponseWriter(config.origins()))),
            time,
            context.background()::recordRejection);
    this.ports = TlsPorts.open(config, metricRegistry);
    AtomicReference<HttpsAddress> httpsAddress = new AtomicReference<>(ports.https());
    this.listeners =
        Listeners.open(
            Listeners.newVertx(),
            config.host(),
            config.port(),
            new HttpsPolicy(
                pipeline,
                host -> Objects.requireNonNull(httpsAddress.get()).originFor(host),
                limits.proxies(),
                keys::isOperatorKey,
                new ResponseWriter(config.origins())),
            ports.ports(),
            new ConnectionLimits(config.bounds(), limits.proxies()));
    this.https =
        new AcmeHttpsPorts(
            api.certificates(),
            listeners,
            config.node().dataDirectory(),
            metricRegistry,
            context.scheduler());
    if (config.https() == null) {
      httpsAddress.set(_ -> https.origin());
    }
    this.metricsPort = new MetricsPort(listeners, metricRegistry);
    cellPort.start(context.cells(), listeners);
    providerLimits.start(context.scheduler());
  }

  private Handler<HttpServerRequest> pageHandler(
      ServerConfig config, Handler<HttpServerRequest> page) {
    HttpsSettings https = config.https();
    Handler<HttpServerRequest> handler =
        https == null ? page : new HttpsRedirect(https.port(), page);
    return request -> {
      String requiredCookie = pageCookie;
      if (requiredCookie == null || requiredCookie.equals(request.getHeader("cookie"))) {
        handler.handle(request);
      } else {
        var _ = request.response().setStatusCode(404).end();
      }
    };
  }

  void restrictPages(String cookie) {
    pageCookie = cookie;
  }

  void attachWarmUp(WarmUpControl control) {
    warmUp.attach(control);
  }

  long writeCount() {
    return pipeline.writeCount();
  }

  boolean hasAcmeHost() {
    return !api.certificates().hostName().isEmpty();
  }

  CellMover cellMover() {
    return api.cellMover();
  }

  MetricsPort metricsPort() {
    return metricsPort;
  }

  int port() {
    return listeners.port();
  }

  List<Route> routes() {
    return pipeline.routes();
  }

  void watchPageSources(Path sources) {
    page.enableLiveReload(sources);
  }

  void refreshTexts() {
    api.texts().refresh();
  }

  @Override
  public void close() {
    pipeline.drain();
    feed.close();
    cellPort.close();
    https.close();
    listeners.close();
    liveThreads.shutdown();
    cluster.close();
    providerLimits.close();
    api.close();
    ports.close();
  }
}
