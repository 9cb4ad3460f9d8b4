package io.seatkeeper.server.config;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeConfig.Batching;
import io.seatkeeper.replication.NodeConfig.Maintenance;
import io.seatkeeper.replication.NodeConfig.StallTimeouts;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.idempotency.RetryMemory;
import io.seatkeeper.server.certificate.AcmeSettings;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.gateway.GatewayConfig;
import io.seatkeeper.server.http.MetricsAddress;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.listener.HttpsSettings;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.telemetry.LogFormat;
import io.seatkeeper.server.telemetry.Telemetry;
import io.seatkeeper.server.webhooks.client.WebhookUrlPolicy;
import io.seatkeeper.server.workspace.connections.IntegrationFileSettings;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A node's settings, from its configuration file and the command line; {@code
 * docs/operators/configuration.md} describes the file.
 *
 * @param node the data directory and what bounds the log
 * @param host the address to listen on
 * @param port the port; 0 for any free one
 * @param workspace the workspace that the first start founds
 * @param mode its mode
 * @param keysFile where its keys are written; null for the default
 * @param http what bounds the HTTP side
 * @param limits how often callers may ask
 * @param origins which other sites' pages may read answers
 * @param retries what is remembered to answer retries
 * @param logFormat how the lines of the log are written
 * @param telemetry what the node tells of its requests
 * @param metricsAddress where metrics are served without a key
 * @param exitDelayMillis how long a node that ends itself can still be asked why
 * @param gatewayPort where gateways reach it; 0 for nowhere
 * @param stripe how it takes money with Stripe; null for not at all
 * @param mail how it sends mail to buyers; null for not at all
 * @param https where it speaks HTTPS as well; null for nowhere
 * @param gateway how it runs as a gateway without data; null for a data node
 * @param backup how it copies its logs while it runs; null for not at all
 * @param integrations what it says of the services that the owner may connect
 * @param warmUp whether it warms up before scheduled sales
 */
public record Configuration(
    NodeConfig node,
    String host,
    int port,
    String workspace,
    Mode mode,
    @Nullable Path keysFile,
    HttpBounds http,
    RateLimits limits,
    AllowedOrigins origins,
    RetryMemory retries,
    LogFormat logFormat,
    Telemetry telemetry,
    MetricsAddress metricsAddress,
    long exitDelayMillis,
    int gatewayPort,
    @Nullable StripeSettings stripe,
    @Nullable MailSettings mail,
    @Nullable HttpsSettings https,
    @Nullable GatewayConfig gateway,
    @Nullable BackupSettings backup,
    IntegrationFileSettings integrations,
    boolean warmUp) {
  /** Sets the default of {@code warm-up}. Unlike the setting, older builds ignore it. */
  public static final String WARM_UP_VARIABLE = "SEATKEEPER_WARM_UP";

  /** Longer than Prometheus' scrape interval of five seconds. */
  private static final long EXIT_DELAY_MILLIS = 6_000;

  private static final Path DATA = Path.of("data");
  private static final long DAY_MILLIS = 86_400_000;
  private static final String WORKSPACE = "[a-z0-9][a-z0-9-]{0,31}";

  /**
   * Reads a configuration file, or returns the defaults for null.
   *
   * @throws CommandException with the file and line of an invalid setting
   */
  public static Configuration read(@Nullable Path file) {
    return read(file, null, null, null, null);
  }

  /** The same with command-line options, which override the file unless they are null. */
  public static Configuration read(
      @Nullable Path file,
      @Nullable Path dataOption,
      @Nullable String hostOption,
      @Nullable Integer portOption,
      @Nullable Path keysFileOption) {
    YamlSection root = file == null ? YamlSection.empty() : YamlSection.read(file);
    Path data = Objects.requireNonNullElse(root.path("data", DATA), DATA);
    String host = Objects.requireNonNullElse(hostOption, root.text("host", ServerConfig.HOST));
    int port =
        Objects.requireNonNullElse(portOption, root.number("port", ServerConfig.PORT, 0, 65_535));
    Path keysFile = root.path("keys-file", defaultKeysFile());
    YamlSection workspace = root.section("workspace");
    String name = workspace.textMatching("name", ServerConfig.WORKSPACE, WORKSPACE);
    boolean live = workspace.oneOf("mode", "test", "test", "live").equals("live");
    workspace.rejectUnknownKeys();
    YamlSection log = root.section("log");
    YamlSection nodeSection = root.section("node");
    long endMillis = nodeSection.number("end-millis", EXIT_DELAY_MILLIS, 0, 60_000);
    NodeConfig node =
        new NodeConfig(
            Objects.requireNonNullElse(dataOption, data),
            readBatching(log),
            readMaintenance(log),
            readTimeouts(log),
            ClusterSettings.read(root, nodeSection),
            log.number("forget-millis", NodeConfig.ERASURE_MILLIS, 1_000, DAY_MILLIS / 2),
            new Scheduler(TimeSource.SYSTEM));
    boolean gatewayOnly = GatewaySettings.isGatewayOnly(nodeSection);
    nodeSection.rejectUnknownKeys();
    log.rejectUnknownKeys();
    YamlSection bounds = root.section("http");
    HttpBounds http = readHttpBounds(bounds, gatewayOnly);
    RateLimits limits = LimitSettings.read(bounds);
    AllowedOrigins origins = bounds.texts("allowed-origins", AllowedOrigins::of);
    HttpsSettings https = readHttps(bounds.section("tls"));
    bounds.rejectUnknownKeys();
    YamlSection memory = root.section("retries");
    RetryMemory retries = readRetries(memory);
    memory.rejectUnknownKeys();
    YamlSection logs = root.section("logs");
    YamlSection traces = root.section("traces");
    LogFormat format = TelemetrySettings.readLogFormat(logs);
    YamlSection metrics = root.section("metrics");
    Telemetry telemetry = TelemetrySettings.read(root, metrics, logs, traces);
    MetricsAddress metricsAddress = TelemetrySettings.readMetricsAddress(metrics);
    metrics.rejectUnknownKeys();
    logs.rejectUnknownKeys();
    traces.rejectUnknownKeys();
    GatewayConfig gateway =
        gatewayOnly ? GatewaySettings.read(root, host, port, http, limits, origins, https) : null;
    int gatewayPort = ClusterSettings.gatewayPort(root);
    Mode mode = live ? Mode.LIVE : Mode.TEST;
    StripeSettings stripe = PaymentSection.read(root, mode);
    AcmeSettings acme = HttpsSection.read(root, https == null && !gatewayOnly);
    MailSettings mail =
        MailSection.read(root, acme.name().isEmpty() ? "" : acme.origin(acme.name()));
    IntegrationFileSettings integrations =
        new IntegrationFileSettings(
            PaymentSection.fakeStripeUrl(root), acme, readWebhookPolicy(root.section("webhooks")));
    BackupSettings backup = BackupSection.read(root);
    boolean warmUp = root.bool("warm-up", readWarmUpDefault());
    root.rejectUnknownKeys();
    // The file's port has been checked, so only the option can be out of range.
    NumberBounds.check("--port", port, 0, 65_535);
    return new Configuration(
        node,
        host,
        port,
        name,
        mode,
        keysFileOption == null ? keysFile : keysFileOption,
        http,
        limits,
        origins,
        retries,
        format,
        telemetry,
        metricsAddress,
        endMillis,
        gatewayPort,
        stripe,
        mail,
        https,
        gateway,
        backup,
        integrations,
        warmUp);
  }

  private static boolean readWarmUpDefault() {
    return switch (System.getenv().getOrDefault(WARM_UP_VARIABLE, "")) {
      case "", "true" -> true;
      case "false" -> false;
      default ->
          throw new CommandException(
              ExitCode.USAGE, WARM_UP_VARIABLE + " in the environment must be true or false.");
    };
  }

  private static Batching readBatching(YamlSection log) {
    Batching defaults = Batching.DEFAULT;
    long queueBytes = log.number("queue-bytes", defaults.queueBytes(), 1024, 4L << 30);
    int batchBytes =
        log.number("batch-bytes", defaults.batchBytes(), 1024, Batching.LARGEST_BATCH_BYTES);
    if (queueBytes < batchBytes) {
      throw log.invalidSetting(
          "queue-bytes", "must be at least 'log.batch-bytes', which is " + batchBytes);
    }
    return new Batching(
        log.number("queue-commands", defaults.queueCommands(), 1, 1_000_000),
        queueBytes,
        batchBytes,
        log.number("entries-in-flight", defaults.entriesInFlight(), 1, 64),
        log.number("answer-millis", defaults.answerMillis(), 100, 600_000));
  }

  private static Maintenance readMaintenance(YamlSection log) {
    Maintenance defaults = Maintenance.DEFAULT;
    return new Maintenance(
        log.number("snapshot-entries", defaults.snapshotEntries(), 1, 1L << 40),
        log.number("snapshot-bytes", defaults.snapshotBytes(), 1, 1L << 40),
        log.number("checkpoint-commands", defaults.checkpointCommands(), 1, 1L << 40),
        log.number("checkpoint-millis", defaults.checkpointMillis(), 100, DAY_MILLIS),
        log.number("tick-millis", defaults.tickMillis(), 10, 10_000),
        log.number("marker-millis", defaults.markerMillis(), 10, 60_000));
  }

  private static StallTimeouts readTimeouts(YamlSection log) {
    StallTimeouts defaults = StallTimeouts.DEFAULT;
    return new StallTimeouts(
        log.number("stuck-millis", defaults.stuckMillis(), 1_000, DAY_MILLIS),
        log.number("standstill-millis", defaults.standstillMillis(), 1_000, DAY_MILLIS),
        defaults.hungDiskMillis());
  }

  /** A gateway's default limit for bodies leaves heap for its live feed clients. */
  private static HttpBounds readHttpBounds(YamlSection bounds, boolean gatewayOnly) {
    HttpBounds defaults = HttpBounds.DEFAULT;
    long maxBodyBytes = gatewayOnly ? Runtime.getRuntime().maxMemory() / 4 : Long.MAX_VALUE;
    return new HttpBounds(
        bounds.number("requests-in-progress", defaults.requestsInProgress(), 1, 1_000_000),
        bounds.number(
            "body-bytes", Math.min(defaults.bodyBytes(), maxBodyBytes), 1 << 20, 64L << 30),
        bounds.number("blocking-requests", defaults.blockingRequests(), 1, 100_000),
        bounds.number("body-millis", defaults.bodyMillis(), 100, DAY_MILLIS),
        bounds.number("causal-millis", defaults.causalMillis(), 0, 60_000),
        bounds.number("watchers", defaults.watchers(), 0, 1_000_000),
        bounds.number("drain-millis", defaults.drainMillis(), 0, 600_000),
        bounds.number("idle-millis", defaults.idleMillis(), 1_000, 3_600_000),
        bounds.number("proxy-idle-millis", defaults.proxyIdleMillis(), 1_000, 86_400_000));
  }

  private static @Nullable HttpsSettings readHttps(YamlSection tls) {
    if (!tls.isPresent()) {
      return null;
    }
    HttpsSettings settings =
        new HttpsSettings(
            tls.number("port", HttpsSettings.PORT, 1, 65_535),
            ClusterSettings.requirePemFile(tls, "certificate"),
            ClusterSettings.requirePemFile(tls, "key"));
    tls.rejectUnknownKeys();
    return settings;
  }

  private static RetryMemory readRetries(YamlSection memory) {
    RetryMemory defaults = RetryMemory.DEFAULT;
    return new RetryMemory(
        memory.number("outcomes", defaults.outcomes(), 0, RetryMemory.MAX_OUTCOMES),
        memory.number(
            "window-millis",
            defaults.windowMillis(),
            RetryMemory.SHORTEST_WINDOW_MILLIS,
            30 * DAY_MILLIS));
  }

  private static WebhookUrlPolicy readWebhookPolicy(YamlSection webhooks) {
    WebhookUrlPolicy policy = webhooks.texts("own-network", WebhookUrlPolicy::allowingHosts);
    webhooks.rejectUnknownKeys();
    return policy;
  }

  /** The container image names a file, because all of a container's output is logged. */
  private static @Nullable Path defaultKeysFile() {
    String file = System.getenv().getOrDefault("SEATKEEPER_KEYS_FILE", "");
    return file.isEmpty() ? null : Path.of(file);
  }
}
