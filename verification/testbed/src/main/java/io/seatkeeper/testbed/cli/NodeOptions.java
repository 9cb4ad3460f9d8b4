package io.seatkeeper.testbed.cli;

import java.net.URI;
import java.util.List;
import picocli.CommandLine.Option;

/**
 * Command-line options that identify a running node, or the nodes of one cluster, and the key to
 * access it.
 */
final class NodeOptions {
  @Option(
      names = "--url",
      required = true,
      split = ",",
      description =
          "Node URL, http://host:port. For several nodes of one cluster, separate with commas or"
              + " repeat the option.")
  private List<URI> urls = List.of();

  @Option(
      names = "--key",
      required = true,
      defaultValue = "${env:SEATKEEPER_KEY}",
      description = "The test workspace's secret key (or SEATKEEPER_KEY in the environment).")
  private String key = "";

  List<URI> urls() {
    return urls;
  }

  String key() {
    return key;
  }
}
