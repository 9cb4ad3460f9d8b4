package io.seatkeeper.server.warmup;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.PrivateFolder;
import io.seatkeeper.replication.thread.Threads;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.replication.tls.TlsFileException;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.api.idempotency.RetryMemory;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.certificate.AcmeSettings;
import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.listener.HttpsSettings;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.server.telemetry.Telemetry;
import io.seatkeeper.server.warmup.ClusterShape.Trait;
import io.seatkeeper.server.webhooks.client.WebhookUrlPolicy;
import io.seatkeeper.server.workspace.connections.IntegrationFileSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.SocketFactory;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Disposable nodes in this process. They have their own keys, certificate and metrics, listen on
 * loopback, and know no outside service.
 */
final class ScratchCluster implements AutoCloseable {
  static final InetAddress LOOPBACK = InetAddress.ofLiteral(ServerConfig.HOST);

  /** A busy machine must not cause elections. */
  private static final long ELECTION_MILLIS = 5_000;

  private final ClusterShape shape;
  private final Path folder;
  private final Consumer<String> onFailure;
  private final String pageCookie = "warm-up=" + UUID.randomUUID();
  private final List<SeatkeeperServer> servers = new ArrayList<>();
  private final List<Supplier<ScratchConnection>> entrances = new ArrayList<>();
  private final Set<Integer> ports = new HashSet<>();
  private @Nullable DeliverySink mail;
  private @Nullable DeliverySink webhooks;
  private @Nullable TlsFiles certificate;
  private @Nullable SSLContext tls;
  private @Nullable HttpClient browser;

  ScratchCluster(ClusterShape shape, Path folder, Consumer<String> onFailure) {
    this.shape = shape;
    this.folder = folder;
    this.onFailure = onFailure;
  }

  /** Must be closed even if this fails. */
  void start(BooleanSupplier cancelled)
      throws IOException, GeneralSecurityException, TlsFileException {
    DurableFiles.deleteTree(folder);
    PrivateFolder.createForOwner(folder);

    TimeSource time = shape.real().node().time();
    mail = shape.has(Trait.MAIL) ? new DeliverySink(DeliverySink.Protocol.SMTP, time) : null;
    webhooks =
        shape.has(Trait.WEBHOOKS) ? new DeliverySink(DeliverySink.Protocol.HTTP, time) : null;
    if (shape.has(Trait.PEER_TLS) || shape.has(Trait.HTTPS)) {
      certificate = SelfSignedCertificate.write(folder, ServerConfig.HOST);
      tls = SSLContext.getInstance("TLS");
      try (PeerCertificates certificates = PeerCertificates.open(certificate)) {
        tls.init(
            new KeyManager[] {certificates.keyManager()},
            new TrustManager[] {certificates.trustManager()},
            null);
      }
    }
    if (shape.has(Trait.HTTPS)) {
      browser = HttpClient.newBuilder().sslContext(tls).proxy(HttpClient.Builder.NO_PROXY).build();
    }
    List<String> seeds = new ArrayList<>();
    while (servers.size() < shape.nodes() && !cancelled.getAsBoolean()) {
      startServer(initialiseNode("n" + (servers.size() + 1), seeds));
    }
  }

  private NodeConfig initialiseNode(String name, List<String> seeds) throws IOException {
    NodeConfig node =
        NodeConfig.in(folder.resolve(name)).withBatching(shape.real().node().batching());
    if (shape.members() == 0) {
      return node;
    }
    seeds.add(ServerConfig.HOST + ":" + freePort());
    NodeConfig member =
        node.inCluster(
            ClusterConfig.of(name, seeds.getLast(), seeds)
                .withElectionTimeouts(ClusterConfig.ELECTION_TIMEOUT_MILLIS, ELECTION_MILLIS)
                .withTls(shape.has(Trait.PEER_TLS) ? certificate : null));
    try (ClusterSetup setup = new ClusterSetup(member)) {
      if (servers.isEmpty()) {
        setup.init(shape.shards());
      } else {
        setup.join();
      }
    }
    return member;
  }

  private void startServer(NodeConfig node) throws IOException {
    ServerConfig realConfig = shape.real();
    int gatewayPort = shape.has(Trait.GATEWAY_PORT) ? freePort() : 0;
    HttpsSettings https =
        certificate != null && shape.has(Trait.HTTPS)
            ? new HttpsSettings(freePort(), certificate.certificate(), certificate.key())
            : null;
    SeatkeeperServer server =
        SeatkeeperServer.start(
            new ServerConfig(
                node,
                ServerConfig.HOST,
                0,
                ServerConfig.WORKSPACE,
                Mode.TEST,
                HttpBounds.DEFAULT,
                limits(),
                realConfig.origins(),
                RetryMemory.DEFAULT,
                Telemetry.DEFAULT.metered(realConfig.telemetry().metered()),
                (stop, _) -> onFailure.accept(stop.line()),
                gatewayPort,
                https,
                mail == null ? null : mail.mailSettings()),
            PaymentSettings.builtIn(node.time()),
            new IntegrationFileSettings(
                "", AcmeSettings.OFF, WebhookUrlPolicy.allowingHosts(List.of(ServerConfig.HOST))));
    servers.add(server);
    server.restrictPages(pageCookie);
    entrances.add(() -> new ScratchConnection.Http1(SocketFactory.getDefault(), server.port()));
    if (gatewayPort > 0) {
      SocketFactory sockets =
          tls != null && shape.has(Trait.PEER_TLS)
              ? tls.getSocketFactory()
              : SocketFactory.getDefault();
      entrances.add(() -> new ScratchConnection.Http1(sockets, gatewayPort));
    }
    if (https != null) {
      entrances.add(
          () -> new ScratchConnection.Http2(Objects.requireNonNull(browser), https.port()));
    }
  }

  /** The real node's limiters run, but reject nothing. */
  private RateLimits limits() {
    RateLimits realLimits = shape.real().limits();
    return new RateLimits(
        Rate.UNLIMITED,
        Rate.UNLIMITED,
        Rate.UNLIMITED,
        generousIf(shape.has(Trait.RATE_LIMITS) || realLimits.testAddress().isLimited()),
        generousIf(realLimits.publicKey().isLimited()),
        generousIf(realLimits.admission().isLimited()),
        realLimits.proxies().equals(TrustedProxies.NONE)
            ? TrustedProxies.NONE
            : TrustedProxies.of(List.of(ServerConfig.HOST)),
        false);
  }

  private static Rate generousIf(boolean limited) {
    return limited ? new Rate(Rate.MAX, Rate.MAX) : Rate.UNLIMITED;
  }

  /** An ephemeral port, because any other may belong to a service that is restarting. */
  private int freePort() throws IOException {
    while (true) {
      try (ServerSocket probe = new ServerSocket(0, 1, LOOPBACK)) {
        if (ports.add(probe.getLocalPort())) {
          return probe.getLocalPort();
        }
      }
    }
  }

  WorkspaceKeys keys() {
    return Objects.requireNonNull(servers.getFirst().freshKeys());
  }

  @Nullable String webhookUrl() {
    return webhooks == null ? null : webhooks.url();
  }

  String pageCookie() {
    return pageCookie;
  }

  /** Spreads clients over all ports. Client 0 uses the first node's plain port. */
  ScratchConnection connectionFor(int client) {
    return entrances.get(client % entrances.size()).get();
  }

  @Override
  public void close() throws IOException {
    if (browser != null) {
      browser.shutdownNow();
    }
    // All at once: one by one, they would hand their leaderships to each other.
    servers.stream()
        .map(server ->
            Thread.ofPlatform()
                .name("warm-up-close")
                .daemon()
                .uncaughtExceptionHandler((_, e) -> onFailure.accept(e.toString()))
                .start(server::close))
        .toList()
        .forEach(Threads::join);
    if (mail != null) {
      mail.close();
    }
    if (webhooks != null) {
      webhooks.close();
    }
    DurableFiles.deleteTree(folder);
  }
}
