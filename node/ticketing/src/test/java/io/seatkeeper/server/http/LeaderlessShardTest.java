package io.seatkeeper.server.http;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two of three nodes that nobody may lead one shard of, while they sell the events of another. */
@Timeout(300)
@Tag("slow")
class LeaderlessShardTest {
  private static final String LEADERLESS = "s2";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir private Path directory;

  private MovingNode founder;
  private TestServer first;
  private TestServer second;
  private final Map<String, String> events = new HashMap<>();

  @BeforeEach
  void start() throws IOException {
    founder = MovingNode.withProductionTimeouts(directory.resolve("n1"));
    first = founder.server();
    second = founder.join(directory.resolve("n2"));
    for (int number = 1; events.size() < 2; number++) {
      first.createEvent("e" + number);
      events.putIfAbsent(founder.selling("e" + number).getFirst(), "e" + number);
    }
  }

  @AfterEach
  void stop() {
    second.close();
    founder.close();
  }

  @Test
  void shouldKeepSellingOnTheOtherShards() throws IOException {
    loseTheLeaderOf(LEADERLESS);

    for (TestServer node : List.of(first, second)) {
      Until.holds(
          "nobody is known to lead " + LEADERLESS,
          TIMEOUT,
          () ->
              node.get("/health/ready").body().contains("\"" + LEADERLESS + "\",\"ready\":false"));
      Until.holds("buyers are sent", TIMEOUT, () -> node.get("/health/serving").status() == 200);
      Until.holds(
          "others may be stopped", TIMEOUT, () -> node.get("/health/ready").status() == 200);

      assertThat(hold(node, "s1").status()).isEqualTo(201);
      assertThat(hold(node, LEADERLESS).status()).isEqualTo(503);
    }
  }

  @Test
  void shouldCarryOutAChangeWhoseResponseCannotBeCached() throws IOException {
    loseTheLeaderOf("s1");
    Until.holds("another node leads s2", TIMEOUT, () -> hold(first, "s2").status() == 201);
    String path = "/v1/events/" + events.get("s2") + "/sale/state";

    Response paused =
        first.send("PUT", path, first.secretKey(), "{\"state\":\"paused\"}", TestServer.freshKey());

    assertThat(paused.json("state")).isEqualTo("paused");
  }

  @ParameterizedTest
  @ValueSource(strings = {"main", "s2"})
  void shouldCompleteAPurchaseWithoutAnotherLog(String leaderless) throws IOException {
    TestShop shop = new TestShop(first, Objects.requireNonNull(events.get("s1")), 600_000);
    succeeded(first.put(shop.path("/prices"), TestShop.PRICES));
    loseTheLeaderOf(leaderless);
    Until.holds("s1 sells", TIMEOUT, () -> hold(first, "s1").status() == 201);
    String token = shop.path("/hold-tokens/" + shop.holdToken("Stalls-A-3"));
    TestShop.Opened order = shop.order("Stalls-A-4");
    String buyer = shop.path("/orders/" + order.order() + "/buyer");
    Map<String, String> once = TestServer.freshKey();
    Supplier<Response> details =
        () -> first.send("PUT", buyer, first.secretKey(), "{\"name\":\"Ada\"}", once);

    assertThat(second.get(token + "?consistency=linearizable").list("objects")).hasSize(1);
    assertThat(first.delete(token).status()).isEqualTo(204);
    assertThat(shop.status("Stalls-A-3")).isEqualTo("free");
    succeeded(details.get());
    assertThat(details.get().header("seatkeeper-repeated")).isEqualTo("true");
    assertThat(shop.pay(order, TestCard.SUCCEEDS).json("state")).isEqualTo("captured");
  }

  private Response hold(TestServer node, String shard) {
    String seat = node == first ? "Stalls-A-1" : "Stalls-A-2";
    return node.post(
        "/v1/events/" + Objects.requireNonNull(events.get(shard)) + "/holds",
        "{\"holdToken\":\"" + node.token() + "\",\"objects\":[\"" + seat + "\"]}");
  }

  /** A third node leads all logs and is lost; the others may not stand for one of them. */
  private void loseTheLeaderOf(String shard) throws IOException {
    try (ClusterSetup operator = founder.operator()) {
      String seed = operator.hellos().getFirst().address();
      NodeConfig config =
          NodeConfig.in(directory.resolve("n3"))
              .inCluster(ClusterConfig.of("n3", "127.0.0.1:" + FreePort.any(), List.of(seed)));
      try (ClusterSetup setup = new ClusterSetup(config)) {
        setup.join();
      }
      try (TestServer third =
          first.joinedBy(TestServer.config(directory.resolve("n3")).withNode(config))) {
        Until.holds("n3 leads " + shard, TIMEOUT, () -> leads(third, shard, operator));
        first.server().node().member(shard).mayBeElected(false);
        second.server().node().member(shard).mayBeElected(false);
      }
      operator.drain("n1", false);
      operator.drain("n2", false);
    }
  }

  /** Whether it leads; the others hand over what an election may have given them meanwhile. */
  private static boolean leads(TestServer node, String shard, ClusterSetup operator) {
    operator.drain("n1", true);
    operator.drain("n2", true);
    return Objects.requireNonNull(node.server().router().named(shard)).status().leader();
  }
}
