package io.seatkeeper.server.wire;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** People and programs with each kind of key, who try what others may do. */
final class Callers {
  /** What is answered to whom a request is not for. */
  private static final Set<String> NOT_FOR_YOU =
      Set.of("KEY_MISSING", "SECRET_KEY_NEEDED", "ROLE_TOO_SMALL", "ORDER_KEY_NEEDED");

  /** In the words of the API's description; each of the first three is enough for the next. */
  static final List<String> BUYERS = List.of("everybody", "public key", "order's key");

  private static final List<String> ROLES = List.of("reader", "door", "box-office", "owner");

  private final TestServer server;
  private final Map<String, String> keys = new LinkedHashMap<>();

  Callers(TestServer server) {
    this.server = server;
    for (String role : ROLES) {
      String wish = "{\"name\":\"one-%s\",\"role\":\"%s\"}".formatted(role, role);
      keys.put(role, String.valueOf(server.post("/v1/keys", wish).json("key")));
    }
  }

  /** For whom an operation is, of which these are sound requests; the strongest carry it out. */
  List<String> of(List<SampleRequest> requests) {
    Set<String> allowedCallers = new HashSet<>();
    requests.forEach(sound -> allowedCallers.addAll(of(sound)));
    List<String> callers = new ArrayList<>();
    BUYERS.stream().filter(allowedCallers::contains).findFirst().ifPresent(callers::add);
    ROLES.stream().filter(allowedCallers::contains).forEach(callers::add);
    return callers;
  }

  private Set<String> of(SampleRequest sound) {
    Set<String> callers = new HashSet<>();
    Response withPublicKey = ask(sound, server.publicKey());
    if (isFor(ask(sound, null))) {
      callers.add("everybody");
    } else if (isFor(withPublicKey)) {
      callers.add("public key");
    } else if (withPublicKey.code().equals("ORDER_KEY_NEEDED")) {
      callers.add("order's key");
    }
    keys.forEach((role, key) -> {
      if (isFor(ask(sound, key))) {
        callers.add(role);
      }
    });
    return callers;
  }

  private static boolean isFor(Response answer) {
    return answer.status() < 400 || !NOT_FOR_YOU.contains(answer.code());
  }

  private Response ask(SampleRequest sound, @Nullable String key) {
    boolean ofOrder = sound.route().template().contains("{order}");
    String query = String.join("&", withoutKey(sound.query()));
    String path = "/" + String.join("/", sound.segments()) + (query.isEmpty() ? "" : "?" + query);
    String body = sound.body();
    // Streams of changes have no end.
    boolean endless =
        sound.route().template().matches(".*(}/changes|/changes/stream)")
            && server.send("HEAD", path, key, null, Map.of()).status() == 200;
    return server.send(
        endless ? "HEAD" : sound.method(),
        path,
        key,
        body == null || !ofOrder
            ? body
            : body.replaceAll("\"key\"\\s*:\\s*\"[^\"]*\"\\s*,?", "").replaceAll(",\\s*}", "}"),
        TestServer.freshKey());
  }

  private static List<String> withoutKey(String query) {
    return List.of(query.split("&", -1)).stream().filter(one -> !one.startsWith("key=")).toList();
  }
}
