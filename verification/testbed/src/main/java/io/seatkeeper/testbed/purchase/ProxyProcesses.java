package io.seatkeeper.testbed.purchase;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.testbed.cluster.AttachedProcess;
import io.seatkeeper.testbed.cluster.ExecutableFinder;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.comparison.PortWaiter;
import io.seatkeeper.testbed.harness.NodeLauncher;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Starts a proxy in front of a cluster. */
final class ProxyProcesses {
  private static final String HOST = "127.0.0.1";
  private static final int MAX_CONNECTIONS = 2_000;

  private ProxyProcesses() {}

  /** HAProxy with the configuration that operators get. */
  static PurchaseTarget haproxy(SeatkeeperDeployment nodes, ShutdownCleanup cleanup)
      throws IOException, InterruptedException {
    int port = FreePort.any();
    long process =
        startHaproxy(
            port, nodes.urls().stream().map(URI::getAuthority).toList(), nodes.folder(), cleanup);
    URI url = URI.create("http://" + HOST + ":" + port);
    return nodes.targetAt(PurchaseSystem.HAPROXY3, url, List.of(process));
  }

  /** Takes at least three backends as {@code host:port}, and returns the process id. */
  static long startHaproxy(int port, List<String> backends, Path folder, ShutdownCleanup cleanup)
      throws IOException, InterruptedException {
    Path program =
        ExecutableFinder.find("haproxy")
            .orElseThrow(
                () -> new IOException(PortWaiter.notInstalledMessage("HAProxy", "haproxy")));
    Path config = folder.resolve("haproxy.cfg");
    try (InputStream resource = ProxyProcesses.class.getResourceAsStream("/haproxy/haproxy.cfg")) {
      Files.copy(Objects.requireNonNull(resource), config);
    }
    List<String> command = new ArrayList<>(List.of("env"));
    for (int node = 0; node < backends.size(); node++) {
      command.add("SEATKEEPER_N" + (node + 1) + "=" + backends.get(node));
    }
    command.add("SEATKEEPER_LB_BIND=" + HOST + ":" + port);
    command.add("SEATKEEPER_LB_STATS=" + HOST + ":" + FreePort.any());
    // The default needs more file descriptors than a desktop allows.
    command.add("SEATKEEPER_LB_CONNECTIONS=" + MAX_CONNECTIONS);
    command.addAll(List.of(program.toString(), "-db", "-f", config.toString()));
    AttachedProcess process =
        cleanup.add(AttachedProcess.start(command, folder.resolve("haproxy.log")));
    PortWaiter.await(
        "HAProxy", process, new InetSocketAddress(InetAddress.ofLiteral(HOST), port), _ -> {});
    return process.pid();
  }

  static PurchaseTarget gateway(SeatkeeperDeployment nodes, ShutdownCleanup cleanup)
      throws IOException, InterruptedException {
    NodeProcess gateway =
        new NodeLauncher(nodes.folder(), cleanup)
            .startGateway(nodes.folder().resolve("gateway.log"), "", nodes.gatewayPorts());
    return nodes.targetAt(PurchaseSystem.GATEWAY3, gateway.url(), List.of(gateway.pid()));
  }
}
