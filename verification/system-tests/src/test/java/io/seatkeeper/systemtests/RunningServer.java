package io.seatkeeper.systemtests;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.restore.offline.ClusterRestore;
import io.seatkeeper.server.webhooks.client.WebhookUrlPolicy;
import io.seatkeeper.server.workspace.connections.IntegrationFileSettings;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.io.TempDir;

/** A real node on a free port, with one workspace, for tests that talk HTTP to it. */
final class RunningServer implements AutoCloseable {
  private static final IntegrationFileSettings OUTSIDE =
      new IntegrationFileSettings(
          IntegrationFileSettings.DEFAULT.stripeStandIn(),
          IntegrationFileSettings.DEFAULT.acme(),
          WebhookUrlPolicy.allowingHosts(List.of("127.0.0.1")));

  private final Path dataDirectory;
  private final Mode mode;
  private final ApiClient client;
  private final AllowedOrigins origins;
  private final PaymentSettings payments;
  private final AdjustableTime time = new AdjustableTime();
  private final String publicKey;
  private final String secretKey;
  private volatile String broken = "";
  private SeatkeeperServer server;
  private int port;

  RunningServer(Path dataDirectory, Mode mode) throws IOException {
    this(dataDirectory, mode, AllowedOrigins.ALL);
  }

  /** A node with the given payment settings. */
  RunningServer(Path dataDirectory, Mode mode, PaymentSettings payments) throws IOException {
    this(dataDirectory, mode, AllowedOrigins.ALL, _ -> payments);
  }

  /** A live node whose buyers pay through a fake Stripe server. */
  static RunningServer withStripe(Path dataDirectory, StripeSettings stripe) throws IOException {
    PaymentSettings payments = StripeProvider.settings(stripe, new Scheduler(TimeSource.SYSTEM));
    return new RunningServer(dataDirectory, Mode.LIVE, payments);
  }

  /** A node that only some origins' pages may call. */
  RunningServer(Path dataDirectory, Mode mode, AllowedOrigins origins) throws IOException {
    this(dataDirectory, mode, origins, PaymentSettings::builtIn);
  }

  private RunningServer(
      Path dataDirectory,
      Mode mode,
      AllowedOrigins origins,
      Function<TimeSource, PaymentSettings> payments)
      throws IOException {
    this.dataDirectory = dataDirectory;
    this.mode = mode;
    this.origins = origins;
    this.payments = payments.apply(time);
    this.server = start(0);
    this.port = server.port();
    WorkspaceKeys fresh = server.freshKeys();
    if (fresh == null) {
      throw new IllegalStateException(dataDirectory + " was used before");
    }
    this.publicKey = fresh.publicKey();
    this.secretKey = fresh.secretKey();
    this.client = new ApiClient(URI.create(url("")), fresh.secretKey());
  }

  static RunningServer start(@TempDir Path dataDirectory) throws IOException {
    return new RunningServer(dataDirectory, Mode.TEST);
  }

  private SeatkeeperServer start(int onPort) throws IOException {
    ServerConfig config = ServerConfig.in(dataDirectory, (stop, _) -> broken = stop.line());
    return SeatkeeperServer.start(
        config
            .withNode(config.node().withTime(time))
            .onPort(onPort)
            .withOrigins(origins)
            .withWorkspace("house", mode),
        payments,
        OUTSIDE);
  }

  /** Backs the node up, does something, and restores it to before that, quarantined. */
  void restoreToBefore(Runnable later, Path backups) throws IOException, InterruptedException {
    server.startBackup(
        new BackupSettings(Files.createDirectory(backups), 50, BackupSettings.KEEP_MILLIS), "n1");
    long point = time.millis();
    time.advance(Duration.ofSeconds(1));
    later.run();
    stop();
    SealingKeys saved = SealingKeys.read(dataDirectory.resolve(SealingKeys.FILE));
    DurableFiles.deleteTree(dataDirectory);
    var _ = ClusterRestore.restore(RestorePoint.find(backups, point), saved, dataDirectory, time);
    startAgain();
  }

  /** Starts the node again as after a restore without the sealing keys. */
  void loseSealingKeys() throws IOException {
    stop();
    Files.delete(dataDirectory.resolve(SealingKeys.FILE));
    startAgain();
    awaitPersonalData();
    Until.holds("a new key signs", () -> get("/v1/signing-keys").contains("\"current\""));
  }

  void awaitPersonalData() {
    Until.holds("the personal data log is open", () -> server.node().personalData().isOpen());
  }

  /** The node's time, which tests may advance. */
  AdjustableTime time() {
    return time;
  }

  /** The key for everything. */
  String secretKey() {
    return secretKey;
  }

  /** The key for browsers. */
  String publicKey() {
    return publicKey;
  }

  String url(String path) {
    return "http://127.0.0.1:" + port + path;
  }

  /** Stops the node; its port stays reserved in name only. */
  void stop() {
    server.close();
  }

  /** Starts the node again on the same port, from what it has on disk. */
  void startAgain() throws IOException {
    server = start(port);
  }

  /** Draws, and puts on sale. */
  void putOnSale(String event, String name, byte[] drawing, String settings) {
    client.putOnSale(event, name, drawing, settings);
  }

  /** Draws. */
  void importDrawing(String chart, byte[] drawing) {
    client.importDrawing(chart, drawing);
  }

  /** Puts another event on sale on a drawing that was used before. */
  void createEvent(String event, String chart, String name, String settings) {
    client.createEvent(event, chart, name, settings);
  }

  /** Posts with the secret key; single quotes stand for double ones. */
  String post(String path, String json) {
    return client.post(path, json);
  }

  String upload(String path, String csv) {
    return client.upload(path, csv);
  }

  /** Puts with the secret key; single quotes stand for double ones. */
  String put(String path, String json) {
    return client.put(path, json);
  }

  /** Patches with the secret key; single quotes stand for double ones. */
  String patch(String path, String json) {
    return client.patch(path, json);
  }

  /** Changes objects of an event; single quotes stand for double ones. */
  String updateObjects(String event, String updates) {
    return client.updateObjects(event, updates);
  }

  /** Reads with the secret key. */
  String get(String path) {
    return client.get(path);
  }

  @Override
  public void close() {
    server.close();
    client.close();
    if (!broken.isEmpty()) {
      throw new AssertionError("the node broke: " + broken);
    }
  }
}
