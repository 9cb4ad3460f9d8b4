package io.seatkeeper.systemtests.releases;

import static io.seatkeeper.systemtests.releases.SavedInstallation.CONTINUOUS_BACKUP;
import static io.seatkeeper.systemtests.releases.SavedInstallation.DATA;
import static io.seatkeeper.systemtests.releases.SavedInstallation.FULL_BACKUP;
import static io.seatkeeper.systemtests.releases.SavedInstallation.QUARANTINED_DATA;
import static io.seatkeeper.systemtests.releases.SavedInstallation.RESTORED_DATA;
import static io.seatkeeper.systemtests.releases.SavedInstallation.STRIPE_PUBLISHABLE;
import static io.seatkeeper.systemtests.releases.SavedInstallation.STRIPE_SECRET;
import static io.seatkeeper.systemtests.releases.SavedInstallation.STRIPE_WEBHOOK;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.systemtests.releases.SavedInstallation.Manifest;
import io.seatkeeper.testbed.faults.ClockSkewInjector;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Has a release's own program sell the {@link Season}, and saves its files and responses. {@code
 * verification/releases/save} runs it.
 */
final class ReleaseWriter implements AutoCloseable {
  /** Lets background tasks and the continuous backup finish. Old releases cannot be asked. */
  private static final Duration SETTLING = Duration.ofSeconds(8);

  private final ProgramClasspath build;
  private final int version;
  private final Layout layout;
  private final Path work = Files.createTempDirectory("seatkeeper-release-");
  private final SavedInstallation saved =
      new SavedInstallation(Files.createDirectory(work.resolve("saved")));
  private final ClockSkewInjector clock = ClockSkewInjector.open(work);
  private final FakeStripeServer stripe = new FakeStripeServer(STRIPE_SECRET);
  private final TestMailServer smtp = TestMailServer.open();
  private final Map<NodePlan, ReleaseNode> nodes = new LinkedHashMap<>();
  private final JsonObject held = new JsonObject();

  private ReleaseWriter(ProgramClasspath build, int version, Layout layout) throws Exception {
    this.build = build;
    this.version = version;
    this.layout = layout;
    stripe.allowOptionsAtConfirmation();
  }

  /** Takes the release's name and its {@code seatkeeper-server.jar}. */
  public static void main(String[] arguments) throws Exception {
    ProgramClasspath build = ProgramClasspath.at(Path.of(arguments[1]));
    int version = newestFeatureVersion(build);
    for (Layout layout : Layout.savedAt(version)) {
      Path zip = SavedInstallation.zipOf(arguments[0], layout);
      if (Files.exists(zip)) {
        System.out.println(zip + " exists, and is never replaced.");
        continue;
      }
      try (ReleaseWriter writer = new ReleaseWriter(build, version, layout)) {
        System.out.println("Writing " + zip + " in " + writer.work);
        writer.write(zip);
      }
    }
  }

  private static int newestFeatureVersion(ProgramClasspath build) throws Exception {
    String output = ReleaseNode.run(build, Map.of(), List.of("--version"));
    Matcher version = Pattern.compile("versions up to (\\d+)").matcher(output);
    if (!version.find()) {
      throw new IOException("The build names no feature version: " + output);
    }
    return Integer.parseInt(version.group(1));
  }

  private void write(Path zip) throws Exception {
    clock.step(Season.PAST.negated());
    ReleaseNode primary = startNodes();
    Shop shop = openShop(primary);
    Season season = new Season(shop, smtp, held);
    season.sellPastEvent();
    settle();

    nodes.values().forEach(ReleaseNode::close);
    // Backups take times from their files, which only the machine's clock sets.
    clock.restore();
    startAll();
    season.openSales(layout == Layout.CELLS ? ",'region':'america'" : "");
    moveEvent(primary);
    awaitArchive();
    season.startCheckouts();
    // A backup takes snapshots. So a cluster has its sales in those, and a standalone node in logs.
    if (layout != Layout.STANDALONE) {
      backUp(work.resolve("discarded"));
    }
    settle();
    Instant restorePoint = now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(2);
    settle();
    season.sellAfterTheRestorePoint();
    settle();
    saved.write(DATA, ReadRecorder.record(shop, held));
    settle();

    saveFiles(restorePoint);
    saved.write(new Manifest(version, now(), restorePoint, held, stripe.save()));
    saved.pack(zip);
    close();
    DurableFiles.deleteTree(work);
  }

  private ReleaseNode startNodes() throws Exception {
    String seed = "127.0.0.1:" + FreePort.any();
    String recipients =
        layout != Layout.STANDALONE && version >= Since.ARCHIVE ? createBackupKey() : "";
    for (NodePlan plan : layout.nodes()) {
      ReleaseNode node = new ReleaseNode(build, clock.environment(), work.resolve(plan.name()));
      nodes.put(plan, node);
      configureServices(node, recipients);
      if (plan.equals(NodePlan.SECOND_CELL)) {
        configureMember(node, plan, "127.0.0.1:" + FreePort.any(), seed);
        node.admin("join");
      } else if (layout != Layout.STANDALONE) {
        configureMember(node, plan, seed, seed);
        node.admin("init", "--shards", "2");
      }
      node.start();
    }
    return nodes.values().iterator().next();
  }

  /** Returns the setting that encrypts backups with the new key. */
  private String createBackupKey() throws Exception {
    KeyPair keys = new X25519KeyPairGenerator().generateKeyPair();
    Files.writeString(saved.backupKey(), keys.getPrivate() + "\n");
    return ", recipients: [" + keys.getPublic() + "]";
  }

  private void configureServices(ReleaseNode node, String recipients) throws IOException {
    node.configure("workspace: {mode: %s}\n".formatted(layout.goesLive(version) ? "test" : "live"));
    if (version >= Since.TICKETS) {
      Path keys = node.folder().resolve("stripe.keys");
      Files.writeString(
          keys,
          "secret: %s\npublishable: %s\nwebhook: %s\n"
              .formatted(STRIPE_SECRET, STRIPE_PUBLISHABLE, STRIPE_WEBHOOK));
      node.configure(
          """
          payments: {%sstripe-stand-in: '%s'}
          mail: {host: 127.0.0.1, port: %d, security: none, from: tickets@example.org, pages: '%s'}
          """
              .formatted(
                  layout.goesLive(version) ? "" : "stripe-keys: '" + keys + "', ",
                  stripe.url(),
                  smtp.port(),
                  SavedInstallation.PAGES));
    }
    if (version >= Since.CONTINUOUS_BACKUP) {
      node.configure(
          """
          backup: {folder: '%s', every-seconds: 1%s}
          webhooks: {own-network: [127.0.0.1]}
          https: off
          """
              .formatted(
                  Files.createDirectory(node.folder().resolve(CONTINUOUS_BACKUP)), recipients));
    }
  }

  private static void configureMember(ReleaseNode node, NodePlan plan, String address, String seed)
      throws IOException {
    node.configure(
        """
        node: {name: %s, region: %s%s}
        cluster: {address: '%s', seeds: ['%s'], plain-text: true}
        """
            .formatted(
                plan.name(),
                plan.region(),
                plan.cell().isEmpty() ? "" : ", cell: " + plan.cell(),
                address,
                seed));
  }

  private Shop openShop(ReleaseNode primary) throws IOException {
    Api api = new Api(primary.port(), primary.key("secret"));
    held.put("publicKey", primary.key("public"));
    var _ = new Venue(new Shop(api, stripe, version)).importChart(12);
    if (layout.goesLive(version)) {
      api.post("/v1/events", "{'key':'trial','chart':'hall'}");
      api.post("/v1/events/trial/bookings", "{'order':'test-1','objects':['A-1']}");
      JsonObject live = api.post("/v1/real-workspace", "{'endTrial':true}");
      api = api.withKey(live.getString("secretKey"));
      held.put("publicKey", live.getString("publicKey"));
      api.put(
          "/v1/connections/cards",
          "{'secret':'%s','publishable':'%s','webhook':'%s'}",
          STRIPE_SECRET,
          STRIPE_PUBLISHABLE,
          STRIPE_WEBHOOK);
    }
    held.put("secretKey", api.key());
    Shop shop = new Shop(api, stripe, version);
    shop.receiveStripeEvents(this::now);
    new Venue(shop).configureWorkspace();
    return shop;
  }

  private void moveEvent(ReleaseNode primary) throws Exception {
    if (layout == Layout.CELLS) {
      primary.admin("move", "--group", "moved", "--to-cell", NodePlan.SECOND_CELL.cell());
    } else if (layout == Layout.CLUSTER) {
      // It starts in either shard, so at least one of these moves it.
      for (String shard : List.of("s1", "s2")) {
        primary.admin("move", "--group", "moved", "--to", shard);
      }
    }
  }

  private void awaitArchive() {
    if (version >= Since.ARCHIVE) {
      Until.holds("the past event is archived", Duration.ofMinutes(3), this::hasArchivedEvent);
    }
  }

  private boolean hasArchivedEvent() {
    return nodes.values().stream()
        .map(node ->
            Api.text(new Api(node.port(), held.getString("secretKey")).send("GET", "/metrics", "")))
        .anyMatch(Pattern.compile("(?m)^seatkeeper_archived_events\\S* [1-9]").asPredicate());
  }

  private void saveFiles(Instant restorePoint) throws Exception {
    nodes.values().forEach(ReleaseNode::kill);
    for (var node : nodes.entrySet()) {
      SavedInstallation.copy(node.getValue().data(), saved.part(node.getKey(), DATA));
      if (version >= Since.CONTINUOUS_BACKUP) {
        SavedInstallation.copy(
            node.getValue().folder().resolve(CONTINUOUS_BACKUP),
            saved.part(node.getKey(), CONTINUOUS_BACKUP));
      }
    }
    if (layout.hasFullBackup(version)) {
      startAll();
      backUp(saved.folder());
      nodes.values().forEach(ReleaseNode::close);
    }
    if (layout.hasOwnRestore(version)) {
      saveRestore(restorePoint);
    }
  }

  private void backUp(Path target) throws Exception {
    settle();
    for (var node : nodes.entrySet()) {
      Path folder = new SavedInstallation(target).part(node.getKey(), FULL_BACKUP);
      node.getValue().admin("backup", "--to", Files.createDirectories(folder).toString());
    }
  }

  /** Has the release restore an earlier point, and saves that before and after it is finished. */
  private void saveRestore(Instant restorePoint) throws Exception {
    try (ReleaseNode node = new ReleaseNode(build, clock.environment(), work.resolve("restored"))) {
      configureServices(node, "");
      Path backup = saved.part(NodePlan.PRIMARY, CONTINUOUS_BACKUP);
      node.admin(
          "restore",
          "--from",
          backup.toString(),
          "--until",
          restorePoint.toString(),
          "--quarantine");
      node.start();
      settle();
      node.kill();
      SavedInstallation.copy(node.data(), saved.part(NodePlan.PRIMARY, QUARANTINED_DATA));

      node.start();
      Shop shop = new Shop(new Api(node.port(), held.getString("secretKey")), stripe, version);
      shop.api().finishRestore();
      // These get receipts of a new series, and need no payment in the Stripe account.
      shop.payInOwnShop(shop.order("gala", "B-13"));
      new OrderChanges(shop).exchange(Order.of(held.getJsonObject("lateOrder")), "B-11", "A-13");
      settle();
      saved.write(RESTORED_DATA, ReadRecorder.record(shop, held));
      node.kill();
      SavedInstallation.copy(node.data(), saved.part(NodePlan.PRIMARY, RESTORED_DATA));
    }
  }

  private void startAll() throws Exception {
    for (ReleaseNode node : nodes.values()) {
      node.start();
    }
  }

  private Instant now() {
    return TimeSource.SYSTEM.instant().plus(clock.offset());
  }

  private static void settle() throws InterruptedException {
    TimeSource.SYSTEM.sleep(SETTLING);
  }

  @Override
  public void close() {
    nodes.values().forEach(ReleaseNode::kill);
    clock.close();
    stripe.close();
    smtp.close();
  }
}
