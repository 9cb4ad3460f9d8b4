package io.seatkeeper.server.api.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.seatkeeper.server.api.context.ClasspathFile;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** How the API's description is put together; {@code OpenApiTest} holds it to the node. */
class OpenApiDocumentTest {
  private static final Pattern SCHEMA = Pattern.compile("\"#/components/schemas/(\\w+)\"");

  private static final JsonObject SHARED =
      new JsonObject(
          """
          {"paths": {}, "components": {"schemas": {"Problem": {}}}}
          """);

  private static JsonObject part(List<String> paths, List<String> schemas) {
    return new JsonObject().put("paths", named(paths)).put("schemas", named(schemas));
  }

  private static JsonObject named(List<String> names) {
    JsonObject all = new JsonObject();
    names.forEach(name -> all.put(name, new JsonObject()));
    return all;
  }

  @Test
  void shouldJoinPartsInTheirOrder() {
    OpenApiMerger merger = new OpenApiMerger(SHARED.copy());
    merger.add("seats", part(List.of("/holds", "/bookings"), List.of("Held")));
    merger.add("orders", part(List.of("/accounts"), List.of()));
    merger.add(Map.of("Order", Map.of("type", "object")));

    JsonObject whole = merger.whole();

    assertThat(whole.getJsonObject("paths").fieldNames())
        .containsExactly("/holds", "/bookings", "/accounts");
    assertThat(whole.getJsonObject("components").getJsonObject("schemas").fieldNames())
        .containsExactly("Problem", "Held", "Order");
  }

  @Test
  void shouldNameWhatIsDescribedTwice() {
    OpenApiMerger merger = new OpenApiMerger(SHARED.copy());
    merger.add("seats", part(List.of("/holds"), List.of("Held", "Order")));
    merger.add("orders", part(List.of("/holds"), List.of("Problem")));
    merger.add(Map.of("Order", Map.of()));

    assertThatThrownBy(merger::whole)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll(
            "/holds (seats, orders)",
            "Problem (the shared part, orders)",
            "Order (seats, a record)");
  }

  /** Putting it together names what is there twice. */
  @Test
  void shouldHaveEachSchemaThatItRefersTo() {
    String document = new String(OpenApiDocument.bytes(ClasspathFile.read("openapi.json")), UTF_8);
    Set<String> schemas =
        new JsonObject(document).getJsonObject("components").getJsonObject("schemas").fieldNames();

    assertThat(SCHEMA.matcher(document).results().map(found -> found.group(1)).distinct())
        .as("schemas that are referred to")
        .filteredOn(name -> !schemas.contains(name))
        .isEmpty();
  }

  static Stream<String> files() {
    return Stream.concat(
        Stream.of("openapi.json"),
        OpenApiDocument.PARTS.stream().map("openapi/%s.json"::formatted));
  }

  @ParameterizedTest
  @MethodSource("files")
  void shouldSayEachNameOnceInAFile(String file) throws IOException {
    try (JsonParser parser =
        JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build()
            .createParser(ClasspathFile.read(file))) {
      parser.nextToken();
      parser.skipChildren();

      assertThat(parser.nextToken()).isNull();
    }
  }
}
