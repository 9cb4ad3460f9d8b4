package io.seatkeeper.server.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpMethod;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeadersTest {
  private final DataNode leader = new DataNode("n1:7201");
  private final DataNode other = new DataNode("n2:7201");
  private long nowNanos;
  private final Leaders leaders = new Leaders(() -> nowNanos);

  @BeforeEach
  void hearTheLeader() {
    leader.ready(true);
    other.ready(true);
    leaders.leads("gala", leader);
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
    assertThat(Leaders.changedEvent(HttpMethod.valueOf(method), path)).isEqualTo(event);
  }

  @Test
  void shouldKnowTheLeaderOfThatEventOnly() {
    assertThat(leaders.of("gala")).isSameAs(leader);
    assertThat(leaders.of("matinee")).isNull();
  }

  @Test
  void shouldForgetALeaderThatHasFallenSilent() {
    nowNanos += Leaders.FRESH_NANOS;

    assertThat(leaders.of("gala")).isNull();
  }

  @Test
  void shouldFollowTheNextLeaderAtOnce() {
    leaders.leads("gala", other);

    assertThat(leaders.of("gala")).isSameAs(other);
  }

  @Test
  void shouldPassOverALeaderWhoseConnectionWasLost() {
    leader.suspect();

    assertThat(leaders.of("gala")).isNull();
  }

  @Test
  void shouldPassOverALeaderWhileItIsBusy() {
    IntStream.range(0, Leaders.BUSY_REQUESTS).forEach(_ -> leader.begin(Traffic.BEGINNINGS));
    assertThat(leaders.of("gala")).isNull();

    leader.end(Traffic.BEGINNINGS);

    assertThat(leaders.of("gala")).isSameAs(leader);
  }

  @Test
  void shouldSpreadForAWhileAfterTheLeaderHasTurnedSomebodyAway() {
    leaders.turnedAway("gala", leader);
    nowNanos += Leaders.SPREAD_NANOS - 1;
    leaders.tidy();
    leaders.leads("gala", leader);
    assertThat(leaders.of("gala")).isNull();

    nowNanos++;
    leaders.leads("gala", leader);

    assertThat(leaders.of("gala")).isSameAs(leader);
  }
}
