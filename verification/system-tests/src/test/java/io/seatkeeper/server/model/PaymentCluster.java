package io.seatkeeper.server.model;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.BackupSource;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.http.SavedKeys;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.keys.Hmac;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.server.restore.offline.ClusterRestore;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Real nodes with adjustable time and a backup. Each has its own provider for one fake Stripe. */
final class PaymentCluster implements AutoCloseable {
  static final List<String> METHODS =
      List.of("ideal", "bancontact", "eps", "paypal", "klarna", "link");

  private static final int QUIET_POLLS = 40;
  private static final String SECRET = "whsec_standin";
  private static final StripeKeys KEYS =
      new StripeKeys("sk_test_standin", "pk_test_standin", List.of(SECRET));

  final TestMailServer post = TestMailServer.open();
  final FakeStripeServer stripe = new FakeStripeServer(KEYS.secret());
  final StripeSettings settings =
      StripeSettings.of(KEYS)
          .withUrls(stripe.url(), stripe.url())
          .withRateLimit(100_000, Duration.ofMinutes(1));

  private final AdjustableTime time = new AdjustableTime();
  private final List<TestServer> nodes = new ArrayList<>();
  private final Path directory;
  private String seedAddress = "";
  private int leader;
  private int restores;

  PaymentCluster(Path directory) throws IOException {
    this.directory = directory;
    ServerConfig config = nextConfig();
    try (ClusterSetup setup = new ClusterSetup(config.node())) {
      setup.init(1);
    }
    begin(TestServer.start(config, payments(config)));
    succeeded(leader().put("/v1/payment-methods", JsonObject.of("methods", METHODS).encode()));
  }

  private ServerConfig nextConfig() {
    String name = "n" + (nodes.size() + 1);
    String address = "127.0.0.1:" + FreePort.any();
    seedAddress = nodes.isEmpty() ? address : seedAddress;
    Path data = directory.resolve(name + "-" + restores);
    return TestServer.config(data)
        .withMail(post.settings("https://tickets.example"))
        .withNode(
            TestServer.stableMember(data, ClusterConfig.of(name, address, List.of(seedAddress)))
                .withTime(time));
  }

  private PaymentSettings payments(ServerConfig config) {
    return StripeProvider.settings(settings, config.node().scheduler());
  }

  private void begin(TestServer first) throws IOException {
    nodes.add(first);
    leader = 0;
    first.pinPlacement();
    first.awaitPersonalData();
    first
        .server()
        .startBackup(
            new BackupSettings(
                Files.createDirectories(backup()),
                Duration.ofMinutes(2).toMillis(),
                BackupSettings.KEEP_MILLIS),
            "n1");
  }

  private Path backup() {
    return directory.resolve("backup-" + restores);
  }

  TestServer leader() {
    return nodes.get(leader);
  }

  /** Hands the shards to the other node, whose provider knows nothing or is out of date. */
  void changeLeader() {
    if (nodes.size() == 1) {
      join();
    }
    leader = 1 - leader;
    for (Shard shard : leader().router().shards()) {
      String path = "/v1/cluster/shards/" + shard.name() + "/transfer";
      succeeded(send("POST", path, leader().secretKey(), JsonObject.of("to", "n" + (leader + 1))));
      Until.holds("the other node leads", () -> shard.status().leader() && shard.status().ready());
    }
  }

  private void join() {
    ServerConfig config = nextConfig();
    try (ClusterSetup setup = new ClusterSetup(config.node())) {
      setup.join();
    }
    TestServer second = leader().joinedBy(config, payments(config));
    nodes.add(second);
    second.pinPlacement();
    second.awaitPersonalData();
    Until.holds("the second node is ready", () -> second.get("/health/ready").status() == 200);
  }

  /** Advances the time, and lets the logs see it. */
  void pass(Duration duration) {
    time.advance(duration);
    nodes.forEach(node -> node.advance(Duration.ZERO));
    leader().router().shards().forEach(shard -> shard.submit(Request.unkeyed(new Tick())).join());
  }

  /**
   * Waits until the nodes stop calling Stripe, because a jump in time fails what waits for the log.
   */
  void awaitPaymentChecks() {
    AtomicInteger seen = new AtomicInteger();
    AtomicInteger quietPolls = new AtomicInteger();
    Until.holds(
        "the nodes stop calling Stripe",
        () -> {
          int calls = stripe.calls().size();
          if (seen.getAndSet(calls) != calls) {
            quietPolls.set(0);
          }
          return quietPolls.incrementAndGet() > QUIET_POLLS;
        });
  }

  /** Replaces the nodes with a quarantined one that is restored from the continuous backup. */
  void restore(long wallMillis) throws IOException, InterruptedException {
    nodes.getFirst().closeWithBackup();
    restore(RestorePoint.find(backup(), wallMillis));
  }

  void restore(BackupSource source) throws IOException, InterruptedException {
    TestServer old = leader();
    nodes.forEach(TestServer::close);
    nodes.clear();
    restores++;
    ServerConfig config = nextConfig();
    var _ = ClusterRestore.restore(source, SavedKeys.of(old), config.node().dataDirectory(), time);
    begin(old.joinedBy(config, payments(config)));
  }

  void decideLaterSales(String decision) {
    Response result =
        succeeded(
            send(
                "POST",
                "/v1/restore/reconciliations",
                leader().secretKey(),
                JsonObject.of("decision", decision)));
    Fault.require("all later sales are decided", result.number("pending") == 0, result.body());
  }

  void promote() {
    succeeded(send("POST", "/v1/restore/promotion", leader().secretKey(), new JsonObject()));
  }

  /** Sends a request to the leader, and repeats it for as long as the response asks for that. */
  Response send(String method, String path, String key, @Nullable JsonObject body) {
    Map<String, String> once = TestServer.freshKey();
    List<Response> responses = new ArrayList<>();
    Until.holds(
        method + " " + path + " is answered",
        () -> {
          responses.add(
              leader().send(method, path, key, body == null ? null : body.encode(), once));
          return responses.getLast().status() != 503;
        });
    return responses.getLast();
  }

  /** Gives Stripe's notifications to the test, which may {@link #deliver} them. */
  void interceptNotifications(FakeStripeServer.Webhook receiver) {
    stripe.setWebhook(receiver, SECRET);
  }

  /** Signs a notification by the nodes' time, and sends it to one of them. */
  void deliver(String body, boolean toLeader) {
    long now = time.instant().getEpochSecond();
    byte[] signature =
        Hmac.sign(Hmac.key(SECRET.getBytes(UTF_8)), (now + "." + body).getBytes(UTF_8));
    TestServer node = nodes.get(toLeader ? leader : (leader + 1) % nodes.size());
    succeeded(
        node.send(
            "POST",
            "/v1/payments/webhook",
            null,
            body,
            Map.of("Stripe-Signature", "t=" + now + ",v1=" + HexFormat.of().formatHex(signature))));
  }

  @Override
  public void close() {
    nodes.forEach(TestServer::close);
    stripe.close();
    post.close();
  }
}
