package io.seatkeeper.server.api.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.route.RouteScope;
import io.seatkeeper.server.workspace.apikeys.KeyRequests;
import io.seatkeeper.testsupport.Repository;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** How the API's description is put together; {@code OpenApiTest} holds it to the node. */
class OpenApiDocumentTest {
  @Test
  void shouldNameASummaryWithoutARoute() {
    assertThatThrownBy(() -> OpenApiDocument.generate(List.of()))
        .hasMessageMatching("openapi/charts.json: .* is no route.*");
  }

  @Test
  void shouldGenerateAnOperationFromItsRoute() {
    Route route =
        Route.post("/v1/events/{event}/notes", RouteScope.EVENT, RouteAccess.PUBLIC)
            .allowing(KeyRole.DOOR)
            .integerQuery("limit")
            .accepting(KeyRequests.NewKey.class)
            .returning(204)
            .handleOnLoop(_ -> {});
    JsonObject texts =
        JsonObject.of("id", "addNote", "summary", "Add a note", "request", Map.of("name", "a"));

    JsonObject operation =
        new OperationGenerator(JsonObject.of("path event", "The key."))
            .generate(route, "Events", texts);

    assertThat(new JsonObject(operation.encode()))
        .isEqualTo(
            new JsonObject(
"""
{"operationId": "addNote", "tags": ["Events"], "summary": "Add a note",
 "parameters": [
  {"name": "event", "in": "path", "required": true, "description": "The key.",
   "schema": {"type": "string"}},
  {"$ref": "#/components/parameters/IdempotencyKey"},
  {"name": "limit", "in": "query", "required": false, "schema": {"type": "integer"}}],
 "security": [{"key": []}], "x-key": "public", "x-callers": ["public key", "door", "owner"],
 "requestBody": {"required": true, "content": {"application/json": {
  "schema": {"$ref": "#/components/schemas/NewKey"}, "example": {"name": "a"}}}},
 "responses": {"204": {"description": "Success."},
  "default": {"$ref": "#/components/responses/Problem"}}}
"""));
  }

  @Test
  void shouldExpandASharedExampleWithItsOverrides() {
    JsonObject shared =
        JsonObject.of("Order", JsonObject.of("state", "open", "total", 5, "key", "k"));
    JsonArray items = JsonArray.of(JsonObject.of("$example", "Order", "total", 7).putNull("key"));

    new SharedExamples(shared).expandIn(items);

    assertThat(items).containsExactly(JsonObject.of("state", "open", "total", 7));
  }

  static List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(Repository.path("node/ticketing/src/main/resources"))) {
      return all.filter(file -> file.toString().endsWith(".json")).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void shouldHaveNoDuplicateNamesInAFile(Path file) throws IOException {
    try (JsonParser parser =
        JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build()
            .createParser(Files.readAllBytes(file))) {
      parser.nextToken();
      parser.skipChildren();

      assertThat(parser.nextToken()).isNull();
    }
  }
}
