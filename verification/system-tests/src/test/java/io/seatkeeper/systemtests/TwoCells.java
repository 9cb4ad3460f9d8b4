package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.placement.Locality;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.CellMove.Phase;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestBackups;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.restore.laterchanges.LaterErasures;
import io.seatkeeper.server.restore.offline.ClusterRestore;
import io.seatkeeper.server.restore.offline.ClusterRestore.OnLoss;
import io.seatkeeper.testbed.faults.SlowLink;
import io.seatkeeper.testsupport.NodeFiles;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A primary cell in Europe and a cell in America, in this process, behind links that can be cut.
 */
final class TwoCells implements AutoCloseable {
  private static final String BEHIND_LINK = "127.0.0.2";

  final TestMailServer smtp = TestMailServer.open();
  final Path folder;
  TestServer eu;
  TestServer us;

  /** A position in the change feed from before the second cell. */
  final String earlyCursor;

  private final AdjustableTime time = new AdjustableTime();
  private final @Nullable TlsFiles tls;
  private final List<SlowLink> links = new ArrayList<>();
  private final List<String> seeds = new ArrayList<>();

  /** The event {@code early} is on sale before the second cell is added. */
  TwoCells(Path folder, int shards, @Nullable TlsFiles tls) throws IOException {
    this(folder, shards, tls, PaymentSettings::builtIn);
  }

  TwoCells(
      Path folder,
      int shards,
      @Nullable TlsFiles tls,
      Function<TimeSource, PaymentSettings> payments)
      throws IOException {
    this.folder = folder;
    this.tls = tls;
    ServerConfig first = config("eu1", "europe", "");
    try (ClusterSetup setup = new ClusterSetup(first.node())) {
      setup.init(shards);
    }
    eu = TestServer.start(first, payments.apply(time));
    TestShop.open(eu, "early");
    earlyCursor = (String) eu.get("/v1/changes?after=now").json("cursor");
    us = eu.joinedBy(join("us1", "america", "us"), payments.apply(time));
    awaitConnected();
  }

  ServerConfig join(String name, String region, String cell) throws IOException {
    ServerConfig config = config(name, region, cell);
    try (ClusterSetup setup = new ClusterSetup(config.node())) {
      setup.join();
    }
    return config;
  }

  private ServerConfig config(String name, String region, String cell) throws IOException {
    int port = FreePort.any();
    links.add(
        SlowLink.between(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
            new InetSocketAddress(InetAddress.ofLiteral(BEHIND_LINK), port),
            Duration.ZERO));
    seeds.add("localhost:" + port);
    ClusterConfig cluster =
        new ClusterConfig(
            name,
            new Locality(region, "", cell),
            seeds.getLast(),
            BEHIND_LINK,
            seeds.subList(0, 1),
            true,
            ClusterConfig.VOTERS,
            ClusterConfig.REPAIR_AFTER_MILLIS,
            ClusterConfig.ELECTION_TIMEOUT_MILLIS,
            ClusterConfig.ELECTION_TIMEOUT_MILLIS,
            tls);
    Path data = folder.resolve(name);
    return TestServer.config(data)
        .withNode(TestServer.stableMember(data, cluster).withTime(time))
        .withMail(smtp.settings("https://tickets.example"));
  }

  /** Starts and promotes a restored copy of a cell, at a new address. */
  TestServer restore(Path backup, String name, String region, String cell) throws IOException {
    return restore(backup, name, region, cell, new LaterErasures());
  }

  TestServer restore(Path backup, String name, String region, String cell, LaterErasures erasures)
      throws IOException {
    ServerConfig config = config(name, region, cell);
    try {
      var _ =
          ClusterRestore.restore(
              new FullBackup(backup),
              SealingKeys.NONE,
              config.node().dataDirectory(),
              time,
              erasures,
              OnLoss.FAIL);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    return TestBackups.promote(eu.joinedBy(config));
  }

  Path backUp(TestServer node, String name) {
    Path target = folder.resolve(name);
    return node.admin(setup -> {
      try {
        setup.backup(target);
        return target;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  static void attach(TestServer node) {
    node.admin(setup -> {
      setup.attachCell();
      return true;
    });
  }

  void cut() {
    cutLinks();
    for (TestServer node : List.of(eu, us)) {
      Until.holds(
          "the cut is noticed",
          () -> node.get("/v1/events").status() == 503 && node.get("/v1/changes").status() == 503);
    }
  }

  void heal() {
    links.forEach(SlowLink::heal);
    awaitConnected();
  }

  void awaitConnected() {
    for (TestServer node : List.of(eu, us)) {
      Until.holds(
          "the cells are connected",
          () ->
              node.router().cells().active().size() == 2
                  && node.get("/v1/events").status() == 200
                  && node.get("/v1/changes").status() == 200);
    }
  }

  static Response createIn(TestServer node, String key, String region) {
    return node.post(
        "/v1/events", JsonObject.of("key", key, "chart", "house", "region", region).encode());
  }

  static TestShop open(TestServer node, String key, String region) {
    succeeded(createIn(node, key, region));
    succeeded(node.put("/v1/events/" + key + "/prices", TestShop.PRICES));
    return new TestShop(node, key, 600_000);
  }

  static Opened buy(TestShop shop, String seat, String mail) {
    Opened order = shop.order(seat);
    succeeded(
        shop.server()
            .put(
                shop.path("/orders/" + order.order() + "/buyer"),
                JsonObject.of("mail", mail, "name", "Test Buyer").encode()));
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    return order;
  }

  /** A new sender first leaves some time to its predecessor. */
  void awaitEmail(String address) {
    Until.holds(
        "an email to " + address,
        () -> {
          time.advance(Duration.ofMillis(100));
          return !smtp.emailsTo(address).isEmpty();
        });
  }

  /** One field of each item in a list. */
  static List<String> column(Response list, String field) {
    return succeeded(list).list("items").stream()
        .map(item -> String.valueOf(((Map<?, ?>) item).get(field)))
        .toList();
  }

  @Override
  public void close() {
    us.close();
    eu.close();
    links.forEach(SlowLink::close);
    smtp.close();
  }

  List<Path> filesWith(String node, String text) {
    return NodeFiles.containing(folder.resolve(node), text);
  }

  /** Does not wait until the cells notice. */
  void cutLinks() {
    links.forEach(SlowLink::cut);
  }

  static Phase phaseIn(TestServer node, String group) {
    CellMove move = node.shard().read(view -> CellMove.readFrom(view, group));
    return move == null ? Phase.HOME : move.phase();
  }
}
