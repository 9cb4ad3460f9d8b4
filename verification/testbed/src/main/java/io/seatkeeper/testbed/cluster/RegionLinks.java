package io.seatkeeper.testbed.cluster;

import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.testbed.faults.SlowLink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Makes each node of a local cluster the cell of a region, behind a slow link that can be cut. */
public final class RegionLinks implements ShutdownCleanup.Part {
  private final List<SlowLink> links = new CopyOnWriteArrayList<>();

  /** Configures new nodes, one for each region. Call it before {@link LocalCluster#start}. */
  public void connect(List<LocalNode> nodes, List<String> regions, Duration roundTrip)
      throws IOException {
    // A node listens on the port that it advertises, so its link needs another address.
    String behindLink = secondLoopback();
    for (int i = 0; i < nodes.size(); i++) {
      LocalNode node = nodes.get(i);
      String region = regions.get(i);
      node.configure(nodes.subList(0, 1), region, region, "  listen: '" + behindLink + "'\n");
      links.add(
          SlowLink.between(
              peerAddress(node.host(), node),
              peerAddress(behindLink, node),
              roundTrip.dividedBy(2)));
    }
  }

  private static InetSocketAddress peerAddress(String host, LocalNode node) {
    return new InetSocketAddress(InetAddress.ofLiteral(host), node.clusterPort());
  }

  private static String secondLoopback() throws IOException {
    for (String host : List.of("::1", "127.0.0.2")) {
      try (ServerSocket _ = new ServerSocket(0, 1, InetAddress.ofLiteral(host))) {
        return host;
      } catch (IOException _) {
        // Many containers lack the first, and macOS lacks the second.
      }
    }
    throw new IOException("Regions need a second loopback address. Enable ::1 or 127.0.0.2.");
  }

  public void cut() {
    links.forEach(SlowLink::cut);
  }

  public void heal() {
    links.forEach(SlowLink::heal);
  }

  @Override
  public void close() {
    links.forEach(SlowLink::close);
  }
}
