package io.seatkeeper.testbed.bench;

import java.net.URI;
import java.util.List;
import picocli.CommandLine.Option;

/** Command-line options that identify an event on a running node, and the key to access it. */
public final class EventOptions {
  @Option(
      names = "--url",
      required = true,
      split = ",",
      description =
          "Node URL, http://host:port. For several nodes of one cluster, separate with commas or"
              + " repeat the option.")
  private List<URI> urls = List.of();

  @Option(names = "--event", required = true, description = "The event's key.")
  private String event = "";

  @Option(
      names = "--key",
      required = true,
      defaultValue = "${env:SEATKEEPER_KEY}",
      description = "The test workspace's secret key (or SEATKEEPER_KEY in the environment).")
  private String key = "";

  public List<URI> urls() {
    return urls;
  }

  public String event() {
    return event;
  }

  public String key() {
    return key;
  }
}
