package io.seatkeeper.server.cluster.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.server.http.MovingNode;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.upgrade.RequestCounts;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The operator's routes on two nodes with two shards. */
@Timeout(180)
@Tag("integration")
class ClusterEndpointsTest {
  private static final String CLUSTER = "/v1/cluster";

  @TempDir static Path directory;

  private static MovingNode first;
  private static TestServer second;

  @BeforeAll
  static void start() throws IOException {
    first = new MovingNode(directory.resolve("first"));
    second = first.join(directory.resolve("second"));
    Until.holds("each sees the other", () -> alive(first.server()) == 2 && alive(second) == 2);
  }

  @AfterAll
  static void stop() {
    second.close();
    first.close();
  }

  private static long alive(TestServer node) {
    return items(node.get(CLUSTER), "nodes").stream()
        .filter(each -> Boolean.TRUE.equals(each.get("ready")))
        .count();
  }

  @SuppressWarnings("unchecked")
  private static List<Map<String, Object>> items(Response response, String list) {
    return (List<Map<String, Object>>) (List<?>) response.list(list);
  }

  private static Map<String, Object> named(
      Response response, String list, String key, String name) {
    return items(response, list).stream()
        .filter(each -> name.equals(each.get(key)))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + name + " in " + response.body()));
  }

  private static Map<String, Object> node(Response cluster, String name) {
    return named(cluster, "nodes", "name", name);
  }

  private static Object leader(TestServer asked, String shard) {
    return Objects.requireNonNullElse(
        named(asked.get(CLUSTER), "shards", "shard", shard).get("leader"), "nobody");
  }

  private static Response put(TestServer node, String path, String body) {
    return node.send("PUT", path, node.secretKey(), body, Map.of());
  }

  private static Response transfer(String shard, String to) {
    return transfer(first.server(), shard, to);
  }

  private static Response transfer(TestServer asked, String shard, String to) {
    return asked.post(CLUSTER + "/shards/" + shard + "/transfer", "{\"to\":\"" + to + "\"}");
  }

  private static Response drain(TestServer asked, String node, boolean draining) {
    return put(asked, CLUSTER + "/nodes/" + node + "/drain", "{\"draining\":" + draining + "}");
  }

  @Test
  void shouldWarmUpEveryNodeAndBeReadyOnlyWhenAllAre() {
    first.server().server().attachWarmUp(new InstantWarmUp());

    Response started =
        second.send("POST", WarmUpEndpoints.PATH, second.secretKey(), null, Map.of());

    assertThat(named(started, "nodes", "node", "n1")).containsEntry("state", "ready");
    assertThat(started.json("state")).isEqualTo("off");
  }

  private static final class InstantWarmUp implements WarmUpControl {
    private volatile State state = State.IDLE;

    @Override
    public State state() {
      return state;
    }

    @Override
    public void request() {
      state = State.READY;
    }
  }

  @Test
  void shouldShowEveryNodeAndItsReplicasFromAnyNode() {
    for (TestServer asked : List.of(first.server(), second)) {
      Response cluster = asked.get(CLUSTER);

      assertThat(cluster.json("node")).isEqualTo(asked == second ? "n2" : "n1");
      assertThat(cluster.json("alone")).isEqualTo(false);
      assertThat(items(cluster, "nodes")).extracting(node -> node.get("name")).contains("n1", "n2");
      for (String name : List.of("n1", "n2")) {
        assertThat(node(cluster, name))
            .containsKeys("version", "behaviour", "upMillis", "diskFreeBytes", "watchers")
            .containsEntry("alive", true)
            .containsEntry("clockTrusted", true);
      }
      assertThat(items(cluster, "shards"))
          // It begins a moment later than those that sell.
          .filteredOn(shard -> !"people".equals(shard.get("shard")))
          .hasSize(3)
          .allSatisfy(shard ->
              assertThat((List<?>) shard.get("replicas"))
                  .hasSize(2)
                  .allSatisfy(replica ->
                      assertThat(replica.toString())
                          .contains("appliedIndex", "committedIndex", "stateHash", "term")
                          .contains("queuedCommands", "lagEntries", "heard=true")));
    }
  }

  @Test
  void shouldReportTheVotersAndFaultToleranceOfEachShard() {
    for (TestServer asked : List.of(first.server(), second)) {
      Map<String, Object> shard = named(asked.get(CLUSTER), "shards", "shard", "s1");

      assertThat(shard).containsEntry("lossesLeft", 0L);
      assertThat(shard)
          .extractingByKey("members")
          .asString()
          .contains("node=n1", "node=n2")
          .contains("votes=true", "heard=true")
          .doesNotContain("=false");
    }
  }

  @Test
  void shouldReportItsRequestCountsToAnUpgrade() {
    try (ClusterSetup operator = first.operator()) {
      byte[] report =
          operator.fetchReport(operator.hellos(), ClusterEndpoints.REQUESTS_SUBJECT).orElseThrow();

      assertThat(RequestCounts.parse(new String(report, UTF_8)).startSeconds()).isPositive();
    }
  }

  @Test
  void shouldReportItsFullStatusToAnOperatorCommand() {
    try (ClusterSetup operator = first.operator()) {
      assertThat(operator.fetchReport(operator.hellos(), ClusterEndpoints.CLUSTER_SUBJECT))
          .hasValueSatisfying(report ->
              assertThat(new String(report, UTF_8)).contains("\"silentMillis\"", "lossesLeft"));
      assertThat(operator.fetchReport(operator.hellos(), "the weather")).isEmpty();
    }
  }

  @Test
  void shouldRequireTheSecretKey() {
    List<String> reads = List.of(CLUSTER, CLUSTER + "/series", CLUSTER + "/alerts");
    for (String path : reads) {
      Response open = second.send("GET", path, null, null, Map.of());
      Response shown = second.send("GET", path, second.publicKey(), null, Map.of());

      assertThat(open.code()).isEqualTo(ProblemCode.KEY_MISSING.name());
      assertThat(shown.code()).isEqualTo(ProblemCode.SECRET_KEY_NEEDED.name());
    }
    Response drain =
        second.send(
            "PUT",
            CLUSTER + "/nodes/n1/drain",
            second.publicKey(),
            "{\"draining\":true}",
            Map.of());
    assertThat(drain.code()).isEqualTo(ProblemCode.SECRET_KEY_NEEDED.name());
  }

  @Test
  void shouldHandALeadershipOver() {
    for (String to : List.of("n2", "n1")) {
      Response moved = transfer("s2", to);

      assertThat(moved.status()).as(moved.body()).isEqualTo(200);
      assertThat(moved.json("leader")).isEqualTo(to);
      Until.holds(to + " leads for both", () -> leader(first.server(), "s2").equals(to));
      Until.holds(to + " leads for both", () -> leader(second, "s2").equals(to));
    }
  }

  @Test
  void shouldTransferALeadershipThatHasJustMoved() {
    for (String to : List.of("n2", "n1", "n2", "n1", "n2", "n1")) {
      // The new leader answers at once, before the other node has polled its status.
      Response moved = transfer(to.equals("n1") ? first.server() : second, "s2", to);

      assertThat(moved.status()).as(moved.body()).isEqualTo(200);
      assertThat(moved.json("leader")).isEqualTo(to);
    }
  }

  @Test
  void shouldReportAnUnknownNodeOrShard() {
    assertThat(transfer("s9", "n1").code()).isEqualTo(ProblemCode.SHARD_UNKNOWN.name());
    assertThat(transfer("s1", "n9").code()).isEqualTo(ProblemCode.NODE_UNKNOWN.name());
    assertThat(drain(second, "n9", true).code()).isEqualTo(ProblemCode.NODE_UNKNOWN.name());
  }

  @Test
  void shouldDrainANodeAndHaveItTakeWorkAgain() {
    Response drained = drain(second, "n1", true);

    assertThat(drained.status()).as(drained.body()).isEqualTo(200);
    assertThat(drained.list("leads")).isEmpty();
    Until.holds("n1 is not ready", () -> first.server().get("/health/ready").status() == 503);
    Until.holds(
        "n2 says so",
        () ->
            Boolean.TRUE.equals(node(second.get(CLUSTER), "n1").get("draining"))
                && Boolean.FALSE.equals(node(second.get(CLUSTER), "n1").get("ready")));
    Until.holds(
        "n2 leads them all",
        () ->
            items(second.get(CLUSTER), "shards").stream()
                .allMatch(shard -> "n2".equals(shard.get("leader"))));
    assertThat(first.server().get("/metrics").body()).contains("seatkeeper_draining 1.0");
    assertThat(second.get("/metrics").body()).contains("seatkeeper_draining 0.0");

    Response ended = drain(first.server(), "n1", false);

    assertThat(ended.json("draining")).isEqualTo(false);
    Until.holds("n1 is ready", () -> first.server().get("/health/ready").status() == 200);
  }

  @Test
  void shouldSumTheRequestCountsOfAllNodes() {
    first.server().createEvent("counted");
    Until.holds("n2 has it", () -> second.get("/v1/events/counted").status() == 200);
    for (TestServer asked : List.of(first.server(), second)) {
      String token = asked.token();
      String seat = asked == second ? "Stalls-A-1" : "Stalls-A-2";
      String held = "{\"holdToken\":\"" + token + "\",\"objects\":[\"" + seat + "\"]}";
      assertThat(asked.post("/v1/events/counted/holds", held).status()).isEqualTo(201);
      assertThat(asked.post("/v1/events/counted/holds", held).status()).isEqualTo(409);
    }

    Until.holds("both holds are counted", () -> sum(second.get(CLUSTER + "/series"), "holds") >= 2);
    Until.holds(
        "both refusals are, too", () -> sum(second.get(CLUSTER + "/series"), "refused") >= 2);
    Response series = second.get(CLUSTER + "/series?seconds=600");
    assertThat(series.list("nodes")).containsExactly("n1", "n2");
    assertThat(series.list("committed")).hasSize(600);
    assertThat(sum(series, "committed")).isGreaterThanOrEqualTo(sum(series, "holds"));
    assertThat(sum(series, "refused")).isGreaterThanOrEqualTo(2);
    assertThat(sum(series, "slowMicros")).isPositive();
    assertThat(second.get(CLUSTER + "/series?seconds=601").code())
        .isEqualTo(ProblemCode.QUERY_INVALID.name());
  }

  private static long sum(Response series, String list) {
    return series.list(list).stream().mapToLong(each -> ((Number) each).longValue()).sum();
  }

  @Test
  void shouldReportThatNoAlertmanagerIsConfigured() {
    Response alerts = second.get(CLUSTER + "/alerts");

    assertThat(alerts.json()).doesNotContainKey("source").containsEntry("reachable", false);
    assertThat(alerts.list("alerts")).isEmpty();
  }

  @Test
  void shouldShowANodeOnItsOwnPlainly() {
    try (TestServer alone = TestServer.start(directory.resolve("alone"))) {
      Response cluster = alone.get(CLUSTER);

      assertThat(cluster.json("alone")).isEqualTo(true);
      assertThat(node(cluster, "node"))
          .containsEntry("alive", true)
          .containsEntry("self", true)
          .containsEntry("ready", true)
          .extractingByKey("leads", InstanceOfAssertFactories.LIST)
          .contains("main");
      assertThat(leader(alone, "main")).isEqualTo("node");
      assertThat(drain(alone, "node", true).status()).isEqualTo(200);
      assertThat(alone.get("/health/ready").status()).isEqualTo(503);
      assertThat(drain(alone, "node", false).status()).isEqualTo(200);
      assertThat(alone.get("/health/ready").status()).isEqualTo(200);
      assertThat(alone.get(CLUSTER + "/series?seconds=3").list("nodes")).containsExactly("node");
    }
  }
}
