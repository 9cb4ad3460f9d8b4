package io.seatkeeper.server.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.placement.Locality;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.http.SavedKeys;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.restore.offline.ClusterRestore;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A real node with two workspaces, its mail server, and a shop that receives webhooks. */
final class ModelNode implements AutoCloseable {
  static final Duration BACKUP_INTERVAL = Duration.ofMinutes(2);

  private static final int MAX_RUNS = 40;
  private static final int POLLS_PER_BACKUP_ROUND = 1_000;

  final List<Workspace> workspaces = new ArrayList<>();
  final TestMailServer post = TestMailServer.open();
  final RedirectingProvider provider;

  /** The changes that the shop has accepted, by the path that they were sent to. */
  final Map<String, Queue<JsonObject>> delivered = new ConcurrentHashMap<>();

  /** The paths at which the shop was told to resynchronise. */
  final Set<String> toldToResynchronise = ConcurrentHashMap.newKeySet();

  private final HttpServer shop;
  private final UnaryOperator<ClusterConfig> network;
  private final String edgeAddress = "127.0.0.1:" + FreePort.any();
  private final PaymentSettings payments;
  private final Path directory;
  private final Function<Path, ServerConfig> configs;
  private TestServer server;
  private @Nullable TestServer edge;
  private @Nullable TestServer entry;
  private int runs;
  private int restores;

  ModelNode(Path directory, int shards) throws IOException {
    this(directory, shards, UnaryOperator.identity());
  }

  /**
   * @param network may put a link between the nodes
   */
  ModelNode(Path directory, int shards, UnaryOperator<ClusterConfig> network) throws IOException {
    this.network = network;
    shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    shop.createContext("/", this::receive);
    shop.start();
    String address = "127.0.0.1:" + FreePort.any();
    AdjustableTime time = new AdjustableTime();
    this.directory = directory;
    configs =
        data ->
            TestServer.config(data)
                .withNode(
                    TestServer.stableMember(
                            data, network.apply(ClusterConfig.of("n1", address, List.of(address))))
                        .withTime(time))
                .withMail(post.settings("https://tickets.example"));
    ServerConfig config = configs.apply(directory.resolve("data-0"));
    try (ClusterSetup setup = new ClusterSetup(config.node())) {
      setup.init(shards);
    }
    provider = new RedirectingProvider(time);
    payments = PaymentSettings.with(new Providers(provider, null));
    server = TestServer.start(config, payments);
    backUp(server);
    WorkspaceKeys other = WorkspaceKeys.random("other", Mode.TEST, new SecureRandom());
    CreateWorkspace create =
        new CreateWorkspace(
            "other",
            Mode.TEST,
            WorkspaceKeys.hash(other.secretKey()),
            WorkspaceKeys.hash(other.publicKey()),
            Bytes.copyOf("the other workspace's secret".getBytes(UTF_8)));
    server.shard().submit(Request.unkeyed(create)).join();
    furnish("main", server.secretKey(), server.publicKey());
    furnish("other", other.secretKey(), other.publicKey());
    passMailHandover();
  }

  private void furnish(String name, String owner, String browser) {
    create("/v1/charts/hall", Hall.drawing(), owner);
    workspaces.add(withRoles(name, owner, browser));
  }

  Workspace withRoles(String name, String owner, String browser) {
    return new Workspace(
        name, owner, key(owner, "box-office"), key(owner, "reader"), key(owner, "door"), browser);
  }

  private String key(String owner, String role) {
    return (String)
        create("/v1/keys", JsonObject.of("name", role, "role", role), owner).json("key");
  }

  private Response create(String path, JsonObject body, String key) {
    Response response = server.post(path, body.encode(), key);
    assertThat(response.status()).as(response.body()).isEqualTo(201);
    return response;
  }

  /** Like many shops, this one rejects the types that it does not know. */
  private void receive(HttpExchange exchange) throws IOException {
    JsonObject change = new JsonObject(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    if (change.getString("type").equals("workspace.restored")) {
      toldToResynchronise.add(exchange.getRequestURI().getPath());
      exchange.sendResponseHeaders(204, -1);
      exchange.close();
      return;
    }
    boolean known = change.getString("type").startsWith("order.");
    if (known) {
      delivered
          .computeIfAbsent(exchange.getRequestURI().getPath(), _ -> new ConcurrentLinkedQueue<>())
          .add(change);
    }
    exchange.sendResponseHeaders(known ? 204 : 400, -1);
    exchange.close();
  }

  String shopUrl(String path) {
    return "http://127.0.0.1:" + shop.getAddress().getPort() + path;
  }

  TestServer server() {
    return server;
  }

  /** The node that receives the requests. */
  TestServer entry() {
    return entry == null ? cells().getLast() : entry;
  }

  /** Saves a binary response in a file, which the next download replaces. */
  Path download(String key, String path) {
    Path file = directory.resolve("download");
    try (InputStream body = entry().download(path, key)) {
      Files.copy(body, file, StandardCopyOption.REPLACE_EXISTING);
      return file;
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException("the download failed", e);
    }
  }

  /** Restored cells do not forward requests. Null returns to the usual entry. */
  void enterAt(@Nullable TestServer node) {
    entry = node;
  }

  /** Adds a cell in another region, through which all requests then go. */
  void addEdgeCell() {
    ServerConfig config = edgeConfig(directory.resolve("edge"));
    try (ClusterSetup setup = new ClusterSetup(config.node())) {
      setup.join();
    }
    edge = server.joinedBy(config, payments);
    backUp(edge);
    awaitCells();
    passMailHandover();
  }

  /** One node of each cell, the primary cell's first. */
  List<TestServer> cells() {
    return edge == null ? List.of(server) : List.of(server, edge);
  }

  TestServer homeOf(String event) {
    return cells().stream()
        .filter(node -> node.router().shardWithEvent(event) != null)
        .findFirst()
        .orElse(server);
  }

  /** Advances the time, and waits for the periodic tasks of every cell. */
  void advance(Duration duration) {
    server.advance(duration);
    if (edge != null) {
      edge.advance(Duration.ZERO);
    }
  }

  /** Reconnects restored cells. */
  void attachCells() {
    for (TestServer node : edge == null ? List.<TestServer>of() : cells().reversed()) {
      node.admin(setup -> {
        setup.attachCell();
        return true;
      });
    }
    awaitCells();
  }

  private ServerConfig edgeConfig(Path data) {
    ServerConfig usual = configs.apply(data);
    ClusterConfig cluster =
        network
            .apply(
                ClusterConfig.of(
                    "n2", edgeAddress, Objects.requireNonNull(usual.node().cluster()).seeds()))
            .standing(new Locality("far", "", "edge"), true);
    return usual.withNode(TestServer.stableMember(data, cluster).withTime(server.time()));
  }

  void awaitCells() {
    for (TestServer node : edge == null ? List.<TestServer>of() : List.of(server, edge)) {
      Until.holds(
          "the cells are connected",
          () ->
              node.router().cells().active().size() == 2
                  && Stream.of("/v1/events", "/v1/changes?after=now")
                      .allMatch(path ->
                          node.send("GET", path, workspaces.getFirst().owner(), null, Map.of())
                                  .status()
                              == 200));
    }
  }

  /** A name that no earlier run on this node had. */
  String nextRun() {
    return "r" + ++runs;
  }

  /** Whether the next run needs a new node: a node goes live only once. */
  boolean isUsedUp() {
    return runs == MAX_RUNS || workspaces.getFirst().isLive();
  }

  void restart(boolean keepsReadModel) {
    server.close();
    try {
      if (!keepsReadModel) {
        DurableFiles.deleteTree(server.readModel());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server = server.restarted(payments);
    awaitCells();
    backUp(server);
    passMailHandover();
  }

  private void backUp(TestServer node) {
    try {
      long year = Duration.ofDays(365).toMillis();
      node.server()
          .startBackup(
              new BackupSettings(
                  Files.createDirectories(backupOf(node)), BACKUP_INTERVAL.toMillis(), 100 * year),
              node.equals(server) ? "n1" : "n2");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Advances by one backup interval, and by more only if a round was under way and missed it. */
  void advanceUntilEveryShardIsBackedUp() {
    AtomicInteger polls = new AtomicInteger();
    Until.holds(
        "every shard has a backup",
        () -> {
          if (polls.getAndIncrement() % POLLS_PER_BACKUP_ROUND == 0) {
            advance(BACKUP_INTERVAL);
          }
          return server.router().eventShards().stream().allMatch(shard -> isBackedUp(shard.name()));
        });
  }

  private boolean isBackedUp(String shard) {
    try (Stream<Path> files = Files.walk(backupOf(server), 4)) {
      return files.anyMatch(file -> file.resolve("..").normalize().endsWith(shard));
    } catch (IOException | UncheckedIOException _) {
      // The backup has just renamed a file.
      return false;
    }
  }

  private Path backupOf(TestServer node) {
    return directory.resolve((node.equals(server) ? "backup-" : "edge-backup-") + restores);
  }

  /** Stops the node, and replaces it with a quarantined one that is restored to a time. */
  void restore(long wallMillis) {
    cells().forEach(TestServer::closeWithBackup);
    server = restore(server, wallMillis, configs);
    edge = edge == null ? null : restore(edge, wallMillis, this::edgeConfig);
    restores++;
    cells().forEach(this::backUp);
  }

  private TestServer restore(
      TestServer node, long wallMillis, Function<Path, ServerConfig> config) {
    try {
      Path backup = backupOf(node);
      Path data = backup.resolveSibling("from-" + backup.getFileName());
      var _ =
          ClusterRestore.restore(
              RestorePoint.find(backup, wallMillis), SavedKeys.of(node), data, node.time());
      return node.joinedBy(config.apply(data), payments);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException("the restore failed", e);
    }
  }

  /** A member of a cluster sends no mail in its first seconds as the leader. */
  void passMailHandover() {
    cells().forEach(TestServer::awaitPersonalData);
    // The handover begins once the read model answers.
    server.send("GET", "/v1/orders?limit=1", workspaces.getFirst().owner(), null, Map.of());
    advance(Duration.ofSeconds(5));
    advance(Duration.ofSeconds(30));
  }

  @Override
  public void close() {
    cells().reversed().forEach(TestServer::close);
    shop.stop(0);
    post.close();
  }
}
