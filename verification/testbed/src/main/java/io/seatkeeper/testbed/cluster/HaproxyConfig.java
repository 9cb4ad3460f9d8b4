package io.seatkeeper.testbed.cluster;

import com.sun.management.UnixOperatingSystemMXBean;
import io.seatkeeper.server.cli.LocalNode;
import java.lang.management.ManagementFactory;
import java.util.List;

/**
 * The configuration of HAProxy in front of a local cluster.
 *
 * <p>A request is sent to another node only if no node has seen it; after any later failure the
 * client must retry with its idempotency key. A map's live feed never ends, and the node writes to
 * it every ten seconds. HAProxy determines the connection limit itself, because a value above the
 * machine's limit would prevent it from starting. Watchers get three quarters of the limit, so that
 * buyers are always served. Connections to the nodes are reused even under heavy load, for the
 * reason given in {@code deploy/haproxy/haproxy.cfg}.
 */
final class HaproxyConfig {
  /** Used if the file descriptor limit is unknown. */
  private static final long USUAL_FILES = 1024;

  /** File descriptors per connection: one to the client and one to a node. */
  private static final int FILES = 2;

  private HaproxyConfig() {}

  /** Returns a configuration that listens on loopback. */
  static String text(int port, List<LocalNode> nodes) {
    StringBuilder text = new StringBuilder();
    text.append(
        """
        global
          tune.pool-low-fd-ratio 80
          tune.pool-high-fd-ratio 90

        defaults
          mode http
          http-reuse always
          timeout check 1s
          timeout connect 1s
          timeout http-request 30s
          timeout client 60s
          timeout server 20s
          retries 3
          retry-on conn-failure
          option redispatch 1

        frontend seatkeeper
          bind 127.0.0.1:%d
          option forwardfor
          http-request set-header X-Forwarded-Client-Port %%[src_port]
          acl feed path_reg ^/v1/events/[^/]+/changes$
          http-request return status 503 hdr Retry-After 5 hdr Connection close if feed { be_conn(live) ge %d }
          use_backend live if feed
          default_backend nodes
        """
            .formatted(port, maxWatchers()));
    text.append(
        """

        backend nodes
          balance leastconn
          option httpchk GET /health/serving
          http-check expect status 200
          default-server inter 500ms fall 2 rise 1
        """);
    for (LocalNode node : nodes) {
      text.append("  server %s %s check%n".formatted(node.name(), address(node)));
    }
    text.append(
        """

        backend live
          balance leastconn
          timeout server 60s
        """);
    for (LocalNode node : nodes) {
      text.append("  server %1$s %2$s track nodes/%1$s%n".formatted(node.name(), address(node)));
    }
    return text.toString();
  }

  private static long maxWatchers() {
    long files =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : USUAL_FILES;
    return files / FILES * 3 / 4;
  }

  private static String address(LocalNode node) {
    return node.url().getHost() + ":" + node.url().getPort();
  }
}
