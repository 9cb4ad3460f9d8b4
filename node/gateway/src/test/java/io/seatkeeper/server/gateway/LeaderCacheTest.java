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
    leader.ready(true);
    other.ready(true);
    leaderCache.leads("gala", leader);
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
  void shouldKnowTheLeaderOfThatEventOnly() {
    assertThat(leaderCache.of("gala", HOLDS)).isSameAs(leader);
    assertThat(leaderCache.of("matinee", HOLDS)).isNull();
  }

  @Test
  void shouldForgetALeaderThatHasFallenSilent() {
    nowNanos += LeaderCache.FRESH_NANOS;

    assertThat(leaderCache.of("gala", HOLDS)).isNull();
  }

  @Test
  void shouldFollowTheNextLeaderAtOnce() {
    leaderCache.leads("gala", other);

    assertThat(leaderCache.of("gala", HOLDS)).isSameAs(other);
  }

  @Test
  void shouldPassOverALeaderWhoseConnectionWasLost() {
    leader.suspect();

    assertThat(leaderCache.of("gala", HOLDS)).isNull();
  }

  @Test
  void shouldPassOverALeaderWhileItIsBusy() {
    IntStream.range(0, LeaderCache.BUSY_REQUESTS)
        .forEach(_ -> leader.begin(TrafficClass.BEGINNINGS));
    assertThat(leaderCache.of("gala", HOLDS)).isNull();

    leader.end(TrafficClass.BEGINNINGS);

    assertThat(leaderCache.of("gala", HOLDS)).isSameAs(leader);
  }

  @Test
  void shouldSendOrdersToABusyLeaderUpToAHigherLimit() {
    IntStream.range(1, LeaderCache.BUSY_REQUESTS_FOR_ORDERS)
        .forEach(_ -> leader.begin(TrafficClass.REQUESTS));
    assertThat(leaderCache.of("gala", PAYMENT)).isSameAs(leader);

    leader.begin(TrafficClass.REQUESTS);

    assertThat(leaderCache.of("gala", PAYMENT)).isNull();
  }

  @Test
  void shouldSpreadForAWhileAfterTheLeaderHasTurnedSomebodyAway() {
    leaderCache.turnedAway("gala", leader);
    nowNanos += LeaderCache.SPREAD_NANOS - 1;
    leaderCache.tidy();
    leaderCache.leads("gala", leader);
    assertThat(leaderCache.of("gala", HOLDS)).isNull();

    nowNanos++;
    leaderCache.leads("gala", leader);

    assertThat(leaderCache.of("gala", HOLDS)).isSameAs(leader);
  }
}
