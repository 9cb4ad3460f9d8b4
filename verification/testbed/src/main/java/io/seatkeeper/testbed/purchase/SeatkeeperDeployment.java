package io.seatkeeper.testbed.purchase;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.testbed.cluster.ClusterProcessFactory;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.comparison.BenchVenueLayout;
import io.seatkeeper.testbed.harness.MessageSink;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Nodes with default settings, a mail server and a webhook for {@code order.paid}. */
final class SeatkeeperDeployment implements Deployment {
  private static final String CHART = "house";
  private static final Duration MAX_INDEXING = Duration.ofMinutes(10);

  private final LocalCluster cluster;
  private final Path folder;
  private final List<Integer> gatewayPorts;
  private final MessageSink mails;
  private final MessageSink webhooks;
  private final SeatSupply supply = new SeatSupply();

  private SeatkeeperDeployment(
      LocalCluster cluster,
      Path folder,
      List<Integer> gatewayPorts,
      MessageSink mails,
      MessageSink webhooks) {
    this.cluster = cluster;
    this.folder = folder;
    this.gatewayPorts = gatewayPorts;
    this.mails = mails;
    this.webhooks = webhooks;
  }

  static SeatkeeperDeployment start(int nodes, ProgramClasspath build, ShutdownCleanup cleanup)
      throws IOException, OnSaleException, InterruptedException {
    return start(nodes, 1, NodeProcess.Surroundings.NONE, "", build, cleanup);
  }

  /**
   * @param clusterSettings more lines for the section {@code cluster}
   */
  static SeatkeeperDeployment start(
      int nodes,
      int shards,
      NodeProcess.Surroundings surroundings,
      String clusterSettings,
      ProgramClasspath build,
      ShutdownCleanup cleanup)
      throws IOException, OnSaleException, InterruptedException {
    NodeLauncher launcher = NodeLauncher.inTemporaryFolder("seatkeeper-purchase-", cleanup);
    MessageSink mails = cleanup.add(MessageSink.ofMails());
    MessageSink webhooks = cleanup.add(MessageSink.ofWebhooks());
    LocalCluster cluster =
        launcher.prepareCluster(
            nodes, shards, ClusterProcessFactory.processes(surroundings), _ -> {});
    List<Integer> gatewayPorts = new ArrayList<>();
    for (LocalNode node : cluster.nodes()) {
      gatewayPorts.add(FreePort.any());
      node.configure(
          cluster.nodes(), clusterSettings + settings(gatewayPorts.getLast(), mails.port()));
    }
    cluster.setBuild(build);
    cluster.start();
    SeatkeeperDeployment deployment =
        new SeatkeeperDeployment(cluster, launcher.folder(), gatewayPorts, mails, webhooks);
    try (EventSetup setup = deployment.openSetup()) {
      setup.importDrawing(CHART, BenchVenueLayout.chartJson());
      setup.replace("/v1/profile", new JsonObject().put("name", "Harbour Arena"));
    }
    deployment.pauseWebhook(false);
    return deployment;
  }

  private static String settings(int gatewayPort, int mailPort) {
    return """
      gateway-port: %d
    webhooks: {own-network: [127.0.0.1]}
    mail: {host: 127.0.0.1, port: %d, security: none, from: tickets@example.org, \
    pages: 'https://tickets.example.org'}
    """
        .formatted(gatewayPort, mailPort);
  }

  EventSetup openSetup() throws IOException {
    return new EventSetup(cluster.urls(), cluster.secretKey());
  }

  /** The deployment as buyers reach it: a single node directly, and a cluster through HAProxy. */
  PurchaseTarget target(ShutdownCleanup cleanup) throws IOException, InterruptedException {
    return urls().size() == 1
        ? targetAt(PurchaseSystem.SEATKEEPER1, urls().getFirst(), List.of())
        : ProxyProcesses.haproxy(this, cleanup);
  }

  /** The deployment as reached at an address. */
  PurchaseTarget targetAt(PurchaseSystem system, URI url, List<Long> proxies) throws IOException {
    InetSocketAddress address = new InetSocketAddress(url.getHost(), url.getPort());
    PurchaseProtocol<?> protocol = new HttpPurchaseProtocol(address, publicKey());
    return new PurchaseTarget(system, this, address, protocol, Integer.MAX_VALUE, proxies);
  }

  private String publicKey() throws IOException {
    return KeysFile.publicKey(cluster.keysFile());
  }

  List<URI> urls() {
    return cluster.urls();
  }

  List<Integer> gatewayPorts() {
    return gatewayPorts;
  }

  Path folder() {
    return folder;
  }

  MessageSink mails() {
    return mails;
  }

  MessageSink webhooks() {
    return webhooks;
  }

  /** The number of prepared purchases. Each ends with one email and one webhook. */
  long purchases() {
    return supply.purchases();
  }

  @Override
  public void finishPurchases() throws IOException, InterruptedException {
    webhooks.await(purchases());
    mails.await(purchases());
  }

  void pauseWebhook(boolean paused) throws IOException, OnSaleException, InterruptedException {
    try (EventSetup setup = openSetup()) {
      setup.replace(
          "/v1/webhooks/shop",
          new JsonObject()
              .put("url", "http://127.0.0.1:" + webhooks.port() + "/paid")
              .put("types", JsonArray.of("order.paid"))
              .put("paused", paused));
    }
  }

  @Override
  public List<PurchaseStep> stepsUpToPayment() {
    return PurchaseStep.TWO_REQUESTS;
  }

  /** Searches for a purchase's buyer as the box office does, until the search index answers. */
  void findBuyer(Purchase purchase) throws IOException, OnSaleException, InterruptedException {
    JsonObject search = new JsonObject().put("text", purchase.mail());
    long deadlineNanos = System.nanoTime() + MAX_INDEXING.toNanos();
    try (EventSetup setup = openSetup()) {
      while (true) {
        try {
          if (setup.create("/v1/people/search", search).encode().contains(purchase.buyer.order())) {
            return;
          }
          throw new IOException("The search did not find " + purchase.mail() + ".");
        } catch (OnSaleException e) {
          if (System.nanoTime() - deadlineNanos > 0) {
            throw e;
          }
        }
      }
    }
  }

  @Override
  public List<Purchase> prepare(int purchases, PurchaseWorkload workload)
      throws IOException, OnSaleException, InterruptedException {
    return supply.take(
        purchases,
        workload,
        event -> putOnSale(HttpPurchaseProtocol.eventKey(event * Purchase.PER_EVENT)));
  }

  /** Puts events on sale, and returns purchases that take turns among them. Call it once. */
  List<Purchase> prepareAcross(int events, int purchases)
      throws IOException, OnSaleException, InterruptedException {
    for (long event = 0; event < events; event++) {
      putOnSale(HttpPurchaseProtocol.eventKey(event * Purchase.PER_EVENT));
    }
    return LongStream.range(0, purchases)
        .mapToObj(i -> new Purchase(i, i % events * Purchase.PER_EVENT + i / events))
        .toList();
  }

  /** Like {@link #prepare}, but a new event is a draft, whose sale can be scheduled. */
  List<Purchase> prepareDraft(int purchases)
      throws IOException, OnSaleException, InterruptedException {
    return supply.take(
        purchases,
        PurchaseWorkload.RANDOM,
        event -> createEvent(HttpPurchaseProtocol.eventKey(event * Purchase.PER_EVENT), true));
  }

  private void putOnSale(String event) throws IOException, OnSaleException, InterruptedException {
    createEvent(event, false);
  }

  private void createEvent(String event, boolean draft)
      throws IOException, OnSaleException, InterruptedException {
    Instant starts = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(90));
    JsonObject place =
        new JsonObject().put("name", "Harbour Arena").put("street", "Quay 1").put("town", "Kiel");
    try (EventSetup setup = openSetup()) {
      setup.createEvent(event, CHART, "The Summer Tour", draft);
      setup.setPrices(event);
      setup.replace(
          "/v1/events/" + event + "/show",
          new JsonObject()
              .put("startsAt", starts.toString())
              .put("doorsAt", starts.minus(Duration.ofHours(1)).toString())
              .put("timeZone", "Europe/Berlin")
              .put("subtitle", "With special guests")
              .put("place", place));
      setup.awaitEverywhere(event);
    }
  }

  @Override
  public List<Long> processes() {
    return cluster.processes();
  }
}
