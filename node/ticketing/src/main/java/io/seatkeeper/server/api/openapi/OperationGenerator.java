package io.seatkeeper.server.api.openapi;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.server.auth.KeyRoleNames;
import io.seatkeeper.server.json.BodySchemas;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.route.RouteParameter;
import io.seatkeeper.server.route.RouteTrait;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Generates OpenAPI operations from routes and their texts, whose format is in the contributing
 * guide.
 */
final class OperationGenerator {

  private static final Pattern PATH_PARAMETER = Pattern.compile("\\{(\\w+)}");
  private static final List<KeyRole> ROLES =
      List.of(KeyRole.READER, KeyRole.DOOR, KeyRole.BOX_OFFICE, KeyRole.OWNER);
  private static final String TOKEN =
      "A causal token. Pass it with a read to ensure that the read reflects this change.";

  private final JsonObject commonParameters;

  /** Starts with the record that the error schema refers to. */
  private final Set<Class<?>> usedTypes = new HashSet<>(Set.of(ListSample.class));

  OperationGenerator(JsonObject commonParameters) {
    this.commonParameters = commonParameters;
  }

  Set<Class<?>> usedTypes() {
    return usedTypes;
  }

  JsonObject generate(Route route, String tag, JsonObject texts) {
    JsonObject operation =
        JsonObject.of("operationId", texts.getString("id"), "tags", JsonArray.of(tag));
    for (String field : List.of("tags", "summary", "description", "x-superseded-by")) {
      putIfPresent(operation, field, texts.getValue(field));
    }
    List<JsonObject> parameters = parameters(route, texts);
    if (!parameters.isEmpty() || texts.containsKey("parameters")) {
      operation.put("parameters", parameters);
    }
    operation
        .put("security", security(route.access()))
        .put("x-key", route.access().name().toLowerCase(Locale.ROOT))
        .put("x-callers", callers(route));
    if (route.maxBodyBytes() > 0) {
      JsonObject body = JsonObject.of("required", true);
      putIfPresent(body, "description", texts.getValue("requestDescription"));
      operation.put(
          "requestBody",
          body.put("content", content(route.body().content(), texts.getValue("request"))));
    }
    return operation.put("responses", responses(route, texts));
  }

  private static JsonArray security(RouteAccess access) {
    JsonObject key = JsonObject.of("key", JsonArray.of());
    return switch (access) {
      case OPEN -> JsonArray.of();
      case INSIDE, OPTIONAL, TOLERANT -> JsonArray.of(JsonObject.of(), key);
      case PUBLIC, SECRET -> JsonArray.of(key);
    };
  }

  private static List<String> callers(Route route) {
    boolean needsLinkKey = route.has(RouteTrait.NEEDS_LINK_KEY);
    boolean anonymous = !route.access().needsKey() && !needsLinkKey;
    List<String> callers = new ArrayList<>();
    if (anonymous) {
      callers.add("everybody");
    } else if (route.access() != RouteAccess.SECRET) {
      callers.add(needsLinkKey ? "order's key" : "public key");
    }
    ROLES.stream()
        .filter(role -> anonymous || route.allows(role))
        .map(KeyRoleNames::nameOf)
        .forEach(callers::add);
    return callers;
  }

  private List<JsonObject> parameters(Route route, JsonObject texts) {
    JsonObject ownTexts = texts.getJsonObject("parameters", JsonObject.of());
    Map<String, JsonObject> byName = new LinkedHashMap<>();
    PATH_PARAMETER
        .matcher(route.template())
        .results()
        .map(match -> new RouteParameter(match.group(1), "path", true, "string"))
        .forEach(parameter -> byName.put(parameter.name(), parameter(parameter, ownTexts)));
    if (route.has(RouteTrait.KEYED)) {
      byName.put("Idempotency-Key", reference("parameters/IdempotencyKey"));
    }
    route
        .parameters()
        .forEach(routeParameter ->
            byName.put(routeParameter.name(), parameter(routeParameter, ownTexts)));
    if (route.has(RouteTrait.CAUSAL)) {
      byName.put("Seatkeeper-Token", reference("parameters/CausalToken"));
      byName.put(Route.CONSISTENCY, reference("parameters/Consistency"));
      byName.putIfAbsent(Route.AFTER, reference("parameters/After"));
    }
    // Generated clients take parameters by position, so a published order must stay.
    JsonArray signature = texts.getJsonArray("signature");
    return signature == null
        ? List.copyOf(byName.values())
        : signature.stream()
            .map(name -> Objects.requireNonNull(byName.get(name.toString())))
            .toList();
  }

  private JsonObject parameter(RouteParameter declaration, JsonObject ownTexts) {
    JsonObject texts =
        expand(
            ownTexts.getValue(
                declaration.name(),
                commonParameters.getValue(declaration.location() + " " + declaration.name())));
    if (texts.containsKey("$ref")) {
      return texts;
    }
    JsonObject parameter =
        JsonObject.of("name", declaration.name(), "in", declaration.location())
            .put("required", declaration.required())
            .put("schema", JsonObject.of("type", declaration.type()))
            .mergeIn(texts, true);
    parameter.getMap().values().removeIf(Objects::isNull);
    return parameter;
  }

  private JsonObject responses(Route route, JsonObject texts) {
    JsonObject responses = new JsonObject();
    for (Map.Entry<Integer, Content> entry : route.responses().entrySet()) {
      String status = entry.getKey().toString();
      JsonObject response = JsonObject.of("description", "Success.");
      if (route.has(RouteTrait.RETURNS_TOKEN)) {
        JsonObject header = JsonObject.of("description", TOKEN, "schema", Map.of("type", "string"));
        response.put("headers", JsonObject.of("Seatkeeper-Token", header));
      }
      response.mergeIn(expand(texts.getValue(status)), true);
      Object example =
          responses.isEmpty() ? texts.getValue("response") : response.remove("example");
      if (!entry.getValue().equals(Content.NONE)) {
        response.put("content", content(entry.getValue(), example));
      }
      responses.put(status, response);
    }
    return responses.put("default", reference("responses/Problem"));
  }

  private JsonObject content(Content content, @Nullable Object example) {
    JsonObject media = JsonObject.of("schema", schema(content));
    putIfPresent(media, "example", example);
    JsonObject byMediaType = new JsonObject();
    for (String type :
        content instanceof Content.Inline inline ? inline.mediaTypes() : Content.JSON) {
      byMediaType.put(type, media);
    }
    return byMediaType;
  }

  private JsonObject schema(Content content) {
    return switch (content) {
      case Content.Inline inline -> new JsonObject(new TreeMap<>(inline.schema()));
      case Content.OfRecord record -> {
        usedTypes.add(record.type());
        yield reference("schemas/" + BodySchemas.schemaName(record.type()));
      }
      case Content.OfSchema schema -> {
        usedTypes.addAll(schema.parts());
        yield reference("schemas/" + schema.name());
      }
    };
  }

  /** A string is short for an object with that description. */
  private static JsonObject expand(@Nullable Object texts) {
    return switch (texts) {
      case null -> JsonObject.of();
      case JsonObject object -> object;
      default -> JsonObject.of("description", texts);
    };
  }

  private static JsonObject reference(String component) {
    return JsonObject.of("$ref", "#/components/" + component);
  }

  private static void putIfPresent(JsonObject object, String field, @Nullable Object value) {
    if (value != null) {
      object.put(field, value);
    }
  }
}
