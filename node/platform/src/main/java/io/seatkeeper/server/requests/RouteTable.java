package io.seatkeeper.server.requests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.vertx.core.http.HttpMethod;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All routes of the API, matched segment by segment; a literal takes precedence over a parameter.
 */
public final class RouteTable {

  private final List<Route> routes;
  private final TrieNode root = new TrieNode();

  private static final class TrieNode {
    private final Map<String, TrieNode> literals = new HashMap<>();
    private @Nullable TrieNode parameter;
    private final Map<HttpMethod, Route> routes =
        new TreeMap<>((first, other) -> first.name().compareTo(other.name()));
  }

  /**
   * The routes of a path.
   *
   * @param routes by method; empty for an unknown path
   * @param values the decoded path parameters, in order
   */
  public record Match(Map<HttpMethod, Route> routes, List<String> values) {
    static final Match NONE = new Match(Map.of(), List.of());

    /** The methods that the path takes, as the Allow header lists them. */
    String allowedMethods() {
      List<String> names = new ArrayList<>();
      for (HttpMethod method : routes.keySet()) {
        names.add(method.name());
        if (method.equals(HttpMethod.GET)) {
          names.add(HttpMethod.HEAD.name());
        }
      }
      return String.join(", ", names);
    }
  }

  /**
   * A table of routes.
   *
   * @throws IllegalArgumentException when two have the same method and path
   */
  public RouteTable(List<Route> routes) {
    this.routes = List.copyOf(routes);
    for (Route route : routes) {
      TrieNode node = root;
      for (String segment : route.template().substring(1).split("/", -1)) {
        if (segment.startsWith("{")) {
          TrieNode next = node.parameter;
          if (next == null) {
            next = new TrieNode();
            node.parameter = next;
          }
          node = next;
        } else {
          node = node.literals.computeIfAbsent(segment, _ -> new TrieNode());
        }
      }
      if (node.routes.put(route.method(), route) != null) {
        throw new IllegalArgumentException(
            "two routes for " + route.method() + " " + route.template());
      }
    }
  }

  public List<Route> routes() {
    return routes;
  }

  /** Matches a path that is still percent-encoded. */
  public Match match(@Nullable String path) {
    if (path == null || path.isEmpty() || path.charAt(0) != '/') {
      return Match.NONE;
    }
    TrieNode node = root;
    List<String> values = new ArrayList<>(2);
    int start = 1;
    while (true) {
      int end = path.indexOf('/', start);
      String segment = path.substring(start, end < 0 ? path.length() : end);
      TrieNode next = node.literals.get(segment);
      if (next == null) {
        next = node.parameter;
        if (next == null || segment.isEmpty()) {
          return Match.NONE;
        }
        values.add(percentDecode(segment));
      }
      node = next;
      if (end < 0) {
        return node.routes.isEmpty() ? Match.NONE : new Match(node.routes, values);
      }
      start = end + 1;
    }
  }

  /**
   * A percent-encoded text, decoded as UTF-8.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it cannot be
   */
  static String percentDecode(String text) {
    if (text.indexOf('%') < 0) {
      return text;
    }
    byte[] raw = text.getBytes(ISO_8859_1);
    ByteBuffer bytes = ByteBuffer.allocate(raw.length);
    for (int index = 0; index < raw.length; index++) {
      if (raw[index] != '%') {
        bytes.put(raw[index]);
        continue;
      }
      int high = index + 2 < raw.length ? Character.digit(raw[index + 1], 16) : -1;
      int low = index + 2 < raw.length ? Character.digit(raw[index + 2], 16) : -1;
      if (high < 0 || low < 0) {
        throw malformedPath();
      }
      bytes.put((byte) (high << 4 | low));
      index += 2;
    }
    try {
      return UTF_8.newDecoder().decode(bytes.flip()).toString();
    } catch (CharacterCodingException e) {
      throw malformedPath();
    }
  }

  private static RuntimeException malformedPath() {
    return Problem.of(
            ProblemCode.PATH_MALFORMED,
            "The path or query cannot be decoded. Percent-encode it as UTF-8.")
        .toException();
  }
}
