package io.seatkeeper.server.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpMethod;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderCacheTest {
  private static final String HOLDS = "/v1/events/gala/holds";
  private static final String PAYMENT = "/v1/events/gala/orders/A1/payment";

  private final DataNode leader = new DataNode("n1:7201");
  private final DataNode other = new DataNode("n2:7201");
  private long nowNanos;
  private final LeaderCache leaderCache = new LeaderCache(() -> nowNanos);

  @BeforeEach
  void hearTheLeader() {
    leader.setReady(true);
    other.setReady(true);
    leaderCache.recordLeader("gala", leader);
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /v1/events/gala/holds, gala",
    "DELETE, /v1/events/gala/orders/7/buyer, gala",
    "GET, /v1/events/gala/objects,",
    "POST, /v1/events/gala/line,",
    "POST, /v1/holds,"
  })
  void shouldFindTheEventOfAChange(String method, String path, @Nullable String event) {
    assertThat(LeaderCache.changedEvent(HttpMethod.valueOf(method), path)).isEqualTo(event);
  }

  @Test
  void shouldCacheTheLeaderPerEvent() {
    assertThat(leaderCache.preferredLeader("gala", HOLDS)).isSameAs(leader);
    assertThat(leaderCache.preferredLeader("matinee", HOLDS)).isNull();
  }

  @Test
  void shouldEvictALeaderThatHasFallenSilent() {
    nowNanos += LeaderCache.FRESH_NANOS;

    assertThat(leaderCache.preferredLeader("gala", HOLDS)).isNull();
  }

  @Test
  void shouldFollowTheNextLeaderAtOnce() {
    leaderCache.recordLeader("gala", other);

    assertThat(leaderCache.preferredLeader("gala", HOLDS)).isSameAs(other);
  }

  @Test
  void shouldSkipALeaderWhoseConnectionWasLost() {
    leader.markSuspect();

    assertThat(leaderCache.preferredLeader("gala", HOLDS)).isNull();
  }

  @Test
  void shouldSkipALeaderWhileItIsBusy() {
    IntStream.range(0, LeaderCache.BUSY_REQUESTS)
        .forEach(_ -> leader.onRequestStarted(TrafficClass.BEGINNINGS));
    assertThat(leaderCache.preferredLeader("gala", HOLDS)).isNull();

    leader.onRequestEnded(TrafficClass.BEGINNINGS);

    assertThat(leaderCache.preferredLeader("gala", HOLDS)).isSameAs(leader);
  }

  @Test
  void shouldSendOrdersToABusyLeaderUpToAHigherLimit() {
    IntStream.range(1, LeaderCache.BUSY_REQUESTS_FOR_ORDERS)
        .forEach(_ -> leader.onRequestStarted(TrafficClass.REQUESTS));
    assertThat(leaderCache.preferredLeader("gala", PAYMENT)).isSameAs(leader);

    leader.onRequestStarted(TrafficClass.REQUESTS);

    assertThat(leaderCache.preferredLeader("gala", PAYMENT)).isNull();
  }

  @Test
  void shouldSpreadForAWhileAfterTheLeaderRejectsARequest() {
    leaderCache.recordRejection("gala", leader);
    nowNanos += LeaderCache.SPREAD_NANOS - 1;
    leaderCache.evictExpired();
    leaderCache.recordLeader("gala", leader);
    assertThat(leaderCache.preferredLeader("gala", HOLDS)).isNull();

    nowNanos++;
    leaderCache.recordLeader("gala", leader);

    assertThat(leaderCache.preferredLeader("gala", HOLDS)).isSameAs(leader);
  }
}
