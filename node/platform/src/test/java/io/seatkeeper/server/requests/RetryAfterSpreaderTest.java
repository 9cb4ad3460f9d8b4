package io.seatkeeper.server.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetryAfterSpreaderTest {
  private final RetryAfterSpreader spreader = new RetryAfterSpreader();

  private List<Integer> told(int people, long second, int perSecond) {
    List<Integer> seconds = new ArrayList<>();
    for (int person = 0; person < people; person++) {
      seconds.add(spreader.nextDelaySeconds(second, perSecond));
    }
    return seconds;
  }

  @Test
  void shouldFillOneSecondAfterTheOther() {
    assertThat(told(5, 100, 2)).containsExactly(1, 1, 2, 2, 3);
  }

  @Test
  void shouldKeepAssignedRetriesWhenTimePasses() {
    told(5, 100, 2);

    assertThat(told(3, 101, 2)).containsExactly(2, 3, 3);
  }

  @Test
  void shouldSpreadTheOverflowOverAllSeconds() {
    told(30, 100, 1);

    assertThat(told(30, 100, 1)).doesNotHaveDuplicates().allMatch(seconds -> seconds <= 30);
  }

  @Test
  void shouldResetAfterALongTime() {
    told(30, 100, 1);

    assertThat(told(2, 100_000, 1)).containsExactly(1, 2);
  }
}
