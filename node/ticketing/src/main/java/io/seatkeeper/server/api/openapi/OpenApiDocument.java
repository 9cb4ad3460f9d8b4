package io.seatkeeper.server.api.openapi;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.api.bodies.ClasspathFile;
import io.seatkeeper.server.json.BodySchemas;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.SeatsioWire;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Generates the OpenAPI document from the routes, their records, and one file of summaries and
 * examples for each tag.
 */
public final class OpenApiDocument {

  private OpenApiDocument() {}

  /**
   * Describes all routes but those of the Seats.io API, which has its own reference.
   *
   * @throws IllegalStateException unless each route has exactly one summary, and each summary a
   *     route
   */
  public static JsonObject generate(List<Route> routes) {
    JsonObject document = readFile("openapi.json");
    Map<String, Route> undescribedRoutes = new TreeMap<>();
    routes.stream()
        .filter(route -> !SeatsioWire.isSeatsioPath(route.template()))
        .forEach(route -> undescribedRoutes.put(route.name(), route));
    OperationGenerator generator = new OperationGenerator(readFile("openapi/parameters.json"));
    JsonObject paths = document.getJsonObject("paths");
    for (Object item : document.getJsonArray("tags")) {
      String tag = ((JsonObject) item).getString("name");
      String file = "openapi/" + tag.toLowerCase(Locale.ROOT).replace(' ', '-') + ".json";
      for (Map.Entry<String, Object> texts : readFile(file)) {
        Route route = undescribedRoutes.remove(texts.getKey());
        if (route == null) {
          throw new IllegalStateException(
              file + ": " + texts.getKey() + " is no route, or is described twice");
        }
        JsonObject operation = generator.generate(route, tag, (JsonObject) texts.getValue());
        paths.put(
            route.template(),
            paths
                .getJsonObject(route.template(), new JsonObject())
                .put(route.method().name().toLowerCase(Locale.ROOT), operation));
      }
    }
    if (!undescribedRoutes.isEmpty()) {
      throw new IllegalStateException("add to a file in openapi/: " + undescribedRoutes.keySet());
    }
    addSchemas(
        document.getJsonObject("components").getJsonObject("schemas"), generator.usedTypes());
    new SharedExamples(readFile("openapi/examples.json")).expandIn(paths);
    ExtensibleSchemas.allowUnknownFields(document);
    ExampleCompleter.completeAll(document);
    return document.put("x-problems", problems());
  }

  private static void addSchemas(JsonObject schemas, Set<Class<?>> types) {
    schemas.mergeIn(readFile("openapi/schemas.json"));
    for (Map.Entry<String, Object> schema : BodySchemas.reachableFrom(types).entrySet()) {
      if (schemas.containsKey(schema.getKey())) {
        throw new IllegalStateException("two schemas are named " + schema.getKey());
      }
      schemas.put(schema.getKey(), schema.getValue());
    }
  }

  /** Every reason for a rejection: the edge's, then the engine's with their numbers. */
  private static JsonArray problems() {
    JsonArray problems = new JsonArray();
    for (ProblemCode code : ProblemCode.values()) {
      problems.add(problem(code.name(), code.status()).put("meaning", code.title()));
    }
    for (Rejection rejection : Rejection.values()) {
      problems.add(
          problem(rejection.name(), Problem.statusOf(rejection.kind()))
              .put("number", rejection.number())
              .put("meaning", rejection.explain("…")));
    }
    return problems;
  }

  private static JsonObject problem(String code, int status) {
    return new JsonObject().put("code", code).put("status", status);
  }

  private static JsonObject readFile(String name) {
    return new JsonObject(Buffer.buffer(ClasspathFile.read(name)));
  }
}
