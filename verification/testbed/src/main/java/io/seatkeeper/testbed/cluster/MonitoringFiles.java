package io.seatkeeper.testbed.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.cli.LocalNode;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * The configuration files of Prometheus and Alertmanager: those in {@code deploy/monitoring}, plus
 * files with this cluster's addresses.
 */
final class MonitoringFiles {
  /** The files shipped to operators that are used unchanged. */
  static final List<String> VERBATIM_FILES =
      List.of("prometheus.yml", "rules/cluster.yml", "rules/sale.yml", "rules/upkeep.yml");

  private static final String RUNBOOKS = "pages/OPERATIONS.md";

  private static final String ALERTMANAGER = "alertmanager.yml";
  private static final List<String> WEBHOOKS =
      List.of("SEATKEEPER_PAGE_WEBHOOK", "SEATKEEPER_TICKET_WEBHOOK");

  private final Path folder;

  private MonitoringFiles(Path folder) {
    this.folder = folder;
  }

  /**
   * Writes the files.
   *
   * @param metricsAddress a node's {@code host:port}
   * @param alertmanager {@code host:port}
   */
  static MonitoringFiles write(
      Path folder,
      List<LocalNode> nodes,
      Function<LocalNode, String> metricsAddress,
      String alertmanager,
      URI webhook)
      throws IOException {
    MonitoringFiles files = new MonitoringFiles(folder);
    for (String name : VERBATIM_FILES) {
      files.writeFile(name, readResource(name));
    }
    files.writeFile(RUNBOOKS, readResource(RUNBOOKS));
    files.writeFile(ALERTMANAGER, alertmanagerText(webhook));
    files.writeFile("alertmanagers.yml", "- targets: ['" + alertmanager + "']\n");
    files.writeFile("targets.yml", scrapeTargets(nodes, metricsAddress));
    return files;
  }

  Path prometheusConfig() {
    return folder.resolve("prometheus.yml");
  }

  /** Returns the folder of the runbooks that alerts link to. */
  Path runbookFolder() {
    return folder.resolve(RUNBOOKS).resolveSibling("");
  }

  Path alertmanagerConfig() {
    return folder.resolve(ALERTMANAGER);
  }

  private static String alertmanagerText(URI webhook) throws IOException {
    String text = readResource(ALERTMANAGER);
    for (String variable : WEBHOOKS) {
      text = text.replace("${" + variable + "}", webhook.toASCIIString().replace("'", "%27"));
    }
    return text;
  }

  private static String scrapeTargets(
      List<LocalNode> nodes, Function<LocalNode, String> metricsAddress) {
    StringBuilder text = new StringBuilder();
    for (LocalNode node : nodes) {
      text.append(
          "- targets: ['%s']%n  labels: {cluster: local, instance: %s}%n"
              .formatted(metricsAddress.apply(node), node.name()));
    }
    return text.toString();
  }

  private void writeFile(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, text, UTF_8);
  }

  private static String readResource(String name) throws IOException {
    try (InputStream file = MonitoringFiles.class.getResourceAsStream("/monitoring/" + name)) {
      if (file == null) {
        throw new FileNotFoundException("this build lacks its file monitoring/" + name);
      }
      return new String(file.readAllBytes(), UTF_8);
    }
  }
}
