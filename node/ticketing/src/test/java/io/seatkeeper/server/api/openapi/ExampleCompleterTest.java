package io.seatkeeper.server.api.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import org.junit.jupiter.api.Test;

/** Examples of answers name only what is worth showing. */
class ExampleCompleterTest {
  private static final String DOCUMENT =
      """
      {"paths": {"/shows": {"get": {"responses": {"200": {"content": {"application/json": {
         "schema": {"type": "array", "items": {"$ref": "#/components/schemas/Show"}},
         "example": [EXAMPLE]}}}}}}},
       "components": {"schemas": {"Show": {
         "required": ["name", "age", "listed", "place"],
         "properties": {"name": {"type": "string"}, "age": {"type": "integer"},
           "listed": {"type": "boolean"}, "picture": {"type": "string"},
           "place": {"type": "object", "required": ["town"],
             "properties": {"town": {"type": "string"}}}}}}}}
      """;

  @Test
  void shouldAddRequiredResponseFieldsWithTheirDefaults() {
    assertThat(completed("{\"name\":\"Gala\",\"place\":{}}"))
        .isEqualTo("[{\"name\":\"Gala\",\"place\":{\"town\":\"\"},\"age\":0,\"listed\":false}]");
  }

  @Test
  void shouldNotAddAMissingObjectToAnExample() {
    assertThat(completed("{}")).doesNotContain("place");
  }

  private static String completed(String example) {
    JsonObject document = new JsonObject(DOCUMENT.replace("EXAMPLE", example));
    ExampleCompleter.completeAll(document);
    return String.valueOf(
        JsonPointer.from("/paths/~1shows/get/responses/200/content/application~1json/example")
            .queryJson(document));
  }
}
