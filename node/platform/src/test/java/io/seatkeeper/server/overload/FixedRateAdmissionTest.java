package io.seatkeeper.server.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.ratelimits.Rate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FixedRateAdmissionTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** When each of so many is sent back, at one moment; 0 for who is let in. */
  private static List<Integer> come(FixedRateAdmission admission, int count, long nowNanos) {
    List<Integer> seconds = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      try {
        admission.admit(nowNanos);
        seconds.add(0);
      } catch (ProblemException e) {
        seconds.add(e.problem().retryAfterSeconds());
      }
    }
    return seconds;
  }

  @Test
  void shouldAdmitTheBurstAndThenTheRate() {
    FixedRateAdmission admission = new FixedRateAdmission(new Rate(10, 5));

    assertThat(come(admission, 8, 0)).startsWith(0, 0, 0, 0, 0).doesNotContainSequence(0, 1, 0);
    assertThat(come(admission, 3, SECOND / 10)).containsOnlyOnce(0);
    assertThat(admission.rejections()).isEqualTo(5);
  }

  @Test
  void shouldReuseTheAdmissionOfARequestThatBeganNothing() {
    FixedRateAdmission admission = new FixedRateAdmission(new Rate(10, 2));
    come(admission, 3, 0);

    admission.returnPermit();

    assertThat(come(admission, 2, 0)).containsOnlyOnce(0);
  }

  @Test
  void shouldSpreadRetryTimesAtTheAdmissionRate() {
    FixedRateAdmission admission = new FixedRateAdmission(new Rate(10, 1));
    come(admission, 51, 0);

    List<Integer> next = come(admission, 50, SECOND);

    List<Integer> rejected = next.subList(1, next.size());
    assertThat(rejected).contains(1, 2, 3, 4, 5).allMatch(seconds -> seconds <= 6);
    assertThat(rejected.stream().filter(seconds -> seconds == 1).count()).isBetween(8L, 12L);
  }

  @Test
  void shouldCapRetryAfterAtHalfAMinute() {
    FixedRateAdmission admission = new FixedRateAdmission(new Rate(1, 1));

    assertThat(come(admission, 1000, 0)).allMatch(seconds -> seconds <= 31).contains(30);
  }

  @Test
  void shouldAdmitEverybodyWithoutALimit() {
    FixedRateAdmission admission = new FixedRateAdmission(Rate.UNLIMITED);

    assertThatCode(() -> come(admission, 10_000, 0)).doesNotThrowAnyException();
    assertThat(admission.rejections()).isZero();
  }
}
