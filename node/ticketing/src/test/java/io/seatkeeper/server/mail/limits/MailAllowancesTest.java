package io.seatkeeper.server.mail.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.mail.limits.MailAllowances.Limit;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MailAllowancesTest {
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final Limit EVENT = new Limit("event", 2);
  private static final List<Limit> SCHOOL = List.of(EVENT, new Limit("school", 1));

  private final MailAllowances allowances = new MailAllowances();

  @BeforeEach
  void useUpTheSchoolsAllowance() {
    assertThat(allowances.tryAcquire(SCHOOL, "ada", false, 0)).isZero();
  }

  @Test
  void shouldReportWhenTheOldestEmailStopsCounting() {
    assertThat(allowances.tryAcquire(SCHOOL, "bob", false, 10)).isEqualTo(HOUR - 10);
    assertThat(allowances.tryAcquire(SCHOOL, "bob", false, HOUR)).isZero();
  }

  @Test
  void shouldNotChargeTheEventForARejectedNetwork() {
    allowances.tryAcquire(SCHOOL, "bob", false, 0);

    assertThat(allowances.tryAcquire(List.of(EVENT), "cleo", false, 0)).isZero();
    assertThat(allowances.tryAcquire(List.of(EVENT), "dan", false, 0)).isPositive();
  }

  @Test
  void shouldCountARepeatedRequestButNotARetriedEmail() {
    assertThat(allowances.tryAcquire(SCHOOL, "ada", false, 0)).isPositive();
    assertThat(allowances.tryAcquire(SCHOOL, "ada", true, 0)).isZero();
  }

  @Test
  void shouldMakeRoomWhenAnAddressIsConfirmed() {
    allowances.release(SCHOOL, "ada", 0);

    assertThat(allowances.tryAcquire(SCHOOL, "bob", false, 0)).isZero();
  }
}
