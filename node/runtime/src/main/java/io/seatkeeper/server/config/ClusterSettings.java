package io.seatkeeper.server.config;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.placement.Locality;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.telemetry.Telemetry;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The sections {@code node} and {@code cluster} of a configuration file. */
final class ClusterSettings {
  private static final String NAME = "[a-z0-9][a-z0-9-]{0,31}";
  private static final String ADDRESS = "[^\\s:]+:[0-9]{1,5}|\\[[0-9A-Fa-f:.]+\\]:[0-9]{1,5}";
  private static final long MAX_REPAIR_MILLIS = 7L * 86_400_000;

  private ClusterSettings() {}

  /** Standalone nodes have a name too. */
  static String nodeName(YamlSection root) {
    return root.section("node").textMatching("name", Telemetry.NODE, NAME);
  }

  /** Returns null for a standalone node. The section {@code node} may have further keys. */
  static @Nullable ClusterConfig read(YamlSection root, YamlSection node) {
    String name = node.textMatching("name", Telemetry.NODE, NAME);
    Locality locality =
        new Locality(
            node.textMatching("region", Locality.DEFAULT.region(), Locality.NAME),
            node.textMatching("zone", zoneOfMachine(), "(" + Locality.NAME + ")?"),
            node.textMatching("cell", "", "(" + NAME + ")?"));
    YamlSection cluster = root.section("cluster");
    if (!cluster.isPresent()) {
      return null;
    }
    String address = validateAddress(cluster, "address", cluster.text("address", ""));
    String host = address.substring(0, address.lastIndexOf(':'));
    List<String> seeds = cluster.texts("seeds");
    for (String seed : seeds) {
      validateAddress(cluster, "seeds", seed);
    }
    boolean plainText = cluster.bool("plain-text", false);
    TlsFiles tls = readTls(cluster.section("tls"));
    if (plainText == (tls != null)) {
      throw cluster.invalidSetting(
          plainText ? "plain-text" : "tls",
          plainText
              ? "cannot be combined with 'cluster.tls': set it to false, or remove 'cluster.tls'"
              : "is missing: set 'certificate', 'key' and 'authorities'. Or set 'plain-text: true',"
                  + " which lets anyone who can reach the address read and change everything");
    }
    long electionTimeoutMillis =
        cluster.number(
            "election-timeout-millis", ClusterConfig.ELECTION_TIMEOUT_MILLIS, 300, 10_000);
    ClusterConfig config =
        new ClusterConfig(
            name,
            locality,
            address,
            cluster.text("listen", host),
            seeds,
            cluster.bool("votes", true),
            cluster.number("voters", ClusterConfig.VOTERS, 1, 7),
            cluster.number(
                "repair-after-millis", ClusterConfig.REPAIR_AFTER_MILLIS, 1000, MAX_REPAIR_MILLIS),
            electionTimeoutMillis,
            electionTimeoutMillis,
            tls);
    cluster.number("gateway-port", 0, 0, 65_535);
    cluster.rejectUnknownKeys();
    return config;
  }

  /** Orchestrators pass the zone in the environment. Invalid names are sanitised, not rejected. */
  private static String zoneOfMachine() {
    String zone =
        System.getenv()
            .getOrDefault("SEATKEEPER_ZONE", "")
            .replaceAll("[^A-Za-z0-9._-]", "-")
            .replaceFirst("^[._-]+", "");
    return zone.substring(0, Math.min(zone.length(), Locality.MAX_NAME));
  }

  /** Returns 0 if the gateway port is disabled. */
  static int gatewayPort(YamlSection root) {
    return root.section("cluster").number("gateway-port", 0, 0, 65_535);
  }

  static @Nullable TlsFiles readTls(YamlSection section) {
    if (!section.isPresent()) {
      return null;
    }
    TlsFiles files =
        new TlsFiles(
            requirePemFile(section, "certificate"),
            requirePemFile(section, "key"),
            requirePemFile(section, "authorities"));
    section.rejectUnknownKeys();
    return files;
  }

  static Path requirePemFile(YamlSection section, String key) {
    Path file = section.path(key, null);
    if (file == null) {
      throw section.invalidSetting(key, "is missing: specify a PEM file");
    }
    return file;
  }

  static String validateAddress(YamlSection cluster, String key, String address) {
    if (!address.matches(ADDRESS)) {
      throw cluster.invalidSetting(key, "must be host:port; '" + address + "' is not");
    }
    int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    if (port < 1 || port > 65_535) {
      throw cluster.invalidSetting(key, "must have a port from 1 to 65535");
    }
    return address;
  }
}
