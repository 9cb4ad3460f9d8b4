package io.seatkeeper.server.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryPolicyTest {
  private static final RetryPolicy POLICY =
      new RetryPolicy(Duration.ofSeconds(10), Duration.ofSeconds(60));

  @ParameterizedTest
  @CsvSource({"1, 10000", "2, 20000", "3, 40000", "4, 60000", "2147483647, 60000"})
  void shouldDoubleUpToTheLongestDelayWithJitter(int failures, long millis) {
    List<Long> delays =
        Stream.generate(() -> POLICY.delay(failures).toMillis()).limit(100).toList();

    assertThat(delays).allSatisfy(delay -> assertThat(delay).isBetween(millis / 2, millis));
    assertThat(delays.stream().distinct()).hasSizeGreaterThan(50);
  }

  @Test
  void shouldWaitAtLeastAsLongAsTheServiceAsks() {
    assertThat(POLICY.delay(1, Duration.ofMinutes(5))).hasMinutes(5);
    assertThat(POLICY.delay(1, Duration.ofSeconds(1)))
        .isGreaterThanOrEqualTo(Duration.ofSeconds(5));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          120 | 120
          ' 120 ' | 120
          Fri, 15 Jan 2027 08:02:00 GMT | 120
          Fri, 15 Jan 2027 07:00:00 GMT | 0
          99999999999999999999999999 | 86400
          -5 | 0
          soon | 0
          '' | 0
          | 0
          """)
  void shouldParseRetryAfter(String header, long seconds) {
    assertThat(RetryAfter.parse(header, Instant.parse("2027-01-15T08:00:00Z")))
        .isEqualTo(Duration.ofSeconds(seconds));
  }
}
