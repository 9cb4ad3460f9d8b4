package io.seatkeeper.deploymenttests;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * As much of a Kubernetes API server as Helm asks: it keeps what it is told, and nothing comes of
 * it.
 */
final class PretendedKubernetes implements AutoCloseable {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Pattern LABEL = Pattern.compile("(?<=[=,])(\\w+)=([^,&]+)");

  /** The length of an answer that says nothing. */
  private static final int NOTHING = "{}".length();

  private static final Map<String, List<String>> KINDS =
      Map.of(
          "v1", List.of("ConfigMap", "PersistentVolumeClaim", "Secret", "Service"),
          "apps/v1", List.of("Deployment", "StatefulSet"),
          "autoscaling/v2", List.of("HorizontalPodAutoscaler"),
          "networking.k8s.io/v1", List.of("NetworkPolicy"),
          "policy/v1", List.of("PodDisruptionBudget"));

  /** What it keeps, by path. */
  private final Map<String, JsonNode> objects = new ConcurrentSkipListMap<>();

  private final BinarySecrets releases = new BinarySecrets();

  private final HttpServer server;

  /** One that has nothing yet. */
  PretendedKubernetes() throws IOException {
    put("/openapi/v3", "{'paths': {'api/v1': {'serverRelativeURL': '/openapi/v3/api/v1'}}}");
    // It checks fields itself, so that Helm does not.
    put(
        "/openapi/v3/api/v1",
        """
        {'paths': {'/api/v1/namespaces/{namespace}/configmaps/{name}': {'patch': {
          'parameters': [{'name': 'fieldValidation', 'in': 'query'}],
          'x-kubernetes-group-version-kind': {'group': '', 'version': 'v1', 'kind': 'ConfigMap'}}}}}
        """);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::answer);
    server.start();
  }

  /** Where it answers. */
  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Puts an object there, in JSON with single quotes. */
  void put(String path, String json) throws IOException {
    objects.put(path, MAPPER.readTree(json.replace('\'', '"')));
  }

  /** The names of what is below a path. */
  List<String> names(String path) {
    return objects.keySet().stream()
        .filter(each -> each.startsWith(path + "/"))
        .map(each -> each.substring(path.length() + 1))
        .toList();
  }

  /** An object; a missing one has no keys. */
  JsonNode get(String path) {
    return objects.getOrDefault(path, MAPPER.createObjectNode());
  }

  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    byte[] body = exchange.getRequestBody().readAllBytes();
    boolean binary = path.contains("/secrets");
    byte[] answer =
        binary
            ? secrets(exchange.getRequestMethod(), path, exchange.getRequestURI().getQuery(), body)
            : objects(exchange.getRequestMethod(), path, body).toString().getBytes(UTF_8);
    boolean found = answer.length > NOTHING;
    exchange
        .getResponseHeaders()
        .add("Content-Type", binary && found ? BinarySecrets.TYPE : "application/json");
    exchange.sendResponseHeaders(found ? 200 : 404, answer.length == 0 ? -1 : answer.length);
    exchange.getResponseBody().write(answer);
    exchange.close();
  }

  private byte[] secrets(String method, String path, @Nullable String query, byte[] body)
      throws IOException {
    if (!method.equals("GET")) {
      return releases.keep(body);
    } else if (!path.endsWith("/secrets")) {
      return releases.get(path.substring(path.lastIndexOf('/') + 1));
    }
    Map<String, String> labels = new TreeMap<>();
    Matcher matcher = LABEL.matcher(String.valueOf(query));
    while (matcher.find()) {
      labels.put(matcher.group(1), matcher.group(2));
    }
    return releases.list(labels);
  }

  private JsonNode objects(String method, String path, byte[] body) throws IOException {
    return switch (method) {
      case "POST" -> {
        JsonNode object = MAPPER.readTree(body);
        yield keep(path + "/" + object.at("/metadata/name").asText(), object);
      }
      // A whole object each time: so Helm 4 applies what it has rendered.
      case "PUT", "PATCH" -> keep(path, MAPPER.readTree(body));
      case "DELETE" -> Objects.requireNonNullElse(objects.remove(path), MAPPER.createObjectNode());
      default -> read(path);
    };
  }

  private JsonNode keep(String path, JsonNode object) {
    ((ObjectNode) object.path("metadata")).put("uid", path).put("resourceVersion", "1");
    objects.put(path, object);
    return object;
  }

  private JsonNode read(String path) {
    String version = path.replaceFirst("^/apis?/", "");
    if (path.equals("/version")) {
      return MAPPER.createObjectNode().put("major", "1").put("gitVersion", "v1.30.0");
    } else if (path.equals("/api")) {
      ObjectNode versions = MAPPER.createObjectNode().put("kind", "APIVersions");
      versions.putArray("versions").add("v1");
      return versions;
    } else if (path.equals("/apis")) {
      return groups();
    } else if (path.endsWith("/configmaps")) {
      return configMaps(path);
    }
    List<String> kinds = KINDS.get(version);
    return kinds == null ? get(path) : resources(version, kinds);
  }

  /** What Helm looks through until it sees its hooks. */
  private JsonNode configMaps(String path) {
    ObjectNode list =
        MAPPER.createObjectNode().put("kind", "ConfigMapList").put("apiVersion", "v1");
    list.putObject("metadata").put("resourceVersion", "1");
    ArrayNode items = list.putArray("items");
    names(path).forEach(name -> items.add(get(path + "/" + name)));
    return list;
  }

  private static JsonNode groups() {
    ObjectNode groups = MAPPER.createObjectNode().put("kind", "APIGroupList");
    ArrayNode list = groups.putArray("groups");
    for (String each : KINDS.keySet()) {
      if (each.contains("/")) {
        String[] parts = each.split("/", 2);
        ObjectNode group = list.addObject().put("name", parts[0]);
        group.putArray("versions").addObject().put("groupVersion", each).put("version", parts[1]);
      }
    }
    return groups;
  }

  private static JsonNode resources(String version, List<String> kinds) {
    ObjectNode resources =
        MAPPER.createObjectNode().put("kind", "APIResourceList").put("groupVersion", version);
    ArrayNode list = resources.putArray("resources");
    for (String kind : kinds) {
      list.addObject()
          .put("name", plural(kind))
          .put("kind", kind)
          .put("namespaced", true)
          .putArray("verbs")
          .add("get");
    }
    return resources;
  }

  private static String plural(String kind) {
    String lower = kind.toLowerCase(Locale.ROOT);
    return lower.endsWith("y") ? lower.substring(0, lower.length() - 1) + "ies" : lower + "s";
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
