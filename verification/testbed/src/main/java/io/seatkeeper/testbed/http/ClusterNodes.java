package io.seatkeeper.testbed.http;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** The nodes of one cluster, and a client's authenticated access to them. */
public final class ClusterNodes {
  private final List<NodeEndpointHealth> nodes;

  /**
   * Creates the endpoints, all healthy.
   *
   * @param urls {@code http://host:port} each, at least one
   * @param key the API key, sent with every request; empty for none
   * @throws IllegalArgumentException when a URL is of another form
   */
  public ClusterNodes(List<URI> urls, String key) {
    if (urls.isEmpty()) {
      throw new IllegalArgumentException("a client needs the URL of a node");
    }
    this.nodes = urls.stream().map(url -> new NodeEndpointHealth(url, key)).toList();
  }

  /**
   * Returns the healthy nodes starting at the preferred one, then the others by remaining backoff.
   */
  List<NodeEndpointHealth> inPreferenceOrder(int home) {
    if (nodes.size() == 1) {
      return nodes;
    }
    long nowNanos = System.nanoTime();
    record Ranked(NodeEndpointHealth node, long avoidedNanos) {}
    List<Ranked> ranking = new ArrayList<>(nodes.size());
    for (int offset = 0; offset < nodes.size(); offset++) {
      NodeEndpointHealth node = nodes.get((home + offset) % nodes.size());
      ranking.add(new Ranked(node, Math.max(0, node.backoffNanos(nowNanos))));
    }
    ranking.sort((first, other) -> Long.compare(first.avoidedNanos(), other.avoidedNanos()));
    return ranking.stream().map(Ranked::node).toList();
  }
}
