package io.seatkeeper.server.wire;

import static io.seatkeeper.server.wire.ApiDescription.map;
import static io.seatkeeper.server.wire.ApiDescription.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.api.openapi.OpenApiDocument;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.route.RouteScope;
import io.seatkeeper.server.wire.ApiDescription.Operation;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The API's description, held to what the node does. */
class OpenApiTest {
  /** What a request may be answered besides its success, when that takes longer. */
  private static final String UNDER_WAY = "202";

  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;
  private static ApiDescription description;
  private static List<SampleRequest> sound;

  @BeforeAll
  static void start() {
    server = smtp.connectedServerIn(directory);
    description = ApiDescription.of(server);
    sound = SampleRequests.in(server, smtp);
  }

  static List<Operation> operations() {
    return description.operations();
  }

  @Test
  void shouldBeOpenApi31() {
    assertThat(description.document().get("openapi")).isEqualTo("3.1.0");
    assertThat(map(description.document(), "info")).containsKeys("title", "version", "description");
    assertThat(operations())
        .extracting(one -> one.described().get("operationId"))
        .doesNotContainNull()
        .doesNotHaveDuplicates();
  }

  @Test
  void shouldDescribeExactlyTheMountedRoutes() {
    List<String> mounted =
        server.routes().stream().map(route -> route.method() + " " + route.template()).toList();

    assertThat(operations())
        .extracting(Operation::toString)
        .containsExactlyInAnyOrderElementsOf(mounted);
  }

  @Test
  void shouldNameARouteWithoutASummary() {
    List<Route> routes = new ArrayList<>(server.routes());
    routes.add(Route.get("/v1/new", RouteScope.NODE, RouteAccess.OPEN).handleOnLoop(_ -> {}));

    assertThatThrownBy(() -> OpenApiDocument.generate(routes)).hasMessageContaining("GET /v1/new");
  }

  @Test
  void shouldResolveEveryReferenceAndUseEverySchema() {
    Set<String> used = new TreeSet<>();
    collectReferences(description.document(), used);
    Set<String> schemas =
        map(map(description.document(), "components"), "schemas").keySet().stream()
            .map(name -> "#/components/schemas/" + name)
            .collect(Collectors.toSet());

    assertThat(used)
        .allSatisfy(reference -> assertThat(description.referred(reference)).isNotEmpty());
    assertThat(used).containsAll(schemas);
  }

  @ParameterizedTest
  @MethodSource("operations")
  void shouldDescribeSuccessAndRejection(Operation operation) {
    Map<String, Object> responses = map(operation.described(), "responses");

    assertThat(responses.keySet())
        .filteredOn(status -> status.startsWith("2") && !status.equals(UNDER_WAY))
        .hasSize(1);
    assertThat(responses.get("default"))
        .isEqualTo(Map.of("$ref", "#/components/responses/Problem"));
    assertThat((String) operation.described().get("summary")).isNotBlank();
    assertThat((List<?>) operation.described().get("tags")).hasSize(1);
  }

  @Test
  void shouldDescribeBodiesAsTheyAreAccepted() {
    Map<String, List<String>> faults = new HashMap<>();
    for (SampleRequest sample : sound) {
      Operation operation = description.operation(sample.method(), sample.route().template());
      if (sample.shape() != null) {
        Map<String, Object> schema = Objects.requireNonNull(description.bodySchema(operation));
        faults.put(sample.toString(), ShapeCheck.faults(description, schema, sample.shape()));
      }
    }

    assertThat(faults).hasSizeGreaterThan(10);
    assertThat(faults.values()).allSatisfy(faultList -> assertThat(faultList).isEmpty());
  }

  @Test
  void shouldAcceptTheDescribedRequestsAndRespondAsDescribed() throws IOException {
    int number = 0;
    for (SampleRequest sample : sound) {
      Operation operation = description.operation(sample.method(), sample.route().template());
      if (sample.hasJson()) {
        Map<String, Object> schema = Objects.requireNonNull(description.bodySchema(operation));
        assertThat(
                SchemaCheck.faults(
                    description,
                    schema,
                    ApiDescription.parsed(Objects.requireNonNull(sample.body()))))
            .as("the body of %s", operation)
            .isEmpty();
      }
      try (Connection connection = new Connection(server.port())) {
        connection.send(new Draft(sample, "described-" + number++).bytes());
        assertDescribed(operation, connection.read());
      }
    }
  }

  private static void assertDescribed(Operation operation, Connection.Reply reply) {
    Map<String, Object> responses = map(operation.described(), "responses");
    assertThat(responses).as("%s", operation).containsKey(Integer.toString(reply.status()));
    Map<String, Object> answer = map(responses, Integer.toString(reply.status()));
    if (!answer.containsKey("content")) {
      assertThat(reply.body()).as("%s", operation).isEmpty();
      return;
    }
    String type = reply.header("content-type").split(";", 2)[0];
    assertThat(map(answer, "content")).as("%s", operation).containsOnlyKeys(type);
    if (type.equals("application/json")) {
      assertThat(
              SchemaCheck.faults(
                  description,
                  ApiDescription.schema(answer, type),
                  ApiDescription.parsed(reply.body())))
          .as("the answer of %s", operation)
          .isEmpty();
    }
  }

  @Test
  void shouldListEveryProblemWithItsStatus() {
    Map<Object, Object> listed = new HashMap<>();
    for (Object item : (List<?>) Objects.requireNonNull(description.document().get("x-problems"))) {
      Map<String, Object> problem = object(item);
      listed.put(
          Objects.requireNonNull(problem.get("code")),
          ((Number) Objects.requireNonNull(problem.get("status"))).intValue());
    }
    Map<Object, Object> known = new HashMap<>();
    for (ProblemCode code : ProblemCode.values()) {
      known.put(code.name(), code.status());
    }
    for (Rejection rejection : Rejection.values()) {
      known.put(rejection.name(), Problem.statusOf(rejection.kind()));
    }

    assertThat(listed).isEqualTo(known);
  }

  @Test
  void shouldBeReadableAsAPage() {
    Response page = server.get("/docs");
    Response script = server.get("/docs.js");

    assertThat(page.status()).isEqualTo(200);
    assertThat(page.header("Content-Type")).isEqualTo("text/html; charset=utf-8");
    assertThat(page.header("Content-Security-Policy")).contains("script-src 'self'");
    assertThat(page.body())
        .contains("<h1>", "/openapi.json", "<script type=\"module\" src=\"/docs.js\">");
    assertThat(script.header("Content-Type")).isEqualTo("text/javascript; charset=utf-8");
    assertThat(script.body()).contains("x-problems", "operationId");
  }

  private static void collectReferences(@Nullable Object node, Set<String> references) {
    if (node instanceof Map<?, ?> map) {
      if (map.get("$ref") instanceof String reference) {
        references.add(reference);
      }
      map.values().forEach(inner -> collectReferences(inner, references));
    } else if (node instanceof List<?> list) {
      list.forEach(inner -> collectReferences(inner, references));
    }
  }
}
