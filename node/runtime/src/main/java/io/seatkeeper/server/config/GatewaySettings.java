package io.seatkeeper.server.config;

import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.gateway.GatewayConfig;
import io.seatkeeper.server.listener.HttpsSettings;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.AllowedOrigins;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The gateway settings of a configuration file: a process's roles, and the nodes that it forwards
 * to.
 */
final class GatewaySettings {
  private static final String DATA = "data";
  private static final String GATEWAY = "gateway";

  private static final List<String> DATA_NODE_SECTIONS =
      List.of("cluster", "log", "workspace", "retries");

  private GatewaySettings() {}

  /** Reads {@code node.roles}, and throws a {@link CommandException} if it is invalid. */
  static boolean isGatewayOnly(YamlSection node) {
    List<String> roles = node.texts("roles");
    if (roles.isEmpty() || (roles.size() == 2 && roles.containsAll(List.of(DATA, GATEWAY)))) {
      return false;
    }
    if (roles.equals(List.of(GATEWAY))) {
      return true;
    }
    throw node.invalidSetting(
        "roles",
        "must be [data, gateway], which is the default, or [gateway] for a node without data");
  }

  static GatewayConfig read(
      YamlSection root,
      String host,
      int port,
      HttpBounds bounds,
      RateLimits limits,
      AllowedOrigins origins,
      @Nullable HttpsSettings https) {
    for (String section : DATA_NODE_SECTIONS) {
      if (root.section(section).isPresent()) {
        throw root.invalidSetting(
            section, "applies only to data nodes, but 'node.roles' is [gateway]. Remove it");
      }
    }
    YamlSection gateway = root.section(GATEWAY);
    List<String> nodes = gateway.texts("nodes");
    if (nodes.isEmpty() || nodes.size() > GatewayConfig.MAX_NODES) {
      throw gateway.invalidSetting(
          "nodes",
          "must name the gateway ports ('cluster.gateway-port') of 1 to "
              + GatewayConfig.MAX_NODES
              + " data nodes");
    }
    nodes.forEach(address -> ClusterSettings.validateAddress(gateway, "nodes", address));
    boolean plainText = gateway.bool("plain-text", false);
    @Nullable TlsFiles tls = ClusterSettings.readTls(gateway.section("tls"));
    if (plainText == (tls != null)) {
      throw gateway.invalidSetting(
          plainText ? "plain-text" : "tls",
          plainText
              ? "cannot be combined with 'gateway.tls': set it to false, or remove 'gateway.tls'"
              : "is missing: set 'certificate', 'key' and 'authorities'. Or set 'plain-text: true'"
                  + " if the data nodes do, which sends keys in plain text");
    }
    GatewayConfig config =
        new GatewayConfig(
            host,
            port,
            nodes,
            tls,
            gateway.number("answer-millis", GatewayConfig.DEFAULT_TIMEOUT_MILLIS, 100, 600_000),
            gateway.number(
                "watchers", GatewayConfig.defaultMaxWatchers(), 1, GatewayConfig.MAX_WATCHERS),
            bounds,
            limits.admission(),
            limits.proxies(),
            origins,
            https);
    gateway.rejectUnknownKeys();
    return config;
  }
}
