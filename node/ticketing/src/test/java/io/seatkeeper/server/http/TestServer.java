package io.seatkeeper.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeConfig.StallTimeouts;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.backup.BackupEncryption;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.personaldata.PersonalDataLog;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.certificate.AcmeSettings;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.moves.shards.PlacementGroupMoveStep;
import io.seatkeeper.server.moves.shards.PlacementGroupMover;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.SeatsioWire;
import io.seatkeeper.server.state.commands.SetupListener;
import io.seatkeeper.server.state.readmodel.ReadModel;
import io.seatkeeper.server.webhooks.client.WebhookUrlPolicy;
import io.seatkeeper.server.workspace.connections.IntegrationFileSettings;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;

/** A real node on a free port, with a client that speaks to it over loopback. */
public final class TestServer implements AutoCloseable {
  private static final AtomicLong KEYS = new AtomicLong();
  private static final String CROWDED = "More buyers are arriving than this node admits.";

  /** Not longer: the last node to stop has no majority, and waits about this long to learn it. */
  private static final long STABLE_MILLIS = 5_000;

  /** Whatever a test's owner connects, nothing leaves this machine. */
  private static final IntegrationFileSettings NOTHING_OUTSIDE =
      new IntegrationFileSettings(
          "http://127.0.0.1:9",
          AcmeSettings.OFF,
          WebhookUrlPolicy.allowingHosts(List.of("127.0.0.1")));

  private final ServerConfig config;
  private final SeatkeeperServer server;
  private final WorkspaceKeys keys;
  private final TestClient client;

  private TestServer(ServerConfig config, SeatkeeperServer server, WorkspaceKeys keys) {
    this.config = config;
    this.server = server;
    this.keys = keys;
    this.client = new TestClient(server.port());
  }

  /** A fresh node with a test workspace. */
  public static TestServer start(@TempDir Path dataDirectory) {
    return start(config(dataDirectory));
  }

  /** The same with a time that {@link #advance} moves. */
  public static TestServer startAdjustable(@TempDir Path dataDirectory) {
    return start(adjustableConfig(dataDirectory));
  }

  /** A fresh node. */
  public static TestServer start(ServerConfig config) {
    return start(
        config,
        PlacementGroupMoveStep.Listener.NONE,
        PlacementGroupMover.EVERY_MILLIS,
        SetupListener.NONE);
  }

  /** A fresh node of whose moves and creations a test hears. */
  public static TestServer start(
      ServerConfig config,
      PlacementGroupMoveStep.Listener steps,
      long movesEveryMillis,
      SetupListener setups) {
    return start(
        config, steps, movesEveryMillis, setups, PaymentSettings.builtIn(config.node().time()));
  }

  /** The same, and somebody else takes its buyers' money. */
  public static TestServer start(
      ServerConfig config,
      PlacementGroupMoveStep.Listener steps,
      long movesEveryMillis,
      SetupListener setups,
      PaymentSettings payments) {
    try {
      SeatkeeperServer server =
          SeatkeeperServer.start(
              config, steps, movesEveryMillis, setups, payments, NOTHING_OUTSIDE, _ -> false);
      return new TestServer(config, server, Objects.requireNonNull(server.freshKeys()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A fresh node whose buyers' money somebody else takes. */
  public static TestServer start(ServerConfig config, PaymentSettings payments) {
    return start(
        config,
        PlacementGroupMoveStep.Listener.NONE,
        PlacementGroupMover.EVERY_MILLIS,
        SetupListener.NONE,
        payments);
  }

  /** Another node of this one's cluster. */
  public TestServer joinedBy(ServerConfig config) {
    return joinedBy(config, PaymentSettings.builtIn(config.node().time()));
  }

  /** Another node of this one's cluster, or one that goes on with what this one has left. */
  public TestServer joinedBy(ServerConfig config, PaymentSettings payments) {
    return reopen(config, payments, keys);
  }

  static TestServer reopen(ServerConfig config, PaymentSettings payments, WorkspaceKeys keys) {
    try {
      return new TestServer(
          config, SeatkeeperServer.start(config, payments, NOTHING_OUTSIDE), keys);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Stops this node and starts it again on its data directory. */
  public TestServer restarted(PaymentSettings payments) {
    close();
    return joinedBy(config, payments);
  }

  /** A node as tests want it. */
  public static ServerConfig config(Path dataDirectory) {
    return ServerConfig.in(
            dataDirectory,
            (stop, cause) -> {
              throw new AssertionError("the node broke: " + stop.line(), cause);
            })
        .onPort(0)
        .withBounds(HttpBounds.DEFAULT)
        .withWorkspace("main", Mode.TEST);
  }

  /** The same with a time that {@link #advance} moves. A restart must use the same config. */
  public static ServerConfig adjustableConfig(Path dataDirectory) {
    ServerConfig config = config(dataDirectory);
    return config.withNode(config.node().withTime(new AdjustableTime()));
  }

  /**
   * A member of a cluster for tests that are not about failover: a leader on a busy machine is not
   * taken for a dead one.
   */
  public static NodeConfig stableMember(Path dataDirectory, ClusterConfig cluster) {
    StallTimeouts usual = StallTimeouts.DEFAULT;
    return NodeConfig.in(dataDirectory)
        .withStallTimeouts(
            new StallTimeouts(usual.stuckMillis(), usual.standstillMillis(), STABLE_MILLIS))
        .inCluster(cluster.withElectionTimeouts(cluster.firstElectionMillis(), STABLE_MILLIS));
  }

  /** The node's time source. */
  public TimeSource time() {
    return config.node().time();
  }

  /**
   * Advances the node's time and waits until each periodic task that became due has run. What a
   * task hands to another thread, such as a mail, may still be under way.
   */
  public void advance(Duration duration) {
    if (!(time() instanceof AdjustableTime time)) {
      throw new IllegalStateException("start the node with adjustableConfig");
    }
    time.advance(duration);
    long nanos = time.nanos();
    Until.holds(
        "the periodic tasks have run", () -> config.node().scheduler().hasCaughtUpTo(nanos));
  }

  /** Advances in steps until a condition holds. */
  public void advanceUntil(String what, Duration step, BooleanSupplier condition) {
    Until.holds(
        what,
        () -> {
          if (condition.getAsBoolean()) {
            return true;
          }
          advance(step);
          return false;
        });
  }

  /** What came back. */
  public record Response(int status, Map<String, List<String>> headers, String body) {
    /** A header's first value, or an empty text. */
    public String header(String name) {
      List<String> values = headers.get(name);
      return values == null ? "" : values.getFirst();
    }

    /** The body as a JSON object. */
    @SuppressWarnings("unchecked")
    public Map<String, Object> json() {
      return (Map<String, Object>) Json.type(Object.class).fromJson(body);
    }

    /** One of the body's fields. */
    public Object json(String field) {
      Object value = json().get(field);
      if (value == null) {
        throw new AssertionError("no field " + field + " in " + body);
      }
      return value;
    }

    /** One of the body's numbers. */
    public long number(String field) {
      return ((Number) json(field)).longValue();
    }

    /** One of the body's lists. */
    @SuppressWarnings("unchecked")
    public List<Object> list(String field) {
      return (List<Object>) json(field);
    }

    /** The problem's code, or an empty text. */
    public String code() {
      return body.isEmpty() ? "" : String.valueOf(json().get("code"));
    }
  }

  public String secretKey() {
    return keys.secretKey();
  }

  public String publicKey() {
    return keys.publicKey();
  }

  public int port() {
    return server.port();
  }

  /** The origin at which a browser opens its pages. */
  public String pages() {
    return "http://localhost:" + port();
  }

  public ShardRouter router() {
    return server.router();
  }

  public Shard shard() {
    return server.shard();
  }

  /**
   * What its shard holds, apart from times. Waits for the log of personal data first: the node
   * notes its members there by itself, some time after its start.
   */
  public long contentHash() {
    awaitPersonalData();
    return shard().read(ShardView::contentHash);
  }

  /** The log of personal data, once it is open. */
  public PersonalDataLog personalData() {
    awaitPersonalData();
    return server.node().personalData();
  }

  /** Keeps voters and leaders where they are, as during a rush. */
  public void pinPlacement() {
    server.node().placement().orElseThrow().pauseDuringRush(_ -> true);
  }

  /** Runs an admin command against the node's cluster. */
  public <T> T admin(Function<ClusterSetup, T> command) {
    try (ClusterSetup setup = new ClusterSetup(config.node())) {
      return command.apply(setup);
    }
  }

  public List<String> addShards(int count) {
    return admin(setup -> setup.addShards(count));
  }

  public void move(String group, String shard) {
    try (ClusterSetup setup = new ClusterSetup(config.node())) {
      setup.move(group, shard);
    }
  }

  /** The name of the shard that sells an event. */
  public String shardOf(String event) {
    return Objects.requireNonNull(router().shardWithEvent(event)).name();
  }

  /** The folder of the node's read model. */
  public Path readModel() {
    return config.node().dataDirectory().resolve(ReadModel.FOLDER);
  }

  /** A PUT with the secret key. */
  public Response put(String path, String body) {
    return send("PUT", path, secretKey(), body, Map.of());
  }

  /** Waits for the log of personal data, which opens later than the API. */
  public void awaitPersonalData() {
    Until.holds("the log of personal data is open", () -> server.node().personalData().isOpen());
  }

  /** The routes of the API's own description. */
  public List<Route> routes() {
    return allRoutes().stream()
        .filter(route -> !SeatsioWire.isSeatsioPath(route.template()))
        .toList();
  }

  /** The same with those for clients of Seats.io. */
  public List<Route> allRoutes() {
    return server.routes();
  }

  public SeatkeeperServer server() {
    return server;
  }

  /** A time after every entry so far and before all later ones. Needs adjustable time. */
  public long restorePoint() {
    AdjustableTime time = (AdjustableTime) time();
    long point = time.millis() + 1;
    time.advance(Duration.ofMillis(3));
    return point;
  }

  /** Makes a full backup, as {@code admin backup} does of a standalone node. */
  public void backUpTo(Path target) throws IOException, InterruptedException {
    TestBackups.write(this, target, BackupEncryption.NONE);
  }

  /** Stops the node, whose backup then reaches up to now in every log. */
  public void closeWithBackup() {
    for (Shard shard : server.router().shards()) {
      // A follower gets the reply before it has the entry.
      var token = shard.submit(Request.unkeyed(new Tick())).join().token();
      shard.await(token, Duration.ofSeconds(30)).join();
    }
    close();
  }

  /** A GET with the secret key. */
  public Response get(String path) {
    return send("GET", path, secretKey(), null, Map.of());
  }

  /** A POST with the secret key and a new idempotency key. */
  public Response post(String path, String body) {
    return send("POST", path, secretKey(), body, freshKey());
  }

  /** A POST with some key and a new idempotency key. */
  public Response post(String path, String body, @Nullable String key) {
    return send("POST", path, key, body, freshKey());
  }

  /** A PATCH with the secret key and a new idempotency key. */
  public Response patch(String path, String body) {
    return send("PATCH", path, secretKey(), body, freshKey());
  }

  /** A DELETE with the secret key. */
  public Response delete(String path) {
    return send("DELETE", path, secretKey(), null, Map.of());
  }

  /** A header with an idempotency key that nobody has used. */
  public static Map<String, String> freshKey() {
    return Map.of("Idempotency-Key", "k-" + KEYS.incrementAndGet());
  }

  /** Any request. */
  public Response send(
      String method,
      String path,
      @Nullable String key,
      @Nullable String body,
      Map<String, String> headers) {
    return sendBytes(method, path, key, body == null ? null : body.getBytes(UTF_8), headers);
  }

  /** Any request with any bytes. */
  public Response sendBytes(
      String method,
      String path,
      @Nullable String key,
      byte @Nullable [] body,
      Map<String, String> headers) {
    // On a busy machine a node takes a few for a crowd.
    return client.whileUnavailable(CROWDED, () -> client.send(method, path, key, body, headers));
  }

  /** From now on nobody asks again who was not let in. */
  public TestServer withoutRetries() {
    client.stopRetrying();
    return this;
  }

  /** Stores a picture and gives its name. */
  public String sendPicture(byte[] picture) {
    Response stored =
        sendBytes(
            "POST", "/v1/pictures", secretKey(), picture, Map.of("Content-Type", "image/webp"));
    if (stored.status() != 201) {
      throw new AssertionError("no picture: " + stored);
    }
    return (String) stored.json("picture");
  }

  /** What the shop downloads, as it comes. */
  public InputStream download(String path) throws IOException, InterruptedException {
    return download(path, secretKey());
  }

  public InputStream download(String path, String key) throws IOException, InterruptedException {
    return client.download(path, key);
  }

  /** Imports the small test venue as {@code house} and puts an event of it on sale. */
  public void createEvent(String event) {
    Response chart = get("/v1/charts/house");
    if (chart.status() != 200) {
      make("chart", "/v1/charts/house", TestVenue.DRAWING, secretKey());
    }
    String body = "{\"key\":\"" + event + "\",\"chart\":\"house\",\"name\":\"Show\"}";
    make("event", "/v1/events", body, secretKey());
  }

  /** A new hold token, made with the public key. */
  public String token() {
    return (String) make("token", "/v1/hold-tokens", "{}", publicKey()).json("holdToken");
  }

  /** Asks again where nobody leads for a moment, as it is in a cluster on a busy machine. */
  private Response make(String what, String path, String body, String key) {
    Map<String, String> once = freshKey();
    Response response = client.whileUnavailable("", () -> send("POST", path, key, body, once));
    if (response.status() != 201) {
      throw new AssertionError("no " + what + ": " + response);
    }
    return response;
  }

  @Override
  public void close() {
    client.close();
    server.close();
  }

  public void moveToCell(String group, String cell) {
    admin(setup -> {
      setup.moveToCell(group, cell);
      return true;
    });
  }

  /** Without the network, which the test may cut meanwhile. */
  public void moveToCellDirectly(String group, String cell) throws InterruptedException {
    var _ = server().node().cells().orElseThrow().operations().move(group, cell);
  }
}
