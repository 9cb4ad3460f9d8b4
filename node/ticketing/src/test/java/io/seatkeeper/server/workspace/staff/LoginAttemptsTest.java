package io.seatkeeper.server.workspace.staff;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoginAttemptsTest {
  private static final long HOUR = Duration.ofHours(1).toMillis();

  private LoginAttempts attempts = LoginAttempts.NONE.afterSuccess("office", 0);
  private long now = HOUR;

  @Test
  void shouldNotLetOneStrangerLockAnyOtherNetwork() {
    assertThat(guessForFourWeeks(1)).isEqualTo(20);
    assertThat(attempts.waitMillis("hotel", now)).isNotPositive();
  }

  @Test
  void shouldAllowAHundredGuessesFromManyNetworksAndStillAdmitTheOwners() {
    assertThat(guessForFourWeeks(200)).isEqualTo(100);
    assertThat(attempts.waitMillis("office", now)).isNotPositive();
  }

  @Test
  void shouldGiveStrangersNoMoreGuessesWhenTheOwnerLogsIn() {
    guessForFourWeeks(1);

    assertThat(attempts.afterSuccess("office", now).waitMillis("0", now)).isPositive();
  }

  @Test
  void shouldDoubleTheWaitFromTheFifthFailure() {
    List<Long> minutes = new ArrayList<>();
    for (int failure = 1; failure <= 7; failure++) {
      attempts = attempts.afterFailure("office", now);
      minutes.add(Math.max(0, attempts.waitMillis("office", now)) / 60_000);
    }

    assertThat(minutes).containsExactly(0L, 0L, 0L, 0L, 1L, 2L, 4L);
  }

  private int guessForFourWeeks(int networks) {
    int guesses = 0;
    for (int hour = 0; hour < 28 * 24; hour++, now += HOUR) {
      String network = Integer.toString(hour % networks);
      if (attempts.waitMillis(network, now) <= 0) {
        attempts = attempts.afterFailure(network, now);
        guesses++;
      }
    }
    return guesses;
  }
}
