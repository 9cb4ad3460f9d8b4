package io.seatkeeper.server.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.telemetry.Collector.Told;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** What a collector is told of requests. */
@ResourceLock(CapturedLog.LOCK)
@Order(2)
@Tag("integration")
class TracesTest {
  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
  private static final String CALLER = "b7ad6b7169203331";
  private static final String HOLDS = "POST /v1/events/{event}/holds";

  @TempDir private Path directory;

  @Test
  void shouldTraceAHoldAsOneTreeFromHttpThroughCommitToApply() throws IOException {
    try (Collector collector = new Collector();
        TestServer node = TestServer.start(traced(directory, "alone", collector.endpoint(), 0))) {
      node.createEvent("show");

      Response held = hold(node, "Stalls-A-1", traceparent("01"));

      assertThat(held.status()).isEqualTo(201);
      Until.holds("the tree is told", () -> collector.trace(TRACE).size() == 4);
      Tree tree = Tree.of(collector.trace(TRACE));
      Told request = tree.get(HOLDS);
      assertThat(request.parent()).isEqualTo(CALLER);
      assertThat(request.span().getKind()).isEqualTo(SpanKind.SPAN_KIND_SERVER);
      assertThat(request.resource())
          .containsEntry("service.name", "seatkeeper")
          .containsEntry("service.instance.id", "alone")
          .containsKey("service.version");
      assertThat(request.attributes())
          .containsEntry("http.route", "/v1/events/{event}/holds")
          .containsEntry("http.response.status_code", "201")
          .containsEntry("seatkeeper.request.id", held.header("X-Request-Id"));
      List<Told> steps = List.of(tree.get("queue"), tree.get("commit"), tree.get("apply"));
      assertThat(steps).allSatisfy(step -> assertThat(step.parent()).isEqualTo(request.id()));
      assertThat(tree.get("apply").attributes())
          .containsEntry("seatkeeper.log.index", indexOf(held))
          .containsEntry("seatkeeper.log.entry.commands", "1");
      assertInOrder(request, steps);
    }
  }

  @Test
  void shouldTraceAHoldAtAFollowerAsOneTreeOverBothNodes() throws IOException {
    try (Collector collector = new Collector();
        ThreeNodes nodes = new ThreeNodes(directory, collector.endpoint())) {
      nodes.get("n1").createEvent("show");
      Until.holds("all have the event", () -> nodes.allHave("/v1/events/show"));
      // On a busy machine the founder may have lost the lead by now.
      String leader = nodes.awaitLeader();
      String follower = leader.equals("n3") ? "n2" : "n3";

      Response held = hold(nodes.get(follower), "Stalls-A-1", traceparent("01"));

      assertThat(held.status()).isEqualTo(201);
      Until.holds("the tree is told", () -> collector.trace(TRACE).size() == 5);
      Tree tree = Tree.of(collector.trace(TRACE));
      Told request = tree.get(HOLDS);
      Told forward = tree.get("forward");
      assertThat(request.parent()).isEqualTo(CALLER);
      assertThat(request.node()).isEqualTo(follower);
      assertThat(forward.parent()).isEqualTo(request.id());
      assertThat(forward.node()).isEqualTo(follower);
      assertThat(List.of(tree.get("queue"), tree.get("commit"), tree.get("apply")))
          .allSatisfy(step -> {
            assertThat(step.parent()).isEqualTo(forward.id());
            assertThat(step.node()).isEqualTo(leader);
          });
    }
  }

  @Test
  void shouldFollowACallerWhoWantsNoTrace() throws IOException {
    try (Collector collector = new Collector();
        TestServer node = TestServer.start(traced(directory, "alone", collector.endpoint(), 1))) {
      node.createEvent("show");
      String token = node.token();

      hold(node, token, "Stalls-A-1", traceparent("00"));
      Response wanted = hold(node, token, "Stalls-A-2", Map.of());

      assertThat(wanted.status()).isEqualTo(201);
      String id = wanted.header("X-Request-Id");
      Until.holds(
          "the next hold is told",
          () ->
              collector.told().stream()
                  .anyMatch(told -> id.equals(told.attributes().get("seatkeeper.request.id"))));
      assertThat(collector.trace(TRACE)).isEmpty();
      assertThat(collector.told()).filteredOn(told -> told.name().equals(HOLDS)).hasSize(1);
    }
  }

  @Test
  void shouldCapTracesHoweverManyCallersRequestThem() throws IOException {
    try (Collector collector = new Collector()) {
      TraceSettings usual = TraceSettings.to(collector.endpoint());
      TraceSettings few =
          new TraceSettings(usual.endpoint(), 0, 2, usual.timeoutMillis(), usual.queueSpans());
      ServerConfig config =
          TestServer.config(directory).withTelemetry(Telemetry.DEFAULT.withTraces(few));
      long began = System.nanoTime();
      try (TestServer node = TestServer.start(config)) {
        for (int request = 0; request < 50; request++) {
          node.send("GET", "/v1/events", node.secretKey(), null, traceparent("01"));
        }
      }

      long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds() + 1;
      assertThat(collector.trace(TRACE)).isNotEmpty();
      assertThat((long) collector.trace(TRACE).size()).isLessThanOrEqualTo(2 + 2 * seconds);
    }
  }

  @Test
  void shouldKeepSellingWhileTheCollectorIsDown() throws IOException {
    String nobody = "http://127.0.0.1:" + FreePort.any() + "/v1/traces";
    try (CapturedLog log = new CapturedLog();
        TestServer node = TestServer.start(traced(directory, "alone", nobody, 1))) {
      node.createEvent("show");

      Until.holds(
          "the log says it", () -> !log.lines("Cannot export traces to " + nobody).isEmpty());

      assertThat(hold(node, node.token(), "Stalls-A-1", Map.of()).status()).isEqualTo(201);
      assertThat(log.lines(""))
          .noneMatch(line -> String.valueOf(line.get("logger")).startsWith("io.opentelemetry"));
    }
  }

  private static ServerConfig traced(Path data, String name, String endpoint, double ratio) {
    TraceSettings usual = TraceSettings.to(endpoint);
    TraceSettings settings =
        new TraceSettings(endpoint, ratio, 1_000, usual.timeoutMillis(), usual.queueSpans());
    return TestServer.config(data)
        .withTelemetry(Telemetry.DEFAULT.ofNode(name).withTraces(settings));
  }

  private static Map<String, String> traceparent(String flags) {
    return Map.of("traceparent", "00-" + TRACE + "-" + CALLER + "-" + flags);
  }

  private static Response hold(TestServer node, String seat, Map<String, String> headers) {
    return hold(node, node.token(), seat, headers);
  }

  private static Response hold(
      TestServer node, String token, String seat, Map<String, String> headers) {
    Map<String, String> all = new HashMap<>(TestServer.freshKey());
    all.putAll(headers);
    String body = "{\"holdToken\":\"" + token + "\",\"objects\":[\"" + seat + "\"]}";
    return node.send("POST", "/v1/events/show/holds", node.publicKey(), body, all);
  }

  /** The spans of a trace, no two of a name. */
  private record Tree(Map<String, Told> spans) {
    static Tree of(List<Told> told) {
      Map<String, Told> spans = new HashMap<>();
      told.forEach(span -> assertThat(spans.put(span.name(), span)).as(span.name()).isNull());
      return new Tree(spans);
    }

    Told get(String name) {
      return Objects.requireNonNull(spans.get(name), name);
    }
  }

  private static String indexOf(Response held) {
    return Long.toString(CausalToken.parse(held.header("Seatkeeper-Token")).index());
  }

  private static void assertInOrder(Told request, List<Told> steps) {
    long at = request.span().getStartTimeUnixNano();
    for (Told step : steps) {
      assertThat(step.span().getStartTimeUnixNano()).isGreaterThanOrEqualTo(at);
      assertThat(step.span().getEndTimeUnixNano())
          .isGreaterThanOrEqualTo(step.span().getStartTimeUnixNano());
      at = step.span().getEndTimeUnixNano();
    }
    assertThat(request.span().getEndTimeUnixNano()).isGreaterThanOrEqualTo(at);
  }

  /** A cluster whose first node leads. */
  private static final class ThreeNodes implements AutoCloseable {
    private final TestServer founder;
    private final Map<String, TestServer> byName;

    ThreeNodes(Path directory, String endpoint) throws IOException {
      String address = "127.0.0.1:" + FreePort.any();
      NodeConfig first = node(directory, "n1", address, address);
      try (ClusterSetup setup = new ClusterSetup(first)) {
        setup.init(1);
      }
      founder = TestServer.start(traced(first.dataDirectory(), "n1", endpoint, 0).withNode(first));
      TestServer second = join(directory, "n2", address, endpoint);
      byName = Map.of("n1", founder, "n2", second, "n3", join(directory, "n3", address, endpoint));
    }

    private TestServer join(Path directory, String name, String seed, String endpoint)
        throws IOException {
      NodeConfig node = node(directory, name, "127.0.0.1:" + FreePort.any(), seed);
      try (ClusterSetup setup = new ClusterSetup(node)) {
        setup.join();
      }
      return founder.joinedBy(traced(node.dataDirectory(), name, endpoint, 0).withNode(node));
    }

    private static NodeConfig node(Path directory, String name, String address, String seed) {
      return TestServer.stableMember(
          directory.resolve(name), ClusterConfig.of(name, address, List.of(seed)));
    }

    TestServer get(String name) {
      return Objects.requireNonNull(byName.get(name));
    }

    boolean allHave(String path) {
      return byName.values().stream().allMatch(node -> node.get(path).status() == 200);
    }

    String awaitLeader() {
      List<String> leaders = new ArrayList<>();
      Until.holds(
          "somebody leads",
          () -> leaders.addAll(byName.keySet().stream().filter(this::leads).toList()));
      return leaders.getFirst();
    }

    private boolean leads(String name) {
      return get(name).shard().isLedHere();
    }

    @Override
    public void close() {
      Stream.of("n3", "n2", "n1").map(this::get).forEach(TestServer::close);
    }
  }
}
