package io.seatkeeper.server.http;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.ContinuousBackup;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.coordination.BackupSigning;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.idempotency.IdempotencySizingTask;
import io.seatkeeper.server.api.kinds.StoredData;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.certificate.AcmeSettings;
import io.seatkeeper.server.cluster.status.WarmUpControl;
import io.seatkeeper.server.cluster.upgrade.UpgradeBackup;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.listener.MetricsPort;
import io.seatkeeper.server.mail.smtp.ActiveMailServer;
import io.seatkeeper.server.metrics.BackupMetrics;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.metrics.ShutdownMetrics;
import io.seatkeeper.server.moves.cells.CellBalancer;
import io.seatkeeper.server.moves.shards.GroupBalancer;
import io.seatkeeper.server.moves.shards.PlacementGroupMoveStep;
import io.seatkeeper.server.moves.shards.PlacementGroupMover;
import io.seatkeeper.server.pages.PageHandler;
import io.seatkeeper.server.payment.PageSalePolicy;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.commands.SetupListener;
import io.seatkeeper.server.telemetry.Tracing;
import io.seatkeeper.server.workspace.connections.IntegrationFileSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node that serves HTTP: its log, its API and its listeners. */
public final class SeatkeeperServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SeatkeeperServer.class);

  private static final Duration PERSONAL_DATA_TIMEOUT = Duration.ofSeconds(30);

  /** Bounds the delay until a key's revocation takes effect. */
  private static final long KEY_REFRESH_MILLIS = 200;

  private static final long TEXT_REFRESH_MILLIS = 1000;

  private final Node node;
  private final ServerConfig config;
  private final ActiveMailServer mail;
  private final TimeSource time;
  private final Tracing tracing;
  private final Supplier<BackupKeys> backupKeys;
  private final InitialKeysFile initialKeysFile;
  private final @Nullable WorkspaceKeys freshKeys;
  private final IdempotencySizingTask idempotencySizingTask;
  private final MetricRegistry metricRegistry;
  private final ScheduledTask keyRefresh;
  private final ScheduledTask textRefresh;
  private final ScheduledTask upgradeBackupExpiry;
  private final Path dataDirectory;
  private final PlacementGroupMover mover;
  private final ScheduledTask balancer;
  private final ScheduledTask cellBalancer;
  private final long drainMillis;
  private final DrainState drain;
  private final HttpStack http;
  private final Restores restores;
  private volatile @Nullable ContinuousBackup backup;
  private boolean closed;

  private SeatkeeperServer(
      ServerConfig config,
      Node node,
      Tracing tracing,
      PlacementGroupMoveStep.Listener steps,
      long movesEveryMillis,
      SetupListener setups,
      PaymentSettings payments,
      IntegrationFileSettings integrations,
      Predicate<WorkspaceKeys> deliverKeys)
      throws IOException {
    Scheduler scheduler = config.node().scheduler();
    this.time = scheduler.time();
    this.node = node;
    this.config = config;
    this.drain = new DrainState(node);
    this.tracing = tracing;
    this.drainMillis = config.bounds().drainMillis();
    this.initialKeysFile = new InitialKeysFile(config.node().dataDirectory());
    Keyring keyring =
        new Keyring(
            () -> node.shard().read(Keyring.Stored::read), config.node().dataDirectory(), time);
    this.freshKeys = LogBootstrap.run(config, node, keyring, initialKeysFile);
    this.backupKeys = () -> keyring.sealingKeys().backupKeys();
    BackupSigning.serve(node.workers(), backupKeys);
    boolean delivered = freshKeys != null && deliverKeys.test(freshKeys);
    this.idempotencySizingTask = new IdempotencySizingTask(node, config.retries());
    idempotencySizingTask.start(scheduler);
    this.metricRegistry = new MetricRegistry(config.telemetry().metered(), time);
    metricRegistry.registerNode(node, config.node().dataDirectory());
    ShutdownMetrics.register(node, metricRegistry);
    metricRegistry.gauge(
        "draining", "1 while the node is draining", () -> drain.isDraining() ? 1 : 0);
    PageSalePolicy pageSalePolicy =
        new PageSalePolicy(payments.providers(), config.limits().signedBuyers());
    String operatorKey = OperatorKey.random(config.mode());
    ApiKeyCache keys =
        new ApiKeyCache(
            () -> node.shard().read(ShardView::workspaces),
            () -> node.shard().read(ApiKeyCache::readAuthDocuments),
            () -> node.shard().status().index(),
            keyring,
            operatorKey,
            pageSalePolicy::maySell);
    keys.refresh();
    this.mail = new ActiveMailServer(config.mail());
    CellPort cellPort = new CellPort(config);
    this.restores = new Restores(node.router().catalogue());
    ApiContext context =
        ApiContext.create(
            node,
            StoredData.KINDS,
            restores,
            restores,
            keyring,
            config.node().dataDirectory(),
            metricRegistry,
            setups,
            payments,
            mail,
            cellPort.limits().proxies(),
            config.origins(),
            config.limits().signedBuyers(),
            scheduler);
    this.mover = new PlacementGroupMover(node.router(), steps, movesEveryMillis, time);
    ServerMetrics.register(mover, metricRegistry);
    this.dataDirectory = config.node().dataDirectory();

    this.http =
        new HttpStack(
            config,
            node,
            context,
            restores,
            keys,
            integrations,
            drain,
            () -> backup,
            tracing,
            cellPort);
    writeOperatorKey(config.host(), operatorKey);
    if (delivered) {
      keysTold();
    }
    this.keyRefresh =
        PeriodicTask.every(scheduler, KEY_REFRESH_MILLIS, "key-upkeep", keys::refresh);
    this.textRefresh =
        PeriodicTask.every(scheduler, TEXT_REFRESH_MILLIS, "text-upkeep", http::refreshTexts);
    this.upgradeBackupExpiry = new UpgradeBackup(dataDirectory, time).startExpiry(scheduler);
    mover.start(scheduler);
    this.balancer =
        new GroupBalancer(node, mover, () -> context.isCalmFor(Duration.ofMinutes(1))).start();
    this.cellBalancer =
        new CellBalancer(
                node,
                context.cells(),
                http.cellMover(),
                () -> context.isCalmFor(Duration.ofSeconds(10)))
            .start();
  }

  /**
   * Opens the data directory and listens; returns once requests are served. The first start creates
   * a workspace with random keys.
   *
   * @throws io.seatkeeper.replication.NodeStartException when the data directory cannot be opened
   * @throws IOException when the port cannot be listened on
   */
  public static SeatkeeperServer start(ServerConfig config) throws IOException {
    return start(config, PaymentSettings.builtIn(config.node().time()));
  }

  /**
   * Starts a node with the caller's payment providers.
   *
   * @throws io.seatkeeper.replication.NodeStartException when the data directory cannot be opened
   * @throws IOException when the port cannot be listened on
   */
  public static SeatkeeperServer start(ServerConfig config, PaymentSettings payments)
      throws IOException {
    return start(config, payments, IntegrationFileSettings.DEFAULT);
  }

  /**
   * Starts a node with custom settings for outside services.
   *
   * @throws IOException when the port cannot be listened on
   */
  public static SeatkeeperServer start(
      ServerConfig config, PaymentSettings payments, IntegrationFileSettings integrations)
      throws IOException {
    return start(config, payments, integrations, _ -> false);
  }

  /**
   * Starts a node, and delivers {@link #freshKeys} before it listens: scripts read them as soon as
   * it is ready.
   *
   * @param deliverKeys returns false if it failed; the next start then tries again
   * @throws IOException when the port cannot be listened on
   */
  public static SeatkeeperServer start(
      ServerConfig config,
      PaymentSettings payments,
      IntegrationFileSettings integrations,
      Predicate<WorkspaceKeys> deliverKeys)
      throws IOException {
    return start(
        config,
        PlacementGroupMoveStep.Listener.NONE,
        PlacementGroupMover.EVERY_MILLIS,
        SetupListener.NONE,
        payments,
        integrations,
        deliverKeys);
  }

  static SeatkeeperServer start(
      ServerConfig config,
      PlacementGroupMoveStep.Listener steps,
      long movesEveryMillis,
      SetupListener setups,
      PaymentSettings payments,
      IntegrationFileSettings integrations,
      Predicate<WorkspaceKeys> deliverKeys)
      throws IOException {
    // The operator's own certificate goes first.
    IntegrationFileSettings settings =
        config.https() == null
            ? integrations
            : new IntegrationFileSettings(
                integrations.stripeStandIn(), AcmeSettings.OFF, integrations.webhooks());
    Tracing tracing = Tracing.open(config.telemetry(), config.node().time());
    Node node = null;
    try {
      node = Node.open(config.node(), config.fatal(), tracing);
      SeatkeeperServer server =
          new SeatkeeperServer(
              config,
              node,
              tracing,
              steps,
              movesEveryMillis,
              setups,
              payments,
              settings,
              deliverKeys);
      // A node with peers may have to wait for them, and says so in its readiness.
      if (node.cluster().map(cluster -> cluster.memberCount() == 1).orElse(true)) {
        node.personalData().awaitOpen(PERSONAL_DATA_TIMEOUT);
      }
      return server;
    } catch (IOException | RuntimeException e) {
      try {
        if (node != null) {
          node.close();
        }
        tracing.close();
      } catch (RuntimeException whileClosing) {
        e.addSuppressed(whileClosing);
      }
      throw e;
    }
  }

  /**
   * Starts continuous backup.
   *
   * @param name the node's name
   */
  public synchronized void startBackup(BackupSettings settings, String name) {
    ContinuousBackup continuousBackup =
        ContinuousBackup.start(node, settings, name, restores::mayContactOutside, backupKeys);
    BackupMetrics.register(continuousBackup, metricRegistry);
    backup = continuousBackup;
  }

  /** Shows the pages that a developer edits in a folder: {@link PageHandler#enableLiveReload}. */
  public void watchPageSources(Path sources) {
    http.watchPageSources(sources);
  }

  /** Lets the API start and report this process's warm-up. */
  public void attachWarmUp(WarmUpControl control) {
    http.attachWarmUp(control);
  }

  /** Serves the pages, which contain public keys, only to requests with this Cookie header. */
  public void restrictPages(String cookie) {
    http.restrictPages(cookie);
  }

  public ServerConfig config() {
    return config;
  }

  public long writeCount() {
    return http.writeCount();
  }

  public boolean sendsMail() {
    return mail.isEnabled();
  }

  public boolean servesHttps() {
    return config.https() != null || http.hasAcmeHost();
  }

  public boolean isReady() {
    return drain.readiness().ready();
  }

  public int port() {
    return http.port();
  }

  /**
   * The keys of the workspace that this start founded, to be shown once; also those of an earlier
   * start that did not come to {@link #keysTold}. Null at later starts.
   */
  public @Nullable WorkspaceKeys freshKeys() {
    return freshKeys;
  }

  /** Deletes the stored copy of the initial keys, once they have been shown. */
  public void keysTold() {
    try {
      initialKeysFile.delete();
    } catch (IOException e) {
      LOG.warn("The keys will be shown again at the next start", e);
    }
  }

  /** A failure does not stop the node from selling. */
  public MetricsPort metricsPort() {
    return http.metricsPort();
  }

  private void writeOperatorKey(String host, String key) {
    try {
      new OperatorKey(LocalUrl.of(host, port()), key).write(dataDirectory);
    } catch (IOException e) {
      LOG.warn("The operator's key cannot be written: 'admin keys' will not reach this node", e);
    }
  }

  /** Returns false while the node is stopping itself. */
  public boolean isLive() {
    return node.fatalStop().isEmpty();
  }

  public String statusLine() {
    List<ShardStatus> shards = node.shards().stream().map(Shard::status).toList();
    return "ready in %d and leading %d of %d logs; %s at entry %d"
        .formatted(
            shards.stream().filter(ShardStatus::ready).count(),
            shards.stream().filter(ShardStatus::leader).count(),
            shards.size(),
            shards.getFirst().group(),
            shards.getFirst().index());
  }

  public Node node() {
    return node;
  }

  /** The catalogue's shard, for tests. */
  Shard shard() {
    return node.shard();
  }

  /** The node's shards, for tests. */
  ShardRouter router() {
    return node.router();
  }

  /** For tests. */
  PlacementGroupMover mover() {
    return mover;
  }

  /** Every route that is mounted, for tests. */
  List<Route> routes() {
    return http.routes();
  }

  /**
   * Reports that it is not ready, and keeps serving for the drain period. Then rejects new
   * requests, gives those in progress up to ten seconds, and closes the log. Idempotent.
   */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    drain.markStopping();
    awaitDrainPeriod();
    OperatorKey.delete(dataDirectory);
    idempotencySizingTask.close();
    keyRefresh.close();
    textRefresh.close();
    upgradeBackupExpiry.close();
    balancer.close();
    cellBalancer.close();
    mover.close();
    http.close();
    ContinuousBackup continuousBackup = backup;
    if (continuousBackup != null) {
      continuousBackup.close();
    }
    node.close();
    tracing.close();
    metricRegistry.close();
    LOG.info("The node has stopped");
  }

  /** Gives load balancers the time to notice that the node is not ready any more. */
  private void awaitDrainPeriod() {
    if (drainMillis == 0) {
      return;
    }
    LOG.info("The node stops in {} ms; until then it serves, but is not ready", drainMillis);
    try {
      time.sleep(Duration.ofMillis(drainMillis));
    } catch (InterruptedException _) {
      // Whoever closes the node does not want to wait.
      Thread.currentThread().interrupt();
    }
  }
}
