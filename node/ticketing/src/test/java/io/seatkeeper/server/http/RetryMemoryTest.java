package io.seatkeeper.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.api.idempotency.RetryMemory;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How much a node remembers of what it has answered. */
@Timeout(180)
class RetryMemoryTest {
  @TempDir private Path folder;

  @Test
  void shouldRejectChangesWhenFullAndAcceptThemWithALargerCapacity() throws Exception {
    ServerConfig small = TestServer.config(folder).withRetries(new RetryMemory(2, 3_600_000));
    try (TestServer server = TestServer.start(small)) {
      assertThat(server.post("/v1/charts/hall", TestVenue.DRAWING).status()).isEqualTo(201);
      assertThat(server.post("/v1/events", event("first")).status()).isEqualTo(201);

      TestServer.Response rejected = server.post("/v1/events", event("second"));

      assertThat(rejected.status()).isEqualTo(503);
      assertThat(rejected.json("code")).isEqualTo("REQUEST_LOG_FULL");
      assertThat(rejected.header("retry-after")).isEqualTo("30");
      assertThat(server.get("/metrics").body())
          .contains("seatkeeper_requests_capacity{shard=\"main\"} 2.0");
    }

    try (SeatkeeperServer again = SeatkeeperServer.start(small.withRetries(RetryMemory.DEFAULT))) {
      int remembered = again.shard().read(ShardView::requestCount);
      int capacity = again.shard().read(ShardView::requestCapacity);
      assertThat(remembered).isEqualTo(2);
      assertThat(capacity).isBetween(2_000_000, 8_000_000);
    }
  }

  @Test
  void shouldNotRestoreARevokedKeyWhenItsRequestIsEvicted() {
    ServerConfig brief =
        TestServer.config(folder)
            .withRetries(new RetryMemory(RetryMemory.DEFAULT.outcomes(), 1000));
    try (TestServer server = TestServer.start(brief)) {
      Map<String, String> asked = TestServer.freshKey();
      String leaked = addKey(server, asked);
      assertThat(server.delete("/v1/keys/shop").status()).isEqualTo(204);
      String[] next = {leaked};

      Until.holds(
          "another key is made",
          () -> {
            next[0] = addKey(server, asked);
            return !next[0].equals(leaked);
          });

      Until.holds(
          "it opens the workspace",
          () -> server.send("GET", "/v1/keys", next[0], null, Map.of()).status() == 200);
      assertThat(server.send("GET", "/v1/keys", leaked, null, Map.of()).code())
          .isEqualTo("KEY_UNKNOWN");
    }
  }

  private static String addKey(TestServer server, Map<String, String> asked) {
    TestServer.Response added =
        server.send("POST", "/v1/keys", server.secretKey(), "{\"name\":\"shop\"}", asked);
    assertThat(added.status()).as(added.body()).isEqualTo(201);
    return (String) added.json("key");
  }

  @Test
  void shouldKeepRoomForThePurchasesThatWereBegun() {
    ServerConfig small = TestServer.config(folder).withRetries(new RetryMemory(20, 3_600_000));
    try (TestServer server = TestServer.start(small)) {
      server.createEvent("show");
      String mine = server.token();
      Map<String, String> once = Map.of("Idempotency-Key", "mine");
      assertThat(hold(server, mine, 1, once).status()).isEqualTo(201);
      int remembered = server.shard().read(ShardView::pinnedRequestCount);
      for (int left = 18 - remembered; left > 0; left--) {
        String change = "{\"objects\":[\"T1\"],\"status\":\"kept-" + left + "\"}";
        assertThat(server.post("/v1/events/show/status-changes", change).status()).isEqualTo(200);
      }

      assertThat(server.shard().<Integer>read(ShardView::pinnedRequestCount)).isEqualTo(18);
      assertThat(server.get("/metrics").body())
          .contains("seatkeeper_requests_firm{shard=\"main\"} 18.0");

      assertThat(hold(server, server.token(), 2, TestServer.freshKey()).code())
          .isEqualTo("REQUEST_LOG_FULL");

      assertThat(hold(server, mine, 1, once).header("seatkeeper-repeated")).isEqualTo("true");
      String booking = "{\"holdToken\":\"" + mine + "\",\"objects\":[\"Stalls-A-1\"]}";
      assertThat(server.post("/v1/events/show/bookings", booking).status()).isEqualTo(201);
    }
  }

  @Test
  void shouldKeepSellingWhenHoldsFillItsMemory() {
    ServerConfig small = TestServer.config(folder).withRetries(new RetryMemory(10, 3_600_000));
    try (TestServer server = TestServer.start(small)) {
      server.createEvent("show");
      for (int hold = 0; hold < 30; hold++) {
        String token = server.token();
        assertThat(hold(server, token, 1, TestServer.freshKey()).status()).isEqualTo(201);
        String back = "{\"holdToken\":\"" + token + "\",\"objects\":[\"Stalls-A-1\"]}";
        assertThat(server.post("/v1/events/show/releases", back).status()).isEqualTo(200);
      }

      assertThat(server.shard().<Integer>read(ShardView::requestCount)).isEqualTo(10);
    }
  }

  private static TestServer.Response hold(
      TestServer server, String token, int seat, Map<String, String> headers) {
    String body = "{\"holdToken\":\"%s\",\"objects\":[\"Stalls-A-%d\"]}".formatted(token, seat);
    return server.send("POST", "/v1/events/show/holds", server.publicKey(), body, headers);
  }

  @Test
  @Tag("integration")
  void shouldAdoptTheCapacityOfANewLeader() throws Exception {
    RetryMemory larger = new RetryMemory(9_000_000, 3_600_000);
    try (MovingNode first = new MovingNode(folder.resolve("first"));
        TestServer second = first.join(folder.resolve("second"), larger)) {
      // On a busy machine the second one may lead already.
      leads(first, "n1");
      Until.holds("the first one's memory", () -> capacity(first) < larger.outcomes());
      int byHeap = capacity(first);

      leads(first, "n2");
      Until.holds("the new leader's memory", () -> capacity(first) == larger.outcomes());
      Until.holds("the new leader is ready", () -> second.get("/health/ready").status() == 200);

      leads(first, "n1");
      Until.holds("the first one's again", () -> capacity(first) == byHeap);
    }
  }

  private static int capacity(MovingNode node) {
    return node.shard("s2").read(ShardView::requestCapacity);
  }

  private static void leads(MovingNode asked, String node) {
    Until.holds(
        node + " leads",
        () ->
            asked
                    .server()
                    .post("/v1/cluster/shards/s2/transfer", "{\"to\":\"" + node + "\"}")
                    .status()
                == 200);
  }

  @Test
  void shouldUseAnEighthOfTheHeapForAllShardsByDefault() {
    long gibibyte = 1L << 30;
    RetryMemory unsaid = RetryMemory.DEFAULT;

    assertThat(unsaid.capacityPerShard(1, gibibyte)).isEqualTo(2_000_000);
    assertThat(unsaid.capacityPerShard(1, 2 * gibibyte)).isEqualTo(3_500_000);
    assertThat(unsaid.capacityPerShard(2, 4 * gibibyte)).isEqualTo(3_500_000);
    assertThat(unsaid.capacityPerShard(1, 64 * gibibyte)).isEqualTo(8_000_000);
    assertThat(new RetryMemory(5, 3_600_000).capacityPerShard(1, gibibyte)).isEqualTo(5);
  }

  @Test
  void shouldRejectACapacityThatNoShardCanHave() {
    assertThatIllegalArgumentException().isThrownBy(() -> new RetryMemory(-1, 3_600_000));
    assertThatIllegalArgumentException().isThrownBy(() -> new RetryMemory(16_000_001, 3_600_000));
    assertThatIllegalArgumentException().isThrownBy(() -> new RetryMemory(1, 999));
  }

  private static String event(String key) {
    return "{\"key\":\"%s\",\"chart\":\"hall\",\"name\":\"Show\"}".formatted(key);
  }
}
