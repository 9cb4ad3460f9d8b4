package io.seatkeeper.server.restore.offline;

import static io.seatkeeper.server.http.TestShop.succeeded;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.http.SavedKeys;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestBackups;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.restore.laterchanges.LaterErasures;
import io.seatkeeper.server.restore.offline.ClusterRestore.OnLoss;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;

/** A node that sells the event {@code gala} and is backed up, and the node restored from it. */
public final class RestoreFixture implements AutoCloseable {
  public final TestMailServer post = TestMailServer.open();
  public TestServer server;
  public TestShop gala;

  private final MailSettings mail = post.settings("https://tickets.example");
  private final Path directory;
  private final @Nullable ClusterConfig cluster;
  private final AdjustableTime time = new AdjustableTime();
  private long point;
  private int restores;

  public static RestoreFixture start(@TempDir Path directory) throws IOException {
    return new RestoreFixture(directory, null);
  }

  /** The same with a cluster of one node, to which shards can be added. */
  static RestoreFixture inCluster(@TempDir Path directory) throws IOException {
    return new RestoreFixture(
        directory, ClusterConfig.of("n1", "127.0.0.1:" + FreePort.any(), List.of()));
  }

  private RestoreFixture(Path directory, @Nullable ClusterConfig cluster) throws IOException {
    this.directory = directory;
    this.cluster = cluster;
    if (cluster != null) {
      DataDirectory.initialise(directory.resolve("data"), NodeIdentity.founder(1));
    }
    server = TestServer.start(config("data"));
    server.awaitPersonalData();
    Path folder = Files.createDirectory(directory.resolve("backup"));
    long day = Duration.ofDays(1).toMillis();
    server.server().startBackup(new BackupSettings(folder, 100 * day, 100 * day), "n1");
    gala = TestShop.open(server, "gala");
  }

  private ServerConfig config(String name) {
    ServerConfig config = TestServer.config(directory.resolve(name));
    NodeConfig node =
        cluster == null ? config.node() : TestServer.stableMember(directory.resolve(name), cluster);
    return config.withNode(node.withTime(time)).withMail(mail);
  }

  /** The restore goes back to now. */
  public void markRestorePoint() {
    point = server.restorePoint();
  }

  void markAt(long wallMillis) {
    point = wallMillis;
  }

  /**
   * Stops the node, and starts one that is restored to the mark.
   *
   * @param quarantined false to promote it at once
   */
  public ClusterRestore.Report restore(boolean quarantined)
      throws IOException, InterruptedException {
    return restore(quarantined, OnLoss.FAIL);
  }

  ClusterRestore.Report restore(boolean quarantined, OnLoss onLoss)
      throws IOException, InterruptedException {
    if (restores == 0) {
      server.closeWithBackup();
    } else {
      server.close();
    }
    String data = "restored-" + ++restores;
    RestorePoint source = RestorePoint.find(directory.resolve("backup"), point);
    ClusterRestore.Report report =
        ClusterRestore.restore(
            source,
            SavedKeys.of(server),
            directory.resolve(data),
            time,
            new LaterErasures(),
            onLoss);
    server = server.joinedBy(config(data));
    server.awaitPersonalData();
    if (!quarantined) {
      TestBackups.promote(server);
    }
    gala = gala.on(server);
    return report;
  }

  /** A paid order, whose buyer has the tickets by email. */
  public Opened buy(String buyer, String... seats) {
    Opened order = open(buyer, seats);
    succeeded(gala.step(order, "payments", "{\"payment\":\"charge-" + order.order() + "\"}"));
    awaitMails(buyer, 1);
    return order;
  }

  public Opened open(String buyer, String... seats) {
    Opened order = gala.order(seats);
    send(
        "PUT",
        path(order, "/buyer"),
        "{\"name\":\"Buyer\",\"mail\":\"" + buyer + "@example.org\"}");
    return order;
  }

  /** Waits until a buyer has so many emails and the node has noted that; returns them. */
  public List<TestMailServer.Received> awaitMails(String buyer, int count) {
    String address = buyer + "@example.org";
    server.advanceUntil(
        "the email is sent and noted",
        Duration.ofMillis(300),
        () ->
            post.emailsTo(address).size() >= count
                && !send("POST", "/v1/people/copy", "{\"mail\":\"" + address + "\"}")
                    .body()
                    .contains("\"waiting\""));
    return post.emailsTo(address);
  }

  public String path(Opened order, String rest) {
    return gala.path(order, rest);
  }

  public Response get(String path) {
    return send("GET", path, null);
  }

  /** A request with the owner's key that must succeed. */
  public Response send(String method, String path, @Nullable String body) {
    Map<String, String> headers = Map.of("Idempotency-Key", UUID.randomUUID().toString());
    return succeeded(server.send(method, path, server.secretKey(), body, headers));
  }

  public Response decide(String decision, Opened... orders) {
    JsonObject body = JsonObject.of("decision", decision);
    if (orders.length > 0) {
      body.put("orders", Stream.of(orders).map(Opened::order).toList());
    }
    return send("POST", "/v1/restore/reconciliations", body.encode());
  }

  public Response decideChange(String decision, String change) {
    JsonObject body = JsonObject.of("decision", decision, "changes", List.of(change));
    return send("POST", "/v1/restore/reconciliations", body.encode());
  }

  @Override
  public void close() {
    server.close();
    post.close();
  }
}
