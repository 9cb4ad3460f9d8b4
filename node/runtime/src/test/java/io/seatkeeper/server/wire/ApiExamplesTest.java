package io.seatkeeper.server.wire;

import static io.seatkeeper.server.wire.ApiDescription.map;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.wire.ApiDescription.Operation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The examples in the API's description, which {@code /docs} shows as commands and answers. */
class ApiExamplesTest {
  private static final String JSON = "application/json";

  @TempDir static Path directory;

  private static ApiDescription description;

  @BeforeAll
  static void read() {
    try (TestServer server = TestServer.start(directory)) {
      description = ApiDescription.of(server);
    }
  }

  static List<Operation> operations() {
    return description.operations().stream()
        .filter(operation -> !operation.path().equals("/openapi.json"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("operations")
  void shouldShowRequestAndResponseExamples(Operation operation) {
    if (operation.described().containsKey("requestBody")) {
      assertThat(faults(map(operation.described(), "requestBody"))).as("the body").isEmpty();
    }
    Map<String, Object> responses = map(operation.described(), "responses");
    String success = responses.keySet().iterator().next();
    assertThat(success).startsWith("2");
    assertThat(faults(map(responses, success))).as("the answer").isEmpty();
  }

  @ParameterizedTest
  @MethodSource("operations")
  void shouldFillInThePath(Operation operation) {
    assertThat(description.parameters(operation, "path"))
        .allSatisfy(parameter -> assertThat(parameter).containsKey("example"));
  }

  private static List<String> faults(Map<String, Object> holder) {
    if (!holder.containsKey("content") || !map(holder, "content").containsKey(JSON)) {
      return List.of();
    }
    Map<String, Object> media = map(map(holder, "content"), JSON);
    return media.containsKey("example")
        ? SchemaCheck.faults(description, map(media, "schema"), media.get("example"))
        : List.of("there is no example");
  }
}
