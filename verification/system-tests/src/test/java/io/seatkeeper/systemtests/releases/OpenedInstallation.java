package io.seatkeeper.systemtests.releases;

import static io.seatkeeper.systemtests.releases.SavedInstallation.STRIPE_PUBLISHABLE;
import static io.seatkeeper.systemtests.releases.SavedInstallation.STRIPE_SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.backup.BackupCopier;
import io.seatkeeper.replication.backup.BackupDecryption;
import io.seatkeeper.replication.backup.BackupSource;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.placement.Locality;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.certificate.AcmeSettings;
import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.server.restore.offline.ClusterRestore;
import io.seatkeeper.server.webhooks.client.WebhookUrlPolicy;
import io.seatkeeper.server.workspace.connections.IntegrationFileSettings;
import io.seatkeeper.systemtests.releases.SavedInstallation.Manifest;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The current build on a release's files. Its clock continues where the release's stopped, so that
 * nothing has expired, whenever the test runs.
 */
final class OpenedInstallation implements AutoCloseable {
  final Manifest manifest;
  final List<Read> reads;
  final AdjustableTime time;
  final TestMailServer smtp = TestMailServer.open();

  private final SavedInstallation saved;
  private final Layout layout;
  private final String part;
  private final FakeStripeServer stripe = new FakeStripeServer(STRIPE_SECRET);
  private final Map<NodePlan, NodeConfig> configs = new LinkedHashMap<>();
  private final List<SeatkeeperServer> servers = new ArrayList<>();
  private final List<String> fatalErrors = new CopyOnWriteArrayList<>();

  /**
   * @param part the data directory or backup of each node that is used
   */
  OpenedInstallation(SavedInstallation saved, Layout layout, String part) throws IOException {
    this.saved = saved;
    this.part = part;
    this.layout = layout;
    this.manifest = saved.manifest();
    this.reads = saved.reads(part);
    this.time = new AdjustableTime(manifest.savedAt());
    stripe.load(manifest.stripe());
  }

  /** Starts each node on its saved data directory. */
  void open() throws IOException {
    configure(part);
    if (layout != Layout.STANDALONE) {
      // Unpacked files are a copy, from which a member does not start. They stand for the
      // originals.
      for (NodeConfig config : configs.values()) {
        try (DataDirectory directory = DataDirectory.openMember(config.dataDirectory())) {
          directory.invalidateCopies();
          directory.peerAges().clearAges();
        }
      }
    }
    start();
  }

  /**
   * Restores each node from its backup, and starts it in quarantine.
   *
   * @param until null for the backup's end
   */
  void restore(@Nullable Instant until) throws IOException, InterruptedException {
    configure("restored");
    for (var node : configs.entrySet()) {
      Path backup = decrypted(saved.part(node.getKey(), part));
      BackupSource source =
          RestorePoint.isContinuousBackup(backup)
              ? RestorePoint.find(backup, until == null ? null : until.toEpochMilli(), false)
              : new FullBackup(backup);
      assertThat(source.condition().damage()).isEmpty();
      assertThat(source.condition().losses()).isEmpty();
      var _ =
          ClusterRestore.restore(source, SealingKeys.NONE, node.getValue().dataDirectory(), time);
    }
    start();
  }

  private Path decrypted(Path backup) throws IOException {
    if (!BackupDecryption.isNeeded(backup)) {
      return backup;
    }
    Path plain = backup.resolveSibling("decrypted");
    new BackupCopier(new BackupDecryption(saved.backupKey()), BackupKeys.NONE)
        .copy(backup, plain, false);
    return plain;
  }

  /** Applies the later sales, ends the quarantine and attaches cells, as the manual says. */
  void finishRestore() {
    servers.reversed().forEach(server -> api(server).finishRestore());
    if (layout == Layout.CELLS) {
      for (SeatkeeperServer server : servers.reversed()) {
        try (ClusterSetup admin = new ClusterSetup(server.config().node())) {
          admin.attachCell();
        }
      }
    }
  }

  /** A standalone node does this by itself. */
  void switchFeatureVersion() {
    for (SeatkeeperServer server : servers.reversed()) {
      for (Shard shard : server.node().router().shards()) {
        if (layout != Layout.STANDALONE) {
          try (ClusterSetup admin = new ClusterSetup(server.config().node())) {
            admin.switchFeatureVersion(shard.name(), SeatEngine.NEWEST_FEATURE_VERSION);
          }
        }
        Until.holds(
            shard.name() + " has the newest feature version",
            () -> shard.read(ShardView::featureVersion) == SeatEngine.NEWEST_FEATURE_VERSION);
      }
    }
  }

  void awaitConversion() {
    Until.holds(
        "all changed orders store their tickets and receipts",
        () ->
            servers.stream()
                .flatMap(server -> server.node().router().shards().stream())
                .allMatch(
                    shard -> shard.read(view -> view.indexes().unconvertedOrders().isEmpty())));
  }

  void restart() throws IOException {
    stop();
    start();
  }

  /** Sells through the primary cell, with everything that the current build has. */
  Shop shop() {
    return new Shop(api(servers.getFirst()), stripe, SeatEngine.NEWEST_FEATURE_VERSION);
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

  /** The first release with disputes left a lost one unrefunded, and a task now records that. */
  void awaitRefundOfLostDispute() {
    Api api = shop().api();
    String order = "/v1/events/cards/orders/" + lostDispute();
    Until.holds(
        "the whole payment counts as refunded", () -> api.get(order).getLong("refunded") == 6749);
  }

  /** The reference of the order whose dispute the release saw lost. */
  String lostDispute() {
    return reads.stream()
        .filter(read -> read.path().equals("/v1/disputes"))
        .flatMap(read -> Shop.objects(read.json().getJsonArray("items")))
        .filter(dispute -> dispute.getString("state").equals("lost"))
        .findFirst()
        .orElseThrow()
        .getString("order");
  }

  private Api api(SeatkeeperServer server) {
    return new Api(server.port(), manifest.held().getString("secretKey"));
  }

  private void configure(String dataDirectory) {
    List<String> addresses =
        layout.nodes().stream().map(_ -> "127.0.0.1:" + FreePort.any()).toList();
    for (NodePlan node : layout.nodes()) {
      Path data = saved.part(node, dataDirectory);
      ClusterConfig cluster =
          ClusterConfig.of(node.name(), addresses.get(configs.size()), addresses)
              .standing(new Locality(node.region(), "", node.cell()), true);
      NodeConfig config =
          layout == Layout.STANDALONE
              ? NodeConfig.in(data)
              : TestServer.stableMember(data, cluster);
      configs.put(node, config.withTime(time));
    }
  }

  private void start() throws IOException {
    StripeSettings keyFile =
        layout.goesLive(manifest.version())
            ? null
            : StripeSettings.of(
                    new StripeKeys(
                        STRIPE_SECRET,
                        STRIPE_PUBLISHABLE,
                        List.of(SavedInstallation.STRIPE_WEBHOOK)))
                .withFake(stripe.url());
    for (NodeConfig node : configs.values()) {
      servers.add(
          SeatkeeperServer.start(
              ServerConfig.in(node.dataDirectory(), (stop, _) -> fatalErrors.add(stop.line()))
                  .withNode(node)
                  .onPort(0)
                  .withMail(smtp.settings(SavedInstallation.PAGES)),
              StripeProvider.settings(keyFile, node.scheduler()),
              new IntegrationFileSettings(
                  stripe.url(),
                  AcmeSettings.OFF,
                  WebhookUrlPolicy.allowingHosts(List.of("127.0.0.1")))));
    }
    servers.forEach(server -> Until.holds("the node is ready", server::isReady));
    shop().receiveStripeEvents(time);
  }

  private void stop() {
    servers.reversed().forEach(SeatkeeperServer::close);
    servers.clear();
  }

  @Override
  public void close() {
    stop();
    stripe.close();
    smtp.close();
    assertThat(fatalErrors).isEmpty();
  }
}
