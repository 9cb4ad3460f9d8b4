package io.seatkeeper.server.sales.waitingroom.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.sales.waitingroom.admission.QueueSpeedEstimator.Range;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What people are told of how fast their line moves. */
class QueueSpeedEstimatorTest {
  private final QueueSpeedEstimator estimator = new QueueSpeedEstimator();
  private long nowMillis = 1_000_000;
  private long called;

  /** What is told after so many seconds, in each of which the same number was called. */
  private @Nullable Range after(int seconds, int callsPerSecond) {
    for (int second = 0; second < seconds; second++) {
      nowMillis += 1000;
      called += callsPerSecond;
      estimator.recordAndEstimate(nowMillis, called);
    }
    return estimator.recordAndEstimate(nowMillis, called);
  }

  @Test
  void shouldHaveNoEstimateAtFirstAndWhileNobodyIsCalled() {
    assertThat(after(9, 10)).isNull();
    called = 0;
    assertThat(after(60, 0)).isNull();
  }

  @Test
  void shouldEstimateARangeAroundASteadyPace() {
    assertThat(after(120, 10)).isEqualTo(new Range(450, 750));
  }

  @Test
  void shouldSpanThePacesOfTheLastOneAndFiveMinutes() {
    after(240, 10);

    assertThat(after(60, 2)).isEqualTo(new Range(90, 630));
  }

  @Test
  void shouldResetWhenTheCalledCountFalls() {
    after(120, 10);
    called = 5;

    assertThat(after(9, 10)).isNull();
    assertThat(after(60, 10)).isEqualTo(new Range(450, 750));
  }
}
