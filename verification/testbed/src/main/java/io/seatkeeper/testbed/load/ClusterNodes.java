package io.seatkeeper.testbed.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** The nodes of one cluster, and a client's authenticated access to them. */
final class ClusterNodes {
  private final List<NodeEndpointHealth> nodes;
  private final String key;

  /**
   * Creates the endpoints, all healthy.
   *
   * @param urls {@code http://host:port} each, at least one
   * @param key the API key, sent with every request; empty for none
   * @throws IllegalArgumentException when a URL is of another form
   */
  ClusterNodes(List<URI> urls, String key) {
    if (urls.isEmpty()) {
      throw new IllegalArgumentException("a client needs the URL of a node");
    }
    this.nodes = urls.stream().map(NodeEndpointHealth::new).toList();
    this.key = key;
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
    List<Ranked> ranked = new ArrayList<>(nodes.size());
    for (int offset = 0; offset < nodes.size(); offset++) {
      NodeEndpointHealth node = nodes.get((home + offset) % nodes.size());
      ranked.add(new Ranked(node, Math.max(0, node.backoffNanos(nowNanos))));
    }
    ranked.sort((one, other) -> Long.compare(one.avoidedNanos(), other.avoidedNanos()));
    return ranked.stream().map(Ranked::node).toList();
  }

  /** Returns the nodes that accept a connection, or all if none does. */
  List<NodeEndpointHealth> reachable() {
    List<NodeEndpointHealth> up = nodes.stream().filter(ClusterNodes::accepts).toList();
    return up.isEmpty() ? nodes : up;
  }

  private static boolean accepts(NodeEndpointHealth node) {
    try (Socket socket = new Socket()) {
      socket.connect(node.address(), ConnectionPool.CONNECT_MILLIS);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  byte[] encodeRequest(LoadHttpRequest loadHttpRequest, String host) {
    StringBuilder text = new StringBuilder(256 + loadHttpRequest.body().length());
    text.append(loadHttpRequest.method())
        .append(' ')
        .append(loadHttpRequest.path())
        .append(" HTTP/1.1\r\nhost: ");
    text.append(host).append("\r\n");
    if (!key.isEmpty()) {
      text.append("authorization: Bearer ").append(key).append("\r\n");
      text.append("seatkeeper-simulation: fans\r\n");
    }
    appendHeader(text, "idempotency-key", loadHttpRequest.idempotencyKey());
    appendHeader(text, "if-none-match", loadHttpRequest.entityTag());
    appendHeader(text, "seatkeeper-token", loadHttpRequest.causalToken());
    byte[] body = loadHttpRequest.body().getBytes(UTF_8);
    if (body.length > 0) {
      text.append("content-type: application/json\r\ncontent-length: ");
      text.append(body.length).append("\r\n");
    }
    byte[] head = text.append("\r\n").toString().getBytes(UTF_8);
    byte[] request = new byte[head.length + body.length];
    System.arraycopy(head, 0, request, 0, head.length);
    System.arraycopy(body, 0, request, head.length, body.length);
    return request;
  }

  private static void appendHeader(StringBuilder text, String name, String value) {
    if (!value.isEmpty()) {
      text.append(name).append(": ").append(value).append("\r\n");
    }
  }
}
