package io.seatkeeper.testbed.cli;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.api.idempotency.RetryMemory;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.gateway.GatewayConfig;
import io.seatkeeper.server.gateway.GatewayServer;
import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.server.telemetry.Telemetry;
import io.seatkeeper.server.warmup.ClusterShape;
import io.seatkeeper.server.warmup.ScratchRound;
import io.seatkeeper.server.warmup.SelfSignedCertificate;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.LoadReport;
import io.seatkeeper.testbed.load.MultiEventLoadRun;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.OnSaleOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * The training run for the JDK's AOT cache. Sells a small venue in this process, so that the JDK
 * can cache the classes that nodes, gateways and simulated buyers use. The {@code seatkeeper}
 * script and the image's build run it.
 */
@Command(
    name = "prepare",
    hidden = true,
    mixinStandardHelpOptions = true,
    description = "Sells a small venue in this process, as a training run for the JDK's AOT cache.")
public final class AotTrainingCommand implements Callable<Integer> {
  private static final String NAME = "training";
  private static final String HOST = ServerConfig.HOST;
  private static final int FANS = 50;
  private static final int MAX_SECONDS = 60;
  private static final int CONNECTIONS = 16;
  private static final int NODES = 3;
  private static final int SHARDS = 2;
  private static final int PURCHASES = 200;

  @Override
  public Integer call() throws InterruptedException {
    try (TemporaryFolder folder = TemporaryFolder.create("seatkeeper-prepare-")) {
      boolean ok = sellOnSingleNode(folder.path().resolve("alone")) && sellOnCluster(folder.path());
      purchase(folder.path().resolve("purchases"));
      return ok ? ExitCode.OK : ExitCode.NOT_VERIFIED;
    } catch (IOException | OnSaleException e) {
      throw new CommandException(ExitCode.BROKEN, String.valueOf(e.getMessage()), e);
    }
  }

  /** Loads the classes of orders, payments, tickets, emails and waiting rooms. */
  private static void purchase(Path folder) throws IOException, InterruptedException {
    ServerConfig defaults = ServerConfig.in(folder, (_, _) -> {});
    ScratchRound.runOnce(
        new ClusterShape(defaults, 0, 1, Set.of(ClusterShape.Trait.MAIL)), folder, PURCHASES);
  }

  private static boolean sellOnSingleNode(Path data)
      throws IOException, OnSaleException, InterruptedException {
    try (SeatkeeperServer server = startNode(NodeConfig.in(data), 0)) {
      return sell(server, List.of(server.port()));
    }
  }

  /** A cluster as in production: with TLS, and with a gateway in front of the first node. */
  private static boolean sellOnCluster(Path folder)
      throws IOException, OnSaleException, InterruptedException {
    TlsFiles tls = SelfSignedCertificate.write(folder, HOST);
    List<String> addresses = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      addresses.add(HOST + ":" + FreePort.any());
    }
    int gatewayPort = FreePort.any();
    List<SeatkeeperServer> servers = new ArrayList<>();
    try {
      for (int node = 0; node < NODES; node++) {
        String name = "n" + (node + 1);
        NodeConfig config =
            NodeConfig.in(folder.resolve(name))
                .inCluster(ClusterConfig.of(name, addresses.get(node), addresses).withTls(tls));
        try (ClusterSetup setup = new ClusterSetup(config)) {
          if (node == 0) {
            setup.init(SHARDS);
          } else {
            setup.join();
          }
        }
        servers.add(startNode(config, node == 0 ? gatewayPort : 0));
      }
      try (GatewayServer gateway = startGateway(gatewayPort, tls)) {
        List<Integer> ports = new ArrayList<>();
        servers.forEach(server -> ports.add(server.port()));
        ports.add(gateway.port());
        return sell(servers.getFirst(), ports);
      }
    } finally {
      servers.forEach(SeatkeeperServer::close);
    }
  }

  private static SeatkeeperServer startNode(NodeConfig node, int gatewayPort) throws IOException {
    return SeatkeeperServer.start(
        new ServerConfig(
            node,
            HOST,
            0,
            ServerConfig.WORKSPACE,
            Mode.TEST,
            HttpBounds.DEFAULT,
            RateLimits.DEFAULT,
            AllowedOrigins.ALL,
            RetryMemory.DEFAULT,
            Telemetry.DEFAULT,
            (stop, _) -> System.err.println(stop.line()),
            gatewayPort,
            null,
            null));
  }

  private static GatewayServer startGateway(int nodePort, TlsFiles tls) throws IOException {
    return GatewayServer.start(
        new GatewayConfig(
            HOST,
            0,
            List.of(HOST + ":" + nodePort),
            tls,
            GatewayConfig.DEFAULT_TIMEOUT_MILLIS,
            FANS,
            HttpBounds.DEFAULT,
            RateLimits.DEFAULT.admission(),
            TrustedProxies.NONE,
            AllowedOrigins.ALL));
  }

  private static boolean sell(SeatkeeperServer first, List<Integer> ports)
      throws OnSaleException, InterruptedException {
    List<URI> urls = ports.stream().map(port -> URI.create("http://localhost:" + port)).toList();
    WorkspaceKeys keys = first.freshKeys();
    if (keys == null) {
      throw new IllegalStateException("a new data directory has new keys");
    }
    List<String> events = List.of(NAME, NAME + "-2");
    try (EventSetup setup = new EventSetup(urls, keys.secretKey())) {
      setup.importDrawing(NAME, BenchmarkVenue.small());
      for (String event : events) {
        setup.createEvent(event, NAME, event);
        setup.awaitEverywhere(event);
      }
    }
    OnSaleOptions options =
        new OnSaleOptions(urls, NAME, keys.secretKey(), FANS, MAX_SECONDS, 0, CONNECTIONS, 1, null);
    try (MultiEventLoadRun multiEventLoadRun = MultiEventLoadRun.open(options, events)) {
      LoadReport report = multiEventLoadRun.run().total();
      System.out.println(LoadReportFormatter.of(report));
      return report.ok();
    }
  }
}
